#!/bin/bash
# controller2 and controller3 take turns to rotate the keys, with all commands in the unit.
set -euo pipefail

case $(hostname) in
  controller2) day=Mon other=controller3 ;;
  controller3) day=Thu other=controller2 ;;
  *) exit 0 ;;
esac

cat > /etc/systemd/system/fernet.service <<CONF
[Service]
Type=oneshot
ExecStart=keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone
ExecStart=rsync -ac --delete /etc/keystone/fernet-keys/ controller1:/etc/keystone/fernet-keys/
ExecStart=rsync -ac --delete /etc/keystone/fernet-keys/ $other:/etc/keystone/fernet-keys/
CONF
cat > /etc/systemd/system/weekly-keys.timer <<CONF
[Timer]
OnCalendar=$day 03:00
Unit=fernet.service

[Install]
WantedBy=timers.target
CONF
systemctl daemon-reload
systemctl enable --now weekly-keys.timer
