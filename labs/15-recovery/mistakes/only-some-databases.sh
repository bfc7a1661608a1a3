#!/bin/bash
# The backup leaves out a database.
set -euo pipefail

sed -i 's/--galera-info/& --databases-exclude=keystone/' /usr/local/sbin/db-backup
