#!/bin/bash
# A rule from another site selects the name that the job has there.
set -euo pipefail

sed -i 's/job="queues"/job="rabbitmq"/' /etc/prometheus/rules/queues.yml
systemctl reload prometheus
