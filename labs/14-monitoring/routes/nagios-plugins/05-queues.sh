#!/bin/bash
# Long queues and alarms, from the metrics of the broker.
set -euo pipefail

cat > /etc/watch-plugins/queues <<'CONF'
check $HOSTNAME "a queue on $HOSTNAME is long" check_http -H $HOSTNAME -p 15692 \
  -u '/metrics/detailed?family=queue_coarse_metrics' --invert-regex -r 'messages_ready[{].*[}] ([2-9][0-9]{2}|[0-9]{4,})$'
check all "the broker on $HOSTNAME has an alarm" check_http -H $HOSTNAME -p 15692 \
  -u /metrics --invert-regex -r '^rabbitmq_alarms_.* 1$'
CONF
