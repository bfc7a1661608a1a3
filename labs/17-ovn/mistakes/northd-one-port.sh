#!/bin/bash
# The list of the northbound database was copied for the southbound one.
set -euo pipefail

sed -i 's/:6642/:6641/g' /etc/ovn/ovn-northd-db-params.conf
systemctl restart ovn-northd
