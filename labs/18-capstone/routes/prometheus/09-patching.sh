#!/bin/bash
# One controller at a time. The health check alone moves the clients.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/site-patch <<'SH'
#!/bin/bash
set -eu
all_serve() {
  for name in controller1 controller2 controller3; do curl -sf -m 5 http://$name:4569/ || return; done
}
all_serve || { echo 'site-patch: a database is down, so nothing was done' >&2; exit 1; }
for node in controller3 controller2 controller1; do
  ssh -n $node "$(printf '%q ' "$@")"
  SECONDS=0
  until all_serve && ssh -n $node rabbitmq-upgrade -q await_online_quorum_plus_one -t 30; do
    ((SECONDS < 150)) || { echo "site-patch: $node has not come back" >&2; exit 1; }
    sleep 2
  done
  # HAProxy has to see that the database is back.
  sleep 5
done
SH
