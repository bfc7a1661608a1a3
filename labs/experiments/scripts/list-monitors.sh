#!/bin/bash
# Prints the running units of the monitoring: those of Prometheus, and the learner's own that write metrics or call the pager.
for unit in $(systemctl list-units --type service,timer --state running,waiting --plain --no-legend | cut -d ' ' -f 1); do
  case $unit in
    prometheus*.service | *alertmanager*.service | *exporter*.service) ;;
    *)
      [ -f "/etc/systemd/system/$unit" ] || continue
      start=$(systemctl show "${unit%.*}.service" -P ExecStart)
      # shellcheck disable=SC2046
      grep -qsIE -D skip -d skip ':{{pagerPort}}\b|\.prom\b' - $(grep -oE '/[A-Za-z0-9_./-]+' <<< "$start") <<< "$start" || continue
      ;;
  esac
  # Pacemaker may start it on another controller.
  [[ $(systemctl show "$unit" -P DropInPaths) = *50-pacemaker* ]] || echo "$unit"
done | xargs echo units:
