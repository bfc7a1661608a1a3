#!/bin/bash
# The agent's list has an address that is in no map, so the agent cannot compare the nodes.
set -euo pipefail

# In maintenance mode, and with a new probe, the changed parameter restarts nothing.
crm -F configure property maintenance-mode=true
crm resource param galera set wsrep_cluster_address \
  'gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}},{{prefix}}.1.14'
crm_resource --refresh --resource galera-clone
timeout 120 crm_resource --wait
crm -F configure property maintenance-mode=false
timeout 120 crm_resource --wait
