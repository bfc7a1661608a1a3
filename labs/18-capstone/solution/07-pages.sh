#!/bin/bash
# Each controller watches the two others, and logs in as the customer does.
set -euo pipefail

install -m 700 /dev/stdin /usr/local/sbin/site-watch <<'SH'
#!/bin/bash
declare -A failures sent
# Usage: watch TEXT COMMAND. It pages after two failures in a row.
watch() {
  local what=$1 resolved=true
  shift
  if timeout 6 "$@" >/dev/null 2>&1; then
    failures[$what]=0
  else
    failures[$what]=$((${failures[$what]:-0} + 1))
    [ "${failures[$what]}" -ge 2 ] || return
    resolved=false
  fi
  [ "${sent[$what]}" != $resolved ] || return
  curl -sf -m 3 -o /dev/null http://{{labHost}}:{{pagerPort}}/page -d "what=$what" -d resolved=$resolved &&
    sent[$what]=$resolved
}
login='{"auth": {"identity": {"methods": ["password"], "password": {"user":
  {"name": "{{customer}}", "domain": {"id": "default"}, "password": "{{customerPassword}}"} } } } }'
while sleep 8; do
  for name in controller1 controller2 controller3; do
    [ $name != "$HOSTNAME" ] || continue
    watch "the database of $name is down" curl -f http://$name:9200/
    watch "the broker of $name is down" nc -z $name {{customerBrokerPort}}
  done
  watch 'logins fail' curl -f https://{{vip}}:{{customerHttpsPort}}/v3/auth/tokens --json "$login"
done
SH
cat > /etc/systemd/system/site-watch.service <<'UNIT'
[Service]
ExecStart=/usr/local/sbin/site-watch
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet site-watch
systemctl restart site-watch
