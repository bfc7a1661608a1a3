#!/bin/bash
# The account may have as many connections as the pool of one worker, but a service has several workers.
set -euo pipefail

mariadb -e "alter user openstack@'%' with max_user_connections 5"
