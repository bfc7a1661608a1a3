#!/bin/bash
# The VIP may run only where it runs now.
# zh-CN: VIP 只允许在它当前所在的节点上运行。
set -euo pipefail

holder=$(crm_resource --locate --quiet --resource vip)
for name in controller1 controller2 controller3; do
  [ $name = "$holder" ] || crm -F configure location vip-not-on-$name vip -inf: $name
done
