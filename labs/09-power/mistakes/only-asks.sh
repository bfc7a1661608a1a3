#!/bin/bash
# A setting of a careful first test has stayed. The fence device asks for the state, and does not cut the power.
# zh-CN: 初次谨慎测试的设置留了下来：隔离设备只查询状态，不切断电源。
set -euo pipefail

crm --wait resource param strip set pcmk_reboot_action status
