#!/bin/bash
# Writes numbers into a logical switch of its own, and notes each one that the cluster has acknowledged.
export OVN_NB_DB=tcp:{{controller1}}:6641,tcp:{{controller2}}:6641,tcp:{{controller3}}:6641
ovn-nbctl -t 10 --if-exists ls-del quorate-test -- ls-add quorate-test || exit
: > /run/quorate-ovn-written
# shellcheck disable=SC2016
echo 'for n in $(seq 3000); do
  ovn-nbctl -t 2 set Logical_Switch quorate-test external_ids:n$n=1 && echo n$n >> /run/quorate-ovn-written
  sleep 0.2
done' > /run/quorate-ovn-writer
systemd-run --quiet --collect --unit quorate-ovn-writer --setenv OVN_NB_DB -p RuntimeMaxSec=10m -p StandardError=null sh /run/quorate-ovn-writer
timeout 30 sh -c 'until [ -s /run/quorate-ovn-written ]; do sleep 0.2; done' || { echo 'no write was acknowledged in 30 s'; exit 1; }
