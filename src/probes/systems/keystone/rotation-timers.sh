#!/bin/sh
# Prints the timers whose service, or a script that it names, rotates the Fernet keys, whether each is active and
# enabled, and when it fires.

for file in /etc/systemd/system/*.timer; do
  [ -f "$file" ] || continue
  timer=${file##*/}
  commands=$(systemctl show "$(systemctl show "$timer" -p Unit --value)" -p ExecStart -p ExecStartPre -p ExecStartPost)
  case $commands in
    *fernet_rotate*) ;;
    *) echo "$commands" | grep -oE '/[A-Za-z0-9_./-]+' | xargs grep -qsI -D skip fernet_rotate /dev/null || continue ;;
  esac
  when=$(systemctl show "$timer" -p TimersCalendar --value | sed -n '1s/.*OnCalendar=\(.*\) ; .*/\1/p')
  echo "$timer $(systemctl is-active "$timer") $(systemctl is-enabled "$timer") $when"
done
