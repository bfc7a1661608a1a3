#!/bin/bash
# The customer reaches a primary component of three nodes, and has all rights from any host.
status=$(timeout 3 mariadb -h "$(hostname)" -u {{customer}} -p{{customerPassword}} {{customer}} -NBe \
  "show status like 'wsrep_cluster_s%'; select current_user(); show grants") || exit 1
cluster=$(grep -E '^wsrep_cluster_(size|status)' <<< "$status" | xargs)
[[ $cluster = *'size 3 '*'status Primary' ]] || { echo "$cluster"; exit 1; }
grep -qE '^GRANT ALL PRIVILEGES ON (\*|`({{customer}}|[^`]*%[^`]*)`)\.\* ' <<< "$status" ||
  { echo "the account does not have all rights: $(grep '^GRANT' <<< "$status" | sed 's/ TO .*//' | tail -n 1)"; exit 1; }
# A second account for single hosts is no mistake, as long as there is one for any host.
account=$(grep -m 1 '^{{customer}}@' <<< "$status")
[[ $account = *@% ]] || timeout 3 mariadb -NBe "show grants for {{customer}}@'%'" >/dev/null 2>&1 ||
  { echo "the account is $account, which is not valid from any host"; exit 1; }
