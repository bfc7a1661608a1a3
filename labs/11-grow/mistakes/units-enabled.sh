#!/bin/bash
# systemd still starts database and broker at boot.
set -euo pipefail

systemctl enable --quiet mariadb rabbitmq-server
