#!/bin/bash
# ovn-northd still talks to the sockets of its own controller.
set -euo pipefail

rm /etc/ovn/ovn-northd-db-params.conf
systemctl stop 'ovn-*'
systemctl start ovn-central
