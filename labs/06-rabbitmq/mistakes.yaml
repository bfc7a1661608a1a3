# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: stopped, on: [controller3], fails: [running], diagnosis: rabbitmq.stopped }
- name: app-stopped
  on: [controller2]
  fails: [running]
  diagnosis: rabbitmq.app-stopped
  undo: rabbitmqctl -q start_app
- { name: old-file-name, on: [controller2], fails: [running], diagnosis: rabbitmq.old-file-name }
- name: data-of-root
  on: [controller3]
  fails: [running]
  diagnosis: rabbitmq.data-unreadable
  undo: chown -R rabbitmq:rabbitmq /var/lib/rabbitmq/mnesia && systemctl restart rabbitmq-server
- name: settings-unreadable
  on: [controller1]
  fails: [running]
  shows: 'pause_minorty'
- { name: not-at-boot, on: [controller1], fails: [starts-at-boot], shows: 'starts at boot: no' }
# No broker starts, and no command connects, on a controller whose cookie others may read.
- { name: cookie-readable, on: [controller2], fails: [cookie-protected], diagnosis: rabbitmq.cookie-exposed }
# Takes a member away: another broker that restarts is then in a minority.
- { name: localhost-name, on: [controller3], fails: [node-name], diagnosis: rabbitmq.localhost, alone: true }
- { name: loopback, on: [controller1], fails: [management-address], diagnosis: rabbitmq.loopback }
- { name: everywhere, on: [controller2], fails: [management-address], diagnosis: rabbitmq.exposed }
- name: not-joined
  on: [controller3]
  fails: [one-cluster]
  diagnosis: rabbitmq.own-cluster
  undo: false
  alone: true
- name: partitioned
  on: [controller1, controller2, controller3]
  fails: [one-cluster]
  diagnosis: rabbitmq.partitioned
  alone: true
  undo: '[ "$(hostname)" != controller3 ] || { rabbitmqctl -q stop_app && rabbitmqctl -q start_app; }'
- name: ignore
  on: [controller3]
  fails: [partition-handling, minority-stops]
  diagnosis: rabbitmq.handling-ignore
- name: not-restarted
  on: [controller1]
  fails: [partition-handling]
  diagnosis: rabbitmq.handling-not-read
  undo: rabbitmqctl -q eval 'application:set_env(rabbit, cluster_partition_handling, pause_minority).'
- name: disk-alarm
  on: [controller1]
  fails: [no-alarm]
  diagnosis: rabbitmq.disk-alarm
  undo: rabbitmqctl -q set_disk_free_limit 50MB
- { name: guest-open, on: [controller3], fails: [guest-local], diagnosis: rabbitmq.guest-open }
- name: one-broker
  on: [controller1, controller2, controller3]
  fails: [all-brokers]
  diagnosis: rabbitmq.transport-missing
- { name: virtual-address, on: [controller1], fails: [all-brokers], diagnosis: rabbitmq.transport-vip }
- { name: wrong-password, on: [controller2], fails: [login], diagnosis: rabbitmq.login-refused }
- { name: certificates-only, on: [controller2], fails: [login], diagnosis: rabbitmq.no-password-mechanism }
- { name: other-backend, on: [controller3], fails: [login], diagnosis: rabbitmq.backend-refuses }
- name: no-connections
  on: [controller1]
  fails: [login]
  diagnosis: rabbitmq.connection-limit
  undo: rabbitmqctl -q clear_user_limits openstack max-connections
- { name: bare-hosts, on: [controller3], fails: [login], diagnosis: rabbitmq.login-missing }
- { name: other-vhost, on: [controller1], fails: [login], diagnosis: rabbitmq.transport-virtual-host }
- name: plain-queues
  on: [controller1, controller2, controller3]
  fails: [service-queues, leader-loss]
  diagnosis: rabbitmq.plain-queues
  dependsOnRelease: true
- name: left-behind-policy
  on: [controller1, controller2, controller3]
  fails: [service-queues, leader-loss]
  diagnosis: rabbitmq.mirroring-gone
  release: 13
  undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q clear_policy ha-all'
- name: late-mirror
  on: [controller1]
  fails: [copies]
  diagnosis: rabbitmq.queue-unsynchronised
  release: 12
  undo: false
- name: empty-mirrors
  on: [controller1, controller2, controller3]
  fails: [service-queues]
  diagnosis: rabbitmq.late-mirrors
  release: 12
  undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q clear_policy ha-all'
- name: broken-file
  on: [controller3]
  fails: [all-brokers]
  diagnosis: rabbitmq.service-file-broken
- { name: two-kinds, on: [controller2], fails: [service-queues], diagnosis: rabbitmq.two-kinds }
- { name: classic-queue, on: [controller1], fails: [service-queues, copies], diagnosis: rabbitmq.queue-plain, undo: false }
- name: lost-member
  on: [controller1]
  fails: [service-queues, copies]
  diagnosis: rabbitmq.queue-incomplete
  undo: rabbitmq-queues -q add_member notifications.info rabbit@controller3
