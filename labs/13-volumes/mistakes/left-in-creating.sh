#!/bin/bash
# What a lost message leaves of a volume.
set -euo pipefail

mariadb -e 'update cinder.volumes set status = "creating", updated_at = updated_at - interval 10 minute where display_name = "traced"'
