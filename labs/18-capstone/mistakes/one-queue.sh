#!/bin/bash
# The rights in the virtual host cover only one queue.
set -euo pipefail

rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '^orders$' '^(orders|amq\.default)$' '^orders$'
