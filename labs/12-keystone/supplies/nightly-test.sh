#!/bin/bash
# Tests Keystone and Placement as their users see them. It shows symptoms, and no causes. Run it on controller1.
# shellcheck disable=SC2317 # The last lines call the tests by their names.
controllers=(controller1 controller2 controller3)
status=0
report() { if [ "$1" = 0 ]; then echo "true   $2"; else echo "FALSE  $2"; status=1; fi; }

# Prints a new token of the user admin. The arguments are the host of Keystone and the project.
log_in() {
  jq -n --arg project "$2" '{ id: "default" } as $domain | { auth: {
    identity: { methods: ["password"], password: { user: { name: "admin", domain: $domain, password: "{{adminPassword}}" } } },
    scope: { project: { name: $project, domain: $domain } } } }' |
    curl -sf --max-time 20 --json @- -o /dev/null -w '%header{x-subject-token}' "http://$1:5000/v3/auth/tokens"
}

ask() { curl -sf --max-time 20 -H "X-Auth-Token: $token" "$@"; }

# The cache has each new token. Without the cache, a Keystone has to read the token itself, as it does after some minutes.
empty_cache() { for server in "${controllers[@]}"; do echo flush_all | nc -N "$server" 11211 >/dev/null; done; }

test_tokens() {
  for issuer in "${controllers[@]}"; do
    token=$(log_in "$issuer" admin)
    count=$(for name in "${controllers[@]}"; do
      empty_cache
      ask -o /dev/null "http://$name:5000/v3/projects" && echo
    done | wc -l)
    report $((count != 3)) "each Keystone accepts a token from $issuer ($count of 3 do)"
  done
}

test_project() {
  token=$(log_in {{vip}} admin)
  ask 'http://{{vip}}:5000/v3/projects?name={{projectName}}' | jq -e '.projects[0]' >/dev/null
  report $? 'a client finds the project {{projectName}}'
}

test_catalogue() {
  token=$(log_in {{vip}} admin)
  addresses=$(ask http://{{vip}}:5000/v3/endpoints | jq -r '.endpoints[].url')
  ! grep -qvF '//{{vip}}:' <<<"$addresses"
  report $? 'no client would depend on a single controller'
}

test_placement() {
  token=$(log_in {{vip}} admin)
  # The list of endpoints is not cached, unlike the catalogue in a token.
  address=$(ask http://{{vip}}:5000/v3/endpoints | jq -r '[.endpoints[] | select(.enabled) | .url | select(test(":8778"))][0]')
  ask -o /dev/null "$address/resource_providers"
  report $? 'a client that follows the catalogue gets the resource providers from Placement'
}

test_secrets() {
  for name in "${controllers[@]}"; do
    [ -z "$(ssh "$name" 'find /etc/keystone/*-keys -type f -perm /o=r')" ]
    report $? "no file that makes tokens is readable for everybody on $name"
  done
}

case $1 in
  tokens | project | catalogue | placement | secrets) "test_${1//-/_}" ;;
  *) echo "Usage: $0 tokens|project|catalogue|placement|secrets" >&2; exit 2 ;;
esac
exit $status
