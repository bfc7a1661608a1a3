#!/bin/bash
# The account may have as many connections as the pool of one worker, but a service has several workers.
# zh-CN: 账户允许的连接数只够一个工作进程的连接池，而一个服务有多个工作进程。
set -euo pipefail

mariadb -e "alter user openstack@'%' with max_user_connections 5"
