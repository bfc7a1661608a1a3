#!/bin/bash
# The block that creates the database was skipped.
set -euo pipefail

mariadb -e 'drop database keystone'
