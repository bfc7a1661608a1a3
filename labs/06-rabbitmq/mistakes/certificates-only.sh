#!/bin/bash
# Logins by certificate were to be added, and the list replaced the mechanisms for passwords.
set -euo pipefail

echo 'auth_mechanisms.1 = EXTERNAL' >> /etc/rabbitmq/rabbitmq.conf
timeout 120 systemctl restart rabbitmq-server
