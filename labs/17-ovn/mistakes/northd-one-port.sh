#!/bin/bash
# The list of the northbound database was copied for the southbound one.
# zh-CN: 南向数据库的地址列表照抄了北向数据库的。
set -euo pipefail

sed -i 's/:6642/:6641/g' /etc/ovn/ovn-northd-db-params.conf
systemctl restart ovn-northd
