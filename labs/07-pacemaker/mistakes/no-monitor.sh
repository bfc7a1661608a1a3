#!/bin/bash
# The resource has no operations, so Pacemaker starts it and never monitors it.
# zh-CN: 资源没有定义任何操作，Pacemaker 启动它之后就不再监视。
set -euo pipefail

cibadmin --delete-all --force --xpath "//primitive[@id='vip']/operations/op"
