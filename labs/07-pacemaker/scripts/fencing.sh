#!/bin/bash
# Asks the fencer with which devices the survivors would switch the next controller off. Nothing changes.
# Each controller asks about one other, so the three together cover all.
systemctl is-active --quiet pacemaker || { echo 'Pacemaker does not run'; exit 2; }
names() { grep -E '^\S+$' | sort -u; }
number=${HOSTNAME#controller}
victim=controller$((number % 3 + 1))
third=controller$(((number + 1) % 3 + 1))
devices=$(stonith_admin --quiet --list "$victim") || exit 124
devices=$(names <<<"$devices")
configuration=$(cibadmin --query --scope configuration) || exit 124
levels=$(grep "<fencing-level .*target=\"$victim\"" <<<"$configuration" | grep -oP ' devices="\K[^"]*')
# With levels, only they count, and one of them needs all its devices.
works() {
  [ -n "$levels" ] || { [ -n "$devices" ]; return; }
  for level in $levels; do grep -qvxF "$devices" <<<"${level//,/$'\n'}" || return 0; done
  return 1
}
works && exit 0
# A device may be banned from this controller. Then the third one fences.
devices+=$'\n'$(ssh -n -o BatchMode=yes "$third" stonith_admin --quiet --list "$victim") || exit 124
devices=$(names <<<"$devices")
works && exit 0
echo "if $victim failed now, no other controller could fence it${levels:+: its levels name ${levels//$'\n'/, }, and its devices are: ${devices//$'\n'/, }}"
exit 1
