#!/bin/bash
# Succeeds when this controller's database is Synced and its broker has started.
state=$(timeout 5 mariadb -NBe "show status like 'wsrep_local_state_comment'" 2>/dev/null | cut -f 2)
broker=$(systemctl is-active rabbitmq-server)
echo "database: ${state:-no answer}, broker: $broker"
[ "$state $broker" = 'Synced active' ]
