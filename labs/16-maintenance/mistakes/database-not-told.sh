#!/bin/bash
# MariaDB keeps serving the old certificate.
# zh-CN: MariaDB 仍在使用旧证书。
set -euo pipefail

sed -i '/flush local ssl/d' /usr/local/sbin/renew-certificates
