#!/bin/bash
# controller1 rotates the keys once a day, and only after the others have its present ones.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

install -m 755 /dev/stdin /usr/local/sbin/rotate-keys <<'CONF'
#!/bin/sh
set -e
distribute() {
  for name in controller2 controller3; do
    rsync -a --checksum --delete-after --delay-updates \
      /etc/keystone/fernet-keys $name:/etc/keystone/
  done
}
distribute
keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone
distribute
CONF
cat > /etc/systemd/system/rotate-keys.service <<'CONF'
[Service]
Type=oneshot
ExecStart=/usr/local/sbin/rotate-keys
CONF
cat > /etc/systemd/system/rotate-keys.timer <<'CONF'
[Timer]
OnCalendar=daily

[Install]
WantedBy=timers.target
CONF
systemctl daemon-reload
systemctl enable --now rotate-keys.timer
