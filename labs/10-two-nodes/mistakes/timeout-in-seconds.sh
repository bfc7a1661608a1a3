#!/bin/bash
# The time has no unit, so it is in seconds.
# zh-CN: 时间没有写单位，所以按秒计算。
set -euo pipefail

crm resource meta volume set failure-timeout {{failureMinutes}}
