#!/bin/bash
# The greeting of controller1 was copied unchanged to another controller.
# zh-CN: 把 controller1 的欢迎语原样复制到了另一个控制节点。
set -euo pipefail

echo 'controller1: management {{controller1}}, cluster {{controller1Cluster}}' > /etc/motd
