#!/bin/bash
# One controller at a time, and only while all three are in service.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/site-patch <<'SH'
#!/bin/bash
set -eu
all_serve() {
  for name in controller1 controller2 controller3; do
    curl -sf -m 5 http://$name:9200/ && nc -z -w 5 $name {{customerBrokerPort}} || return
  done
}
all_serve || { echo "site-patch: $name is out of service" >&2; exit 1; }
for node in controller3 controller2 controller1; do
  ssh -n $node rabbitmq-upgrade await_online_quorum_plus_one
  # Without its health check, a database gets no clients.
  ssh -n $node 'systemctl stop database-health && sleep 5'
  ssh -n $node "$@"
  ssh -n $node systemctl start database-health
  SECONDS=0
  until all_serve; do
    ((SECONDS < 180)) || { echo "site-patch: $name has not come back" >&2; exit 1; }
    sleep 1
  done
done
SH
