#!/bin/sh
# Connects to port 3306 as a database client does. Prints "connected", the answer as `cat -v` shows it, and the exit code.
# It needs no client package, and tells a refused connection from one that timed out, which mariadb does not.
# Usage: greet-database.sh ADDRESS

# A HandshakeResponse41 of the user quorate-probe without a password, which the server rejects. Without this packet MariaDB
# would count a connection error, and block this host after a hundred of them.
log_in() {
  printf '\057\0\0\001\001\202\0\0\0\0\0\001\041'
  printf '\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0%s\0\0' quorate-probe
}

answer=$({
  log_in | timeout 1.5 socat -t 60 - "TCP:$1:3306,connect-timeout=1,shut-none,readbytes=4000" 2>&1
  printf '\nend %s\n' $?
} | cat -v)

case $answer in
  *socat\[*\ [EW]\ connect*) ;;
  *) echo connected ;;
esac
printf '%s\n' "$answer"
