#!/bin/bash
# A policy drops the oldest messages of a long queue.
set -euo pipefail

rabbitmqctl -q set_policy -p {{customer}} tidy . '{"max-length": 1000}'
