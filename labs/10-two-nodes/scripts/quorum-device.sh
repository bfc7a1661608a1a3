#!/bin/bash
# For the live view: on the witness the number of its clients, and on a controller the state of its connection.
if [ "$HOSTNAME" = controller3 ]; then
  [ -x /usr/bin/corosync-qnetd ] || exit 0
  clients=$(corosync-qnetd-tool -s | sed -n 's/^Connected clients:\s*//p')
  [ -n "$clients" ] || { echo stopped; exit 2; }
  echo "$clients/2 clients"
  ((clients == 2))
elif [ -x /usr/sbin/corosync-qdevice ]; then
  state=$(corosync-qdevice-tool -s | sed -n 's/^State:\s*//p')
  # In a narrow cell, "Connect failed" would look like "Connected".
  state=${state#Connect }
  echo "${state:-stopped}"
  [ "$state" = Connected ] || exit 2
fi
