#!/bin/bash
# Looks for the volume's property `request` in the line in which a worker reports that volume.
read -r volume request < <(mariadb -NBe 'select volumes.id, ifnull(value, "") from cinder.volumes left join cinder.volume_metadata
  on volume_id = volumes.id and not volume_metadata.deleted and volume_metadata.key = "request"
  where display_name = "traced" and not volumes.deleted order by volumes.created_at desc limit 1')
[ -n "$volume" ] || { echo 'there is no volume traced'; exit; }
[[ $request = req-????????-* ]] || { echo 'the property request of the volume is no request id'; exit; }
if zgrep -hsF -- "$request" /var/log/cinder/cinder-volume.log* | grep -F "$volume" | grep -q 'created successfully'; then
  echo found
else
  echo 'the worker here has not created the volume in this request'
fi
