#!/bin/bash
# The file has a line that is no option, so the service refuses the whole file.
# zh-CN: 文件中有一行不是选项，所以服务拒绝读取整个文件。
set -euo pipefail

echo 'these servers are shared by all services' >> /etc/nova/nova.conf
