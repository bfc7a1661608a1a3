#!/bin/bash
# Runs on a controller: installs one service of the course, starts it with Debian's unit, gets an answer from it, and stops it.
# Usage: service.sh NAME
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive

units=("$1")
packages=("$1")
configure() { :; }
case $1 in
  chrony)
    configure() { echo 'DAEMON_OPTS="-F 1 -x"' >/etc/default/chrony; }
    answer() { chronyc tracking; }
    ;;
  memcached) answer() { printf 'version\r\nquit\r\n' | nc 127.0.0.1 11211 | grep VERSION; } ;;
  mariadb)
    packages=(mariadb-server)
    answer() { mariadb -NBe 'select version()'; }
    ;;
  rabbitmq-server) answer() { printf 'hello???' | nc -w 20 127.0.0.1 5672 | grep -ao AMQP; } ;;
  haproxy)
    configure() { printf '%s\n' 'frontend test' '  bind 127.0.0.1:8000' '  http-request return status 200' >>/etc/haproxy/haproxy.cfg; }
    answer() { curl -sSfI http://127.0.0.1:8000; }
    ;;
  pacemaker)
    units=(corosync pacemaker)
    packages=(pacemaker pacemaker-cli-utils)
    answer() { corosync-quorumtool -s && crm_mon -1 | grep Online; }
    ;;
  prometheus) answer() { curl -sSf http://127.0.0.1:9090/-/ready; } ;;
  prometheus-alertmanager) answer() { curl -sSf http://127.0.0.1:9093/-/ready; } ;;
  keystone)
    configure() {
      # shellcheck disable=SC2016 # the init script expands it
      echo 'DAEMON_ARGS="--http-socket 127.0.0.1:5000 --ini $UWSGI_INI_PATH --processes 1"' >/etc/default/keystone
      install -d -m 700 -o keystone /etc/keystone/fernet-keys
      head -c 32 /dev/urandom | basenc --base64url | install -m 600 -o keystone /dev/stdin /etc/keystone/fernet-keys/0
    }
    answer() { curl -sSf http://127.0.0.1:5000/v3; }
    ;;
esac

install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
apt-get install -y -qq -o Dpkg::Use-Pty=0 "${packages[@]}" >/dev/null
rm /usr/sbin/policy-rc.d
configure
# An emulated processor misses the units' own time limits.
install -D -m 644 /dev/stdin /run/systemd/system/service.d/slow.conf <<<$'[Service]\nTimeoutStartSec=1200'
systemctl disable --quiet "${units[@]}"
trap 'systemctl status --lines=15 "${units[@]}" >&2' ERR
systemctl start "${units[@]}"
SECONDS=0
until answer; do
  systemctl is-active --quiet "${units[@]}"
  ((SECONDS < 1200))
  sleep 3
done
systemctl stop "${units[@]}"
