#!/bin/bash
# Each Keepalived has a router id of its own.
# zh-CN: 每个 Keepalived 使用的 router id 各不相同。
set -euo pipefail

if [ "$(hostname)" = controller1 ]; then
  crm --wait resource stop vip
  crm configure delete vip
fi
timeout 90 bash -c 'while crm_resource --query-xml --resource vip >/dev/null 2>&1; do sleep 1; done'
apt-get install -y -qq keepalived
cat > /etc/keepalived/keepalived.conf <<CONF
vrrp_script haproxy {
    script "/usr/bin/pidof haproxy"
}
vrrp_instance api {
    interface $(ip -4 -oneline address show to "$(hostname -i)" | awk '{ print $2 }')
    virtual_router_id 5$(hostname | tr -dc 0-9)
    track_script {
        haproxy
    }
    virtual_ipaddress {
        {{vip}}/24
    }
}
CONF
systemctl restart keepalived
sleep 6
