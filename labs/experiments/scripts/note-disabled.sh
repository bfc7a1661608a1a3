#!/bin/bash
# Notes the services that run, and that neither systemd nor Pacemaker starts at a boot. A check of their lab reports them.
systemctl show --state=active '*.service' '*.socket' -p Id,UnitFileState,DropInPaths |
  awk -v RS= '/UnitFileState=disabled/ && !/50-pacemaker/ && match($0, /Id=[^\n]+/) { print substr($0, RSTART + 3, RLENGTH - 3) }' \
    > /var/tmp/quorate-disabled
