#!/bin/bash
# An answer to `GET /v3` does not show that anybody can log in.
login='{"auth": {"identity": {"methods": ["password"], "password": {"user":
  {"name": "{{customer}}", "domain": {"id": "default"}, "password": "{{customerPassword}}"} } },
  "scope": {"project": {"name": "{{customer}}", "domain": {"id": "default"} } } } }'
refuse() { echo "$1"; exit 1; }
# Only the first line of curl's message has the error.
answer=$(curl -sSf -m 3 https://{{vip}}:{{customerHttpsPort}}/v3/auth/tokens --json "$login" 2>&1) || refuse "${answer%%$'\n'*}"
url=$(jq -r '.token.catalog[] | select(.type == "identity").endpoints[] | select(.interface == "public").url' <<< "$answer")
[[ $url =~ ^https://{{vip}}:{{customerHttpsPort}}(/v3)?/?$ ]] || refuse "public endpoint in the catalogue: ${url:-none}"

# That login has reached only one load balancer and one Keystone, so each controller tries its own.
answer=$(curl -sSf -m 3 "http://$HOSTNAME:5000/v3/auth/tokens" --json "$login" 2>&1) ||
  curl -sfk -m 3 -o /dev/null "https://$HOSTNAME:5000/v3/auth/tokens" --json "$login" ||
  refuse "a login at the Keystone of this controller fails: ${answer%%$'\n'*}"

# A load balancer without the VIP cannot get a request, so it is asked what it has loaded. Debian's unit opens this socket.
systemctl is-active --quiet haproxy || systemctl is-enabled --quiet haproxy || exit 0
ask() { socat -t 3 - /run/haproxy-master.sock <<< "@1 $1" 2>/dev/null; }
servers=$(ask 'show servers state') || refuse 'HAProxy does not run on this controller'
# The columns are the port, and the state (0 is down).
awk '$19 == 5000 { all++; down += $6 == 0 } END { exit all && down == all }' <<< "$servers" ||
  refuse 'the HAProxy of this controller reaches no Keystone'

problem=
for file in $(ask 'show ssl cert' | grep ^/); do
  loaded=$(ask "show ssl cert $file" | sed -n 's/^SHA1 FingerPrint: //p')
  if ! error=$(openssl verify -verify_ip {{vip}} -untrusted "$file" "$file" 2>&1); then
    problem="clients would refuse the certificate of this controller: $(grep -m 1 -oP 'lookup: \K.*' <<< "$error" || echo "$file cannot be read")"
  elif [[ $(openssl x509 -in "$file" -noout -fingerprint -sha1 | tr -d :) != *"=$loaded" ]]; then
    problem="the HAProxy of this controller has loaded another certificate than the one in $file"
  else
    exit 0
  fi
done
[ -z "$problem" ] || refuse "$problem"
