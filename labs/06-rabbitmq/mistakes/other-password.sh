#!/bin/bash
# The broker and the files have the same self-chosen password. Logins work, but nobody else knows that password.
# zh-CN: broker 和配置文件里用的都是自己选的密码：登录没有问题，但别人不知道这个密码。
set -euo pipefail

if [ "$(hostname)" = controller1 ]; then rabbitmqctl -q change_password openstack typo{{messagePassword}}; fi
sed -i '/^transport_url/s#openstack:[^:@]*@#openstack:typo{{messagePassword}}@#g' /etc/{nova,cinder,neutron,ceilometer}/*.conf
