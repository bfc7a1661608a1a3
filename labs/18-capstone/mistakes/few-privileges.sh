#!/bin/bash
# The account has only the rights that a simple program needs.
set -euo pipefail

mariadb -e "revoke all on {{customer}}.* from {{customer}}@'%';
  grant select, insert, update, delete, create, drop on {{customer}}.* to {{customer}}@'%'"
