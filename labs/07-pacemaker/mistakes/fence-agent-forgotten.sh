#!/bin/bash
# One controller has corosync and Pacemaker, but not the fence agent.
# zh-CN: 一个控制节点装了 corosync 和 Pacemaker，却没有装隔离代理。
set -euo pipefail

dpkg --remove --force-depends "$(dpkg --search /usr/sbin/fence_redfish | cut -d : -f 1)"
