#!/bin/bash
# Only the management network was measured, because the host names lead only there.
# zh-CN: 只测量了管理网络，因为主机名只解析到这个网络。
set -euo pipefail

for name in controller1 controller2; do ping -q -c 10 -i 0.05 -w 5 "$name"; done > /root/baseline.txt
