# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: not-restarted, on: [controller3], fails: [setting], diagnosis: maintenance.not-restarted }
- name: broker-password
  on: [controller1]
  fails: [new-accounts]
  shows: ACCESS_REFUSED
  undo: rabbitmqctl -q change_password keystone2 {{newPassword}}
- name: old-account-kept
  on: [controller1]
  fails: [old-account]
  shows: 'named keystone: 1'
  undo: mariadb -e "drop user keystone@'%'"
- { name: certificate-without-vip, on: [controller1], fails: [certificates], diagnosis: maintenance.vip-not-named, alone: true }
- { name: ca-without-key-usage, on: [controller1], fails: [certificates], diagnosis: maintenance.no-key-usage }
- { name: no-forwarded-header, on: [controller1, controller2, controller3], fails: [https], diagnosis: maintenance.http-links }
- name: tls-not-required
  on: [controller1]
  fails: [database-tls]
  diagnosis: maintenance.tls-optional
  undo: mariadb -e "alter user keystone2@'%' require ssl"
- { name: broker-not-verified, on: [controller2], fails: [broker-tls], diagnosis: maintenance.broker-not-verified }
- { name: still-dynamic, on: [controller3], fails: [galera-tls], diagnosis: maintenance.still-dynamic }
- { name: database-not-told, on: [controller1], fails: [renewal] }
- { name: watches-the-file, on: [controller1, controller2, controller3], fails: [expiry] }
- name: lives-on-its-pool
  on: [controller1]
  fails: [reconnects]
  undo: mariadb -e "alter user keystone2@'%' account unlock"
- { name: broker-not-revived, on: [controller1], fails: [out-and-in] }
- { name: asks-only-pacemaker, on: [controller1], fails: [refuses] }
- { name: only-the-first, on: [controller1], fails: [rolling], undo: false }
