#!/bin/bash
# The client ports stand in the databases, so all three servers listen on every address.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0
timeout 150 bash -c 'until ovn-nbctl -t 10 --no-leader-only set-connection ptcp:6641 &&
  ovn-sbctl -t 10 --no-leader-only set-connection ptcp:6642 &&
  ovn-nbctl -t 20 --no-leader-only --wait=sb --may-exist ls-add {{projectName}} -- sync; do sleep 1; done'
