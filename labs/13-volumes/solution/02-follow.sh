#!/bin/bash
# A volume that knows the id of its request.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

has() { [ -n "$(mariadb -NBe "select 1 from cinder.$1")" ]; }
wait_for() {
  until has "$1"; do
    [ $SECONDS -lt 400 ] || { echo "after 400 s, there is no row in $1" >&2; exit 1; }
    sleep 1
  done
}
! has 'volume_metadata where not deleted and value like "req-%"' || exit 0
wait_for 'services where topic = "cinder-scheduler" and updated_at > utc_timestamp() - interval 20 second having count(*) = 3'
wait_for 'services where topic = "cinder-volume" and updated_at > utc_timestamp() - interval 20 second'
timeout 300 bash -c 'until curl -sf -m 5 -o /dev/null http://{{vip}}:8776/healthcheck; do sleep 1; done'

# shellcheck source=/dev/null
. /root/openrc
token=$(openstack token issue -f value -c id)
request=$(curl -sSf -m 60 -o /dev/null -w '%header{x-openstack-request-id}' -H "X-Auth-Token: $token" \
  --json '{"volume": {"name": "traced", "size": 1} }' http://{{vip}}:8776/v3/volumes)
wait_for 'volumes where display_name = "traced" and status = "available"'
openstack volume set --property "request=$request" traced
