#!/bin/bash
# The numbers of the levels need not follow each other.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cibadmin --delete-all --force --xpath //fencing-topology 2>/dev/null || true
levels=$(for number in 1 2 3; do
  echo "<fencing-level id='bmc$number' target='controller$number' index='1' devices='fence-controller$number'/>"
  echo "<fencing-level id='strip$number' target='controller$number' index='5' devices='outlet$number'/>"
done)
cibadmin --create --scope configuration --xml-text "<fencing-topology>$levels</fencing-topology>"
