#!/bin/sh
# Prints the last errors of a service from its log and, after the line "journal", from the journal. It keeps the lines that
# uWSGI, oslo.service and systemd write at a start.
# Usage: errors.sh LOG-FILE UNIT

errors() {
  grep -aE 'ERROR|CRITICAL|Error|[Ff]ailed|denied|No such file|does not exist|does not contain|bind\(\)|Starting uWSGI|Starting [0-9]+ workers|: Started ' |
    grep -avE '  |Traceback|Not ?Found|not find domain|not recognize|uthorization failed|Broken pipe|write error|apparmor|aa_change' |
    sed -E 's/\[(None )?req-[^]]*\] //' | cut -c 1-400 | tail -n 12
}

tail -c 200000 "$1" 2>/dev/null | errors
echo journal
journalctl -u "$2" -n 40 -q --no-pager --no-hostname | errors
