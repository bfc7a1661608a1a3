#!/bin/bash
# The witness runs, but would not start at the next boot.
# zh-CN: 见证节点的服务正在运行，但下次开机时不会启动。
set -euo pipefail

systemctl disable --quiet corosync-qnetd
