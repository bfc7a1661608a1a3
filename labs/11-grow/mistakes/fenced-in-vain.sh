#!/bin/bash
# controller3 is fenced by a device that only asks for its state. So the machine keeps running, and its Pacemaker ends itself.
# zh-CN: 隔离 controller3 的设备只查询电源状态。所以机器继续运行，而上面的 Pacemaker 自行退出了。
set -euo pipefail

crm_resource --resource fence-controller3 --set-parameter pcmk_reboot_action --parameter-value status
timeout 120 crm_resource --wait
crm_attribute --node controller3 --lifetime reboot --name terminate --update true
timeout 120 bash -c 'while ssh -n controller3 systemctl is-active --quiet pacemaker; do sleep 1; done'
