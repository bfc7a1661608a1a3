#!/bin/bash
# controller3 gives a third vote through corosync-qnetd, over TLS.
set -euo pipefail

export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
if [ "$(hostname)" = controller3 ]; then
  apt-get install -y -qq corosync-qnetd
  systemctl enable --quiet --now corosync-qnetd
  exit
fi

apt-get install -y -qq corosync-qdevice
systemctl enable --quiet corosync-qdevice
file=/etc/corosync/corosync.conf
perl -0pi -e 's/^quorum \{.*?^\}\n/quorum {
    provider: corosync_votequorum
    device {
        model: net
        votes: 1
        net {
            host: {{controller3Cluster}}
            algorithm: ffsplit
        }
    }
}
/ms' $file

[ "$(hostname)" = controller1 ] || exit 0
timeout 180 ssh -n controller3 'until systemctl is-active --quiet corosync-qnetd; do sleep 1; done'
timeout 180 ssh -n controller2 "until grep -q 'model: net' $file && systemctl is-enabled --quiet corosync-qdevice; do sleep 1; done"
[ -e /etc/corosync/qdevice/net/nssdb/cert9.db ] ||
  corosync-qdevice-net-certutil -Q -n {{pacemakerName}} controller3 controller1 controller2 </dev/null
corosync-cfgtool -R
for node in controller1 controller2; do ssh -n $node 'systemctl reset-failed; systemctl restart corosync-qdevice'; done
timeout 60 bash -c 'until corosync-quorumtool -s | grep -qE "^Total votes: +3"; do sleep 1; done' ||
  { echo 'the witness gives no vote after 60 s:' >&2; journalctl -u corosync-qdevice -n 5 --no-pager >&2; exit 1; }
