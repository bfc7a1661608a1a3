#!/bin/bash
# Nothing is left to configure. After a full stop, Pacemaker runs again and brings the database back.
set -euo pipefail

systemctl start pacemaker
timeout 300 bash -c "until mariadb -NBe \"show status like 'wsrep_local_state_comment'\" 2>/dev/null | grep -q Synced; do sleep 1; done"
