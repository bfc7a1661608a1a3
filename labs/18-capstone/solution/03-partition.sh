#!/bin/bash
# A holder that reaches no other controller gives the VIP up before the others take it.
set -euo pipefail

install -m 755 /dev/stdin /etc/keepalived/sees-peer <<'SH'
#!/bin/bash
for name in controller1 controller2 controller3; do
  [ $name != "$HOSTNAME" ] || continue
  ping -c 1 -W 1 $name >/dev/null && exit 0
done
exit 1
SH
grep -q sees_peer /etc/keepalived/keepalived.conf || sed -i -e '/^ *has_proxy$/a\        sees_peer' \
  -e '/^vrrp_instance/i vrrp_script sees_peer {\n    script /etc/keepalived/sees-peer\n    interval 3\n    timeout 5\n}\n' \
  /etc/keepalived/keepalived.conf
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
