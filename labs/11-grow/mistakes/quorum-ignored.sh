#!/bin/bash
# The policy that kept the VIP while the nodes joined was never taken back.
# zh-CN: 节点加入期间为保住虚拟 IP 而设置的策略，之后没有改回来。
set -euo pipefail

crm configure property no-quorum-policy=ignore
