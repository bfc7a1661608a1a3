#!/bin/bash
# An editor has left the last line of the configuration without a newline.
# zh-CN: 编辑器保存时，配置的最后一行没有换行符。
set -euo pipefail

truncate --size=-1 /etc/haproxy/haproxy.cfg
