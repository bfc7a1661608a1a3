#!/bin/bash
# The southbound database was stopped, and not started again.
# zh-CN: 南向数据库被停止之后没有再启动。
set -euo pipefail

systemctl stop ovn-ovsdb-server-sb
