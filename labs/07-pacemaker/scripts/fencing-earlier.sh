#!/bin/bash
# Asks the fencer with which devices the survivors would switch the next controller off. Nothing changes.
# Each controller asks about one other, so the three together cover all.
names() { grep -E '^\S+$' | sort -u; }
number=${HOSTNAME#controller}
victim=controller$((number % 3 + 1))
third=controller$(((number + 1) % 3 + 1))
devices=$(timeout 1 stonith_admin --quiet --list "$victim" 2>/dev/null) || exit 0
devices=$(names <<<"$devices")
levels=$(timeout 1 cibadmin --query --xpath "//fencing-level[@target='$victim']" 2>/dev/null | grep -oP ' devices="\K[^"]*')
# With levels, only they count, and one of them needs all its devices.
works() {
  [ -n "$levels" ] || { [ -n "$devices" ]; return; }
  for level in $levels; do grep -qvxF "$devices" <<<"${level//,/$'\n'}" || return 0; done
  return 1
}
works && exit 0
# A device may be banned from this controller. Then the third one fences.
devices+=$'\n'$(timeout 2 ssh -n -o BatchMode=yes "$third" stonith_admin --quiet --list "$victim" 2>/dev/null) || exit 0
devices=$(names <<<"$devices")
works && exit 0
echo "if $victim failed now, no other controller could fence it${levels:+: its levels name ${levels//$'\n'/, }, and its devices are: ${devices//$'\n'/, }}"
exit 1
