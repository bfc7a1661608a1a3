#!/bin/bash
# The stored id has a character too many, so it is not the id in the logs.
set -euo pipefail

mariadb -e 'update cinder.volume_metadata set value = concat(left(value, 40), "0") where value like "req-%"'
