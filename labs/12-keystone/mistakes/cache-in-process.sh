#!/bin/bash
# Each process has a cache of its own.
set -euo pipefail

sed -i 's/^backend.*/backend = oslo_cache.dict/' /etc/keystone/keystone.conf.d/shared.conf
