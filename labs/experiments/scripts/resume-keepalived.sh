#!/bin/bash
# Undoes give-vip.sh, and leaves the VIP where it is.
[ -e /run/quorate-keepalived ] || exit 0
systemctl reset-failed keepalived
systemctl start keepalived && rm /run/quorate-keepalived
