#!/bin/bash
# A constraint from some maintenance keeps the VIP on one controller.
# zh-CN: 某次维护留下的约束把 VIP 固定在一个控制节点上。
set -euo pipefail

here=$(crm_resource --locate --resource vip --quiet)
crm configure location pinned vip rule -inf: '#uname' ne "$here"
