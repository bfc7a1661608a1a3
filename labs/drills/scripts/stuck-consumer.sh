#!/bin/bash
# Starts a second server for calls. It takes them from the queue, and never answers or acknowledges one.
set -euo pipefail

install -m 700 /dev/stdin /usr/local/bin/compute-agent <<'PROGRAM'
#!/usr/bin/python3
# Stands in for a service whose workers hang, while its connection to the broker stays alive.
import socket

import pika

url = f'amqp://openstack:{{messagePassword}}@{socket.gethostname()}:5672/%2F'
channel = pika.BlockingConnection(pika.URLParameters(url)).channel()
channel.basic_consume('quorate.compute', lambda *delivery: None)
channel.start_consuming()
PROGRAM

cat > /etc/systemd/system/compute-agent.service <<'UNIT'
[Unit]
Description=Compute agent
StartLimitIntervalSec=0

[Service]
ExecStart=/usr/local/bin/compute-agent
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now compute-agent
