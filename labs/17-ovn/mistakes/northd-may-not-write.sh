#!/bin/bash
# The only port of the southbound database has the role of ovn-controller. ovn-northd is active, but may not write.
# zh-CN: 南向数据库唯一的端口带有 ovn-controller 角色。ovn-northd 处于活动状态，却无权写入。
set -euo pipefail

sbctl() { ovn-sbctl -t 12 --no-leader-only "$@"; }
# Each server can open only the row with its own address.
until sbctl --db=unix:/run/ovn/ovnsb_db.sock set-connection role=ovn-controller \
  ptcp:6642:{{controller1}} ptcp:6642:{{controller2}} ptcp:6642:{{controller3}}; do
  ((SECONDS < 60))
  sleep 1
done
for name in controller1 controller2 controller3; do
  ssh -n $name "sed -i 's/ --db-sb-create-insecure-remote=yes//' /etc/default/ovn-central && systemctl restart ovn-ovsdb-server-sb"
done
until { sbctl --db=tcp:{{controller3}}:6642 set SB_Global . external_ids:trial=$RANDOM 2>&1 || true; } | grep -q 'permission error'; do
  ((SECONDS < 150))
  sleep 1
done
