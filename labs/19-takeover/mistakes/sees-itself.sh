#!/bin/bash
# A controller counts itself as a peer.
# zh-CN: 一个控制节点把自己也算作对等节点。
set -euo pipefail

sed -i /HOSTNAME/d /etc/keepalived/sees-peer
