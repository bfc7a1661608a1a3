#!/bin/bash
# New accounts first, then the clients, and the old account last.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

mariadb -e "create user if not exists keystone2@'%';
  alter user keystone2@'%' identified by '{{newPassword}}';
  grant all on keystone.* to keystone2@'%'"
rabbitmqctl add_user keystone2 {{newPassword}} ||
  rabbitmqctl change_password keystone2 {{newPassword}}
rabbitmqctl set_permissions keystone2 '.*' '.*' '.*'
pids=()
for name in controller1 controller2 controller3; do
  ssh $name bash -eu <<'ON' &
started=$(date +%s -d "$(systemctl show keystone -P ExecMainStartTimestamp)")
! find /etc/keystone/keystone.conf.d -name '*.conf' ! -newermt "@$((started + 1))" -exec cat {} + | grep -q '^connection.*keystone2:' || exit 0
sed -i -E 's/(keystone|openstack):\w+@/keystone2:{{newPassword}}@/g' \
  /etc/keystone/keystone.conf.d/*.conf
systemctl restart keystone
curl -sf --retry 240 --retry-delay 1 --retry-all-errors "http://$(hostname):5000/v3"
ON
  pids+=($!)
done
for pid in "${pids[@]}"; do wait "$pid"; done
mariadb -e "drop user if exists keystone@'%'; kill user keystone"
