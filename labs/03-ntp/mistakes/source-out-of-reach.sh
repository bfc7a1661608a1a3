#!/bin/bash
# A static ARP entry sends the packets for the lab host to a network card that does not exist.
# zh-CN: 一条静态 ARP 记录把发往实验主机的数据包送到了不存在的网卡。
set -euo pipefail

card=$(ip -json route get {{labHost}} | jq -r '.[0].dev')
ip neighbour replace {{labHost}} lladdr 02:00:00:00:00:01 dev "$card" nud permanent
systemctl restart chrony
