#!/bin/bash
# The option for quorum queues is missing.
set -euo pipefail

sed -i '/^rabbit_quorum_queue/d' /etc/keystone/keystone.conf.d/shared.conf
