#!/bin/bash
# The user has no rights in the virtual host.
set -euo pipefail

rabbitmqctl -q clear_permissions -p {{customer}} {{customer}}
