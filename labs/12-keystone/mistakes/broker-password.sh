#!/bin/bash
# The broker's URL has the password of the database.
# zh-CN: broker 的 URL 里写的是数据库的密码。
set -euo pipefail

sed -i '/^transport_url/s/{{messagePassword}}/{{dbPassword}}/g' /etc/keystone/keystone.conf.d/shared.conf
