#!/bin/bash
# The timer was copied to a second controller, for redundancy.
set -euo pipefail

scp -qp controller1:/usr/local/sbin/rotate-keys /usr/local/sbin/
scp -q 'controller1:/etc/systemd/system/rotate-keys.*' /etc/systemd/system/
systemctl enable --now rotate-keys.timer
