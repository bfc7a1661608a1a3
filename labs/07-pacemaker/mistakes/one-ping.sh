#!/bin/bash
# The ping resource is no clone. So only one controller pings, and the cluster knows only the result of that controller.
# zh-CN: ping 资源没有做成克隆：只有一个控制节点在 ping，集群也只知道这一个节点的结果。
set -euo pipefail

crm --force configure delete reach-everywhere
timeout 60 bash -c 'until [ "$(crm_mon -1A | grep -c "pingd .*: 1000")" = 1 ]; do sleep 1; done'
