#!/bin/bash
# A comma puts both devices into one level, so both have to succeed.
set -euo pipefail

cibadmin --delete-all --force --xpath //fencing-topology
crm -F configure fencing_topology controller1: fence-controller1,strip controller2: fence-controller2,strip controller3: fence-controller3,strip
