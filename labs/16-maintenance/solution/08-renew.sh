#!/bin/bash
# New certificates under the old names, which the running servers read again.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/renew-certificates <<'SH'
#!/bin/bash
set -eu
issue-certificates
for name in controller1 controller2 controller3; do
  ssh -n $name systemctl reload haproxy
  ssh -n $name "mariadb -e 'flush local ssl'"
  ssh -n $name "rabbitmqctl eval 'ssl:clear_pem_cache().'"
done
SH
