#!/bin/bash
# For the live view: what has become of the client's last row and last message.
[ -e /var/lib/orders/log ] || exit 0
pgrep -x orders >/dev/null || { echo stopped; exit 2; }
failing=$(tail -n 40 /var/lib/orders/log | awk '{ last[$2] = $3 } END { for (name in last) if (last[name] == "failed") print name }' | sort | xargs)
[ -z "$failing" ] || { echo "no $failing"; exit 2; }
echo served
