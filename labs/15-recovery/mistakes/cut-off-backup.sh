#!/bin/bash
# The disk filled up while the file was written.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
newest=$(curl -sSf $store/ | grep "^db-" | tail -n 1)
curl -sSf -o /run/backup "$store/$newest"
head -c 300000 /run/backup | curl -sSf -T - $store/db-wrong.xb.gz
rm /run/backup
