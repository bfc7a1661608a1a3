#!/bin/bash
# A node did not start, so its state was deleted, and it was bootstrapped like the first node.
# zh-CN: 一个节点启动不了，于是删掉了它的状态，并像第一个节点那样引导了它。
set -euo pipefail

systemctl stop mariadb
rm -f /var/lib/mysql/grastate.dat /var/lib/mysql/gvwstate.dat
galera_new_cluster
