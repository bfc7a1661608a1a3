#!/bin/bash
# shellcheck disable=SC2154
# No other check of the lab sees a forgotten `enable`, so it fails here.
for unit in ${monitors#units:}; do
  [ "$(systemctl is-enabled "$unit")" != disabled ] || { echo "$unit is not enabled, so it does not start at a boot"; exit 1; }
  [ "$(systemctl show "$unit" -P ActiveState)" = active ] || { echo "$unit is $(systemctl is-active "$unit")"; exit 1; }
done
