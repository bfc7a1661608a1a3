#!/bin/bash
# HAProxy reads the answer of the health check with a TCP check. A stick table keeps all clients at one server.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/is-synced <<'SH'
#!/bin/bash
timeout 3 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
SH
sed -i -e '\,option httpchk GET /$,d' -e 's/ on-marked-up shutdown-backup-sessions//' \
  -e '/server controller[23] /s/:3306 .*/:3306 check backup/' -e '/^listen database$/r /dev/stdin' /etc/haproxy/haproxy.cfg <<'CONF'
    stick-table type ip size 100
    stick on dst
    option tcp-check
    tcp-check send "GET / HTTP/1.0\r\n\r\n"
    tcp-check expect string "200 OK"
CONF
systemctl reload haproxy
