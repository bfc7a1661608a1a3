#!/bin/bash
# Dumps with rows, and a restore from the newest one.
set -euo pipefail

sed -i 's/mariadb-dump -d /mariadb-dump /' /usr/local/sbin/site-backup
sed -i 's/| sort -r //' /usr/local/sbin/site-restore
systemctl restart site-backup
