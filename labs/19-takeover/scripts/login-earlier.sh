#!/bin/bash
# An answer to `GET /v3` does not show that anybody can log in.
login='{"auth": {"identity": {"methods": ["password"], "password": {"user":
  {"name": "{{customer}}", "domain": {"id": "default"}, "password": "{{customerPassword}}"} } },
  "scope": {"project": {"name": "{{customer}}", "domain": {"id": "default"} } } } }'
answer=$(curl -sSf -m 3 https://{{vip}}:{{customerHttpsPort}}/v3/auth/tokens --json "$login") || exit 1
url=$(jq -r '.token.catalog[] | select(.type == "identity").endpoints[] | select(.interface == "public").url' <<< "$answer")
echo "public endpoint in the catalogue: ${url:-none}"
[[ $url =~ ^https://{{vip}}:{{customerHttpsPort}}(/v3)?/?$ ]]
