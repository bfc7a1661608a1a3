#!/bin/bash
# The health check asks the database, and HAProxy reads its answer.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/is-synced <<'SH'
#!/bin/bash
timeout 3 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
SH
sed -i -e '\,option httpchk GET /$,d' -e '/^listen database$/a\    option httpchk GET /' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
