#!/bin/bash
# Three members of etcd. Each Cinder service asks the member on its own controller.
set -euo pipefail

if ! dpkg -s etcd-server 2>/dev/null | grep -q '^Status: install ok installed'; then
  # Packages start nothing while this file says 101.
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq etcd-server etcd-client
  rm /usr/sbin/policy-rc.d
fi

case $(hostname) in
  controller1) own={{controller1Cluster}} ;;
  controller2) own={{controller2Cluster}} ;;
  controller3) own={{controller3Cluster}} ;;
esac
cat > /etc/default/etcd <<CONF
ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:2379
ETCD_LISTEN_PEER_URLS=http://$own:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$own:2380
ETCD_INITIAL_CLUSTER=controller1=http://{{controller1Cluster}}:2380,controller2=http://{{controller2Cluster}}:2380,controller3=http://{{controller3Cluster}}:2380
CONF
install -D -m 644 /dev/stdin /etc/systemd/system/etcd.service.d/lab.conf <<'UNIT'
[Unit]
After=network-online.target
Before=cinder-api.service cinder-volume.service
[Service]
Restart=on-failure
RestartSec=5
UNIT
systemctl daemon-reload
systemctl enable --quiet etcd
systemctl start --no-block etcd
timeout 300 bash -c 'until curl -sf -m 3 -o /dev/null http://127.0.0.1:2379/health; do sleep 1; done' ||
  { echo 'etcd has no majority after 300 s:' >&2; journalctl -u etcd -n 4 --no-pager >&2; exit 1; }

wanted=$'[coordination]\nbackend_url = etcd3+http://127.0.0.1:2379'
file=/etc/cinder/cinder.conf.d/locks.conf
if [ "$(cat $file 2>/dev/null)" != "$wanted" ]; then
  install -m 640 -g cinder /dev/stdin $file <<<"$wanted"
  systemctl restart cinder-api cinder-volume
fi
timeout 300 bash -c "until curl -sf --max-time 5 -o /dev/null http://$(hostname):8776/healthcheck; do sleep 1; done" ||
  { echo 'cinder-api does not answer after 300 s:' >&2; tail -n 4 /var/log/cinder/cinder-api.log >&2; exit 1; }
