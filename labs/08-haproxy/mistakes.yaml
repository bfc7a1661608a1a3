# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/mistakes
- name: broken-file
  on: [controller3]
  fails: [configuration-valid]
  diagnosis: haproxy.configuration-invalid
  dependsOnRelease: true
- { name: unfinished-line, on: [controller2], fails: [configuration-valid], diagnosis: haproxy.configuration-invalid }
- name: round-robin
  on: [controller1, controller2, controller3]
  fails: [one-writer]
  diagnosis: haproxy.many-writers
- { name: other-writer, on: [controller3], fails: [same-writer], diagnosis: haproxy.writer-differs }
- name: open-port
  on: [controller1, controller2, controller3]
  fails: [asks-galera]
  diagnosis: haproxy.tcp-check
- { name: until-boot, on: [controller2], fails: [starts-anywhere], diagnosis: haproxy.nonlocal-until-boot }
- name: no-nonlocal
  on: [controller1, controller2, controller3]
  fails: [starts-anywhere]
  diagnosis: haproxy.cannot-bind-vip
- name: short-time-outs
  on: [controller1, controller2, controller3]
  fails: [client-connections]
  diagnosis: haproxy.idle-cut
- name: sessions-stay
  on: [controller1, controller2, controller3]
  fails: [client-connections]
  diagnosis: haproxy.sessions-stay
- name: http-mode
  on: [controller1, controller2, controller3]
  fails: [client-connections, answers]
  diagnosis: haproxy.http-mode
- name: few-connections
  on: [controller1, controller2, controller3]
  fails: [client-connections]
  diagnosis: haproxy.few-connections
- name: old-clients
  on: [controller1, controller2, controller3]
  fails: [client-connections]
  diagnosis: haproxy.stray-clients
  alone: true
  undo: systemctl stop quorate-client 2>/dev/null || true
- { name: port-taken, on: [controller3], fails: [listening], diagnosis: haproxy.port-taken }
- { name: reversed, on: [controller1], fails: [listening], diagnosis: haproxy.vip-colocation-reversed }
- { name: wrong-password, on: [controller2], fails: [databases-up], diagnosis: galera.health-check-cannot-ask }
- { name: packet-filter, on: [controller2], fails: [databases-up], diagnosis: haproxy.check-unreachable, alone: true }
- { name: ipv6-name, on: [controller1], fails: [databases-up], diagnosis: haproxy.name-astray, alone: true }
- name: expects-other
  on: [controller1, controller2, controller3]
  fails: [databases-up, answers]
  diagnosis: haproxy.check-expects-other
  alone: true
- name: started-twice
  on: [controller1, controller2, controller3]
  fails: [one-starter]
  diagnosis: haproxy.started-twice
- { name: not-colocated, on: [controller1], fails: [follows], diagnosis: haproxy.vip-not-colocated }
- name: two-holders
  on: [controller1, controller3]
  fails: [one-holder]
  diagnosis: haproxy.vip-on-two
  undo: >-
    crm_resource --locate --resource vip | grep -q "$(hostname)" || ip address delete {{vip}}/24 dev "$(ip -4 -oneline address show to {{vip}} | awk '{ print $2 }')"
- { name: no-holder, on: [controller1], fails: [one-holder], diagnosis: haproxy.vip-on-none }
- name: frozen
  on: [controller1, controller2, controller3]
  fails: [answers, databases-up, api-at-vip]
  diagnosis: haproxy.suspended
- name: open-statistics
  on: [controller1, controller2, controller3]
  fails: [statistics]
  diagnosis: haproxy.statistics-open
- { name: api-not-at-boot, on: [controller3], fails: [api-answers], shows: 'starts at boot: no' }
- name: api-backups
  on: [controller1, controller2, controller3]
  fails: [api-on-three]
  diagnosis: haproxy.api-not-on-all
- name: api-unchecked
  on: [controller1, controller2, controller3]
  fails: [api-on-three]
  diagnosis: haproxy.api-unchecked
- { name: api-not-loaded, on: [controller2], fails: [api-at-vip], diagnosis: haproxy.api-not-loaded }
- name: in-maintenance
  on: [controller3]
  fails: [databases-up]
  diagnosis: haproxy.in-maintenance
  undo: echo 'set server galera/controller2 state ready' | socat - /run/haproxy/admin.sock
- { name: api-filtered, on: [controller1], fails: [api-at-vip], diagnosis: haproxy.api-down, alone: true }
- { name: api-holds-on, on: [controller1, controller2, controller3], fails: [api-goes-on] }
- name: read-only
  on: [controller1, controller2, controller3]
  fails: [row-through-vip]
  undo: mariadb -e 'set global read_only = off'
