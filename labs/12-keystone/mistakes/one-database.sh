#!/bin/bash
# Keystone uses the database of controller1 instead of the VIP, as in the installation guide.
# zh-CN: Keystone 像安装指南里那样连接 controller1 的数据库，而不是虚拟 IP。
set -euo pipefail

sed -i 's/@{{vip}}/@controller1/' /etc/keystone/keystone.conf.d/database.conf
