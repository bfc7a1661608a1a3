#!/bin/bash
# cinder-volume on one controller at a time, under one name. cinder.conf has the brokers since the lab on RabbitMQ.
set -euo pipefail

if ! dpkg -s cinder-volume 2>/dev/null | grep -q '^Status: install ok installed'; then
  # Packages start nothing while this file says 101.
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  apt-get install -y -qq cinder-volume
  rm /usr/sbin/policy-rc.d
fi
systemctl disable --quiet cinder-volume

# Writes a file unless it has that content already, so that a second run restarts nothing.
action=start
put() {
  local wanted; wanted=$(cat)
  [ "$(cat "$1" 2>/dev/null)" != "$wanted" ] || return 0
  install -D -m 640 -g cinder /dev/stdin "$1" <<<"$wanted"
  action=restart
}
put /etc/default/cinder-volume <<'CONF'
export PYTHONPYCACHEPREFIX=/var/cache/cinder
DAEMON_ARGS="$DAEMON_ARGS --config-dir=/etc/cinder/cinder.conf.d"
CONF
put /etc/cinder/cinder.conf.d/lab.conf <<'CONF'
[DEFAULT]
enabled_backends = fake

[fake]
volume_driver = cinder.tests.fake_driver.FakeLoggingVolumeDriver
backend_host = {{volumeHost}}

[database]
connection = mysql+pymysql://cinder:{{dbPassword}}@{{vip}}/cinder
max_retries = -1
retry_interval = 2

[oslo_concurrency]
lock_path = /var/lock/cinder
CONF
[ $action = start ] || systemctl try-restart cinder-volume

[ "$(hostname)" = controller1 ] || exit 0

mariadb <<'SQL'
create database if not exists cinder;
create user if not exists cinder@'%';
alter user cinder@'%' identified by '{{dbPassword}}';
grant all on cinder.* to cinder@'%';
SQL
OS_DATABASE__CONNECTION='mysql+pymysql://cinder:{{dbPassword}}@{{controller1}}/cinder' cinder-manage db sync

# Where the unit is missing when the cluster looks for it first, it counts as not installed.
timeout 600 bash -c 'for name in controller2 controller3; do
  until ssh -n $name test -e /etc/cinder/cinder.conf.d/lab.conf; do sleep 2; done
done' || { echo 'controller2 or controller3 has no cinder-volume after 600 s' >&2; exit 1; }
crm configure show cinder-volume >/dev/null 2>&1 || crm configure primitive cinder-volume systemd:cinder-volume \
  op monitor interval=10s timeout=100s \
  op start timeout=100s op stop timeout=100s
