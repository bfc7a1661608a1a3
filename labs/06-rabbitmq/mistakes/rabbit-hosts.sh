#!/bin/bash
# The option `rabbit_hosts` comes from an old guide.
# zh-CN: `rabbit_hosts` 这个选项抄自过时的指南。
set -euo pipefail

sed -i 's/^transport_url.*/rabbit_hosts = controller1,controller2,controller3/' /etc/nova/nova.conf
