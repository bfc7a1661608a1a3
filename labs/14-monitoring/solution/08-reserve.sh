#!/bin/bash
# Pages for failures that users do not notice yet.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/links-metric <<'CONF'
#!/bin/bash
cd /var/lib/prometheus/node-exporter || exit 1
while true; do
  down=$(corosync-cfgtool -s | grep disconnected | sort | uniq -u | wc -l)
  echo "corosync_links_down $down" > links.new
  mv links.new links.prom
  sleep 5
done
CONF
sed s/keys-metric/links-metric/ /etc/systemd/system/keys-metric.service > /etc/systemd/system/links-metric.service
systemctl daemon-reload
systemctl enable --now links-metric

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/prometheus/rules/reserve.yml <<'CONF'
groups:
  - name: reserve
    rules:
      - alert: CorosyncDown
        expr: ha_cluster_scrape_success{collector="corosync"} == 0
        for: 15s
        annotations:
          summary: 'Corosync does not answer on {{ $labels.node }}'
      - alert: LinkDown
        expr: corosync_links_down > 0
        for: 15s
        annotations:
          summary: '{{ $labels.node }} reaches another controller over only one link'
      - alert: GaleraAlone
        expr: >
          mysql_global_status_wsrep_cluster_size == 1
          and mysql_global_status_wsrep_cluster_status == 1
        for: 15s
        annotations:
          summary: 'the database on {{ $labels.node }} is a cluster of one'
CONF
systemctl reload prometheus
