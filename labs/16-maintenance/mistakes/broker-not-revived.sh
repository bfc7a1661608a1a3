#!/bin/bash
# The script relies on a restart of the broker to end its maintenance mode.
# zh-CN: 脚本指望靠重启 broker 来结束它的维护模式。
set -euo pipefail

sed -i /revive/d /usr/local/sbin/controller-in
