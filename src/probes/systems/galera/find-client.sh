#!/bin/sh
# Prints the command of the database client. Fails if systemd holds the socket of a server that does not run: a client would
# make systemd start it.

if ! grep -qsxE 'mariadbd|mysqld' /proc/[0-9]*/comm && systemctl --quiet is-active mariadb.socket; then
  echo 'no server behind mariadb.socket'
  exit 1
fi
# Since 11.4 the client uses TLS even over the socket, which more than doubles its processor time.
if command -v mariadb >/dev/null; then echo 'mariadb --skip-ssl'; else echo mysql; fi
