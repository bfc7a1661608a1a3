#!/bin/bash
# A frontend and a backend in a folder of their own, names instead of addresses, a transparent socket instead of the
# kernel's setting, and a stick table that keeps all clients at the same one of three backups.
set -euo pipefail

export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq haproxy

# Without `timeout check` a check has only as long as `inter`, and a busy database is taken for a dead one.
cat > /etc/haproxy/haproxy.cfg <<'CONF'
global
  log /dev/log local0
  stats socket unix@/run/haproxy/stats.sock mode 600 level user
  user haproxy
  group haproxy

defaults tcp
  mode tcp
  timeout connect 2s
  timeout check 3s
  timeout client 1m
  timeout server 1m
  timeout tunnel 2h
  default-server check inter 2s fall 3 rise 2 on-marked-down shutdown-sessions
CONF

mkdir -p /etc/haproxy/services
# With line ends of Windows, which HAProxy accepts.
sed 's/$/\r/' > /etc/haproxy/services/database.cfg <<'CONF'
frontend database-in from tcp
  bind {{vip}}:3306 transparent
  default_backend databases

backend databases from tcp
  filter trace quiet
  balance leastconn
  stick-table type ip size 1k
  stick on dst
  option httpchk
  http-check connect port 9200
  http-check send meth GET uri /ready
  http-check expect status 200
  server db2 controller2:3306 backup
  server db1 controller1:3306 backup
  server db3 controller3:3306 backup
CONF
echo 'EXTRAOPTS="-S /run/haproxy-master.sock -f /etc/haproxy/services"' > /etc/default/haproxy
haproxy -c -q -f /etc/haproxy/haproxy.cfg -f /etc/haproxy/services
systemctl enable --quiet haproxy
systemctl restart haproxy
timeout 60 bash -c 'until ss -Hltn "src {{vip}} and sport = :3306" | grep -q .; do sleep 0.5; done' ||
  { echo 'HAProxy does not listen at the VIP after 60 s:' >&2; journalctl -u haproxy -n 5 --no-pager >&2; exit 1; }
