#!/bin/bash
# After a race that both have lost, nobody else switches them on.
for node in controller1 controller2; do
  curl -sSfk -m 20 -u admin:{{bmcPassword}} "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$node" | grep -q '"PowerState": *"On"' ||
    curl -sSfk -m 60 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
      "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$node/Actions/ComputerSystem.Reset" || exit
done
