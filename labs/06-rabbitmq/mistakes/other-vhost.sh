#!/bin/bash
# The end of the URL has the name of the service, but no such virtual host exists.
# zh-CN: URL 的末尾写成了服务的名称，但并不存在这个虚拟主机。
set -euo pipefail

sed -i '/^transport_url/s#/[^/]*$#/nova#' /etc/nova/nova.conf
