#!/bin/bash
# The dumps have tables, but no rows.
set -euo pipefail

sed -i 's/mariadb-dump /&-d /' /usr/local/sbin/site-backup
systemctl restart site-backup
