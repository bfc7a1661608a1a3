#!/bin/bash
# controller1 has no address to join through, which nothing shows until its disk is lost.
# zh-CN: controller1 没有用来加入集群的地址；直到它的磁盘丢失，问题才会显现。
set -euo pipefail

sed -i -E 's/(remote-addr=)[0-9.]+/\1/' /etc/default/ovn-central
systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
