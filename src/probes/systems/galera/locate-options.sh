#!/bin/sh
# Prints the file and line of each option, because the server names neither in its errors.

set --
for file in /etc/my.cnf /etc/my.cnf.d/*.cnf /etc/mysql/*.cnf /etc/mysql/*/*.cnf; do
  [ ! -f "$file" ] || [ -L "$file" ] || set -- "$@" "$file"
done
awk '
  { sub(/^[ \t-]+/, ""); sub(/[ \t\r]*(=.*)?$/, ""); gsub(/-/, "_") }
  /^[^#;![ \t][^ \t]*$/ { print "at " FILENAME ":" FNR " " tolower($0) }
' "$@" /dev/null
