#!/bin/bash
# A backup is made once an hour.
set -euo pipefail

sed -i 's/sleep 15/sleep 3600/' /usr/local/sbin/site-backup
systemctl restart site-backup
