#!/bin/bash
# All three databases were stopped, and then started without a bootstrap. Each database looks for a cluster to join.
# zh-CN: 三个数据库全部停止后，没有引导就直接启动了。每个数据库都在寻找可以加入的集群。
set -euo pipefail

down() { timeout 60 bash -c "while nc -z $1 4567; do sleep 0.2; done"; }

# One after another, as by hand from machine to machine: the last one knows that it was the last.
case $(hostname) in
  controller2) down {{controller1Cluster}} ;;
  controller3) down {{controller2Cluster}} ;;
esac
systemctl stop mariadb
down {{controller3Cluster}}
systemctl start mariadb || true
