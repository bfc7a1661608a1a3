#!/bin/bash
# An option comes from a page about single nodes. At the next start, no node remembers the other members.
# zh-CN: 用了一个针对单节点的选项：下次启动时，没有节点记得原来有哪些成员。
set -euo pipefail

sed -i '/^wsrep_provider_options/s/gcache/pc.recovery=false; gcache/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
