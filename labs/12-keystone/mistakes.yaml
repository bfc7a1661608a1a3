# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: half-schema
  on: [controller1]
  fails: [schema]
  diagnosis: keystone.half-schema
  undo: |
    mariadb -e 'rename table keystone.lost to keystone.alembic_version'
- name: database-password
  on: [controller1]
  fails: [first]
  diagnosis: keystone.database-refuses
  dependsOnRelease: true
- { name: no-keys, on: [controller1], fails: [first], diagnosis: keystone.no-keys }
- name: project-lost
  on: [controller1]
  fails: [project]
  # The projects come in any order.
  shows: test
  undo: |
    mariadb -e "update keystone.project set name = '{{projectName}}' where name = 'test'"
- name: package-questions
  on: [controller1, controller2, controller3]
  fails: [database]
  diagnosis: keystone.three-clouds
- { name: one-database, on: [controller2], fails: [database], diagnosis: keystone.one-database }
- { name: indented, on: [controller3], fails: [database], diagnosis: keystone.broken-line }
- { name: not-at-boot, on: [controller3], fails: [on-three], shows: keystone.service enabled }
- { name: own-cache, on: [controller1, controller2, controller3], fails: [cache], diagnosis: keystone.cache-incomplete }
- { name: no-driver, on: [controller2], fails: [notifications], diagnosis: keystone.no-notifications }
- { name: not-restarted, on: [controller2], fails: [loaded], diagnosis: keystone.not-loaded }
- { name: own-keys, on: [controller3], fails: [same-keys], diagnosis: keystone.other-keys }
- { name: open-keys, on: [controller2], fails: [private-keys], shows: 'fernet-keys/0' }
- { name: backups, on: [controller2], fails: [balanced], diagnosis: keystone.backups }
- name: old-endpoint
  on: [controller1]
  fails: [endpoints]
  shows: 'controller1:5000'
  undo: |
    mariadb -e "update keystone.endpoint set url = 'http://{{vip}}:5000/v3' where interface = 'admin'"
- { name: dropped, on: [controller1], fails: [notified], undo: rabbitmqctl -q clear_policy short }
- { name: shallow-check, on: [controller1, controller2, controller3], fails: [avoids-broken] }
- name: two-timers
  on: [controller2]
  fails: [one-timer]
  diagnosis: keystone.several-timers
  undo: systemctl stop rotate-keys.timer; systemctl reset-failed
- { name: keys-stay, on: [controller1], fails: [rotation] }
- { name: one-keystone, on: [controller3], fails: [placement-shared], diagnosis: placement.one-keystone }
- { name: service-password, on: [controller2], fails: [placement-asks], shows: 'rejected authorization' }
- name: no-endpoint
  on: [controller1]
  fails: [placement-at-vip]
  shows: 'catalogue: none'
  undo: mariadb -e 'update keystone.endpoint set enabled = 1'
- name: no-backend-host
  on: [controller1, controller2, controller3]
  fails: [one-name]
  diagnosis: cinder.named-after-host
- { name: volume-at-boot, on: [controller2], fails: [managed], diagnosis: cinder.enabled }
- { name: volume-failed-start, on: [controller1], fails: [managed], diagnosis: pacemaker.failed-start }
- name: volume-twice
  on: [controller1, controller2, controller3]
  fails: [once]
  diagnosis: cinder.twice
  alone: true
  undo: |
    crm_resource --locate -r cinder-volume | grep -q "$(hostname)" || systemctl stop cinder-volume
- { name: volume-pinned, on: [controller1], fails: [volume-moves] }
- { name: vip-pinned, on: [controller1], fails: [survives], undo: false }
- name: option-of-the-other-section
  on: [controller1, controller2, controller3]
  fails: [cache]
  diagnosis: keystone.unread-option
  alone: true
- name: variable-not-expanded
  on: [controller1, controller2, controller3]
  fails: [notifications]
  shows: 'transport_url has $login in it'
- name: broker-password
  on: [controller1, controller2, controller3]
  fails: [notifications]
  shows: 'ACCESS_REFUSED'
- { name: old-admin-port, on: [controller1, controller2, controller3], fails: [placement-shared], shows: ':35357' }
- name: wrong-suffix
  on: [controller1, controller2, controller3]
  fails: [cache, notifications]
  diagnosis: keystone.unread-file
  alone: true
- { name: section-twice, on: [controller1], fails: [balanced], shows: 'has the same name', alone: true }
- { name: two-keystones, on: [controller2], fails: [balanced], diagnosis: keystone.not-in-haproxy }
- { name: port-check, on: [controller3], fails: [balanced], diagnosis: keystone.unchecked }
- name: expects-200
  on: [controller1, controller2, controller3]
  fails: [balanced]
  diagnosis: keystone.check-fails
- { name: closed-key-folder, on: [controller2], fails: [private-keys], diagnosis: keystone.locked-keys }
- { name: rsync-slash, on: [controller1], fails: [same-keys], diagnosis: keystone.rotation-not-copied }
- { name: key-of-root, on: [controller3], fails: [private-keys], diagnosis: keystone.foreign-keys }
- { name: own-credential-keys, on: [controller2], fails: [same-keys], diagnosis: keystone.other-credential-keys }
- { name: cache-in-process, on: [controller1, controller2, controller3], fails: [cache], diagnosis: keystone.no-cache }
- name: classic-queue
  on: [controller1, controller2, controller3]
  fails: [notifications]
  diagnosis: keystone.classic-queue
- { name: timer-not-enabled, on: [controller1], fails: [one-timer], diagnosis: keystone.timer-off }
- name: placement-section
  on: [controller1, controller2, controller3]
  fails: [placement-shared]
  diagnosis: placement.unread-option
  alone: true
- { name: placement-indented, on: [controller2], fails: [placement-shared], diagnosis: placement.broken-line }
- { name: placement-not-restarted, on: [controller3], fails: [placement-asks], diagnosis: placement.not-loaded }
- name: no-service-role
  on: [controller1]
  fails: [placement-asks]
  diagnosis: placement.no-role
  alone: true
  undo: 'mariadb -e "update keystone.role set name = ''service'' where name = ''services''"'
- { name: placement-twice-only, on: [controller1], fails: [placement-at-vip], diagnosis: placement.not-in-haproxy }
- name: placement-path
  on: [controller1]
  fails: [placement-at-vip]
  shows: ':8778/placement'
  undo: 'mariadb -e "update keystone.endpoint set url = replace(url, ''/placement'', '''')"'
- name: backend-host-in-default
  on: [controller1, controller2, controller3]
  fails: [one-name]
  diagnosis: cinder.unread-option
  alone: true
- { name: cinder-indented, on: [controller3], fails: [one-name], diagnosis: cinder.broken-line }
- { name: no-database, on: [controller1], fails: [schema], diagnosis: keystone.no-database, undo: false }
- name: volume-masked
  on: [controller1, controller2, controller3]
  fails: [managed]
  diagnosis: pacemaker.unit-missing
  undo: systemctl unmask cinder-volume
