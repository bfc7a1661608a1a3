# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: stopped-pacemaker, on: [controller3], fails: [running], diagnosis: pacemaker.stopped }
- { name: missing-key, on: [controller2], fails: [running, same-key], diagnosis: corosync.key-missing }
- { name: no-names-restarted, on: [controller2], fails: [running, node-list], shows: all nodes must have }
- { name: node-id-zero, on: [controller2], fails: [running, node-list], shows: requires an explicit nodeid }
- { name: same-node-id, on: [controller2], fails: [running, node-list], shows: Nodeid 1 appears twice }
- { name: not-at-boot, on: [controller2], fails: [starts-at-boot], diagnosis: pacemaker.not-enabled }
- { name: stock-file, on: [controller3], fails: [node-list], diagnosis: corosync.stock }
- { name: one-network, on: [controller1, controller2, controller3], fails: [node-list], diagnosis: corosync.one-network }
- { name: wrong-peer, on: [controller3], fails: [node-list], diagnosis: corosync.misplaced-address }
- name: not-restarted
  on: [controller1, controller2, controller3]
  fails: [same-configuration]
  diagnosis: corosync.not-loaded
- { name: other-token, on: [controller2], fails: [same-configuration], diagnosis: corosync.configuration-differs }
- { name: no-names, on: [controller1, controller2, controller3], fails: [node-list], diagnosis: corosync.refuses-file }
- { name: other-key, on: [controller3], fails: [same-key], diagnosis: corosync.key-differs }
- { name: readable-key, on: [controller2], fails: [same-key], diagnosis: corosync.key-readable }
- name: five-votes
  on: [controller1, controller2, controller3]
  fails: [votes]
  diagnosis: corosync.expected-votes
  undo: corosync-cfgtool -R
- name: fourth-node
  on: [controller1, controller2, controller3]
  fails: [votes]
  diagnosis: corosync.fourth-node
  undo: corosync-cfgtool -R
- { name: cut-off, on: [controller3], fails: [members], diagnosis: corosync.cut-off }
- { name: cut-link, on: [controller3], fails: [links], diagnosis: corosync.cluster-link-down, alone: true }
- { name: standby, on: [controller3], fails: [online], diagnosis: pacemaker.standby }
- { name: maintenance, on: [controller1], fails: [online], diagnosis: pacemaker.maintenance-mode }
- name: phantom-node
  on: [controller1]
  fails: [online]
  diagnosis: pacemaker.phantom-node
  undo: crm_node --force --remove node1; stonith_admin --cleanup --history node1
- { name: starts-in-standby, on: [controller2], fails: [online], diagnosis: pacemaker.starts-in-standby }
- { name: default-history, on: [controller1], fails: [properties], diagnosis: pacemaker.default-history }
- { name: quorum-ignored, on: [controller2], fails: [minority-policy], diagnosis: pacemaker.quorum-ignored }
- { name: default-load, on: [controller1], fails: [load-threshold], diagnosis: pacemaker.load-threshold }
- { name: crossed-fencing, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-mistargeted }
- { name: missing-device, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-device-missing }
- { name: no-host-list, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-unrestricted }
- { name: fencing-off, on: [controller1], fails: [fencing-enabled], diagnosis: pacemaker.fencing-off }
- { name: wrong-bmc-password, on: [controller1], fails: [fence-ready], diagnosis: pacemaker.fence-device-failed }
- { name: opt-in, on: [controller1], fails: [fence-ready, vip, reach, volume], diagnosis: pacemaker.opt-in }
- name: address-by-hand
  on: [controller1, controller2, controller3]
  fails: [vip]
  diagnosis: pacemaker.address-beside
  undo: |
    crm_resource --locate --resource vip | grep -q "running on: $(hostname)" ||
      ip -4 -oneline address show to {{vip}} | while read -r number card rest; do ip address delete {{vip}}/24 dev "$card"; done
- { name: other-network, on: [controller1], fails: [vip], diagnosis: pacemaker.address-astray }
- name: wrong-interface
  on: [controller1]
  fails: [vip]
  diagnosis: pacemaker.address-without-interface
  dependsOnRelease: true
