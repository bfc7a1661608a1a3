#!/bin/bash
# A holder that reaches no other controller gives the VIP up at once.
set -euo pipefail

install -m 755 /dev/stdin /etc/keepalived/sees-peer <<'SH'
#!/bin/bash
for name in controller1 controller2 controller3; do
  [ $name != "$HOSTNAME" ] || continue
  ping -c 1 -W 1 $name >/dev/null && exit 0
done
exit 1
SH
conf=/etc/keepalived/keepalived.conf
before=$(< $conf)
sed -i -e '/^vrrp_script sees_peer/,/^}/ { /weight\|fall/d }' -e '/^ *sees_peer$/d' -e '/^ *has_proxy$/a\        sees_peer' $conf
[ "$before" != "$(< $conf)" ] || exit 0
systemctl restart keepalived
timeout 120 bash -c 'until nc -z -w 1 {{vip}} {{customerDbPort}}; do sleep 1; done'
