#!/bin/bash
# A policy drops messages that wait for a second.
set -euo pipefail

rabbitmqctl -q set_policy -p {{customer}} tidy . '{"message-ttl": 1000}'
