#!/bin/bash
# One controller did not get the package of the fence agent.
# zh-CN: 一个控制节点没有安装隔离代理的软件包。
set -euo pipefail

dpkg --purge fence-agents-eps
