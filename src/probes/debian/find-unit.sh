#!/bin/sh
# Prints the unit that listens on a TCP port. If none does, it prints the first of the usual units that is installed.
# Sockets at the VIP do not count: HAProxy may listen there on the same port.
# Usage: find-unit.sh PORT VIP USUAL-UNIT...

port=$1 vip=$2
shift 2

listener=
IFS='
'
set -f
for line in ${sockets:-$(ss -Hltunp)}; do
  case $line in
    *" $vip:$port "*) ;;
    tcp*":$port "*) listener=$line && break ;;
  esac
done
set +f

case $listener in
  '')
    for unit; do
      for folder in /etc /run /lib; do
        [ ! -f "$folder/systemd/system/$unit" ] || { echo "$unit" && exit; }
      done
    done
    ;;
  # systemd itself listens, for a socket unit. Searching the usual files is much faster than asking it.
  *pid=1,*)
    for unit; do
      file=/etc/systemd/system/$unit
      if [ -f "$file" ] && grep -qE "^ListenStream=(.*:)?$port\$" "$file"; then echo "$unit" && exit; fi
    done
    systemctl list-sockets --plain --no-legend --full | sed -nE "s/^\S*:$port\s+(\S+\.socket)(\s.*)?\$/\1/p" | head -n 1
    ;;
  *pid=*)
    id=${listener#*pid=}
    sed -nE '\,.*/([A-Za-z0-9@_.:-]+\.(service|scope))$, { s//\1/p; q }' "/proc/${id%%,*}/cgroup"
    ;;
esac
