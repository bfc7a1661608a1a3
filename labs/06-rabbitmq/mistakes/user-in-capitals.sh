#!/bin/bash
# The name of the user has capital letters.
# zh-CN: 用户名中有大写字母。
set -euo pipefail

rabbitmqctl -q add_user OpenStack '{{messagePassword}}'
rabbitmqctl -q set_permissions OpenStack '.*' '.*' '.*'
rabbitmqctl -q delete_user openstack
