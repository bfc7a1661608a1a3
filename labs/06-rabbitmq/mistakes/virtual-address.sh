#!/bin/bash
# The services connect to the VIP instead of the three brokers.
# zh-CN: 服务连接的是虚拟 IP，而不是三个 broker。
set -euo pipefail

sed -i 's#^transport_url.*#transport_url = rabbit://openstack:{{messagePassword}}@{{vip}}:5672/#' /etc/cinder/cinder.conf
