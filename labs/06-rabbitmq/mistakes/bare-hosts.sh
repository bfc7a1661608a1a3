#!/bin/bash
# The URL has user and password only in front of the first host, as for a single broker.
# zh-CN: URL 只在第一个主机前写了用户名和密码，这是单个 broker 的写法。
set -euo pipefail

sed -i '/^transport_url/s#,openstack:[^:@]*@#,#g' /etc/neutron/neutron.conf
