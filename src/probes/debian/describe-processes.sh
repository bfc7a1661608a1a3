#!/bin/sh
# Prints what ps does not: the exact start time of processes, and their arguments, one a line.
# Usage: describe-processes.sh ID...

for id; do
  read -r stat <"/proc/$id/stat" || continue
  printf 'process %s\n' "$stat"
  tr '\000\n' '\n ' <"/proc/$id/cmdline"
done 2>/dev/null
true
