#!/bin/bash
# A database was started with systemctl while Pacemaker had stopped it. The agent refuses to start beside it.
set -euo pipefail

crm_resource --quiet --ban --resource galera-clone --node controller3
timeout 120 bash -c 'while crm_resource --locate --resource galera-clone | grep -q controller3; do sleep 1; done'
timeout 180 systemctl start mariadb
crm_resource --clear --resource galera-clone
timeout 120 bash -c 'until crm_failcount --query --resource galera | grep -q INFINITY; do sleep 1; done'
timeout 120 bash -c 'while pgrep -x mariadbd >/dev/null; do sleep 1; done'
