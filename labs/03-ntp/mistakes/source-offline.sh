#!/bin/bash
# The line of the time source comes from a configuration for a laptop, which is not always online.
# zh-CN: 时间源的这一行来自笔记本电脑的配置，而笔记本电脑并不总是在线。
set -euo pipefail

sed -i '/^server {{labHost}} /s/$/ offline/' /etc/chrony/chrony.conf
systemctl restart chrony
