#!/bin/bash
# Fails if a daemon of $units has failed, or ends again and again. Its own last messages say why.
for unit in ${units:?}; do
  show() { systemctl show "$unit" -P "$1"; }
  type=$(show Type)
  [ "$type" != oneshot ] || continue
  first=$(show NRestarts) seen=$first up_since=$SECONDS
  while ((SECONDS < 20)); do
    state=$(show ActiveState) restarts=$(show NRestarts)
    if [ "$state" = failed ] || ((restarts - first >= 3)); then
      said=$(journalctl -b -q -n 2 -o cat "_SYSTEMD_UNIT=$(show Id)" | paste -sd ' ')
      echo "$unit has failed${said:+: $said}"
      exit 1
    fi
    # For the other types, `systemctl start` has waited until the daemon was ready.
    [[ $type =~ ^(simple|exec|idle)$ ]] || break
    if [[ $state = *activating || $restarts != "$seen" ]]; then seen=$restarts up_since=$SECONDS; fi
    ((SECONDS - up_since < 2)) || break
    sleep 0.3
  done
done
exit 0
