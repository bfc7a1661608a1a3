#!/bin/bash
# Frequent dumps with rows, and a restore from the newest one before the given time.
set -euo pipefail

sed -i 's/mariadb-dump -d /mariadb-dump /; s/sleep 3600/sleep 15/' /usr/local/sbin/site-backup
sed -i "s/| sort -r //; s/== \"site\"'/== \"site\" \&\& \$2 < time'/" /usr/local/sbin/site-restore
systemctl restart site-backup
