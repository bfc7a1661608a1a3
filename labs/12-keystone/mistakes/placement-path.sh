#!/bin/bash
# The endpoint has the path of a guide for Apache.
# zh-CN: 端点用了一份 Apache 指南里的路径。
set -euo pipefail

mariadb -e "update keystone.endpoint set url = concat(url, '/placement') where url like '%:8778'"
