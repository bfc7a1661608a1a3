#!/bin/sh
# Prints the files that the running HAProxy was started with (-f), or the usual file if it does not run. HAProxy reads the
# files of a folder that end in .cfg. With -f it prints these options as they are.
# Usage: find-files.sh [-f]

option=$1
files=
for folder in /proc/[0-9]*; do
  read -r name 2>/dev/null <"$folder/comm" || continue
  [ "$name" = haproxy ] || continue
  previous=
  set -f
  for word in $(tr '\000' ' ' <"$folder/cmdline"); do
    case $previous:$word in
      -f:*[!A-Za-z0-9_./-]*) ;;
      -f:*) if [ -z "$option" ] && [ -d "$word" ]; then files="$files $word/*.cfg"; else files="$files ${option:+-f }$word"; fi ;;
    esac
    previous=$word
  done
  break
done
files=${files# }
printf '%s\n' "${files:-${option:+-f }/etc/haproxy/haproxy.cfg}"
