#!/bin/bash
# The defect `expired-certificate` is repaired only on the holder of the VIP.
# zh-CN: 缺陷 `expired-certificate` 只在虚拟 IP 的持有者上修复了。
set -euo pipefail

openssl req -x509 -CA /root/ca/site.crt -CAkey /root/ca/site.key -newkey rsa:2048 -noenc -quiet \
  -not_before 20240101000000Z -not_after 20250101000000Z -subj /CN={{customer}} \
  -addext basicConstraints=CA:false -addext subjectAltName=IP:{{vip}} -keyout /root/ca/old.pem -out /root/ca/old.pem
for name in controller1 controller2 controller3; do
  [ -z "$(ssh -n $name ip address show to {{vip}})" ] || continue
  scp -qp /root/ca/old.pem $name:/etc/haproxy/vip.pem
  ssh -n $name systemctl reload haproxy
done
