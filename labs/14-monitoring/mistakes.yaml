# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- { name: wrong-path, on: [controller1, controller2], fails: [heartbeat], diagnosis: pager.refused }
- { name: no-alertmanager, on: [controller1, controller2], fails: [heartbeat], diagnosis: prometheus.no-alertmanager }
- name: old-metric
  on: [controller1, controller2]
  fails: [can-fire]
  diagnosis: prometheus.unknown-metric
  dependsOnRelease: true
- { name: broken-rule, on: [controller1], fails: [can-fire], diagnosis: prometheus.invalid-file, dependsOnRelease: true }
- { name: exporter-stopped, on: [controller3], fails: [can-fire], shows: 'controller3:9104' }
- { name: never-resolved, on: [controller1, controller2], fails: [can-fire], shows: 'no webhook' }
- { name: not-reloaded, on: [controller2], fails: [can-fire], diagnosis: prometheus.not-reloaded }
- { name: other-extension, on: [controller1, controller2], fails: [can-fire], diagnosis: prometheus.not-loaded }
- { name: other-job, on: [controller1, controller2], fails: [can-fire], diagnosis: prometheus.empty-selector }
- { name: private-textfile, on: [controller3], fails: [can-fire], shows: permission denied }
- { name: exporter-on-loopback, on: [controller3], fails: [can-fire], diagnosis: prometheus.exporter-on-loopback }
- { name: one-alertmanager, on: [controller2], fails: [can-fire], diagnosis: prometheus.one-alertmanager }
- { name: url-prefix, on: [controller2], fails: [can-fire], diagnosis: prometheus.url-prefix }
- { name: data-source-name, on: [controller3], fails: [can-fire], diagnosis: prometheus.data-source-name, release: 13 }
- { name: heartbeat-inhibits, on: [controller1, controller2], fails: [can-fire], diagnosis: prometheus.always-inhibits }
- { name: wrong-port, on: [controller1, controller2], fails: [heartbeat], diagnosis: prometheus.cannot-send }
- { name: half-an-hour, on: [controller1, controller2], fails: [quorum] }
- { name: process-only, on: [controller1, controller2], fails: [non-primary] }
- { name: known-queues, on: [controller1, controller2], fails: [unread] }
- { name: own-broker, on: [controller1, controller2], fails: [alarm] }
- { name: names-only, on: [controller1, controller2, controller3], fails: [keys] }
- { name: one-inhibits, on: [controller2], fails: [planned] }
- { name: always-rings, on: [controller1, controller2], fails: [silence] }
- { name: one-monitor, on: [controller2], fails: [watcher], undo: false }
- name: rules-not-named
  on: [controller1, controller2]
  fails: [heartbeat]
  diagnosis: prometheus.no-heartbeat-rule
- name: alertmanager-stopped
  on: [controller1, controller2]
  fails: [heartbeat]
  diagnosis: prometheus.alertmanager-silent
- name: pager-filtered
  on: [controller1, controller2, controller3]
  fails: [heartbeat]
  diagnosis: pager.away
  alone: true
- { name: port-only, on: [controller1, controller2], fails: [logins] }
- { name: ring-errors, on: [controller1, controller2], fails: [reserve] }
- { name: standby-mutes-all, on: [controller1, controller2], fails: [alarm-in-standby] }
