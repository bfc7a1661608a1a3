#!/bin/bash
# The volumes still have the name of the active/passive worker.
set -euo pipefail

mariadb -e 'update cinder.volumes set host = "{{volumeHost}}@fake#fake", cluster_name = null where not deleted'
