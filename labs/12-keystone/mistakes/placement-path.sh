#!/bin/bash
# The endpoint has the path of a guide for Apache.
set -euo pipefail

mariadb -e "update keystone.endpoint set url = concat(url, '/placement') where url like '%:8778'"
