#!/bin/bash
# The daemon was started by hand, and not enabled.
set -euo pipefail

systemctl disable --quiet corosync-qdevice
