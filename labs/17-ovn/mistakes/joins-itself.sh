#!/bin/bash
# controller1 got the same address to join through as the others: its own.
# zh-CN: controller1 用来加入集群的地址与其他节点相同，也就是它自己的地址。
set -euo pipefail

sed -i -E 's/(remote-addr=)[0-9.]+/\1{{controller1Cluster}}/' /etc/default/ovn-central
systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
