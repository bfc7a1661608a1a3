#!/bin/bash
# The files of each controller, with what Pacemaker and RabbitMQ keep outside of /etc.
set -euo pipefail

# The files of a new controller must not replace those of the old one.
if [ -e /var/lib/quorate/rebuilt ] && curl -sfI "http://{{labHost}}:{{storePort}}/files-$(hostname).tar.gz"; then exit 0; fi

apt-mark showmanual > /root/packages
rabbitmqctl -q export_definitions - > /root/definitions.json
cibadmin --query > /root/cib.xml
tar -C / --exclude=.cache -czf /run/files.tar.gz etc root usr/local
curl -sS --fail-with-body -T /run/files.tar.gz \
  "http://{{labHost}}:{{storePort}}/files-$(hostname).tar.gz"
rm /run/files.tar.gz
