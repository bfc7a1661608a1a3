#!/bin/bash
# The option connection is in [database], as in Keystone's file.
set -euo pipefail

sed -i 's/^\[placement_database\]/[database]/' /etc/placement/placement.conf.d/lab.conf
