#!/bin/sh
# Tries Galera's port on the controllers that this one is not connected to. Each attempt writes a line into their log.
# Usage: try-peers.sh NAME=ADDRESS,ADDRESS...

connections=$(ss -Htn state established '( sport = :4567 or dport = :4567 )') || exit

for peer; do
  first=${peer#*=} second=${peer#*,}
  first=${first%,*}
  case $connections in *[\ :]"$first"[]:]* | *[\ :]"$second"[]:]*) continue ;; esac
  for address in "$first" "$second"; do
    {
      answer=$(nc -w 1 -z -v -n "$address" 4567 2>&1) && answer=open
      echo "asked ${peer%=*} $address $answer"
    } &
  done
done
wait
echo 'done'
