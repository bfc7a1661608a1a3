#!/bin/bash
# The group has the service before its address.
# zh-CN: 资源组把服务排在了它的地址前面。
set -euo pipefail

crm -F configure modgroup storage remove vip
crm -F configure modgroup storage add vip
crm_resource --wait
