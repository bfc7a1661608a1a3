#!/bin/bash
# A database that has not got its full copy gets its own files back, and then needs only the missing write sets.
aside=/var/tmp/quorate-database
is_synced() { [ "$(timeout 3 mariadb -NBe "show status like 'wsrep_local_state_comment'" 2>/dev/null | cut -f 2)" = Synced ]; }
if [ -s $aside/path ] && ! is_synced; then
  data=$(< $aside/path)
  # A server that waits for its copy ignores SIGTERM.
  systemctl stop --no-block mariadb; systemctl kill --signal=KILL mariadb; systemctl stop mariadb
  find "$data" -mindepth 1 -delete && cp -a --reflink=auto $aside/files/. "$data" || exit 1
  rm $aside/path
  systemctl reset-failed mariadb
fi
rm -rf $aside
timeout 50 systemctl start mariadb
