#!/bin/bash
# The rolling script. The scripts of this solution restart services without it, which is quicker.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/roll <<'SH'
#!/bin/bash
set -eu
refuse() { echo "roll: $*" >&2; exit 1; }
require_all() {
  for name in controller1 controller2 controller3; do
    problem=$(test-controller $name) || refuse "$problem"
    nc -z -w 5 $name 5672 || refuse "no broker on $name"
  done
  crm_mon -1 | grep -q 'Online: . controller1 controller2 controller3' ||
    refuse 'not all controllers are online in Pacemaker'
}
for node in controller3 controller2 controller1; do
  require_all
  ssh -n $node rabbitmq-upgrade await_online_quorum_plus_one
  controller-out $node
  ssh -n $node "$@" || refuse "the command has failed on $node, which stays out"
  ssh -n $node '[ ! -e /run/systemd/shutdown/scheduled ] &&
    [ "$(systemctl is-system-running)" != stopping ]' ||
    refuse "$node is shutting down, and stays out. Use controller-in after its boot"
  controller-in $node
done
rabbitmq-queues rebalance all
SH
for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
printf '[mysqld]\nback_log = {{backLog}}\n' > /etc/mysql/mariadb.conf.d/99-tuning.cnf
[ "$(mariadb -NBe 'select @@back_log')" != {{backLog}} ] || exit 0
# HAProxy has to move the clients away from the writer first.
[ "$(hostname)" != controller1 ] || { systemctl stop clustercheck; sleep 5; }
systemctl restart mariadb clustercheck
curl -sf --retry 90 --retry-delay 1 --retry-connrefused "http://$(hostname):9200/"
ON
done
