#!/bin/bash
# HAProxy's section for Keystone was copied from Galera's section, with its backup servers.
# zh-CN: HAProxy 中 Keystone 的配置段抄自 Galera 的配置段，连备用服务器的设置也抄了过来。
set -euo pipefail

sed -i -E '/controller[23] .*:5000/s/$/ backup/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
