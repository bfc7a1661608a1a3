# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: agent-missing
  on: [controller2]
  fails: [agent]
  shows: fence_eps
  undo: apt-get install -y -qq fence-agents-eps && crm_resource --cleanup
- { name: in-standby, on: [controller1], fails: [online], diagnosis: pacemaker.standby, undo: crm --wait node online controller3 }
- { name: filter-left, on: [controller1], fails: [bmc-reached], diagnosis: power.filter-left, undo: nft delete table inet bmc }
- name: outlets-swapped
  on: [controller1]
  fails: [outlets]
  diagnosis: power.other-outlet
  undo: &right-map crm --wait resource param strip set pcmk_host_map 'controller1:01;controller2:02;controller3:03'
- { name: one-digit, on: [controller1], fails: [outlets], diagnosis: power.one-digit, undo: *right-map }
- { name: one-forgotten, on: [controller1], fails: [outlets], diagnosis: power.not-mapped, undo: *right-map }
- name: port-left-out
  on: [controller1]
  fails: [strip-works]
  diagnosis: power.no-login
  undo: crm resource param strip set ip {{labHost}}:{{stripPort}} && crm --wait resource cleanup strip
- name: one-level
  on: [controller1]
  fails: [levels]
  diagnosis: power.one-level
  undo: &right-levels |
    cibadmin --delete-all --force --xpath //fencing-topology
    crm -F configure fencing_topology controller1: fence-controller1 strip controller2: fence-controller2 strip controller3: fence-controller3 strip
- { name: strip-first, on: [controller1], fails: [levels], diagnosis: power.strip-first, undo: *right-levels }
- { name: line-copied, on: [controller1], fails: [levels], diagnosis: power.useless-device, undo: *right-levels }
- { name: only-asks, on: [controller1], fails: [power-fails, hangs], undo: false }
- name: fixed-outlet
  on: [controller1]
  fails: [outlets]
  diagnosis: pacemaker.fence-target-fixed
  undo: crm --wait resource param strip delete plug
- name: outlet-not-passed
  on: [controller1]
  fails: [outlets]
  diagnosis: pacemaker.fence-target-fixed
  undo: crm --wait resource param strip delete pcmk_host_argument
