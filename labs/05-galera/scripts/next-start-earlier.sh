#!/bin/bash
# Asks MariaDB's own programs, as the user mysql, whether the running server would start again with the same options.
unit=$(systemctl show mariadb -p ActiveState,ExecMainStartTimestamp)
[[ $unit = *ActiveState=active* && $unit =~ Timestamp=([[:print:]]+) ]] && command -v mariadbd >/dev/null || exit 0
started=${BASH_REMATCH[1]}
export HOME=/nonexistent
as_server() { setpriv --reuid mysql --regid mysql --init-groups "$@"; }
refuse() { [ -z "$1" ] || { echo "$2$1"; exit 1; }; }

if [ "$(my_print_defaults --mysqld 2>/dev/null)" != "$(as_server my_print_defaults --mysqld 2>/dev/null)" ]; then
  refuse "$(as_server find -L /etc/mysql/*.d /etc/mysql/m*.cnf \( -name '*.cnf' -o -type d \) ! -readable -print -quit 2>/dev/null)" \
    'the user mysql may not read '
fi
refuse "$(as_server find /var/lib/mysql/{,mysql,ibdata1,ib_logfile0,aria_log_control,grastate.dat} -maxdepth 0 ! -writable -print -quit 2>/dev/null)" \
  'the user mysql may not write '

# The server has accepted the files that are older than its start.
[ -n "$(find -L /etc/mysql -type f -newerct "$started" -print -quit)" ] || exit 0
refuse "$(as_server timeout 3 mariadbd --help --verbose 2>&1 >/dev/null |
  grep -m 1 -oE '(unknown (variable|option)|Error while setting value|Unknown suffix|Wrong group definition|Found option without).*')"
