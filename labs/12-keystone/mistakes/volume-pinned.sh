#!/bin/bash
# A constraint allows the volume service only on the controller where it was tested.
# zh-CN: 一条约束只允许卷服务在测试过的那个控制节点上运行。
set -euo pipefail

here=$(crm_resource --locate --resource cinder-volume --quiet)
crm configure location pinned cinder-volume rule -inf: '#uname' ne "$here"
