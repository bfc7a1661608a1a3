#!/bin/bash
# The script changes a key file, but the primary key stays.
# zh-CN: 脚本改动了一个密钥文件，但主密钥没有变。
set -euo pipefail

sed -i 's,^keystone-manage fernet_rotate.*,head -c 32 /dev/urandom | basenc --base64url > /etc/keystone/fernet-keys/0,' /usr/local/sbin/site-rotate
