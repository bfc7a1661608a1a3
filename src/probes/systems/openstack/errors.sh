#!/bin/sh
# Prints the messages of an OpenStack service since its last start, each once: how often it came, its last time, and its level.
# Of a traceback only the last line is left. It reads the log from standard input.
# Usage: tail LOG | errors.sh

date '+now %FT%T'
awk '
  /Starting uWSGI|Starting [0-9]+ workers|^Started / { split("", count); next }
  {
    text = $0; time = "-"; level = "-"
    if (match(text, /^[0-9-]+ [0-9:.]+ [0-9]+ [A-Z]+ [^ ]+ ?/)) {
      time = $1 "T" $2; level = $4; text = substr(text, RLENGTH + 1)
      sub(/^\[(-|(None )?req-[^]]*)\] /, "", text)
    }
    if (text ~ /^Traceback/) { traced = 1; next }
    if (text ~ /^([ \t]|$|\[pid: )/ || level == "DEBUG" || level == "INFO") next
    if (level == "-" && !traced && text !~ /[Ee]rror|ERROR|[Ff]ail|denied|No such|[Nn]ot (exist|contain|found)|[Uu]nable|bind\(|[Uu]nrecognized|[Ii]nvalid/) next
    traced = 0
    key = level " " substr(text, 1, 500)
    count[key]++; last[key] = time; place[key] = NR
  }
  END { for (key in count) print place[key], count[key], last[key], key }
' | sort -n | tail -n 40 | cut -d ' ' -f 2-
