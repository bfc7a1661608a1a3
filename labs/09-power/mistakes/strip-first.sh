#!/bin/bash
# The levels are the other way round.
set -euo pipefail

cibadmin --delete-all --force --xpath //fencing-topology
crm -F configure fencing_topology controller1: strip fence-controller1 controller2: strip fence-controller2 controller3: strip fence-controller3
