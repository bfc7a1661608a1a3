#!/bin/bash
# The same with Pacemaker's own tools, and with the APIs in maintenance, too.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/set-server <<'SH'
#!/bin/bash
# Usage: set-server SECTION NODE STATE. Tells the HAProxy of the other two.
set -eu
ask() { echo "$1" | ssh $name socat - /run/haproxy/admin.sock; }
for name in controller1 controller2 controller3; do
  [ $name != "$2" ] || continue
  answer=$(ask "set server $1/$2 state $3")
  [ -z "$answer" ] || { echo "set-server: $name: $1/$2: $answer" >&2; exit 1; }
  # The fifth field counts the requests that the server still works on.
  while [ "$3" = drain ] && ((SECONDS < 60)) &&
    ask 'show stat' | grep -qE "^$1,$2,[^,]*,[^,]*,[1-9]"; do sleep 1; done
done
SH
install -m 755 /dev/stdin /usr/local/sbin/controller-out <<'SH'
#!/bin/bash
set -eu
crm_standby --node "$1" --update on
crm_resource --wait
set-server galera "$1" maint
for api in keystone placement api; do set-server $api "$1" maint; done
ssh -n "$1" rabbitmq-upgrade drain
SH
install -m 755 /dev/stdin /usr/local/sbin/test-controller <<'SH'
#!/bin/bash
# Usage: test-controller NODE. Names the first service that does not work.
expect() {
  code=$(curl -s -m 5 --retry 1 -o /dev/null -w '%{http_code}' "${@:3}")
  [ "$code" = "$2" ] || { echo "$1 answers with $code, not with $2"; exit 1; }
}
login='{"methods":["password"],"password":{"user":{"name":"x","domain":{"id":"none"}}}}'
expect "the database of $1" 200 "$1:9200"
expect "Placement on $1" 200 "$1:8778"
expect "Keystone on $1" 401 "$1:5000/v3/auth/tokens" \
  --json '{"auth":{"identity":'"$login"'}}'
SH
install -m 755 /dev/stdin /usr/local/sbin/controller-in <<'SH'
#!/bin/bash
set -eu
until problem=$(test-controller "$1"); do
  ((SECONDS < 180)) || { echo "controller-in: $problem" >&2; exit 1; }
  sleep 1
done
ssh -n "$1" rabbitmq-upgrade revive
ssh -n "$1" rabbitmq-queues grow "rabbit@$1" all
for section in galera keystone placement api; do
  set-server $section "$1" ready
done
crm_standby --node "$1" --delete
crm_resource --wait
SH