- name: other-password
  on: [controller1, controller2, controller3]
  fails: [delivers, leader-loss, minority-stops]
  undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q change_password openstack ''{{messagePassword}}'''
- name: no-permissions
  on: [controller1]
  fails: [permissions]
  diagnosis: rabbitmq.no-permissions
  undo: rabbitmqctl -q set_permissions openstack '.*' '.*' '.*'
- { name: own-cookie, on: [controller3], fails: [same-cookie], diagnosis: rabbitmq.cookie-differs }
- { name: cookie-with-space, on: [controller2], fails: [same-cookie], diagnosis: rabbitmq.cookie-differs }
- name: cookie-not-read
  on: [controller1, controller2, controller3]
  fails: [cookie-in-use]
  diagnosis: rabbitmq.cookie-not-read
- { name: lines-run-together, on: [controller2], fails: [running], shows: 'log.console' }
- name: cookie-open-at-start
  on: [controller3]
  fails: [running, cookie-protected]
  diagnosis: rabbitmq.cookie-mode
- name: cookie-of-root-at-start
  on: [controller2]
  fails: [running, cookie-protected]
  diagnosis: rabbitmq.cookie-owner
- { name: cookie-of-root, on: [controller1], fails: [cookie-protected], diagnosis: rabbitmq.cookie-not-ours }
- { name: copied-listener, on: [controller2], fails: [running], diagnosis: rabbitmq.address-unavailable }
- { name: cluster-network, on: [controller3], fails: [management-address], diagnosis: rabbitmq.cluster-network }
- { name: autoheal, on: [controller2], fails: [partition-handling], diagnosis: rabbitmq.handling-autoheal }
- name: memory-alarm
  on: [controller2]
  fails: [no-alarm]
  diagnosis: rabbitmq.memory-alarm
  alone: true
  undo: 'rabbitmqctl -q set_vm_memory_high_watermark 0.4'
- name: user-in-capitals
  on: [controller1]
  fails: [permissions]
  diagnosis: rabbitmq.user-absent
  undo: 'rabbitmqctl -q delete_user OpenStack; rabbitmqctl -q add_user openstack {{messagePassword}}; rabbitmqctl -q set_permissions openstack ''.*'' ''.*'' ''.*'''
- name: may-not-configure
  on: [controller1]
  fails: [permissions]
  diagnosis: rabbitmq.some-permissions
  undo: 'rabbitmqctl -q set_permissions openstack ''.*'' ''.*'' ''.*'''
- { name: as-guest, on: [controller2], fails: [login], diagnosis: rabbitmq.guest-used }
- name: rabbit-hosts
  on: [controller1, controller2, controller3]
  fails: [all-brokers]
  diagnosis: rabbitmq.transport-absent
- { name: ports-filtered, on: [controller3], fails: [running], diagnosis: rabbitmq.cut-off }
- { name: no-queue, on: [controller1], fails: [copies], diagnosis: rabbitmq.queue-absent, undo: false }
- name: frozen
  on: [controller2]
  fails: [running]
  diagnosis: rabbitmq.frozen
  alone: true
  undo: 'pkill -CONT -x beam.smp'
- { name: port-taken, on: [controller3], fails: [running], diagnosis: rabbitmq.port-taken, undo: false }
- name: first-stopped-first-started
  on: [controller1]
  fails: [running]
  diagnosis: rabbitmq.stopped
  undo: false
- name: restarted-with-own-cookie
  on: [controller3]
  fails: [running, same-cookie]
  diagnosis: rabbitmq.waiting-refused
  undo: false
- name: drained
  on: [controller2]
  fails: [management-address]
  diagnosis: rabbitmq.no-listener
  alone: true
  undo: rabbitmq-upgrade -q revive
- name: clients-filtered
  on: [controller3]
  fails: [login]
  shows: 'controller3:5672: timed out'
  undo: nft delete table inet mistake
- { name: plain-login-only, on: [controller3], fails: [login], shows: AMQPLAIN }
- { name: misspelt-later, on: [controller2], fails: [starts-at-boot], diagnosis: rabbitmq.next-start }
- name: early-queue
  on: [controller1]
  fails: [service-queues]
  diagnosis: rabbitmq.queues-incomplete
  undo: rabbitmqctl -q delete_queue scheduler
- name: handling-removed-later
  on: [controller3]
  fails: [partition-handling]
  diagnosis: rabbitmq.pauses-until-restart
- name: idle-queues-expire
  on: [controller1]
  fails: [copies]
  diagnosis: rabbitmq.policy-drops-messages
  undo: rabbitmqctl -q clear_policy clean-up
