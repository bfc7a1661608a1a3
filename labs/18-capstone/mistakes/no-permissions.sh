#!/bin/bash
# The user has no rights in the virtual host.
# zh-CN: 用户在虚拟主机里没有任何权限。
set -euo pipefail

rabbitmqctl -q clear_permissions -p {{customer}} {{customer}}
