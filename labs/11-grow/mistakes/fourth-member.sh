#!/bin/bash
# The agent's list has an address that is in no map, so the agent cannot compare the nodes.
# zh-CN: 资源代理的列表里有一个地址不在任何映射中，所以资源代理无法比较各个节点。
set -euo pipefail

# In maintenance mode, and with a new probe, the changed parameter restarts nothing.
crm -F configure property maintenance-mode=true
crm resource param galera set wsrep_cluster_address \
  'gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}},{{prefix}}.1.14'
crm_resource --refresh --resource galera-clone
timeout 120 crm_resource --wait
crm -F configure property maintenance-mode=false
timeout 120 crm_resource --wait
