#!/bin/bash
# A second file sets one more option of the provider, and so replaces all other options of the provider.
# zh-CN: 另一个文件又设置了一项 provider 选项，结果覆盖了其余所有 provider 选项。
set -euo pipefail

printf '[galera]\nwsrep_provider_options = "gcs.fc_limit=128"\n' > /etc/mysql/mariadb.conf.d/99-tuning.cnf
systemctl restart mariadb
