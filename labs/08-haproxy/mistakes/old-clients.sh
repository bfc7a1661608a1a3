#!/bin/bash
# The writer was moved with a reload while a client was connected. The old process keeps that client at the old writer.
# zh-CN: 有客户端连接时，通过重新加载更换了写节点。旧进程让该客户端继续使用原来的写节点。
set -euo pipefail

systemd-run --quiet --collect --unit=quorate-client mariadb -h {{vip}} -u openstack -p{{dbPassword}} -e 'select sleep(600)'
timeout 60 bash -c 'until ss -Htn state established "dst {{vip}} and dport = :3306" | grep -q .; do sleep 0.5; done'
sed -i -E -e 's/^(    server controller1 .*:3306 check).*/\1 backup/' -e 's/^(    server controller2 .*:3306 check) backup$/\1/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
