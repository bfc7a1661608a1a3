#!/bin/bash
# One node was bootstrapped with a new history, and was stopped again.
# zh-CN: 一个节点以新的历史引导过，随后又被停止了。
set -euo pipefail

systemctl stop mariadb
rm -f /var/lib/mysql/grastate.dat /var/lib/mysql/gvwstate.dat
galera_new_cluster
systemctl stop mariadb
