#!/bin/bash
# The HA guide's option for mirrored queues stands beside the option for quorum queues.
# zh-CN: HA 指南中用于镜像队列的选项，和仲裁队列的选项同时存在。
set -euo pipefail

sed -i '/^rabbit_quorum_queue/i rabbit_ha_queues = true' /etc/ceilometer/ceilometer.conf
