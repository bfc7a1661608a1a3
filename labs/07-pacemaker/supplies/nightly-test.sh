#!/bin/bash
# Tests the cluster as its users see it, and lets the scheduler simulate failures. It shows symptoms, and no causes. Run it on controller1.
# shellcheck disable=SC2317 # The last lines call the tests by their names.
controllers=(controller1 controller2 controller3)
status=0
report() { if [ "$1" = 0 ]; then echo "true   $2"; else echo "FALSE  $2"; status=1; fi; }

# Prints the state of the cluster after a simulated failure. The arguments are those of crm_simulate.
simulate() { crm_simulate --simulate "$@" 2>&1 | sed -n '/^Revised Cluster Status/,$p'; }

test_members() {
  for name in "${controllers[@]}"; do
    crm_mon -1 | grep -q "Online: \[.* $name "
    report $? "$name can take over resources"
  done
}

test_address() {
  ping -c 1 -W 2 {{vip}} >/dev/null
  report $? "{{vip}} answers"
}

test_volume() {
  count=$(for name in "${controllers[@]}"; do ssh "$name" systemctl is-active lab-volume; done | grep -cx active)
  report $((count != 1)) "the volume service runs on exactly one controller (it runs on $count)"
}

test_failover() {
  for name in "${controllers[@]}"; do
    state=$(simulate --live-check --node-fail "$name")
    for resource in vip volume; do
      grep -qE "\* $resource\s.*Started" <<<"$state"
      report $? "$resource would run after the loss of $name"
    done
  done
}

test_fencing() {
  for name in "${controllers[@]}"; do
    # A controller is switched off by another one, so that one is asked.
    if [ "$name" = controller1 ]; then other=controller2; else other=controller1; fi
    ssh "$other" stonith_admin --list "$name" 2>/dev/null | grep -qxE '[[:alnum:]_.-]+' &&
      crm_simulate --live-check --run --node-fail "$name" | grep -q "Fence (.*) $name"
    report $? "$name would be switched off if it hung"
  done
}

test_majority() {
  read -r total needed < <(corosync-quorumtool -s | awk '/^Total votes:/ { total = $3 } /^Quorum:/ { print total, $2 }')
  report $((total - 1 < needed)) 'two controllers would go on without the third'
}

test_minority() {
  ! cibadmin --query | sed '1s/have-quorum="1"/have-quorum="0"/' | simulate --xml-pipe | grep -qE '\* vip\s.*Started'
  report $? 'a controller that is cut off would give the VIP up'
}

test_users() {
  crm_resource --wait --timeout=20 &>/dev/null
  holder=$(crm_resource --quiet --locate --resource vip)
  attribute=$(cibadmin --query --xpath "//primitive[@type='ping']//nvpair[@name='name']" 2>/dev/null | grep -oP 'value="\K[^"]*')
  # The ping agent gives the value 0 to a controller that gets no answer.
  cibadmin --query | sed "/<node_state .*uname=\"$holder\"/,/<\/node_state>/s/\(name=\"${attribute:-pingd}\" value=\"\)[0-9]*/\10/" |
    simulate --xml-pipe | grep -E '\* vip\s.*Started' | grep -qv "$holder"
  report $? "the VIP would leave $holder if users could not reach $holder"
}

test_secrets() {
  for name in "${controllers[@]}"; do
    found=$(ssh "$name" 'for user in nobody hacluster; do runuser -u $user -- find /etc/corosync -name "*key" -readable; done 2>/dev/null')
    [ -z "$found" ]
    report $? "only root can read the secrets of the cluster on $name"
  done
}

case $1 in
  members | address | volume | failover | fencing | majority | minority | users | secrets) "test_${1//-/_}" ;;
  *) echo "Usage: $0 members|address|volume|failover|fencing|majority|minority|users|secrets" >&2; exit 2 ;;
esac
exit $status
