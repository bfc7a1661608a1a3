#!/bin/bash
# The controllers on which Pacemaker runs RabbitMQ's unit. Without a monitor, it would not notice a failure, so none counts.
cibadmin --query --xpath '//primitive[starts-with(@type, "rabbitmq-server")]//op[@name="monitor"]' &>/dev/null ||
  { echo 'no resource for rabbitmq-server has a monitor'; exit; }
crm_mon --output-as=xml | grep -EA 1 '<resource .*"(systemd|service):+rabbitmq-server[^"]*" role="Started".* managed="true"' |
  grep -oP '<node name="\K[^"]*' | sort
