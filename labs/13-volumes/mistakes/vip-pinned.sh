#!/bin/bash
# The VIP was tied to its controller for a measurement.
# zh-CN: 为了一次测量，VIP 被固定在了它所在的控制节点上。
set -euo pipefail

crm -F configure location vip-pinned vip rule -inf: '#uname' ne "$(crm_resource --locate --quiet --resource vip)"
