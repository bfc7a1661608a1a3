#!/bin/sh
# Prints what my_print_defaults does not: which programs for state transfers are installed, and the files and option groups
# with wsrep settings, because the server does not read all of them.
# Usage: describe-options.sh PROGRAM...

# The my_print_defaults of MySQL and Percona has no option --mysqld.
command -v mariadbd >/dev/null || my_print_defaults mysqld server

for program; do
  ! command -v "$program" >/dev/null || echo "tool $program"
done

set --
for file in /etc/mysql/* /etc/mysql/*/* /etc/my.cnf /etc/my.cnf.d/*; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
awk '
  FNR == 1 { group = "" }
  /^[ \t]*\[/ { group = substr($0, 1, 100) }
  /^[ \t]*(loose[-_])?wsrep[-_]provider[-_]options/ { print "provider " FILENAME ":" FNR " " group }
  /^[ \t]*(loose[-_])?wsrep[-_][a-z]/ && !seen[FILENAME, group]++ { print "written " FILENAME " " group }
' "$@" /dev/null
