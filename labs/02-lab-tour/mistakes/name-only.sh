#!/bin/bash
# The banner has the controller's name, but not its addresses.
# zh-CN: 欢迎语中有节点名，却没有地址。
set -euo pipefail

hostname > /etc/motd
