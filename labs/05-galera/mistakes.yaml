# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: nobody-bootstrapped
  on: [controller1, controller2, controller3]
  fails: [running]
  diagnosis: galera.nobody-bootstrapped
  undo: false
- { name: stopped, on: [controller3], fails: [running], diagnosis: galera.stopped }
- { name: frozen, on: [controller2], fails: [running], diagnosis: galera.frozen }
- name: root-password
  on: [controller1]
  fails: [running]
  diagnosis: galera.root-login
  undo: >-
    mariadb -p'{{dbPassword}}' -e "alter user root@localhost identified via mysql_native_password using 'invalid' or unix_socket"
- { name: other-name, on: [controller3], fails: [running, members], diagnosis: galera.other-name }
- { name: copied-configuration, on: [controller3], fails: [running], diagnosis: galera.copied-configuration }
- name: statement-format
  on: [controller2]
  fails: [running]
  diagnosis: galera.binlog-format
  # The diagnosis reads the server's log.
  dependsOnRelease: true
- name: semicolon-behind-quote
  on: [controller3]
  fails: [running]
  diagnosis: galera.provider-options
  dependsOnRelease: true
- { name: second-provider-options, on: [controller3], fails: [network], diagnosis: galera.provider-options-replaced }
- { name: overridden-address, on: [controller2], fails: [client-address], diagnosis: galera.bind-overridden }
- { name: everywhere, on: [controller3], fails: [client-address], diagnosis: galera.exposed }
- { name: wsrep-off, on: [controller2], fails: [provider-loaded], diagnosis: galera.wsrep-off }
- { name: wrong-group, on: [controller3], fails: [provider-loaded, members], diagnosis: galera.wrong-group }
- { name: open-group, on: [controller2], fails: [network], diagnosis: galera.group-exposed }
- { name: same-name, on: [controller3], fails: [node-names], diagnosis: galera.same-name }
- { name: second-cluster, on: [controller3], fails: [cluster-size], diagnosis: galera.two-clusters, usual: true }
- { name: blocked-port, on: [controller3], fails: [cluster-size], diagnosis: galera.no-way }
- { name: not-at-boot, on: [controller1], fails: [starts-at-boot], diagnosis: galera.not-enabled }
- { name: socket-left, on: [controller2], fails: [starts-at-boot], diagnosis: galera.socket-enabled }
- name: misspelt-option
  on: [controller3]
  fails: [starts-at-boot, members]
  diagnosis: galera.unknown-option
  # The diagnosis reads what the server says about its files.
  dependsOnRelease: true
- { name: empty-address, on: [controller1], fails: [members], diagnosis: galera.empty-address }
- { name: one-member, on: [controller2], fails: [members], diagnosis: galera.members-missing }
- name: other-engine
  on: [controller2]
  fails: [settings]
  diagnosis: galera.other-engine
  undo: mariadb -e 'set global default_storage_engine = InnoDB'
- name: not-durable
  on: [controller1, controller2, controller3]
  fails: [durable]
  diagnosis: galera.not-durable
  undo: mariadb -e 'set global innodb_flush_log_at_trx_commit = 1'
- { name: missing-tool, on: [controller2], fails: [state-transfer], diagnosis: galera.transfer-lacks }
- name: desynced
  on: [controller2]
  fails: [synced]
  diagnosis: galera.desynced
  undo: mariadb -e 'set global wsrep_desync = off'
- name: read-only
  on: [controller1]
  fails: [synced]
  diagnosis: galera.read-only
  undo: mariadb -e 'set global read_only = off'
- name: no-health-account
  on: [controller1]
  fails: [health-account]
  diagnosis: galera.health-account-missing
  # Without the account no health check works, which would be shown as the cause of other failures.
  alone: true
  undo: mariadb -e "create user clustercheck@localhost identified by '{{healthCheckPassword}}'"
- { name: unreadable-password, on: [controller2], fails: [health-answers], diagnosis: galera.health-check-cannot-ask }
- { name: health-check-from-windows, on: [controller1], fails: [health-answers], diagnosis: galera.health-check-line-ends }
- { name: health-stopped, on: [controller3], fails: [health-answers, health-at-boot], diagnosis: galera.health-check-stopped }
- { name: health-not-at-boot, on: [controller1], fails: [health-at-boot], shows: 'starts at boot: no' }
- name: local-account
  on: [controller2]
  fails: [service-account]
  diagnosis: galera.service-account-local
  undo: mariadb -e "rename user openstack@localhost to openstack@'%'"
- name: other-password
  on: [controller1]
  fails: [service-account]
  diagnosis: galera.service-password
  dependsOnRelease: true
  undo: mariadb -e "alter user openstack@'%' identified by '{{dbPassword}}'"
- name: no-grant
  on: [controller1]
  fails: [row-on-every-node]
  undo: mariadb -e "grant all on openstack.* to openstack@'%'"
