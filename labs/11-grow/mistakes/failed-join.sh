#!/bin/bash
# The name in the join lacks rabbit@, so the block has ended before start_app.
set -euo pipefail

rabbitmqctl -q stop_app
if rabbitmqctl -q join_cluster controller1; then exit 1; fi
