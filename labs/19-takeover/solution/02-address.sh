#!/bin/bash
# The health check asks the database, HAProxy reads its answer, and only one server has connections.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/is-synced <<'SH'
#!/bin/bash
timeout 3 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
SH
sed -i -e '\,option httpchk GET /$,d' -e '/^listen database$/a\    option httpchk GET /' \
  -e '/server controller1 /s/:3306 .*/:3306 check on-marked-up shutdown-backup-sessions/' \
  -e '/server controller[23] /s/:3306 .*/:3306 check backup/' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
