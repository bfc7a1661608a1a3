#!/bin/bash
# etcd has the alarm that it raises when the data of a member differs from that of the others.
set -euo pipefail

member=$(etcdctl endpoint status --write-out fields | awk '/"MemberID"/ { print $3; exit }')
curl -sSf -m 10 http://127.0.0.1:2379/v3/maintenance/alarm --json "{\"action\": 1, \"alarm\": 2, \"memberID\": \"$member\"}"
