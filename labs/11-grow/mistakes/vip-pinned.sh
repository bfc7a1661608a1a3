#!/bin/bash
# The VIP may run only where it runs now.
set -euo pipefail

holder=$(crm_resource --locate --quiet --resource vip)
for name in controller1 controller2 controller3; do
  [ $name = "$holder" ] || crm -F configure location vip-not-on-$name vip -inf: $name
done
