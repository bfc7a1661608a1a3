#!/bin/bash
# Placement on all three. controller1 creates its account and its tables; the others wait.
set -euo pipefail

if ! dpkg -s placement-api 2>/dev/null | grep -q '^Status: install ok installed'; then
  # Packages start nothing while this file says 101.
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  apt-get install -y -qq placement-api
  rm /usr/sbin/policy-rc.d
fi

# Writes a file unless it has that content already, so that a second run restarts nothing.
action=start
put() {
  local wanted; wanted=$(cat)
  [ "$(cat "$1" 2>/dev/null)" != "$wanted" ] || return 0
  install -D -m 640 -g placement /dev/stdin "$1" <<<"$wanted"
  action=restart
}
put /etc/default/placement-api <<'CONF'
export PYTHONPYCACHEPREFIX=/var/cache/placement
DAEMON_ARGS="--http-socket $(hostname -i):8778 --ini $UWSGI_INI_PATH"
DAEMON_ARGS="$DAEMON_ARGS --processes 2 --threads 8"
CONF
put /etc/placement/placement.conf.d/lab.conf <<'CONF'
[placement_database]
connection = mysql+pymysql://placement:{{dbPassword}}@{{vip}}/placement
max_retries = -1
retry_interval = 2

[keystone_authtoken]
auth_url = http://{{vip}}:5000/v3
www_authenticate_uri = http://{{vip}}:5000/v3
auth_type = password
region_name = RegionOne
username = placement
password = {{servicePassword}}
user_domain_name = Default
project_name = service
project_domain_name = Default
memcached_servers = controller1:11211,controller2:11211,controller3:11211
memcache_pool_socket_timeout = 1
memcache_pool_dead_retry = {{deadRetry}}
CONF

# The endpoint comes last: with it, everything else is there.
is_ready() { [ -n "$(mariadb -NBe "select id from keystone.endpoint where url like '%:8778%'")" ]; }
if [ "$(hostname)" = controller1 ] && ! is_ready; then
  mariadb <<'SQL'
create database if not exists placement;
create user if not exists placement@'%';
alter user placement@'%' identified by '{{dbPassword}}';
grant all on placement.* to placement@'%';
SQL
  OS_PLACEMENT_DATABASE__CONNECTION='mysql+pymysql://placement:{{dbPassword}}@{{controller1}}/placement' placement-manage db sync
  . /root/openrc
  openstack project create --or-show service
  openstack role create --or-show service
  openstack user create --or-show --password {{servicePassword}} placement
  openstack role add --project service --user placement service
  openstack service show placement || openstack service create --name placement placement
  openstack endpoint create --region RegionOne placement public http://{{vip}}:8778
fi
until is_ready; do
  [ $SECONDS -lt 600 ] || { echo 'controller1 has not set up Placement after 600 s' >&2; exit 1; }
  sleep 2
done

systemctl enable --quiet placement-api
systemctl $action placement-api
timeout 240 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):8778/; do sleep 1; done" ||
  { echo 'Placement does not answer after 240 s:' >&2; tail -n 4 /var/log/placement/placement-api.log >&2; exit 1; }

file=/etc/haproxy/haproxy.cfg
sed -i '/^listen placement$/,/^$/d' "$file"
sed -i '${/^$/d}' "$file"
cat >> "$file" <<'CONF'

listen placement
    bind {{vip}}:8778
    mode http
    balance roundrobin
    option httpchk GET /
    timeout client 1m
    timeout server 1m
    default-server inter 5s fastinter 1s downinter 1s rise 1 fall 3
    server controller1 {{controller1}}:8778 check
    server controller2 {{controller2}}:8778 check
    server controller3 {{controller3}}:8778 check
CONF
haproxy -c -q -f "$file"
systemctl reload haproxy
