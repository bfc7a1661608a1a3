#!/bin/bash
# The cache uses a back end inside the process, which no other worker shares.
# zh-CN: 缓存使用了进程内的后端，其他工作进程无法共享。
set -euo pipefail

sed -i 's/^backend.*/backend = dogpile.cache.memory/' /etc/nova/nova.conf
