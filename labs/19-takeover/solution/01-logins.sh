#!/bin/bash
# Keys that Keystone can read, a valid certificate, and plain HTTP behind HAProxy.
set -euo pipefail

[ -z "$(chown --changes keystone:keystone /etc/keystone/fernet-keys/*)" ] || systemctl restart keystone
timeout 240 bash -c "until curl -sf -m 5 -o /dev/null http://$HOSTNAME:5000/v3; do sleep 1; done"
[ "$(hostname)" = controller1 ] || exit 0

for name in controller1 controller2 controller3; do
  ssh -n $name "sed -i 's/ssl verify none //' /etc/haproxy/haproxy.cfg"
done
openssl req -x509 -CA /root/ca/site.crt -CAkey /root/ca/site.key -newkey rsa:2048 -noenc -quiet \
  -days 730 -subj /CN={{customer}} \
  -addext basicConstraints=CA:false -addext subjectAltName=IP:{{vip}} -keyout /root/ca/vip.pem -out /root/ca/vip.pem
for name in controller1 controller2 controller3; do
  scp -qp /root/ca/vip.pem $name:/etc/haproxy/
  ssh -n $name systemctl reload haproxy
done
timeout 120 bash -c 'until curl -sf -m 5 -o /dev/null https://{{vip}}:{{customerHttpsPort}}/v3; do sleep 1; done'
