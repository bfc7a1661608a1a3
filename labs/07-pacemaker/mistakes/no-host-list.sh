#!/bin/bash
# A fence device has no list of hosts, so Pacemaker may use it to switch off any controller.
# zh-CN: 一个隔离设备没有主机列表，Pacemaker 可能用它来关闭任何控制节点。
set -euo pipefail

crm_resource --resource fence-controller1 --delete-parameter pcmk_host_list
