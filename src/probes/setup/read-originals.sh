#!/bin/sh
# Prints configuration files as their packages bring them. The lines are like those of read-setup.pl.
# Usage: read-originals.sh PATH...

hex() { head -c 32768 | od -An -v -tx1 | tr -d ' \n'; }
owners=$(dpkg-query --search "$@")
for path; do
  package=$(printf '%s\n' "$owners" | awk -v path="$path" '$NF == path { sub(/[:,].*/, ""); print; exit }')
  # Some packages copy a template when they are installed.
  for source in /usr/share/*/"${path##*/}" /usr/share/*/"${path##*/}".default /srv/packages*/"${package:-none}"_*.deb; do
    [ -f "$source" ] || continue
    case $source in
      *.deb) text=$(dpkg-deb --fsys-tarfile "$source" | tar -xO --occurrence=1 ".$path" | hex) ;;
      *) text=$(hex < "$source") ;;
    esac
    echo "file $(printf %s "$path" | hex) 00 $text"
  done
done
