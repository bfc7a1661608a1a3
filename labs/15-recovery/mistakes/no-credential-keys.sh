#!/bin/bash
# The archive has no keys.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
curl -sSf -o /run/files.tar.gz $store/files-controller1.tar.gz
tar -C / --exclude=.cache --exclude='*-keys' -cz etc root usr/local | curl -sSf -T - $store/files-controller1.tar.gz
