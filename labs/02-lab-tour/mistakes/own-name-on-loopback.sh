#!/bin/bash
# The controller's own name leads to a loopback address, as an installer writes it for a single machine.
# zh-CN: 本节点的名称解析到了回环地址，安装程序在单机上就是这样写的。
set -euo pipefail

sed -i "1i 127.0.1.1 $(hostname)" /etc/hosts
