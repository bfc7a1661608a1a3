#!/bin/bash
# The catalogue sends users to an address without TLS.
set -euo pipefail

mariadb -e "update keystone.endpoint set url = replace(url, 'https:', 'http:')"
