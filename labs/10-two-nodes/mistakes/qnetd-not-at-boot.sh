#!/bin/bash
# The witness runs, but would not start at the next boot.
set -euo pipefail

systemctl disable --quiet corosync-qnetd
