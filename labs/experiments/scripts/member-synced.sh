#!/bin/bash
# The database of this controller is one of three nodes in one cluster. Otherwise the first error since the boot says why not.
status=$(timeout 3 mariadb -NBe "show status where variable_name in ('wsrep_cluster_size', 'wsrep_local_state_comment')" 2>/dev/null |
  cut -f 2 | sort | xargs)
# The files that forget-position.sh has kept are out of date now.
[ "$status" != '3 Synced' ] || exec rm -rf /var/tmp/quorate-database
error=$(journalctl -b -u mariadb -o cat --no-pager | grep -m 1 -oP '\[ERROR\] \K.*')
echo "${status:+cluster size and state: }${status:-mariadb is $(systemctl is-active mariadb)}. $error"
exit 1
