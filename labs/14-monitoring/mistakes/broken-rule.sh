#!/bin/bash
# A rule has = instead of ==. The reload fails without a message, and the old rules stay.
# zh-CN: 一条规则把 == 写成了 =。重新加载失败却没有提示，旧规则仍然生效。
set -euo pipefail

sed -i 's/mysql_up == 0/mysql_up = 0/' /etc/prometheus/rules/database.yml
systemctl reload prometheus
