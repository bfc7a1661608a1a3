#!/bin/bash
# One of the three passwords in the URL is mistyped.
# zh-CN: URL 中的三个密码有一个输错了。
set -euo pipefail

sed -i 's#openstack:[^:@]*@controller3#openstack:{{messagePassword}}x@controller3#' /etc/nova/nova.conf
