#!/bin/bash
# A metric of our own: the hash of the keys, as a number.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/keys-metric <<'CONF'
#!/bin/bash
cd /var/lib/prometheus/node-exporter || exit 1
while true; do
  hash=$(sha256sum /etc/keystone/*-keys/* | sha256sum)
  echo "keystone_keys_hash $((16#${hash:0:8}))" > keys.new
  mv keys.new keys.prom
  sleep 5
done
CONF
cat > /etc/systemd/system/keys-metric.service <<'CONF'
[Service]
ExecStart=/usr/local/sbin/keys-metric
Restart=always

[Install]
WantedBy=multi-user.target
CONF
systemctl daemon-reload
systemctl enable --now keys-metric

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/prometheus/rules/keys.yml <<'CONF'
groups:
  - name: keys
    rules:
      - alert: FernetKeysDiffer
        expr: min(keystone_keys_hash) != max(keystone_keys_hash)
        for: 15s
        annotations:
          summary: the controllers have different keys
CONF
systemctl reload prometheus
