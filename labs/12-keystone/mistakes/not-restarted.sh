#!/bin/bash
# An option was added, but Keystone was not restarted.
# zh-CN: 添加了一个选项，却没有重启 Keystone。
set -euo pipefail

printf '[token]\nexpiration = 7200\n' > /etc/keystone/keystone.conf.d/token.conf
