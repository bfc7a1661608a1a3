#!/bin/bash
# The timer runs until the next boot.
set -euo pipefail

systemctl disable db-backup.timer
