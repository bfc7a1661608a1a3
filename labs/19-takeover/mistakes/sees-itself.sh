#!/bin/bash
# A controller counts itself as a peer.
set -euo pipefail

sed -i /HOSTNAME/d /etc/keepalived/sees-peer
