#!/bin/bash
# Nobody has renewed the certificate.
# zh-CN: 没有人续期证书。
set -euo pipefail

openssl req -x509 -CA /root/ca/site.crt -CAkey /root/ca/site.key -newkey rsa:2048 -noenc -quiet \
  -not_before 20240101000000Z -not_after 20250101000000Z -subj /CN={{customer}} \
  -addext basicConstraints=CA:false -addext subjectAltName=IP:{{vip}} -keyout /root/ca/vip.pem -out /root/ca/vip.pem
for name in controller1 controller2 controller3; do
  scp -qp /root/ca/vip.pem $name:/etc/haproxy/
  ssh -n $name systemctl reload haproxy
done
