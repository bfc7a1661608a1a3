#!/bin/bash
# The controllers on which a resource of the Galera agent is promoted and managed, whatever its name is.
crm_mon --output-as=xml | grep -A 1 '<resource .*:galera" role="Promoted".* managed="true" failed="false"' |
  grep -oP '<node name="\K[^"]*' | sort
