#!/bin/bash
# The project is not there under its name.
set -euo pipefail

mariadb -e "update keystone.project set name = 'test' where name = '{{projectName}}'"
