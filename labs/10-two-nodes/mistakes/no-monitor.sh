#!/bin/bash
# The service has no monitor, so the cluster does not notice that it fails.
# zh-CN: 服务没有监视操作，所以集群发现不了它的故障。
set -euo pipefail

cibadmin --delete --xpath '//primitive[@id="volume"]//op[@name="monitor"]'
crm_resource --wait