- { name: slow-checks, on: [controller1, controller2, controller3], fails: [avoids-unsynced] }
- { name: alive-is-enough, on: [controller1, controller2, controller3], fails: [avoids-unsynced] }
- { name: silence-is-consent, on: [controller1, controller2, controller3], fails: [database-fails-over] }
- { name: unmanaged, on: [controller1], fails: [vip-moves] }
- name: proxy-protocol
  on: [controller1, controller2, controller3]
  fails: [answers]
  shows: 'Proxy header is not accepted'
  alone: true
  undo: 'mariadb -e ''flush hosts'''
- name: same-port-twice
  on: [controller1, controller2, controller3]
  fails: [listening]
  diagnosis: haproxy.bound-twice
  alone: true
- name: time-without-unit
  on: [controller1, controller2, controller3]
  fails: [databases-up]
  diagnosis: haproxy.time-without-unit
  alone: true
- { name: flapping, on: [controller2], fails: [databases-up], diagnosis: haproxy.flapping, alone: true }
- { name: address-not-loaded, on: [controller2], fails: [listening], diagnosis: haproxy.not-reloaded, alone: true }
- { name: other-port, on: [controller3], fails: [listening], diagnosis: haproxy.not-at-vip, alone: true }
- name: two-databases
  on: [controller1, controller2, controller3]
  fails: [one-writer]
  diagnosis: haproxy.too-few-backups
- { name: all-backups, on: [controller2], fails: [one-writer], diagnosis: haproxy.many-next-writers, alone: true }
- { name: server-port, on: [controller2], fails: [one-writer], shows: ':9200 check' }
- name: backups-not-loaded
  on: [controller3]
  fails: [one-writer]
  diagnosis: haproxy.writers-not-loaded
  alone: true
- { name: no-checks, on: [controller1, controller2, controller3], fails: [asks-galera], diagnosis: haproxy.unchecked }
- { name: one-unchecked, on: [controller1], fails: [asks-galera], diagnosis: haproxy.some-unchecked }
- name: mysql-check
  on: [controller1, controller2, controller3]
  fails: [asks-galera]
  diagnosis: haproxy.mysql-check
- name: no-check-port
  on: [controller1, controller2, controller3]
  fails: [asks-galera]
  diagnosis: haproxy.check-port
- { name: no-time-outs, on: [controller2], fails: [client-connections], diagnosis: haproxy.idle-forever }
- { name: no-connect-time-out, on: [controller3], fails: [client-connections], diagnosis: haproxy.connect-timeout }
- name: nonlocal-not-loaded
  on: [controller2]
  fails: [starts-anywhere]
  diagnosis: haproxy.nonlocal-not-loaded
  undo: 'sysctl -q -w net.ipv4.ip_nonlocal_bind=1'
- name: no-socket
  on: [controller2]
  fails: [databases-up, api-at-vip]
  diagnosis: haproxy.socket-not-configured
  alone: true
- { name: weak-colocation, on: [controller1], fails: [follows], diagnosis: haproxy.vip-colocation-advisory }
- { name: statistics-everywhere, on: [controller2], fails: [statistics], diagnosis: haproxy.statistics-exposed }
- { name: no-statistics, on: [controller3], fails: [statistics], diagnosis: haproxy.no-statistics }
- { name: api-stopped, on: [controller3], fails: [api-answers], diagnosis: haproxy.api-not-running, alone: true }
- { name: api-on-loopback, on: [controller2], fails: [api-answers], diagnosis: haproxy.api-loopback, alone: true }
- { name: api-other-port, on: [controller1], fails: [api-on-three], diagnosis: haproxy.api-astray }
- { name: no-clone, on: [controller1], fails: [listening], diagnosis: haproxy.not-cloned, undo: false }
- name: no-resource
  on: [controller1, controller2, controller3]
  fails: [follows]
  diagnosis: haproxy.no-resource
  undo: false
- name: two-managers
  on: [controller1, controller2, controller3]
  fails: [one-holder]
  diagnosis: keepalived.and-pacemaker
  undo: false
- name: keepalived-tracks-nothing
  on: [controller1, controller2, controller3]
  fails: [follows]
  diagnosis: keepalived.watches-nothing
  alone: true
  undo: false
- name: own-router-ids
  on: [controller1, controller2, controller3]
  fails: [one-holder]
  diagnosis: keepalived.router-id-differs
  alone: true
  undo: false
- { name: no-quorum, on: [controller2, controller3], fails: [listening], diagnosis: pacemaker.no-quorum, undo: false }
- { name: folder-made-by-hand, on: [controller2], fails: [vip-moves], undo: false }
- { name: old-server-state, on: [controller2], fails: [vip-moves], undo: false }
