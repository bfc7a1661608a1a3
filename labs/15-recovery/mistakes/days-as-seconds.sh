#!/bin/bash
# The number of days is given to an option that takes seconds.
set -euo pipefail

mariadb -e 'set global binlog_expire_logs_seconds = {{binlogDays}}'
