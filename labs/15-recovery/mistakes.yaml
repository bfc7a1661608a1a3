# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: own-writes-only, on: [controller3], fails: [binlog], diagnosis: recovery.own-writes-only }
- name: days-as-seconds
  on: [controller1]
  fails: [log-kept]
  diagnosis: recovery.log-too-short
  undo: mariadb -e 'set global binlog_expire_logs_seconds = {{binlogDays}} * 86400'
- { name: timer-not-enabled, on: [controller2], fails: [scheduled], shows: 'starts at boot: no' }
- { name: unit-stays-active, on: [controller2], fails: [scheduled], diagnosis: recovery.timer-fires-once }
- name: empty-backup
  on: [controller2]
  fails: [stored]
  diagnosis: recovery.empty-backup
  undo: &delete curl -sSf -X DELETE http://{{labHost}}:{{storePort}}/db-wrong.xb.gz
- { name: cut-off-backup, on: [controller2], fails: [stored], diagnosis: recovery.cut-off-backup, undo: *delete }
- { name: backup-of-another-cluster, on: [controller2], fails: [stored], diagnosis: recovery.other-cluster, undo: *delete }
- name: no-credential-keys
  on: [controller1]
  fails: [files]
  diagnosis: recovery.file-missing
  undo: curl -sSf -T /run/files.tar.gz http://{{labHost}}:{{storePort}}/files-controller1.tar.gz
- name: same-name
  on: [controller2]
  fails: [project]
  diagnosis: recovery.new-id
  undo: mariadb keystone -e "update project set id = reverse(id) where name = 'accounting'"
- name: no-assignment
  on: [controller2]
  fails: [project]
  diagnosis: recovery.no-role
  undo: mariadb -e 'insert ignore into keystone.assignment select * from openstack.kept'
- name: backup-alone
  on: [controller2]
  fails: [turned-back]
  diagnosis: recovery.log-not-replayed
  undo: mariadb openstack -e 'insert ignore into ledger select * from whole'
- name: rows-after-the-drop
  on: [controller2]
  fails: [loss-counted]
  diagnosis: recovery.wrong-count
  undo: curl -sSf -T /run/lost-rows http://{{labHost}}:{{storePort}}/lost-rows
- name: package-missing
  on: [controller3]
  fails: [rebuilt]
  diagnosis: recovery.package-missing
  undo: apt-get install -y -qq python3-pika
- { name: no-health-check, on: [controller3], fails: [database], diagnosis: galera.health-check-stopped }
- name: queues-not-grown
  on: [controller3]
  fails: [broker]
  diagnosis: rabbitmq.queue-incomplete
  undo: rabbitmq-queues grow rabbit@controller3 all
- { name: keys-from-the-backup, on: [controller3], fails: [keys], diagnosis: keystone.other-keys }
- { name: started-at-boot, on: [controller3], fails: [manager], diagnosis: cinder.enabled }
- { name: no-pipefail, on: [controller2], fails: [failure-noticed] }
- { name: only-some-databases, on: [controller2], fails: [restorable] }
- { name: empty-balancer, on: [controller3], fails: [takes-over] }
