#!/bin/bash
# The mode that is right for the keys was also given to their directory.
# zh-CN: 把适用于密钥文件的权限也用在了密钥目录上。
set -euo pipefail

chmod -R 600 /etc/keystone/credential-keys
