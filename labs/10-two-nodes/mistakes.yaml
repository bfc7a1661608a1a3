# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: service-stopped
  on: [controller1]
  fails: [running]
  shows: volume
  undo: crm --wait resource start volume
- name: threshold-as-parameter
  on: [controller1]
  fails: [threshold]
  diagnosis: two-nodes.not-meta
  undo: crm resource param volume delete migration-threshold; crm --wait resource meta volume set migration-threshold 2
- name: timeout-in-seconds
  on: [controller1]
  fails: [threshold]
  shows: failure-timeout 0.
  undo: crm resource meta volume set failure-timeout {{failureMinutes}}min
- name: not-cleaned-up
  on: [controller1]
  fails: [no-leftovers]
  diagnosis: two-nodes.fail-count
  undo: crm_resource --cleanup && crm_resource --wait
- name: ban-forgotten
  on: [controller1]
  fails: [no-leftovers]
  diagnosis: two-nodes.ban
  undo: crm_resource --clear --resource storage && crm_resource --wait
- { name: follows-the-wrong-way, on: [controller1], fails: [together], diagnosis: two-nodes.wrong-way, undo: false }
- name: wrong-order
  on: [controller1]
  fails: [together]
  shows: may start before vip
  undo: crm -F configure modgroup storage remove volume && crm -F configure modgroup storage add volume && crm_resource --wait
- { name: no-monitor, on: [controller1], fails: [moves], undo: false }
- name: node-not-removed
  on: [controller1]
  fails: [two-members]
  diagnosis: two-nodes.node-in-cib
  undo: crm_node --force --remove controller3; ! cibadmin --query --scope nodes | grep controller3
- { name: third-at-boot, on: [controller3], fails: [third-stays-out], shows: corosync }
- name: same-delay
  on: [controller1]
  fails: [fence-delay]
  diagnosis: two-nodes.same-delay
  undo: crm --wait resource param fence-controller2 delete pcmk_delay_base
- name: delay-on-the-other
  on: [controller1]
  fails: [fence-delay]
  diagnosis: two-nodes.other-device
  undo: crm resource param fence-controller2 delete pcmk_delay_base; crm --wait resource param fence-controller1 set pcmk_delay_base 10s
- { name: fencing-off, on: [controller1], fails: [split], undo: false }
- { name: plain-majority, on: [controller1], fails: [one-is-enough, qdevice], diagnosis: two-nodes.plain-majority, undo: false }
- { name: qnetd-not-at-boot, on: [controller3], fails: [qnetd], shows: corosync-qnetd }
- { name: qdevice-not-at-boot, on: [controller2], fails: [qdevice], shows: corosync-qdevice }
- name: witness-filtered
  on: [controller3]
  fails: [third-vote]
  diagnosis: two-nodes.no-vote
  undo: nft delete table inet witness
- { name: database-at-boot, on: [controller3], fails: [arbitrator], shows: mariadb }
- { name: other-cluster-name, on: [controller3], fails: [arbitrator], shows: garb, alone: true }
- { name: arbitrator-filtered, on: [controller3], fails: [three-members], diagnosis: two-nodes.no-arbitrator, undo: false }
- { name: no-work-folder, on: [controller3], fails: [remembers], diagnosis: two-nodes.no-state-file }
- { name: arbitrator-reaches-one, on: [controller3], fails: [database-lost], undo: nft delete table inet witness }
