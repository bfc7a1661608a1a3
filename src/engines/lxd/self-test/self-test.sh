#!/bin/bash
# Runs in the template, and tries what every lab needs. Prints a line for each part that does not work: its name, and why.
# Usage: self-test.sh SECONDS, the time limit of each wait.
set -u
limit=$1

wait_for() {
  local end=$((SECONDS + limit))
  until "$@"; do
    ((SECONDS < end)) || return
    sleep 0.2
  done
}

has_booted() { [[ $(systemctl is-system-running 2>/dev/null) == @(running|degraded) ]]; }
# A boot in which a unit restarts again and again may never end.
is_stuck() { systemctl show --property=NRestarts --value 'systemd-*.service' 2>/dev/null | grep -qvE '^[0-2]?$'; }
has_ended() { has_booted || is_stuck; }
boot() {
  wait_for has_ended
  has_booted || ! systemctl is-system-running
}

journal() {
  systemctl is-active systemd-journald.service || return
  echo quorate-self-test | systemd-cat --identifier=quorate
  wait_for journalctl --quiet --identifier=quorate --grep=quorate-self-test
}

has_address() { ip -4 address show test0 | grep -q 192.0.2.1; }
# The template has no network card. Everything of this one is gone after the next start.
network() {
  systemctl is-active systemd-networkd.service || return
  mkdir -p /run/systemd/network
  printf '%s\n' '[Match]' Name=test0 '[Network]' Address=192.0.2.1/24 ConfigureWithoutCarrier=yes >/run/systemd/network/00-test.network
  networkctl reload && ip link add test0 type veth peer name test1 || return
  wait_for has_address || ! networkctl list --no-legend test0
}

# The options that the services of the course have between them. Stopping the unit needs a signal.
sandbox() {
  timeout "$limit" systemd-run --quiet --unit=quorate-self-test --service-type=exec --uid=nobody \
    --property={Private{Tmp,Devices,Users},Protect{Home,Hostname,ControlGroups,Kernel{Tunables,Modules,Logs}}}=yes \
    --property={ProtectSystem=strict,ProtectProc=invisible,ProcSubset=pid,ReadWritePaths=/var} sleep infinity &&
    systemctl kill quorate-self-test
}

filter() {
  nft 'add table inet test; add chain inet test in { type filter hook input priority 0; }
    add rule inet test in tcp dport 1 counter drop; delete table inet test'
}

# Experiments cut a controller off with these two families.
frames() {
  nft 'add table arp test; add chain arp test in { type filter hook input priority 0; }; delete table arp test
    add table netdev test; add chain netdev test in { type filter hook ingress device lo priority 0; }; delete table netdev test'
}

for part in boot journal network sandbox filter frames; do
  said=$($part 2>&1) && continue
  echo "$part $(grep -m 1 -v '^active$' <<<"$said")"
  [ $part != boot ] || break
done
echo end
