#!/bin/bash
# A limit of 0 was meant as "no limit", which is -1.
set -euo pipefail

rabbitmqctl -q set_user_limits openstack '{"max-connections": 0}'
