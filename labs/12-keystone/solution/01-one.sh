#!/bin/bash
# One Keystone on controller1, with its tables in Galera and a first project.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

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

# Tables without a version are what a broken db_sync leaves, and it cannot go on from there.
version=$(mariadb -NBe 'select * from keystone.alembic_version' 2>&1) || [[ $version = *'ERROR 1146'* || $version = *'ERROR 1049'* ]]
if [[ -z $version || $version = *ERROR* ]]; then version=; mariadb -e 'drop database if exists keystone'; fi
mariadb <<'SQL'
create database if not exists keystone;
create user if not exists keystone@'%';
alter user keystone@'%' identified by '{{dbPassword}}';
grant all on keystone.* to keystone@'%';
SQL
# Not through the VIP: HAProxy ends connections when it changes the writer.
export OS_DATABASE__CONNECTION='mysql+pymysql://keystone:{{dbPassword}}@{{controller1}}/keystone'
[ -n "$version" ] || keystone-manage db_sync
for kind in fernet credential; do
  [ -e /etc/keystone/$kind-keys/0 ] || keystone-manage ${kind}_setup --keystone-user keystone --keystone-group keystone
done
if [ -z "$(mariadb -NBe 'select id from keystone.endpoint')" ]; then
  url=http://controller1:5000/v3
  keystone-manage bootstrap --bootstrap-password {{adminPassword}} \
    --bootstrap-region-id RegionOne --bootstrap-public-url $url \
    --bootstrap-internal-url $url --bootstrap-admin-url $url
fi
chown -R keystone /var/log/keystone
systemctl enable --quiet keystone
systemctl $action keystone
timeout 240 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):5000/healthcheck; do sleep 1; done" ||
  { echo 'Keystone does not answer after 240 s:' >&2; tail -n 4 /var/log/keystone/keystone.log >&2; exit 1; }

[ -e /root/openrc ] || install -m 600 /dev/stdin /root/openrc <<'CONF'
export OS_AUTH_URL=http://controller1:5000/v3 OS_IDENTITY_API_VERSION=3
export OS_USERNAME=admin OS_PASSWORD={{adminPassword}} OS_PROJECT_NAME=admin
export OS_USER_DOMAIN_ID=default OS_PROJECT_DOMAIN_ID=default
CONF
. /root/openrc
openstack project create --or-show {{projectName}} >/dev/null
