#!/bin/bash
# What `openstack volume set --state available` leaves of a volume that no worker has created.
set -euo pipefail

mariadb -e 'update cinder.volumes set launched_at = null where display_name = "traced"'
