#!/bin/sh
# Prints the role of each state transfer among these processes, and then the state of each server. Command lines may have
# passwords, and are not printed.
# Usage: describe-servers.sh ID...

servers=
for id; do
  read -r stat <"/proc/$id/stat" || continue
  case $stat in
    *' (wsrep_sst_'*) tr '\000' '\n' <"/proc/$id/cmdline" | sed -nE 's/^(joiner|donor)$/transfer &/p' ;;
    *) servers="${servers}process $stat
" ;;
  esac
done 2>/dev/null
printf %s "$servers"
