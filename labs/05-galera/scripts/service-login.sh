#!/bin/bash
# Logs in to the two other databases as PyMySQL does, the driver of OpenStack's services: without TLS, and without autocommit.
log_in() {
  answer=$(timeout 3 mariadb --no-defaults --skip-ssl --connect-timeout=2 --default-character-set=utf8mb4 \
    -h "$1" -u openstack -p'{{dbPassword}}' openstack -NBe 'set autocommit = 0; select 1' 2>&1) && return
  echo "$1: ${answer:-no answer within 3 s}" | tail -n 1
}
! for name in controller1 controller2 controller3; do
  [ "$name" = "$HOSTNAME" ] || log_in "$name" &
done | sort | grep .
