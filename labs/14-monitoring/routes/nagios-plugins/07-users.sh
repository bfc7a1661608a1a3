#!/bin/bash
# controller1 logs in through the VIP.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

# shellcheck source=/dev/null
. /root/openrc
openstack user create --or-show --password {{servicePassword}} monitor
cat > /etc/watch-plugins/users <<'CONF'
check all 'users cannot log in' check_http -H {{vip}} -p 5000 -u /v3/auth/tokens -t 4 -e 201 -T application/json -P '
  {"auth": {"identity": {"methods": ["password"], "password": {"user":
  {"name": "monitor", "domain": {"id": "default"}, "password": "{{servicePassword}}"} } } } }'
CONF
