# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: empty-list, on: [controller1], fails: [member-list], diagnosis: galera.empty-address }
- { name: old-balancer, on: [controller3], fails: [balancers], diagnosis: grow.old-balancer }
- { name: quorum-ignored, on: [controller1], fails: [protected], diagnosis: pacemaker.quorum-ignored }
- { name: units-enabled, on: [controller2], fails: [galera-managed, broker-managed], diagnosis: grow.two-managers }
- name: queue-not-grown
  on: [controller1]
  fails: [queue]
  diagnosis: grow.queue-not-grown
  undo: for name in controller2 controller3; do rabbitmq-queues -q grow rabbit@$name all; done
- { name: failed-start, on: [controller2, controller3], fails: [balancers], diagnosis: pacemaker.failed-start, alone: true }
- { name: no-monitor, on: [controller1], fails: [broker-managed], diagnosis: grow.no-monitor }
- name: failed-join
  on: [controller2]
  fails: [brokers]
  diagnosis: rabbitmq.app-stopped
  undo: rabbitmqctl -q start_app
- { name: broker-failed-start, on: [controller3], fails: [brokers], diagnosis: grow.broker-failed-start }
- { name: database-by-systemctl, on: [controller3], fails: [database], diagnosis: grow.database-failed-start }
- { name: fenced-in-vain, on: [controller1], fails: [nodes], diagnosis: pacemaker.fenced }
- { name: vip-pinned, on: [controller1], fails: [moves] }
- name: long-outage
  on: [controller1]
  fails: [outage]
  diagnosis: grow.long-outage
  undo: sed -i '/ failed /d' /var/lib/orders/log
- name: queue-emptied
  on: [controller1]
  fails: [nothing-lost]
  diagnosis: grow.lost-writes
  undo: sed -i '/ broker acknowledged /d' /var/lib/orders/log
- { name: fourth-member, on: [controller1], fails: [full-stop] }
- name: single-controller
  on: [controller1, controller2, controller3]
  fails: [database, brokers, nodes]
  shows: size 1
  undo: false
- { name: one-promoted, on: [controller1], fails: [database], diagnosis: grow.one-promoted, undo: false }
- { name: donor-typo, on: [controller1], fails: [database], diagnosis: grow.donor-setting, undo: false }
