#!/bin/bash
# Placement is not in the catalogue.
# zh-CN: 服务目录里没有 Placement。
set -euo pipefail

mariadb -e "update keystone.endpoint set enabled = 0 where url like '%:8778'"
