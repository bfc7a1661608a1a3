#!/bin/sh
# Prints the files of sources.d and conf.d that chronyd does not read to their end, each after a line with the reason.
# chronyd takes only names that end in .sources or .conf. It reads sources as its own user, and drops a last line that has
# no line break. It logs none of this. It also skips sources that it does not understand, which `chronyd -p` reports.

for file in /etc/chrony/sources.d/* /etc/chrony/conf.d/*; do
  if [ ! -f "$file" ] || [ "${file##*/}" = README ]; then continue; fi
  reason=
  case $file in
    */sources.d/*.sources)
      chronyd -p -f "$file" 2>&1 >/dev/null | head -c 500
      if ! setpriv --reuid=_chrony --regid=_chrony --clear-groups test -r "$file"; then
        reason=locked
      elif [ -n "$(tail -c 1 "$file")" ]; then
        reason=unfinished
      fi
      ;;
    */conf.d/*.conf) ;;
    *) reason=name ;;
  esac
  [ -z "$reason" ] || printf '%s %s\n%s\n\n' "$reason" "$file" "$(head -c 4096 "$file")"
done
