#!/bin/bash
# Three brokers run, but a queue has only two members.
set -euo pipefail

rabbitmq-queues delete_member notifications.info rabbit@controller3
