#!/bin/sh
# Runs in a desk, and shows the text on standard input once in each terminal of the learner.
# Usage: FILE_WITH_THE_PID_OF_THE_UI

session() { tmux -u -L quorate "$@" 2>/dev/null || true; }

text=$(cat)
ui=$(readlink "/proc/$(tr -dc 0-9 <"$1")/fd/1") 2>/dev/null || true
# The terminal of a client already shows its pane. A program with a full screen would be drawn over, so it gets the last row.
clients=$(session list-clients -F '#{client_tty}')
full_screens=$(session list-panes -a -F '#{?#{&&:#{@has_notice},#{alternate_on}},#{pane_tty},}')
[ -z "$full_screens" ] || session set -g @notice "$(printf '%s ' "$text" | tr '\n' ' ' | head -c 1000 | sed 's/#/##/g') " \; \
  set -g @notice_until $(($(date +%s) + 60))

for terminal in /dev/pts/[0-9]*; do
  if [ -c "$terminal" ] && ! printf '%s\n' "$ui" "$clients" "$full_screens" | grep -qxF "$terminal"; then
    printf '\n%s\n' "$text" | sed 's/$/\r/' | timeout 1 tee "$terminal" >/dev/null || true
  fi
done
