#!/bin/bash
# The majority fences a controller that it cannot reach.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller1 controller2 controller3; do
  pcs stonith create fence-$name fence_redfish ip={{labHost}} ipport={{bmcPort}} ssl_insecure=1 \
    username=admin password={{bmcPassword}} systems_uri=/redfish/v1/Systems/$name pcmk_host_list=$name
  # Only the setup needs the daemon of pcs.
  ssh -n $name systemctl disable --quiet --now pcsd
done
pcs property set stonith-enabled=true
