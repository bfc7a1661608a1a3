#!/bin/bash
# The backup program cannot log in, and its empty output is stored.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
{ mariadb-backup --backup --user=backup --stream=xbstream || true; } | gzip | curl -sSf -T - $store/db-wrong.xb.gz
