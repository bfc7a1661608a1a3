# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: stopped, on: [controller2], fails: [running], shows: ovn-ovsdb-server-sb }
- { name: not-at-boot, on: [controller3], fails: [starts-at-boot], shows: ovn-central }
- { name: southbound-forgotten, on: [controller3], fails: [clustered], diagnosis: ovn.standalone, undo: false }
- { name: joins-at-management, on: [controller2], fails: [clustered], diagnosis: ovn.joining, undo: false }
- { name: second-cluster, on: [controller1], fails: [one-cluster], diagnosis: ovn.two-clusters, undo: false }
- { name: not-kicked, on: [controller3], fails: [three-servers], diagnosis: ovn.old-server, undo: false }
- { name: raft-on-management, on: [controller3], fails: [cluster-network], diagnosis: ovn.address-in-file, undo: false }
- { name: no-client-port, on: [controller2], fails: [client-ports], diagnosis: ovn.no-client-port }
- { name: northd-local, on: [controller2], fails: [northd-addresses], diagnosis: ovn.northd-local }
- { name: northd-one-port, on: [controller3], fails: [northd-addresses], shows: 'sb: tcp:' }
- name: northd-paused
  on: [controller1, controller2, controller3]
  fails: [one-northd]
  shows: paused
  undo: ovn-appctl -t ovn-northd resume
- name: no-switch
  on: [controller1]
  fails: [switch]
  diagnosis: ovn.no-switch
  undo: ovn-nbctl -t 20 --no-leader-only --wait=sb --may-exist ls-add {{projectName}}
- name: timer-doubled-once
  on: [controller1, controller2, controller3]
  fails: [timer]
  shows: 'OVN_Southbound: 2000'
  undo: false
- { name: founder-again, on: [controller1], fails: [empty-disk] }
- { name: joins-itself, on: [controller1], fails: [empty-disk] }
- { name: followers-cut, on: [controller1], fails: [leader-lost, majority-lost], undo: false }
- { name: clients-filtered, on: [controller3], fails: [switch], shows: controller3 does not answer, undo: nft delete table inet mistake }
- { name: northd-may-not-write, on: [controller1], fails: [leader-lost], undo: false }
