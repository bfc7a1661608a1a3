#!/bin/bash
# The whole cluster stops, and starts again as two nodes and a witness without TLS.
set -euo pipefail

file=/etc/corosync/corosync.conf
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
# A cluster that starts without controller3 would fence it.
if [ "$(hostname)" = controller1 ] && crm configure show fence-controller3 &>/dev/null; then
  timeout 120 ssh -n controller3 'while systemctl is-active --quiet corosync; do sleep 1; done'
  crm -F configure delete fence-controller3
  crm_node --force --remove controller3
  touch /root/two-nodes
fi
if [ "$(hostname)" = controller3 ]; then
  systemctl disable --quiet --now pacemaker corosync
  apt-get install -y -qq corosync-qnetd
  exit
fi

apt-get install -y -qq corosync-qdevice
if ! grep -q 'model: net' $file; then
  timeout 120 ssh -n controller3 'until systemctl is-active --quiet corosync-qnetd; do sleep 1; done'
  timeout 120 ssh -n controller1 'until [ -e /root/two-nodes ]; do sleep 1; done'
  systemctl stop pacemaker corosync
  perl -0pi -e 's/[ \t]*node \{[^}]*controller3[^}]*\}\n//;
    s/provider: corosync_votequorum/$&\n  device {\n    model: net\n    net {\n      host: controller3\n      algorithm: lms\n      tls: off\n    }\n  }/' $file
  timeout 120 sh -c "for node in controller1 controller2; do ssh -n \$node 'until grep -q \"model: net\" $file; do sleep 1; done'; done"
fi
systemctl reset-failed
systemctl enable --quiet corosync-qdevice
systemctl start corosync corosync-qdevice pacemaker
timeout 120 sh -c 'until crm_mon -1 | grep -q "Online: . controller1 controller2 "; do sleep 1; done'
