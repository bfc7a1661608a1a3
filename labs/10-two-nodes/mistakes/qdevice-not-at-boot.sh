#!/bin/bash
# corosync-qdevice was started by hand, and not enabled.
# zh-CN: corosync-qdevice 是手动启动的，没有设为开机启动。
set -euo pipefail

systemctl disable --quiet corosync-qdevice
