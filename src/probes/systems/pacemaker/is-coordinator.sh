#!/bin/sh
# Succeeds if this controller is the Designated Controller (DC) of the cluster.

cib=$(timeout 2 cibadmin -Q 2>/dev/null) || exit
read -r name </proc/sys/kernel/hostname
id=$(printf '%s' "$cib" | sed -n '1s/^<cib .* dc-uuid="\([^"]*\)".*/\1/p')
case $cib in
  *"<node id=\"$id\" uname=\"$name\""*) ;;
  *) exit 1 ;;
esac
