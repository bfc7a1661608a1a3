#!/bin/bash
# The setting of the health check is misspelt, and the new databases have not joined yet.
set -euo pipefail

for name in controller2 controller3; do crm_resource --quiet --ban --resource galera-clone --node $name; done
timeout 180 crm_resource --wait
for name in controller2 controller3; do ssh -n $name rm /var/lib/mysql/grastate.dat; done
for name in controller1 controller2 controller3; do
  ssh -n $name 'echo AVAILABLE_WHEN_DONER=1 > /etc/default/clustercheck'
done
