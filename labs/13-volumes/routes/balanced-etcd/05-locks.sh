#!/bin/bash
# etcd serves clients on the management network, and Cinder reaches it through HAProxy at the VIP.
set -euo pipefail

if ! dpkg -s etcd-server 2>/dev/null | grep -q '^Status: install ok installed'; then
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq etcd-server
  rm /usr/sbin/policy-rc.d
fi

own=$(hostname -i)
cat > /etc/default/etcd <<CONF
ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:2379,http://$own:2379
ETCD_ADVERTISE_CLIENT_URLS=http://$own:2379
ETCD_LISTEN_PEER_URLS=http://$own:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$own:2380
ETCD_INITIAL_CLUSTER=controller1=http://{{controller1}}:2380,controller2=http://{{controller2}}:2380,controller3=http://{{controller3}}:2380
CONF
install -D -m 644 /dev/stdin /etc/systemd/system/etcd.service.d/lab.conf <<<$'[Unit]\nAfter=network-online.target'
systemctl daemon-reload
systemctl enable --quiet etcd
systemctl start --no-block etcd

grep -q '^listen etcd' /etc/haproxy/haproxy.cfg || cat >> /etc/haproxy/haproxy.cfg <<'CONF'

listen etcd
    bind {{vip}}:2379
    mode http
    option httpchk GET /health
    default-server inter 2s fall 2 rise 1
    server controller1 {{controller1}}:2379 check
    server controller2 {{controller2}}:2379 check
    server controller3 {{controller3}}:2379 check
CONF
systemctl reload haproxy
timeout 300 bash -c 'until curl -sf -m 3 -o /dev/null http://{{vip}}:2379/health; do sleep 1; done'

install -m 640 -g cinder /dev/stdin /etc/cinder/cinder.conf.d/locks.conf <<'CONF'
[coordination]
backend_url = etcd3+http://{{vip}}:2379?timeout=10&lock_timeout=30&membership_timeout=30
CONF
systemctl restart cinder-api cinder-volume
timeout 300 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):8776/healthcheck; do sleep 1; done"
