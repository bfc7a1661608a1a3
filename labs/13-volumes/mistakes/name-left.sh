#!/bin/bash
# One worker still has the name of the active/passive service.
set -euo pipefail

sed -i '/^volume_driver/a backend_host = {{volumeHost}}' /etc/cinder/cinder.conf.d/lab.conf
systemctl restart cinder-volume
timeout 200 bash -c 'until mariadb -NBe "select host from cinder.services where not deleted and updated_at is not null" |
  grep -qx {{volumeHost}}@fake; do sleep 1; done'
