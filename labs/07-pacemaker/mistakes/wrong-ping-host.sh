#!/bin/bash
# The ping resource pings an address that nobody has. The intended router has another address.
# zh-CN: ping 资源探测的地址没有任何机器使用。本想探测的路由器是另一个地址。
set -euo pipefail

crm_resource --resource reach --set-parameter host_list --parameter-value {{prefix}}.0.99
timeout 60 bash -c 'until [ "$(crm_mon -1A | grep -c "pingd .*: 0")" = 3 ]; do sleep 1; done'
