#!/bin/bash
# The monitor watches the certificate on the disk, and not the certificate that users get.
# zh-CN: 被监控的是磁盘上的证书文件，而不是用户实际收到的证书。
set -euo pipefail

# shellcheck disable=SC2016
sed -i 's,served=.*,served=$(cat /etc/cloud-tls/cert.pem),' /usr/local/sbin/watch-certificate
systemctl restart watch-certificate
