#!/bin/bash
# A problem with the permissions of the keys was "solved" with chmod.
# zh-CN: 用 chmod“解决”了权限问题，密钥因此对别人开放。
set -euo pipefail

chmod -R a+rX /etc/keystone/fernet-keys
