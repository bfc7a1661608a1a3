#!/bin/bash
# The name of another controller is misspelt. chronyd keeps trying to resolve the name, and reports nothing.
# zh-CN: 另一个控制节点的名称拼错了。chronyd 不断尝试解析这个名称，却不报错。
set -euo pipefail

sed -i 's/^server controller3/server contorller3/' /etc/chrony/chrony.conf
systemctl restart chrony
