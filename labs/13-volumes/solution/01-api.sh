#!/bin/bash
# cinder-api behind the VIP, and cinder-scheduler, on all three. controller1 creates the account.
set -euo pipefail

if ! dpkg -s cinder-scheduler 2>/dev/null | grep -q '^Status: install ok installed'; then
  # Packages start nothing while this file says 101.
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq cinder-api cinder-scheduler
  rm /usr/sbin/policy-rc.d
fi

# Writes a file unless it has that content already, so that a second run restarts nothing.
action=start
put() {
  local wanted; wanted=$(cat)
  [ "$(cat "$1" 2>/dev/null)" != "$wanted" ] || return 0
  install -D -m 640 -g cinder /dev/stdin "$1" <<<"$wanted"
  action=restart
}
put /etc/default/cinder-scheduler < /etc/default/cinder-volume
put /etc/default/cinder-api <<'CONF'
export PYTHONPYCACHEPREFIX=/var/cache/cinder
DAEMON_ARGS="--http-socket $(hostname -i):8776 --ini $UWSGI_INI_PATH"
DAEMON_ARGS="$DAEMON_ARGS --processes 1 --threads 8"
CONF
put /etc/cinder/cinder.conf.d/api.conf <<'CONF'
[DEFAULT]
use_default_quota_class = false
quota_volumes = -1
quota_gigabytes = -1

[keystone_authtoken]
auth_url = http://{{vip}}:5000/v3
www_authenticate_uri = http://{{vip}}:5000/v3
auth_type = password
region_name = RegionOne
username = cinder
password = {{servicePassword}}
user_domain_name = Default
project_name = service
project_domain_name = Default
memcached_servers = controller1:11211,controller2:11211,controller3:11211
memcache_pool_socket_timeout = 1
CONF

# The endpoint comes last: with it, everything else is there.
is_ready() { [ -n "$(mariadb -NBe "select id from keystone.endpoint where url like '%:8776%'")" ]; }
if [ "$(hostname)" = controller1 ] && ! is_ready; then
  # shellcheck source=/dev/null
  . /root/openrc
  openstack user create --or-show --password {{servicePassword}} cinder
  openstack role add --project service --user cinder service
  # `openstack volume create` needs an entry for images, although it does not use it.
  if [ -z "$(mariadb -NBe 'select id from keystone.service where type = "image"')" ]; then
    openstack service create --name glance image
    openstack endpoint create --region RegionOne glance public http://glance.invalid/v2
  fi
  [ -n "$(mariadb -NBe 'select id from keystone.service where type = "block-storage"')" ] ||
    openstack service create --name cinder block-storage
  openstack endpoint create --region RegionOne cinder public http://{{vip}}:8776/v3
fi
until is_ready; do
  [ $SECONDS -lt 600 ] || { echo 'controller1 has not created the endpoint after 600 s' >&2; exit 1; }
  sleep 2
done

systemctl enable --quiet cinder-api cinder-scheduler
systemctl $action cinder-api cinder-scheduler
timeout 300 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):8776/healthcheck; do sleep 1; done" ||
  { echo 'cinder-api does not answer after 300 s:' >&2; tail -n 4 /var/log/cinder/cinder-api.log >&2; exit 1; }

file=/etc/haproxy/haproxy.cfg
sed -i '/^listen cinder$/,/^$/d' "$file"
sed -i '${/^$/d}' "$file"
cat >> "$file" <<'CONF'

listen cinder
    bind {{vip}}:8776
    mode http
    balance roundrobin
    option httpchk GET /healthcheck
    timeout client 1m
    timeout server 1m
    default-server inter 5s fastinter 1s downinter 1s rise 1 fall 3
    server controller1 {{controller1}}:8776 check
    server controller2 {{controller2}}:8776 check
    server controller3 {{controller3}}:8776 check
CONF
haproxy -c -q -f "$file"
systemctl reload haproxy
