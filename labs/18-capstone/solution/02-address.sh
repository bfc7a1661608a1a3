#!/bin/bash
# Keepalived keeps the VIP on a controller whose HAProxy runs.
set -euo pipefail

apt-get install -y -qq keepalived
own=$(hostname -i)
cat > /etc/keepalived/keepalived.conf <<CONF
global_defs {
    script_user root
    enable_script_security
}

vrrp_script has_proxy {
    script "/usr/bin/pgrep -x haproxy"
    interval 2
    fall 2
}

vrrp_instance site {
    state BACKUP
    nopreempt
    interface $(ip -4 -oneline address show to "$own" | awk '{ print $2 }')
    virtual_router_id 51
    priority $((104 - ${HOSTNAME#controller}))
    advert_int 4
    unicast_src_ip $own
    unicast_peer {
$(printf '        %s\n' {{controller1}} {{controller2}} {{controller3}} | grep -vwF "$own")
    }
    virtual_ipaddress {
        {{vip}}/24
    }
    track_script {
        has_proxy
    }
}
CONF
systemctl reload-or-restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
