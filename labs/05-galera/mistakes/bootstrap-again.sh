#!/bin/bash
# A node that should join the cluster was bootstrapped.
# zh-CN: 一个本该加入集群的节点被引导了。
set -euo pipefail

systemctl stop mariadb
galera_new_cluster || true
