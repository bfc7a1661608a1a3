#!/bin/bash
# Only the controller with the VIP has its resource agent.
set -euo pipefail

[ -n "$(ip address show to {{vip}})" ] || mv /usr/lib/ocf/resource.d/heartbeat/IPaddr2 /root/