- { name: no-monitor, on: [controller1], fails: [monitored], diagnosis: pacemaker.unmonitored }
- { name: leftover-move, on: [controller2], fails: [no-leftovers], diagnosis: pacemaker.leftover-constraint }
- { name: wrong-ping-host, on: [controller1], fails: [reach], diagnosis: pacemaker.reach-no-answer }
- { name: one-ping, on: [controller1], fails: [reach], diagnosis: pacemaker.reach-one-sided }
- { name: rule-forgotten, on: [controller1], fails: [follows-users], diagnosis: pacemaker.reach-unused }
- { name: volume-stopped, on: [controller1], fails: [volume], diagnosis: pacemaker.disabled }
- { name: volume-everywhere, on: [controller1], fails: [one-only], diagnosis: pacemaker.volume-everywhere }
- name: second-volume
  on: [controller1, controller2, controller3]
  fails: [one-only]
  diagnosis: pacemaker.volume-beside
  undo: crm_resource --locate --resource volume | grep -q "$(hostname)" || systemctl stop lab-volume
- name: no-crypto
  on: [controller1, controller2, controller3]
  fails: [encrypted]
  diagnosis: corosync.unencrypted
  alone: true
- { name: weak-reach, on: [controller1], fails: [ping-wins, users-first], diagnosis: pacemaker.too-sticky }
- { name: tied-address, on: [controller1], fails: [no-leftovers, fenced, lost-vote], diagnosis: pacemaker.no-other-place }
- { name: unmanaged-address, on: [controller1], fails: [no-leftovers, lost-vote, minority-stops], diagnosis: pacemaker.no-other-place }
- { name: harmless-fencing, on: [controller1], fails: [fenced] }
- { name: open-brace, on: [controller2], fails: [node-list], diagnosis: corosync.broken-file, alone: true }
- { name: corosync-not-at-boot, on: [controller1], fails: [starts-at-boot], shows: corosync.service enabled }
- name: cluster-network-only
  on: [controller1, controller2, controller3]
  fails: [node-list]
  diagnosis: corosync.only-cluster-network
- { name: two-nodes, on: [controller1, controller2], fails: [node-list], diagnosis: corosync.node-missing }
- { name: key-of-hacluster, on: [controller3], fails: [same-key], shows: hacluster }
- name: long-token
  on: [controller1, controller2, controller3]
  fails: [same-configuration]
  diagnosis: corosync.long-token
  alone: true
  undo: '[ "$(hostname)" != controller1 ] || corosync-cfgtool -R'
- { name: stopped-corosync, on: [controller3], fails: [running], diagnosis: corosync.stopped }
- { name: other-resource-name, on: [controller1], fails: [vip], diagnosis: pacemaker.no-address, undo: false }
- name: no-provider
  on: [controller1, controller2, controller3]
  fails: [votes]
  diagnosis: corosync.no-votequorum
  undo: false
- { name: no-devices, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.no-fence-device, alone: true }
- { name: volume-by-systemctl, on: [controller1], fails: [volume], diagnosis: pacemaker.no-volume, undo: false }
- name: host-list-with-domain
  on: [controller1]
  fails: [fence-devices]
  diagnosis: pacemaker.fence-unknown-name
  alone: true
- { name: second-defaults, on: [controller1], fails: [defaults], diagnosis: pacemaker.resource-defaults }
- name: level-misspelt
  on: [controller1]
  fails: [fence-ready]
  diagnosis: pacemaker.no-usable-device
  undo: cibadmin --delete --xpath //fencing-topology
- { name: unit-forgotten, on: [controller1, controller2, controller3], fails: [volume], diagnosis: pacemaker.unit-missing, undo: false }
- name: address-agent-missing
  on: [controller1, controller2, controller3]
  fails: [vip]
  diagnosis: pacemaker.resource-agent-missing
  undo: '[ ! -e /root/IPaddr2 ] || mv /root/IPaddr2 /usr/lib/ocf/resource.d/heartbeat/'
- { name: fence-agent-forgotten, on: [controller3], fails: [fence-devices], diagnosis: pacemaker.fence-agent-missing, undo: false }
- { name: one-device-for-all, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-target-fixed }
- name: stock-still-running
  on: [controller1, controller2, controller3]
  fails: [same-configuration]
  diagnosis: corosync.stock-running
  undo: false
- name: renamed-while-running
  on: [controller1, controller2, controller3]
  fails: [same-configuration]
  diagnosis: corosync.not-reloadable
