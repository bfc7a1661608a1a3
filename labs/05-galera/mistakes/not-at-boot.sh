#!/bin/bash
# MariaDB runs now, but is not enabled, so it is gone after the next boot.
# zh-CN: MariaDB 正在运行，但没有设为开机启动。
set -euo pipefail

systemctl disable --quiet mariadb
