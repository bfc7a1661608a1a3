#!/bin/bash
# A controller holds the VIP only while it reaches another one.
set -euo pipefail

install -m 755 /dev/stdin /etc/keepalived/check_peers.sh <<SH
#!/bin/sh
for address in {{controller1}} {{controller2}} {{controller3}}; do
  [ \$address = $(hostname -i) ] || ! ping -n -q -c 1 -W 0.5 \$address > /dev/null || exit 0
done
exit 1
SH
sed -i -e '/^ *check_alive$/a\        check_peers' \
  -e '/^vrrp_instance/i vrrp_script check_peers {\n    script /etc/keepalived/check_peers.sh\n    interval 2\n    fall 3\n    rise 2\n}\n' \
  /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
