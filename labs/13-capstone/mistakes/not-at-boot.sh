#!/bin/bash
# The broker was only ever started by hand.
set -euo pipefail

systemctl disable --quiet rabbitmq-server
