#!/bin/bash
# The brokers have joined, but the old queue has only its first member.
set -euo pipefail

for name in controller2 controller3; do rabbitmq-queues -q delete_member orders "rabbit@$name"; done
