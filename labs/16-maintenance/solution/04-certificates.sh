#!/bin/bash
# A CA that all three trust, and a certificate for each that also names the VIP.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

if [ ! -e /root/ca/cloud-ca.crt ]; then
  mkdir -p /root/ca
  openssl req -x509 -newkey rsa:2048 -noenc -days 3650 -subj '/CN=Cloud CA' \
    -addext keyUsage=critical,keyCertSign,cRLSign \
    -keyout /root/ca/key.pem -out /root/ca/cloud-ca.crt
fi
for name in controller1 controller2 controller3; do
  scp /root/ca/cloud-ca.crt $name:/usr/local/share/ca-certificates/
  ssh -n $name 'update-ca-certificates && groupadd -f --system cloud-tls &&
    usermod -aG cloud-tls mysql && usermod -aG cloud-tls rabbitmq'
done
install -m 755 /dev/stdin /usr/local/sbin/issue-certificates <<'SH'
#!/bin/bash
set -eu
umask 077
cd /root/ca
for name in controller1 controller2 controller3; do
  address=$(getent hosts $name | cut -d ' ' -f 1)
  mkdir -p $name
  openssl req -x509 -CA cloud-ca.crt -CAkey key.pem -newkey rsa:2048 -noenc \
    -days {{certificateDays}} -subj /CN=$name -addext basicConstraints=CA:false \
    -addext "subjectAltName=DNS:$name,IP:$address,IP:{{vip}}" \
    -keyout $name/key.pem -out $name/cert.pem -quiet
  cat $name/cert.pem $name/key.pem > $name/both.pem
  rsync -a --chown=root:cloud-tls --chmod=D750,F640 $name/ $name:/etc/cloud-tls/
done
SH
issue-certificates
