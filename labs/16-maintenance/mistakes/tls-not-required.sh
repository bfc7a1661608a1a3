#!/bin/bash
# The account still accepts connections without TLS.
set -euo pipefail

mariadb -e "alter user keystone2@'%' require none"
