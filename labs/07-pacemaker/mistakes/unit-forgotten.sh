#!/bin/bash
# Only the controller that runs the volume service has the unit of that service.
# zh-CN: 只有正在运行卷服务的控制节点上有该服务的单元。
set -euo pipefail

crm_resource --locate --resource volume | grep -q "$(hostname)" && exit 0
rm /etc/systemd/system/lab-volume.service
systemctl daemon-reload
