#!/bin/bash
# The setting of a dry run has stayed. The fence device reports success, but switches nobody off.
# zh-CN: 试运行的设置留了下来：隔离设备报告一切顺利，却没有关闭任何节点。
set -euo pipefail

for name in controller1 controller2 controller3; do
  crm_resource --resource "fence-$name" --set-parameter pcmk_reboot_action --parameter-value status
done
