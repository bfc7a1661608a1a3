#!/bin/bash
# Keepalived with multicast. It asks HAProxy through its socket.
set -euo pipefail

apt-get install -y -qq keepalived
install -m 755 /dev/stdin /etc/keepalived/check_alive.sh <<'SH'
#!/bin/bash
echo 'show info' | socat unix-connect:/run/haproxy/admin.sock stdio > /dev/null
SH
cat > /etc/keepalived/keepalived.conf <<CONF
global_defs {
    script_user root
    enable_script_security
}

vrrp_script check_alive {
    script /etc/keepalived/check_alive.sh
    interval 2
    fall 2
    rise 10
}

vrrp_instance internal_vip {
    state BACKUP
    nopreempt
    interface $(ip -4 -oneline address show to "$(hostname -i)" | awk '{ print $2 }')
    virtual_router_id 51
    priority ${HOSTNAME#controller}
    advert_int 4
    virtual_ipaddress {
        {{vip}}
    }
    track_script {
        check_alive
    }
}
CONF
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
