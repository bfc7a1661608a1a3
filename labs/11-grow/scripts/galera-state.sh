#!/bin/bash
# Asks the server itself, because it runs under systemd at first, and under Pacemaker later.
mariadb -NBe "show status like 'wsrep%'" 2>/dev/null | awk '
  { status[$1] = $2 }
  END {
    if (NR == 0) print "the database does not answer"
    else print "size " status["wsrep_cluster_size"] ", " status["wsrep_cluster_status"] ", " status["wsrep_local_state_comment"]
  }'
