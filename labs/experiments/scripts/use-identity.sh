#!/bin/bash
# shellcheck disable=SC2154
# Logs in at the victim's Keystone, and uses the token at its Placement.
token=$(curl -sSf -m 30 -o /dev/null -w '%header{x-subject-token}' "http://$victim:5000/v3/auth/tokens" --json '{"auth": {
  "identity": {"methods": ["password"], "password": {"user":
    {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
  "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }' 2>&1) || { echo "Keystone: $token"; exit 1; }
answer=$(curl -sSf -m 30 -H "X-Auth-Token: $token" "http://$victim:8778/resource_providers" 2>&1) || { echo "Placement: $answer"; exit 1; }
