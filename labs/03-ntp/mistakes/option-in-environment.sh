#!/bin/bash
# The option is in the unit's environment, but a file that the unit also reads overrides the option.
# zh-CN: 选项写在单元的环境变量里，但单元还会读取另一个文件，该文件覆盖了这个选项。
set -euo pipefail

sed -i -E 's/^DAEMON_OPTS=.*/DAEMON_OPTS="-F 1"/' /etc/default/chrony
mkdir -p /etc/systemd/system/chrony.service.d
printf '[Service]\nEnvironment="DAEMON_OPTS=-F 1 -x"\n' > /etc/systemd/system/chrony.service.d/container.conf
systemctl daemon-reload
systemctl restart chrony || true
