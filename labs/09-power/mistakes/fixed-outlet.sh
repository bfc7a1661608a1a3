#!/bin/bash
# The agent's help calls `plug` required, so the device has a fixed plug beside its host map.
# zh-CN: 代理的帮助称 `plug` 为必填项，于是设备在主机映射之外又写了一个固定的插座。
set -euo pipefail

crm --wait resource param strip set plug 02
