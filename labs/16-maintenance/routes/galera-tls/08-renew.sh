#!/bin/bash
# HAProxy gets the new certificate through its socket, without a reload.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/renew-certificates <<'SH'
#!/bin/bash
set -eu
issue-certificates
for name in controller1 controller2 controller3; do
  printf 'set ssl cert /etc/cloud-tls/both.pem <<\n%s\n\n' "$(cat /root/ca/$name/both.pem)" | ssh $name socat - /run/haproxy/admin.sock
  echo 'commit ssl cert /etc/cloud-tls/both.pem' | ssh $name socat - /run/haproxy/admin.sock
  ssh -n $name "mariadb -e 'flush local ssl'"
  ssh -n $name "rabbitmqctl eval 'ssl:clear_pem_cache().'"
done
SH
