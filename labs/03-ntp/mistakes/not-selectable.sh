#!/bin/bash
# An example for monitoring was copied, so chrony watches the other controllers, but never follows them.
# zh-CN: 照抄了一个用于监控的示例：chrony 只观察其他控制节点，从不跟随它们。
set -euo pipefail

sed -i -E 's/^(server controller.*)$/\1 noselect/' /etc/chrony/chrony.conf
systemctl restart chrony
timeout 30 bash -c "until chronyc -n -c sources | grep -q '^^,[*+-],{{labHost}},'; do sleep 0.2; done"
