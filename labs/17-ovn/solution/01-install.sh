#!/bin/bash
# OVN's two databases and ovn-northd. Debian starts them as three separate sets; only controller1 gets data.
set -euo pipefail

export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq ovn-central
systemctl enable --quiet ovn-central
systemctl start ovn-central

[ "$(hostname)" = controller1 ] || exit 0
timeout 60 bash -c 'until ovn-nbctl -t 5 --no-leader-only --may-exist ls-add {{projectName}} 2>/dev/null; do sleep 1; done'
