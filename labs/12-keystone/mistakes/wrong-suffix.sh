#!/bin/bash
# The name of the file ends in .cnf, but the service reads only *.conf.
# zh-CN: 文件名以 .cnf 结尾，而服务只读取 *.conf。
set -euo pipefail

mv /etc/keystone/keystone.conf.d/shared.conf /etc/keystone/keystone.conf.d/shared.cnf
