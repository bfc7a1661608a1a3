#!/bin/bash
# The keys were rotated after the files were saved.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
rm -r /etc/keystone/fernet-keys
curl -sSf $store/files-controller3.tar.gz | tar -C / -xz etc/keystone/fernet-keys
