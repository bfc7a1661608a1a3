#!/bin/bash
# systemd stops some units together with MariaDB. The unit on port 9200 may be among them only if it also starts with MariaDB.
process=$(ss -Hltnp 'sport = :9200' | grep -oP 'pid=\K\d+' | head -n 1)
[ -n "$process" ] || exit 0
if [ "$process" = 1 ]; then
  unit=$(systemctl list-sockets --no-legend | awk '$1 ~ /:9200$/ { print $2; exit }')
else
  unit=$(grep -oE '[^/]+[.]service' "/proc/$process/cgroup" | tail -n 1)
fi
is_among() { systemctl show mariadb --property="$1" --value | tr ' ' '\n' | grep -qxF "${unit:-none}"; }

if is_among RequiredBy,BoundBy,ConsistsOf,PropagatesStopTo && ! is_among Wants,Requires,Upholds; then
  echo "$unit stops with MariaDB, and does not start with it"
  exit 1
fi
