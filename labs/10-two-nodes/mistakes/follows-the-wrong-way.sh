#!/bin/bash
# A weak colocation replaces the group: the service prefers the address, but the address does not follow it.
set -euo pipefail

crm -F configure delete storage
crm -F configure colocation volume-with-vip 50: volume vip
crm_resource --wait
