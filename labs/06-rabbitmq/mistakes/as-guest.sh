#!/bin/bash
# The service logs in as guest.
# zh-CN: 服务以 guest 身份登录。
set -euo pipefail

sed -i -E '/^transport_url/s/openstack:[^@]*@/guest:guest@/g' /etc/nova/nova.conf
