#!/bin/bash
# Pages for a queue that nobody reads, and for a broker's alarm.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/prometheus/rules/queues.yml <<'CONF'
groups:
  - name: queues
    rules:
      - alert: QueueNotRead
        expr: >
          max by (queue) (rabbitmq_queue_messages_ready{job="queues"}) > 200
          and max by (queue) (rabbitmq_queue_consumers) == 0
        for: 10s
        annotations:
          summary: 'nobody reads the queue {{ $labels.queue }}'
      - alert: VolumeServiceGone
        expr: absent(rabbitmq_queue_consumers{queue=~"cinder-volume.*@fake"} > 0)
        for: 5m
        annotations:
          summary: no cinder-volume takes requests
      - alert: BrokerAlarm
        expr: >
          rabbitmq_alarms_free_disk_space_watermark
          + rabbitmq_alarms_memory_used_watermark > 0
        for: 10s
        annotations:
          summary: 'an alarm on {{ $labels.node }} blocks all publishers'
CONF
systemctl reload prometheus
