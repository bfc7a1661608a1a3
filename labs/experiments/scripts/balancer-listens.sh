#!/bin/bash
# HAProxy listens for database clients at the VIP. Otherwise its first alert since the boot says why not.
! ss -Hltn 'src {{vip}} and sport = :3306' | grep -q . || exit 0
echo "haproxy is $(systemctl is-active haproxy). $(journalctl -b -u haproxy -o cat --no-pager | grep -m 1 -oP '^\[ALERT\][^:]*: \K.*')"
exit 1
