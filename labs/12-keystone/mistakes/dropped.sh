#!/bin/bash
# A policy was to keep the queue short, and drops every message.
set -euo pipefail

rabbitmqctl -q set_policy short '^notifications' '{"max-length": 0}' --apply-to queues
