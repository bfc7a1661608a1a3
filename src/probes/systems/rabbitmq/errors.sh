#!/bin/sh
# Prints the lines of RabbitMQ's logs that match a pattern. After the line "errors" come the last error messages of each log,
# one a line. Errors from before the broker opens its own log are in the unit's logs, whose error log has no times.
# Usage: errors.sh PATTERN

pattern=$1
date '+now %s'
cd /var/log/rabbitmq 2>/dev/null || exit 0

set --
for file in rabbitmq-server.log rabbit@*.log; do
  case $file in
    *_upgrade.log) ;;
    *) [ ! -s "$file" ] || set -- "$@" "$file" ;;
  esac
done
tail -q -c 60000 "$@" /dev/null | grep -a -E "^[0-9]{4}-.*($pattern)"

# Only the part about the last start.
errors=rabbitmq-server.error.log
if [ -s $errors ]; then
  stat -c 'file %Y' $errors
  tail -c 20000 $errors | awk '
    /^Crash dump is being/ { last = text; text = ""; next }
    { text = text $0 "\n" }
    END { printf "%s", text ~ /[^ \n]/ ? text : last }' | grep -a -E "$pattern"
fi

echo errors
for file; do
  # All lines of one message have the same time and process.
  tail -c 100000 "$file" | awk '
    !/^[0-9-]+ [0-9:.]+[+-][0-9:]+ \[(error|critical)\] </ { next }
    {
      head = $1 " " $2 " " $4
      sub(/^[^<]*<[0-9.]+> ?/, "")
      gsub(/[ \t\r]+/, " ")
      if (head != last) { if (last) print last " " text; text = $0; last = head }
      else if (length(text) < 1500) text = text " " $0
    }
    END { if (last) print last " " text }' | tail -n 60
done
if [ -s $errors ]; then
  stat -c 'file %Y' $errors
  tail -n 3 $errors | cut -c 1-1000
fi
