#!/bin/bash
# The brokers have joined, but the old queue has only its first member.
set -euo pipefail

# Raft refuses a change of members until the one before it is committed.
for name in controller2 controller3; do
  until rabbitmq-queues -q delete_member orders "rabbit@$name"; do
    ((SECONDS < 60))
    sleep 1
  done
done
