# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: expired-certificate
  on: [controller1]
  fails: [https]
  shows: SSL certificate problem
- name: tls-to-keystone
  on: [controller1, controller2, controller3]
  fails: [https]
  shows: '503'
- name: other-address
  on: [controller1]
  fails: [https]
  shows: no alternative certificate subject name
- name: unreadable-keys
  on: [controller1, controller2, controller3]
  fails: [https]
  shows: 'returned error: 50'
- name: fixed-answer
  on: [controller1, controller2, controller3]
  fails: [https]
  shows: 'catalogue: none'
- name: classic-queue
  on: [controller1]
  fails: [messages]
- name: no-rows
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: connect-check
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: sees-itself
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: one-member
  on: [controller1]
  fails: [messages]
- name: oldest-backup
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: process-check
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: lower-priority
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: two-members
  on: [controller1]
  fails: [messages]
- name: newest-backup
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: three-writers
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: not-tracked
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: short-lived-messages
  on: [controller1]
  fails: [messages]
  undo: rabbitmqctl -q clear_policy -p {{customer}} tidy
- name: hourly-backups
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: two-writers
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: slow-to-let-go
  on: [controller1, controller2, controller3]
  fails: [partition]
# These mistakes are defects that were repaired on only one controller: the one that an experiment meets first.
- name: expired-certificate-elsewhere
  on: [controller1]
  fails: [https]
  shows: certificate has expired
- name: other-address-elsewhere
  on: [controller1]
  fails: [https]
  shows: IP address mismatch
- name: tls-to-keystone-elsewhere
  on: [controller1, controller2, controller3]
  fails: [https]
  shows: reaches no Keystone
- name: unreadable-keys-elsewhere
  on: [controller1, controller2, controller3]
  fails: [https]
  shows: 'returned error: 50'
- name: no-rows-elsewhere
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: two-writers-elsewhere
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: slow-to-let-go-elsewhere
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: hourly-backups-elsewhere
  on: [controller1, controller2, controller3]
  fails: [restore]
- name: process-check-elsewhere
  on: [controller2, controller3]
  fails: [writer]
- name: sees-itself-elsewhere
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: three-writers-elsewhere
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: lower-priority-elsewhere
  on: [controller1, controller2, controller3]
  fails: [partition]
- name: connect-check-elsewhere
  on: [controller1, controller2, controller3]
  fails: [writer]
- name: not-tracked-elsewhere
  on: [controller1, controller2, controller3]
  fails: [partition]
