#!/bin/bash
# Pacemaker starts HAProxy and the VIP, and systemd the rest.
set -euo pipefail

systemctl enable --quiet mariadb rabbitmq-server keystone corosync pacemaker
