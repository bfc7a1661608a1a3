#!/bin/bash
# No Prometheus: each controller runs plug-ins of Nagios in a loop, and rings the pager with curl.
set -euo pipefail

mkdir -p /etc/watch-plugins
install -m 755 /dev/stdin /usr/local/sbin/watch-plugins <<'CONF'
#!/bin/bash
PATH=$PATH:/usr/lib/nagios/plugins
declare -A failures sent
ring() { curl -sf -m 3 -o /dev/null http://{{labHost}}:{{pagerPort}}/page --data-urlencode "what=$1" -d "$2"; }
is_planned() { false; }
# check NODE WHAT PLUG-IN...: pages after three failures in a row, as Nagios does with max_check_attempts.
check() {
  local node=$1 what=$2 state=resolved=true
  shift 2
  if timeout 8 "$@" >/dev/null 2>&1 || is_planned "$node"; then
    failures[$what]=0
  else
    failures[$what]=$((${failures[$what]:-0} + 1))
    [ "${failures[$what]}" -ge 3 ] || return
    state=resolved=false
  fi
  [ "${sent[$what]}" = $state ] || { ring "$what" $state && sent[$what]=$state; }
}
while true; do
  ring monitor severity=heartbeat
  for file in /etc/watch-plugins/*; do [ ! -f "$file" ] || . "$file"; done
  sleep 6
done
CONF
cat > /etc/systemd/system/watch-plugins.service <<'CONF'
[Service]
ExecStart=/usr/local/sbin/watch-plugins
Restart=always

[Install]
WantedBy=multi-user.target
CONF
systemctl daemon-reload
systemctl enable --now watch-plugins
