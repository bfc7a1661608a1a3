#!/bin/bash
# The name of a section lacks its closing bracket, so no service loads the file.
# zh-CN: 一个段名缺少右方括号，所以任何服务都无法加载该文件。
set -euo pipefail

sed -i 's/^\[oslo_messaging_rabbit\]$/[oslo_messaging_rabbit/' /etc/nova/nova.conf
