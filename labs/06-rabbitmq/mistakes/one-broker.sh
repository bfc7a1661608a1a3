#!/bin/bash
# The services know only one broker, as in a guide for a single controller.
# zh-CN: 服务只配置了一个 broker，这是单控制节点指南里的写法。
set -euo pipefail

sed -i 's#^transport_url.*#transport_url = rabbit://openstack:{{messagePassword}}@controller1:5672/#' /etc/nova/nova.conf
