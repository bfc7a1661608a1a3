#!/bin/bash
# etcd was started, but not enabled.
# zh-CN: etcd 已经启动，但没有设为开机启动。
set -euo pipefail

systemctl disable --quiet etcd
