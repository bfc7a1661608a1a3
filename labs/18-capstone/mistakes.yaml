# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: no-grant
  on: [controller1]
  fails: [copies]
  shows: Access denied
  undo: mariadb -e "grant all on {{customer}}.* to {{customer}}@'%'"
- name: no-permissions
  on: [controller1]
  fails: [queue]
  shows: access to vhost
  undo: rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '.*' '.*' '.*'
- name: ca-not-trusted
  on: [controller3]
  fails: [https]
  shows: SSL certificate problem
- name: port-of-the-lesson
  on: [controller1, controller2, controller3]
  fails: [at-vip]
  shows: Can't connect
- name: few-privileges
  on: [controller1]
  fails: [copies]
  shows: does not have all rights
  undo: mariadb -e "grant all on {{customer}}.* to {{customer}}@'%'"
- name: one-network
  on: [controller1]
  fails: [copies]
  shows: not valid from any host
  undo: mariadb -e "rename user {{customer}}@'{{prefix}}.0.%' to {{customer}}@'%'"
- name: plain-catalogue
  on: [controller1]
  fails: [login]
  undo: mariadb -e "update keystone.endpoint set url = replace(url, 'http:', 'https:')"
- name: three-writers
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: proxy-not-tracked
  on: [controller1, controller2, controller3]
  fails: [proxy]
- name: short-lived-messages
  on: [controller1]
  fails: [messages]
  undo: rabbitmqctl -q clear_policy -p {{customer}} tidy
- name: keys-not-copied
  on: [controller1]
  fails: [tokens]
- name: restore-hides-errors
  on: [controller1]
  fails: [restore]
- name: one-monitor
  on: [controller1, controller2]
  fails: [pages]
- name: never-refuses
  on: [controller1]
  fails: [patching]
- name: plain-vrrp
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: two-writers
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: one-queue
  on: [controller1]
  fails: [messages]
  undo: rabbitmqctl -q set_permissions -p {{customer}} {{customer}} '.*' '.*' '.*'
- name: staged-key-only
  on: [controller1]
  fails: [tokens]
- name: newest-backup
  on: [controller1]
  fails: [restore]
- name: one-text
  on: [controller1, controller2, controller3]
  fails: [pages]
- name: slow-to-let-go
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: local-backups
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: no-login-probe
  on: [controller1, controller2, controller3]
  fails: [pages]
- name: short-queue
  on: [controller1]
  fails: [messages]
  undo: rabbitmqctl -q clear_policy -p {{customer}} tidy
- name: same-keys-again
  on: [controller1]
  fails: [tokens]
- name: first-rows-only
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: oldest-of-four
  on: [controller1]
  fails: [restore]
- name: empty-uploads
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: not-at-boot
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: monitor-not-at-boot
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: backups-not-at-boot
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: one-keystone
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: https-on-one
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: bootstrap-at-boot
  on: [controller1]
  fails: [power]
  undo: false
- name: keystone-on-one-database
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
- name: first-not-watched
  on: [controller1, controller2, controller3]
  fails: [power]
  undo: false
