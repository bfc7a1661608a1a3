#!/bin/bash
# The name leads to one controller instead of the VIP. That works until this controller fails.
# zh-CN: 名称解析到了某一个控制节点，而不是虚拟 IP。该节点一出故障就无法访问。
set -euo pipefail

sed -i -E 's/^\S+([[:space:]]+api)$/{{controller1}}\1/' /etc/hosts
