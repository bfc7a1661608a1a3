#!/bin/bash
# The old password still works.
set -euo pipefail

mariadb -e "create user keystone@'%' identified by '{{dbPassword}}'"
