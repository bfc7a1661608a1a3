#!/bin/bash
# The cluster manager was stopped on two controllers, so the third controller has no quorum, and stops the VIP.
# zh-CN: 两个控制节点上的集群管理器被停止了，第三个节点票数不足，于是停止了虚拟 IP。
set -euo pipefail

timeout 120 systemctl stop pacemaker corosync
