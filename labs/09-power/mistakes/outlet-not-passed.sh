#!/bin/bash
# The device has a setting for BMCs, with which Pacemaker tells the agent no outlet.
# zh-CN: 设备带有一项用于 BMC 的设置，Pacemaker 因此不会把插座告诉代理。
set -euo pipefail

crm --wait resource param strip set pcmk_host_argument none