- { name: same-numbers, on: [controller1, controller2, controller3], fails: [own-numbers] }
- { name: not-restarted, on: [controller3], fails: [killed-node] }
- name: alone
  on: [controller3]
  fails: [minority-stops]
  undo: |
    mariadb -e "set global wsrep_provider_pc_ignore_quorum = off" 2>/dev/null ||
      mariadb -e "set global wsrep_provider_options = 'pc.ignore_quorum = false'"
- { name: forgets-fellows, on: [controller1, controller2, controller3], fails: [power-loss] }
- name: data-of-root
  on: [controller2]
  fails: [running]
  diagnosis: galera.data-denied
  undo: false
- name: copy-port-taken
  on: [controller2]
  fails: [running]
  diagnosis: galera.transfer-port-taken
  undo: false
- name: backup-in-data
  on: [controller2]
  fails: [running]
  diagnosis: galera.donor-may-not-read
  undo: false
- { name: copy-blocked, on: [controller2], fails: [running], diagnosis: galera.donor-has-no-way, undo: false }
- { name: space-in-member-list, on: [controller2], fails: [members], diagnosis: galera.space-in-address }
- { name: fourth-member, on: [controller1, controller2, controller3], fails: [members], shows: '.1.14' }
- name: name-of-a-guide
  on: [controller1, controller2, controller3]
  fails: [members]
  shows: my_wsrep_cluster
- { name: open-bracket, on: [controller2], fails: [starts-at-boot, members], diagnosis: galera.configuration-error, alone: true }
- { name: server-option-for-clients, on: [controller1], fails: [running], diagnosis: galera.client-options }
- { name: loopback, on: [controller2], fails: [client-address], diagnosis: galera.loopback-only }
- name: address-not-loaded
  on: [controller3]
  fails: [client-address]
  diagnosis: galera.bind-not-restarted
  alone: true
- name: clients-on-cluster-network
  on: [controller1]
  fails: [client-address]
  diagnosis: galera.clients-on-cluster-network
- name: wrong-suffix
  on: [controller3]
  fails: [client-address, members, provider-loaded, settings]
  diagnosis: galera.file-not-read
  alone: true
- name: wsrep-not-loaded
  on: [controller2]
  fails: [provider-loaded]
  diagnosis: galera.wsrep-not-restarted
  alone: true
- { name: provider-of-red-hat, on: [controller3], fails: [running], diagnosis: galera.provider-missing }
- { name: foreign-address, on: [controller2], fails: [client-address], shows: '.0.99' }
- { name: bootstrap-again, on: [controller3], fails: [running], diagnosis: galera.unsafe-bootstrap }
- { name: members-by-name, on: [controller3], fails: [running], diagnosis: galera.address-on-management }
- { name: node-on-management, on: [controller2], fails: [network], diagnosis: galera.node-address-elsewhere }
- name: no-database
  on: [controller1]
  fails: [service-account]
  shows: 'databases: none'
  undo: 'mariadb -e ''create database openstack'''
- { name: health-everywhere, on: [controller2], fails: [health-at-boot], diagnosis: galera.health-check-exposed }
- name: health-on-loopback
  on: [controller3]
  fails: [health-answers, health-at-boot]
  diagnosis: galera.health-check-loopback
- name: all-crashed
  on: [controller1, controller2, controller3]
  fails: [running]
  diagnosis: galera.all-crashed
  undo: false
- name: one-stays-off
  on: [controller1, controller2, controller3]
  fails: [running]
  diagnosis: galera.waits-for-members
  undo: false
- { name: stopped-second-cluster, on: [controller3], fails: [running], diagnosis: galera.two-histories, undo: false }
- name: cards-off
  on: [controller2, controller3]
  fails: [cluster-size]
  diagnosis: host.cluster-address-absent
  undo: false
- name: tls-required
  on: [controller1, controller2, controller3]
  fails: [service-account]
  shows: ERROR 3159
  undo: mariadb -e 'set global require_secure_transport = OFF'
- name: clients-filtered
  on: [controller2]
  fails: [service-account]
  shows: 'controller2: ERROR 2002'
  undo: nft delete table inet mistake
- { name: always-bootstraps, on: [controller1], fails: [power-loss], undo: false }
- { name: folder-of-root, on: [controller1, controller2, controller3], fails: [power-loss], undo: false }
- { name: heavy-node, on: [controller1], fails: [power-loss], undo: false }
- name: small-account
  on: [controller1]
  fails: [row-on-every-node]
  shows: max_user_connections
  undo: mariadb -e "alter user openstack@'%' with max_user_connections 0"
- { name: unreadable-options, on: [controller2], fails: [starts-at-boot], diagnosis: galera.next-start }
- { name: durable-until-restart, on: [controller3], fails: [durable], diagnosis: galera.durable-until-restart }
- name: table-from-a-dump
  on: [controller1]
  fails: [settings]
  diagnosis: galera.tables-of-other-engines
  undo: mariadb -e 'drop table openstack.quotas'
- { name: one-database-only, on: [controller1], fails: [row-on-every-node] }
- name: health-check-requires-database
  on: [controller1, controller2, controller3]
  fails: [health-at-boot]
  diagnosis: galera.health-check-stops-with-database
