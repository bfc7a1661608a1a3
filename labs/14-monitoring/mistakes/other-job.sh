#!/bin/bash
# A rule from another site selects the name that the job has there.
# zh-CN: 从别处抄来的规则仍按那里的 job 名称筛选。
set -euo pipefail

sed -i 's/job="queues"/job="rabbitmq"/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
