#!/bin/bash
# The servers demand TLS. The command line client uses it by itself, but the driver of OpenStack's services does not.
# zh-CN: 服务器要求 TLS。命令行客户端会自动使用 TLS，但 OpenStack 服务的驱动不会。
set -euo pipefail

mariadb -e 'set global require_secure_transport = ON'
