#!/bin/bash
# Three workers in one cluster. The volumes get controller1's name before its worker starts, which then adds them to the cluster.
set -euo pipefail

if [ "$(hostname)" = controller1 ] && crm configure show cinder-volume &>/dev/null; then
  crm --wait resource stop cinder-volume
  cinder-manage volume update_host --currenthost '{{volumeHost}}@fake#fake' --newhost 'controller1@fake#fake'
  cinder-manage service remove cinder-volume '{{volumeHost}}@fake'
  crm -F configure delete cinder-volume
fi
timeout 400 bash -c 'while cibadmin --query --scope resources | grep -q cinder-volume; do sleep 1; done' ||
  { echo 'Pacemaker still has cinder-volume after 400 s' >&2; exit 1; }

file=/etc/cinder/cinder.conf.d/lab.conf
before=$(cat $file)
sed -i -e '/^backend_host\|^cluster/d' -e '/^enabled_backends/a cluster = shared' \
  -e 's/FakeLoggingVolumeDriver/FakeHAReplicatedLoggingVolumeDriver/' $file
systemctl enable --quiet cinder-volume
[ "$before" = "$(cat $file)" ] || systemctl stop cinder-volume
systemctl start cinder-volume
