#!/bin/bash
# The line of controller3 still has the device of controller2.
set -euo pipefail

cibadmin --delete-all --force --xpath //fencing-topology
crm -F configure fencing_topology controller1: fence-controller1 strip controller2: fence-controller2 strip controller3: fence-controller2 strip
