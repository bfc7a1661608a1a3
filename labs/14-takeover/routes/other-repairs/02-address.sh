#!/bin/bash
# HAProxy reads the answer of the health check with a TCP check.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/is-synced <<'SH'
#!/bin/bash
timeout 3 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
SH
sed -i -e '\,option httpchk GET /$,d' -e '/^listen database$/r /dev/stdin' /etc/haproxy/haproxy.cfg <<'CONF'
    option tcp-check
    tcp-check send "GET / HTTP/1.0\r\n\r\n"
    tcp-check expect string "200 OK"
CONF
systemctl reload haproxy
