#!/bin/bash
# Only two controllers have a fence device. That seems enough until the third controller fails.
# zh-CN: 只有两个控制节点有隔离设备。在第三个节点出故障之前，看不出问题。
set -euo pipefail

crm --force configure delete fence-controller3-elsewhere fence-controller3
