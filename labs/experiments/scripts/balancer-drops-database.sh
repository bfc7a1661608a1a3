#!/bin/bash
# The HAProxy of this controller, if it has one, sends no new connection to the database of $standby.
# Debian's unit opens the master's socket, so the script works with any configuration.
systemctl is-active --quiet haproxy || exit 0
servers=$(timeout 3 socat -t 3 - /run/haproxy-master.sock <<< '@1 show servers state') || exit 124
address=$(getent ahostsv4 "${standby:?}" | awk '{ print $1; exit }')
# The columns are the address, the state (2 is up), and the port.
awk -v address="$address" '$5 == address && $6 == 2 && $19 == 3306 { exit 1 }' <<< "$servers" ||
  { echo "HAProxy still takes the database of $standby for healthy, although it hangs"; exit 1; }
