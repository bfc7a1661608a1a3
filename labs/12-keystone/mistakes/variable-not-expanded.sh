#!/bin/bash
# The here-document was quoted, so the variable is still in the file.
# zh-CN: here-document 加了引号，所以变量原样留在了文件里。
set -euo pipefail

# shellcheck disable=SC2016
sed -i -E '/^transport_url/s/openstack:[^@]*@/$login@/g' /etc/keystone/keystone.conf.d/shared.conf
