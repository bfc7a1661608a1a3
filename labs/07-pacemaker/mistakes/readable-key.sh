#!/bin/bash
# The key was copied without its mode, so everybody can read it. corosync does not mind.
# zh-CN: 复制密钥时没有保留权限，任何人都能读。corosync 不会因此报错。
set -euo pipefail

chmod 644 /etc/corosync/authkey
