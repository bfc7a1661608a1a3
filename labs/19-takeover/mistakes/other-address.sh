#!/bin/bash
# The certificate names the address of controller1, and not the VIP.
# zh-CN: 证书里写的是 controller1 的地址，而不是 VIP。
set -euo pipefail

openssl req -x509 -CA /root/ca/site.crt -CAkey /root/ca/site.key -newkey rsa:2048 -noenc -quiet \
  -days 730 -subj /CN={{customer}} \
  -addext basicConstraints=CA:false -addext subjectAltName=IP:{{controller1}} -keyout /root/ca/vip.pem -out /root/ca/vip.pem
for name in controller1 controller2 controller3; do
  scp -qp /root/ca/vip.pem $name:/etc/haproxy/
  ssh -n $name systemctl reload haproxy
done
