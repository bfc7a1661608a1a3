#!/bin/bash
# The password of Placement's own account is mistyped.
# zh-CN: Placement 自己的账户密码输错了。
set -euo pipefail

sed -i 's/^password = .*/password = mistyped/' /etc/placement/placement.conf.d/lab.conf
systemctl restart placement-api
timeout 120 bash -c "until curl -sf -m 5 -o /dev/null http://$(hostname):8778/; do sleep 1; done"
