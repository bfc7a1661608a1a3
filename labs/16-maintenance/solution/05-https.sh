#!/bin/bash
# HAProxy ends TLS on a second port, and the catalogue sends users there.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

for name in controller3 controller2 controller1; do
  ssh $name bash -eu <<'ON'
sed -i '/ ssl crt \|X-Forwarded-Proto/d' /etc/haproxy/haproxy.cfg
sed -i '/^listen keystone$/r /dev/stdin' /etc/haproxy/haproxy.cfg <<'CONF'
    bind {{vip}}:{{httpsPort}} ssl crt /etc/cloud-tls/both.pem
    http-request del-header X-Forwarded-Proto
    http-request set-header X-Forwarded-Proto https if { ssl_fc }
CONF
systemctl reload haproxy
ON
done
timeout 120 bash -c 'until curl -sf --max-time 5 -o /dev/null http://{{vip}}:5000/v3; do sleep 1; done'
[ -z "$(mariadb -NBe "select 1 from keystone.endpoint where url like 'https:%:{{httpsPort}}/v3'")" ] || exit 0
# shellcheck source=/dev/null
. /root/openrc
id=$(openstack endpoint list --service identity --interface public -f value -c ID)
openstack endpoint set --url https://{{vip}}:{{httpsPort}}/v3 "$id"
