# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: scheduler-not-at-boot, on: [controller2], fails: [running], shows: cinder-scheduler }
- { name: service-password, on: [controller3], fails: [accepts-tokens], diagnosis: volumes.cannot-log-in }
- { name: other-port, on: [controller2], fails: [accepts-tokens], diagnosis: volumes.api-silent, alone: true }
- { name: line-copied, on: [controller3], fails: [at-vip], diagnosis: volumes.servers-missing }
- name: left-in-creating
  on: [controller1]
  fails: [repaired]
  diagnosis: volumes.hangs
  undo: mariadb -e 'update cinder.volumes set status = "available" where display_name = "traced"'
- { name: resource-left, on: [controller1], fails: [workers], diagnosis: volumes.still-a-resource, undo: false }
- name: endpoint-of-one
  on: [controller1]
  fails: [at-vip]
  diagnosis: volumes.endpoint
  undo: mariadb -e 'update keystone.endpoint set url = "http://{{vip}}:8776/v3" where url like "%:8776%"'
- name: other-request
  on: [controller1]
  fails: [traced]
  diagnosis: volumes.other-request
  undo: mariadb -e 'update cinder.volume_metadata set value = left(value, 40) where value like "req-%"'
- name: declared-available
  on: [controller1]
  fails: [repaired]
  diagnosis: volumes.never-created
  undo: mariadb -e 'update cinder.volumes set launched_at = created_at where display_name = "traced"'
- name: volumes-left-behind
  on: [controller1]
  fails: [moved]
  diagnosis: volumes.outside-cluster
  undo: mariadb -e 'update cinder.volumes set host = "controller1@fake#fake", cluster_name = "shared@fake#fake" where not deleted'
- { name: worker-not-at-boot, on: [controller3], fails: [workers], shows: cinder-volume }
- name: name-left
  on: [controller2]
  fails: [one-cluster]
  diagnosis: volumes.common-name
  undo: |
    sed -i '/^backend_host/d' /etc/cinder/cinder.conf.d/lab.conf
    systemctl restart cinder-volume
    mariadb -e 'update cinder.services set deleted = 1 where host = "{{volumeHost}}@fake"'
- { name: scheduler-without-database, on: [controller3], fails: [schedulers], diagnosis: volumes.scheduler-silent }
- { name: etcd-alone, on: [controller3], fails: [three-members], diagnosis: volumes.etcd-alone }
- name: workers-disabled
  on: [controller1]
  fails: [creates, lock-holds]
  undo: mariadb -e 'update cinder.services set disabled = 0; update cinder.clusters set disabled = 0'
- { name: vip-pinned, on: [controller1], fails: [survives], undo: crm -F configure delete vip-pinned }
- { name: etcd-not-at-boot, on: [controller1], fails: [etcd], shows: etcd }
- { name: file-locks, on: [controller2], fails: [uses-etcd], diagnosis: volumes.no-etcd }
- name: one-node-altered
  on: [controller3]
  fails: [same-table]
  diagnosis: volumes.other-schema
  undo: mariadb -e 'set wsrep_OSU_method = RSU; alter table practice.history add column if not exists digest char(128) as (sha2(repeat(id, 2000), 512)) stored'
- { name: etcd-full, on: [controller2], fails: [etcd], diagnosis: volumes.etcd-full, undo: false }
- { name: etcd-damaged, on: [controller3], fails: [etcd], diagnosis: volumes.etcd-alarm, undo: false }
