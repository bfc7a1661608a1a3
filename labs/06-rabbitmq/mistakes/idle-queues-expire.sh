#!/bin/bash
# A policy against left-over reply queues matches every queue, also the one that has no consumer yet.
set -euo pipefail

rabbitmqctl -q set_policy --apply-to queues clean-up '^(?!amq[.]).*' '{"expires": 1800000}'
