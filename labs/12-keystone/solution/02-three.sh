#!/bin/bash
# Keystone on all three, with database, cache and message queue in common. The tables exist already.
set -euo pipefail

if ! dpkg -s keystone 2>/dev/null | grep -q '^Status: install ok installed'; then
  # Packages start nothing while this file says 101.
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  apt-get install -y -qq keystone
  rm /usr/sbin/policy-rc.d
fi

# Writes a file unless it has that content already, so that a second run restarts nothing.
action=start
put() {
  local wanted; wanted=$(cat)
  [ "$(cat "$1" 2>/dev/null)" != "$wanted" ] || return 0
  install -D -m 640 -g keystone /dev/stdin "$1" <<<"$wanted"
  action=restart
}
put /etc/default/keystone <<'CONF'
export PYTHONPYCACHEPREFIX=/var/cache/keystone
DAEMON_ARGS="--http-socket $(hostname -i):5000 --ini $UWSGI_INI_PATH"
DAEMON_ARGS="$DAEMON_ARGS --processes 2 --threads 8"
CONF
put /etc/keystone/keystone.conf.d/database.conf <<'CONF'
[database]
connection = mysql+pymysql://keystone:{{dbPassword}}@{{vip}}/keystone
max_retries = -1
retry_interval = 2

[identity]
password_hash_rounds = 4
CONF
login=openstack:{{messagePassword}}
put /etc/keystone/keystone.conf.d/shared.conf <<CONF
[DEFAULT]
transport_url = rabbit://$login@controller1,$login@controller2,$login@controller3/

[oslo_messaging_notifications]
driver = messagingv2

[oslo_messaging_rabbit]
rabbit_quorum_queue = true

[cache]
enabled = true
backend = oslo_cache.memcache_pool
memcache_servers = controller1:11211,controller2:11211,controller3:11211
memcache_socket_timeout = 1
memcache_dead_retry = {{deadRetry}}
CONF

# Without keys, Keystone does not start.
if [ "$(hostname)" != controller1 ]; then
  for kind in fernet credential; do
    rsync -a --checksum --delete controller1:/etc/keystone/$kind-keys /etc/keystone/
  done
fi
systemctl enable --quiet keystone
systemctl $action keystone
timeout 240 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):5000/healthcheck; do sleep 1; done" ||
  { echo 'Keystone does not answer after 240 s:' >&2; tail -n 4 /var/log/keystone/keystone.log >&2; exit 1; }
