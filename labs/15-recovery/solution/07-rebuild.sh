#!/bin/bash
# The new controller3 gets the packages and files of the old one, and its database a full copy.
set -euo pipefail

[ "$(hostname)" = controller3 ] || exit 0

if [ ! -e /root/packages ]; then
  curl -sSf -o /run/files.tar.gz \
    http://{{labHost}}:{{storePort}}/files-controller3.tar.gz
  install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
  apt-get update -qq
  tar -xzOf /run/files.tar.gz root/packages |
    DEBIAN_FRONTEND=noninteractive xargs apt-get install -y -qq
  rm /usr/sbin/policy-rc.d
  id clustercheck || useradd --system clustercheck
  tar -xzOf /run/files.tar.gz etc/group | while IFS=: read -r group _ _ members; do
    groupadd --force --system "$group"
    for user in ${members//,/ }; do ! id "$user" || usermod -aG "$group" "$user"; done
  done >/dev/null
  tar -C / -xzf /run/files.tar.gz --anchored --exclude={root/.ssh,etc/{ssh,apt}} \
    --exclude=etc/{passwd,group,shadow,gshadow,machine-id,ld.so.cache}
  systemctl daemon-reload
  systemctl restart systemd-sysctl
  ssh -n controller1 keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone
  ssh -n controller1 rsync -a --checksum --delete-after --delay-updates /etc/keystone/fernet-keys controller2:/etc/keystone/
fi
systemctl start mariadb clustercheck memcached lab-api
curl -sSf --retry 60 --retry-delay 1 --retry-connrefused http://controller3:9200/
