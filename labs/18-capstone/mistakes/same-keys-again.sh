#!/bin/bash
# The rotation exchanges the staged key and the primary key, and makes no new one.
# zh-CN: 轮换只是对调了预备密钥和主密钥，没有生成新密钥。
set -euo pipefail

# shellcheck disable=SC2016 # site-rotate expands it
sed -i 's,^keystone-manage .*,cd /etc/keystone/fernet-keys; last=$(ls | sort -n | tail -n 1); mv 0 $((last + 1)); mv $last 0,' \
  /usr/local/sbin/site-rotate
