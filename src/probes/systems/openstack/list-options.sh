#!/bin/sh
# Prints the sections and the names of the options in the package's sample file and in the files of a service, and then all
# files in its folder. It prints no value.
# Usage: list-options.sh PROJECT

cat /usr/share/"$1"*/"$1".conf 2>/dev/null |
  grep -oE '^(\[[^]]*\]|#?[A-Za-z_][A-Za-z0-9_-]* *=|# Deprecated group/name - .*)' | tr -d '#=' | head -n 5000
for file in "/etc/$1/$1.conf" "/etc/$1/$1.conf.d"/*; do
  [ -f "$file" ] || continue
  echo "==> $file"
  grep -anoE '^(\[[^]]*\]|[A-Za-z_][A-Za-z0-9_.-]* *[=:])' "$file" | head -n 500
done
