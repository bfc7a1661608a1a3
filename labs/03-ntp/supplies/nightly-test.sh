#!/bin/bash
# Tests the time service as its users see it. It shows symptoms, and no causes. Run it on controller1.
# shellcheck disable=SC2317 # The last lines call the tests by their names.
controllers=(controller1 controller2 controller3)
status=0
report() { if [ "$1" = 0 ]; then echo "true   $2"; else echo "FALSE  $2"; status=1; fi; }

# Prints the stratum with which the time server at this address answers.
ask() {
  python3 - "$1" 2>/dev/null <<'PY'
import socket, sys
client = socket.socket(type=socket.SOCK_DGRAM)
client.settimeout(1)
client.sendto(b'\x23' + bytes(39) + b'question', (sys.argv[1], 123))
print(client.recv(48)[1])
PY
}

test_source() {
  for name in "${controllers[@]}"; do
    # A daemon needs some seconds after its start to choose a source.
    ssh "$name" "for _ in {1..16}; do chronyc -n -c tracking | grep -q '^[^,]*,{{labHost}},' && exit; sleep 0.5; done; exit 1" 2>/dev/null
    report $? "$name follows the time source of the site"
  done
}

test_clients() {
  for name in "${controllers[@]}"; do
    ask "$name" >/dev/null
    report $? "a client on the management network gets the time from $name"
  done
}

test_exposure() {
  for address in {{controller1Cluster}} {{controller2Cluster}} {{controller3Cluster}}; do
    [ -z "$(ask "$address")" ]
    report $? "a client outside the management network gets no answer from $address"
  done
}

case $1 in
  source | clients | exposure) "test_${1//-/_}" ;;
  *) echo "Usage: $0 source|clients|exposure" >&2; exit 2 ;;
esac
exit $status
