#!/bin/bash
# One controller has not got the certificate of the CA.
# zh-CN: 一个控制节点没有得到 CA 的证书。
set -euo pipefail

rm /usr/local/share/ca-certificates/site.crt
update-ca-certificates
