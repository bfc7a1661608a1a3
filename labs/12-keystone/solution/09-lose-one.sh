#!/bin/bash
# Nothing is left to configure. Waits until cinder-volume reports to its database.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

until [ -n "$(mariadb -NBe 'select id from cinder.services where updated_at > utc_timestamp() - interval 20 second')" ]; do
  [ $SECONDS -lt 300 ] || { echo 'cinder-volume does not report after 300 s:' >&2; crm_mon -1 | tail -n 4 >&2; exit 1; }
  sleep 2
done
