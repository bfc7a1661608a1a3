#!/bin/bash
# Each process of Keystone has a cache of its own.
# zh-CN: Keystone 的每个进程各有一份缓存。
set -euo pipefail

sed -i 's/^backend.*/backend = oslo_cache.dict/' /etc/keystone/keystone.conf.d/shared.conf
