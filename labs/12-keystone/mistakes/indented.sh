#!/bin/bash
# An option was pasted with blanks before it.
# zh-CN: 粘贴的选项前面带有空格。
set -euo pipefail

printf '[token]\n  expiration = 3600\n' > /etc/keystone/keystone.conf.d/token.conf
