#!/bin/bash
# The volume `stuck` is deleted, with every other volume that hangs.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

# shellcheck source=/dev/null
. /root/openrc
ask() { mariadb -NBe "select id from cinder.volumes where $1"; }
[ -n "$(ask 'display_name = "stuck"')" ] || openstack volume create --size 1 stuck
for _ in $(seq 30); do
  [ -n "$(ask 'status = "creating" and not deleted')" ] || break
  sleep 1
done
for volume in $(ask 'not deleted and (display_name = "stuck" or launched_at is null or status = "deleting")'); do
  openstack volume set --state error "$volume"
  openstack volume delete "$volume"
done
until [ -z "$(ask 'status = "deleting" and not deleted')" ]; do
  [ $SECONDS -lt 300 ] || { echo 'no worker has deleted the volumes after 300 s' >&2; exit 1; }
  sleep 1
done
