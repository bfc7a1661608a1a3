#!/bin/bash
# controller1 turns its databases into two clusters, and the others join them.
set -euo pipefail

case $(hostname) in
  controller1) management={{controller1}} own={{controller1Cluster}} remote= ;;
  controller2) management={{controller2}} own={{controller2Cluster}} remote={{controller1Cluster}} ;;
  controller3) management={{controller3}} own={{controller3Cluster}} remote={{controller1Cluster}} ;;
esac

# Prints the cluster id of a database that is a member of its cluster, with the address that it should have.
cluster_of() {
  ssh -n "$1" ovn-appctl -T 5 -t "/run/ovn/ovn$2_db.ctl" cluster/status "${names[$2]}" 2>/dev/null |
    awk -v own="$3:" '/^Cluster ID/ { id = $4 } /^Address/ && !index($2, own) { exit } /^Status: cluster member/ { print id }' | grep .
}
await() {
  until cluster_of "$@"; do
    ((SECONDS < 150)) || { echo "the database $2 of $1 is no member of a cluster after 150 s" >&2; exit 1; }
    sleep 1
  done
}
declare -A names=([nb]=OVN_Northbound [sb]=OVN_Southbound)

wrong=()
for db in nb sb; do
  mine=$(cluster_of "$(hostname)" $db "$own" || true)
  wanted=$mine
  [ -z "$remote" ] || wanted=$(await controller1 $db "$remote")
  [ -n "$mine" ] && [ "$mine" = "$wanted" ] || wrong+=("$db")
done
if ((${#wrong[@]} == 0)) && grep -q "sb-addr=$management " /etc/default/ovn-central; then exit 0; fi

systemctl stop 'ovn-*'
cat > /etc/default/ovn-central <<CONF
OVN_CTL_OPTS="--db-nb-addr=$management --db-nb-create-insecure-remote=yes
  --db-sb-addr=$management --db-sb-create-insecure-remote=yes
  --db-nb-cluster-local-addr=$own --db-nb-cluster-remote-addr=$remote
  --db-sb-cluster-local-addr=$own --db-sb-cluster-remote-addr=$remote"
CONF
for db in "${wrong[@]}"; do
  file=/var/lib/ovn/ovn${db}_db.db
  # controller1 keeps its data. The others get a copy of it.
  if [ -z "$remote" ] && ovsdb-tool db-is-clustered "$file" && ovsdb-tool cluster-to-standalone "$file.new" "$file"; then
    mv "$file.new" "$file"
  elif [ -n "$remote" ] || ! ovsdb-tool db-is-standalone "$file"; then
    rm -f "$file"
  fi
done
systemctl reset-failed 'ovn-*'
systemctl start ovn-central
for db in nb sb; do await "$(hostname)" $db "$own" >/dev/null; done
