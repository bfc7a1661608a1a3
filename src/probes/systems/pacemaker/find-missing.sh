#!/bin/sh
# Prints the units and agents that Pacemaker's configuration names, and that this controller cannot run.
attribute() { echo "$element" | sed -n "s/.* $1=\"\([^\"]*\)\".*/\1/p"; }
grep -soE '<(primitive|template) [^>]*>' "$1" | sed 's/ id="[^"]*"//' | sort -u | while read -r element; do
  class=$(attribute class) provider=$(attribute provider) type=$(attribute type)
  case $class in
    systemd | service)
      case $(timeout 2 systemctl show -P LoadState -- "$type") in
        not-found | masked | bad-setting) echo "unit $type" ;;
      esac
      ;;
    lsb) [ -x "/etc/init.d/$type" ] || echo "agent lsb:$type" ;;
    ocf) [ -x "/usr/lib/ocf/resource.d/$provider/$type" ] || echo "agent ocf:$provider:$type" ;;
    # The agents of Linux-HA, such as external/ssh, are plug-ins and have other names.
    stonith) case $type in fence_*) [ -x "/usr/sbin/$type" ] || echo "fence-agent $type" ;; esac ;;
  esac
done
