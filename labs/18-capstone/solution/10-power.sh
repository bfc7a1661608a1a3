#!/bin/bash
# Everything starts at boot. Galera forms again by itself when all three members are back.
set -euo pipefail

systemctl enable --quiet mariadb rabbitmq-server keystone haproxy keepalived
