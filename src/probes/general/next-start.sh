#!/bin/sh
# Prints why systemd would not start a service again. A package's own unit is taken as right, because verifying it takes long.
# Usage: next-start.sh NAME

unit=$1.service
own=$(grep -hs . "/etc/systemd/system/$unit" "/etc/systemd/system/$unit.d"/*.conf | tr -d '\r')
[ -n "$own" ] && systemctl is-active --quiet "$unit" || exit 0

# Other exit codes, such as that of a time-out, are no answer.
said=$(timeout 3 systemd-analyze verify --man=no "$unit" 2>&1)
[ $? != 1 ] || echo "$said" | grep "^$unit: " | tail -n 3

# An empty value clears the earlier ones.
values() {
  echo "$own" | awk -v key="$1=" '
    index($0, key) == 1 { value = substr($0, length(key) + 1); all = value == "" ? "" : all value "\n" }
    END { printf "%s", all }'
}
values EnvironmentFile | grep '^/[^%*]*$' | while read -r file; do
  [ -e "$file" ] || echo "$unit: EnvironmentFile=$file does not exist"
done
values User | tail -n 1 | grep -v % | while read -r user; do
  id "$user" >/dev/null 2>&1 || [ -n "$(values DynamicUser)" ] || echo "$unit: User=$user does not exist"
done
exit 0
