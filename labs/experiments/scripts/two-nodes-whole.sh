#!/bin/bash
# Both controllers and the witness vote, and the service runs.
votes=$(corosync-quorumtool -s 2>&1 | grep -oP '^Total votes: +\K\d+')
[ "$votes" = 3 ] || { echo "Corosync counts ${votes:-no} votes, not 3. See corosync-quorumtool -s"; exit 1; }
crm_mon -1 | grep -q 'Online. \[ controller1 controller2 \]' || { echo 'Pacemaker does not have both controllers online'; exit 1; }
crm_resource --locate --resource volume 2>&1 | grep 'running on' || { echo 'the service volume does not run'; exit 1; }
