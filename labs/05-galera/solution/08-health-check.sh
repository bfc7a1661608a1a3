#!/bin/bash
# Port 9200 tells whether this controller's Galera node may serve clients: socat starts a script for each question.
set -euo pipefail

case $(hostname) in
  controller1) address={{controller1}} ;;
  controller2) address={{controller2}} ;;
  controller3) address={{controller3}} ;;
esac

# A user of its own: anybody on the management network may call it, and the user mysql owns every table.
id clustercheck >/dev/null 2>&1 || useradd --system clustercheck

install -o root -g clustercheck -m 640 /dev/stdin /etc/clustercheck.cnf <<'CONF'
[client]
user = clustercheck
password = {{healthCheckPassword}}
connect-timeout = 1
skip-ssl
CONF

install -m 755 /dev/stdin /usr/local/bin/clustercheck <<'CHECK'
#!/bin/bash
# One HTTP answer: 200 where this node of Galera is Synced and in the primary component, 503 everywhere else.
while IFS= read -r -t 1 line && [ -n "${line%$'\r'}" ]; do :; done

question="show status like 'wsrep_local_state'; show status like 'wsrep_cluster_status'"
read -r -d '' _ state _ status < <(
  timeout 2 mariadb --defaults-file=/etc/clustercheck.cnf -NBe "$question" 2>/dev/null
)

if [ "$state" = 4 ] && [ "$status" = Primary ]; then
  code='200 OK' text='Galera cluster node is synced.'
else
  code='503 Service Unavailable' text="Galera cluster node is not synced (state=$state status=$status)."
fi
printf 'HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %s\r\nConnection: close\r\n\r\n%s\r\n' \
  "$code" "$((${#text} + 2))" "$text"
CHECK

listen=TCP-LISTEN:9200,bind=$address,freebind,reuseaddr,fork,max-children=64
cat > /etc/systemd/system/clustercheck.service <<UNIT
[Unit]
Description=Health check of Galera

[Service]
User=clustercheck
ExecStart=/usr/bin/socat $listen EXEC:/usr/local/bin/clustercheck,nofork
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet clustercheck
systemctl restart clustercheck

timeout 60 bash -c "until curl -sf --max-time 3 http://$address:9200/ >/dev/null; do sleep 0.5; done" ||
  { echo 'the health check does not say 200 after 60 s:' >&2; curl -si --max-time 3 "http://$address:9200/" >&2; exit 1; }
