#!/bin/bash
# Asks this controller's volume API with a new token of the administrator.
token=$(curl -sf -m 2 -o /dev/null -w '%header{x-subject-token}' 'http://{{vip}}:5000/v3/auth/tokens?nocatalog' --json '{"auth": {
  "identity": {"methods": ["password"], "password": {"user":
    {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
  "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }') || { echo 'Keystone gives no token'; exit; }
curl -s -m 3 -o /dev/null -w 'status %{http_code}\n' -H "X-Auth-Token: $token" "http://$HOSTNAME:8776/v3/types" |
  sed 's/status 000/no answer/'
