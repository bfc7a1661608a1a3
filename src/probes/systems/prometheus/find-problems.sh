#!/bin/sh
# Looks for what keeps valid rules from paging. Prints a line for each finding: its kind, a colon, and the details.

host=$(hostname)
get() { curl -q -s --max-time 2 "$@"; }
last_error() {
  journalctl -u "$1" --since=-45s -o cat -q --no-pager | grep -iE "$2" | tail -n 1 | sed 's/.* msg=//'
}
changed_after() {
  loaded=$1
  shift
  for file; do
    if [ "$(stat -c %Y "$file")" -gt "${loaded:-9999999999}" ]; then echo "not-reloaded: $file"; fi
  done
}

for unit in $(systemctl list-units --state=running --plain --no-legend 'prometheus*.service' | cut -d ' ' -f 1); do
  if [ "$(systemctl is-enabled "$unit")" = disabled ]; then echo "disabled: $unit"; fi
done
for unit in $(systemctl list-units --state=failed,auto-restart --plain --no-legend 'prometheus*.service' | cut -d ' ' -f 1); do
  echo "failed: $unit: $(journalctl "_SYSTEMD_UNIT=$unit" -n 1 -o cat -q --no-pager | sed 's/.* msg=//')"
done

# An exporter answers also when it cannot read its own system.
while read -r name port about sign; do
  if found=$(get "$host:$port/metrics" | grep -m 1 -E "^$sign"); then
    echo "exporter: $found: $(last_error "prometheus-$name-exporter" "level=(error|warn).*($about)")"
  elif ss -Hltn "src 127.0.0.1:$port" | grep -q .; then
    echo "loopback: prometheus-$name-exporter"
  fi &
done <<'LIST'
node 9100 textfile node_textfile_scrape_error 1
mysqld 9104 . mysql_up 0
hacluster 9664 corosync|pacemaker ha_cluster_scrape_success.collector="(corosync|pacemaker)". 0
LIST
wait

if rules=$(get -f "$host:9090/api/v1/rules"); then
  select_from_rules() { printf %s "$rules" | jq -r ".data.groups[] | $1"; }
  names=$(select_from_rules '.rules[].name')
  grep -rsE '^[ -]*alert:' /etc/prometheus | grep -E '^[^.:]*(\.d/[^.:]*)?(\.ya?ml|\.rules?)*:' | tr -d "\"'" |
    sed 's/:[ -]*alert: */ /; s/ *#.*//' | while read -r file name; do
    echo "$names" | grep -qxF "$name" || echo "not-loaded: $name ($file)"
  done
  select_from_rules '.rules[] | select(.lastError) | "rule: \(.name): \(.lastError)"'
  loaded=$(get "$host:9090/api/v1/status/runtimeinfo" | jq '.data.lastConfigTime | fromdate')
  # shellcheck disable=SC2046 # one word for each file
  changed_after "$loaded" /etc/prometheus/prometheus.yml $(select_from_rules .file | sort -u)
  get "$host:9090/api/v1/labels" | jq -r '"label: " + .data[]'
  select_from_rules '.rules[].labels // {} | "label: " + keys[]'
  # An Alertmanager that is not installed yet causes errors, too.
  get "$host:9093/api/v2/alerts" | grep -q labels || last_error prometheus 'Error sending alert' | sed 's/^/notify: /'
  targets=$(get "$host:9090/api/v1/targets")
  printf %s "$targets" | jq -r '[.data.activeTargets[].labels.job] | unique | "job: " + .[]'
  if get "$host:9090/api/v1/query?query=probe_success==0" | grep -q metric; then
    printf %s "$targets" | jq -r '.data.activeTargets[].scrapeUrl | select(test("/probe\\?"))' | head -n 3 | while read -r url; do
      get "$url&debug=true" | grep -iE 'level=(error|warn)|msg="Invalid' | grep -v 'Probe failed' | head -n 1 |
        sed 's/.* msg=/exporter: probe_success 0: /'
    done
  fi
fi

if metrics=$(get -f "$host:9093/metrics"); then
  value() { echo "$metrics" | awk -v name="alertmanager_$1" '$1 == name { printf "%d", $2 }'; }
  changed_after "$(value config_last_reload_success_timestamp_seconds)" /etc/prometheus/alertmanager.yml
  last_error prometheus-alertmanager 'Notify.*failed' | sed 's/.* err=//; s/^/notify: /'
  inhibits=$(get "$host:9093/api/v2/status" | jq -r .config.original | sed -n '/^inhibit_rules:/,/^[a-z]/p')
  echo "$inhibits" | sed -n 's/^ *- \(\w*=".*"\)$/matcher: \1/p'
  # Alertmanager itself says whether the source matchers of a rule select the heartbeat.
  echo "$inhibits" | jq -Rrs 'scan("source_matchers:((?:\n  - .*)+)")[0] | split("\n  - ")[1:] |
    (map("&filter=" + @uri) | add) + " " + join(", ")' | while read -r filters source; do
    if get "$host:9093/api/v2/alerts?filter=severity=heartbeat$filters" | grep -q '"labels"'; then echo "always: $source"; fi
  done
  if [ "$(value cluster_members)" = 1 ] && grep -q '^[^#]*cluster\.peer[= ]' /etc/default/prometheus-alertmanager; then
    for other in controller1 controller2 controller3; do
      if [ "$other" != "$host" ] && get -f -o /dev/null "$other:9093/-/ready"; then echo "not-joined: $other"; fi
    done
  fi
fi
