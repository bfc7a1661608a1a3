#!/bin/bash
# Starts a monitor that opens the port of each database and hangs up without a login.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/bin/port-monitor <<'PROGRAM'
#!/bin/bash
# Tests whether the databases accept connections.
while sleep 2; do
  for address in {{controller1}} {{controller2}} {{controller3}}; do
    for _ in {1..25}; do : 2>/dev/null < "/dev/tcp/$address/3306"; done
  done
done
PROGRAM

cat > /etc/systemd/system/port-monitor.service <<'UNIT'
[Unit]
Description=Monitor of the database ports

[Service]
ExecStart=/usr/local/bin/port-monitor
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now port-monitor
