# yaml-language-server: $schema=../../../docs/schemas/drill.json
id: api-trouble
title: { en: The API fails or is slow, zh-CN: API 报错或变慢 }
symptom:
  en: |
    "The dashboard was unusable just now: errors, or pages that take seconds. Is it the cloud?"

    The API is `lab-api` on port 8774. Since the last release it uses the database and the cache, as `/etc/nova/nova.conf` says.
  zh-CN: |
    “控制面板刚才没法用：要么报错，要么一个页面等好几秒。是云平台的问题吗？”

    API 是 8774 端口上的 `lab-api`。从上一个版本起，它会按照 `/etc/nova/nova.conf` 的配置使用数据库和缓存。
needs: [memcached, haproxy]
operations: [row, api]
budget: 10m
prepare:
  - script: api
causes:
  - id: named-database
    kind: fault
    prepare:
      - run: |
          sed -i "/^connection = /s/@{{vip}}/@$first/" /etc/nova/nova.conf
          systemctl restart lab-api
    inject: &stop-database
      - { on: { kept: first }, run: systemctl stop mariadb }
    shows: [api]
    answer: { system: api, cause: one-database, near: [galera], nodes: each }
    evidence: nova\.conf|/etc/nova|journalctl.*lab-api|status.*lab-api
    again: { steps: *stop-database, watch: 20s, budget: 12s }
    right:
      - name: use-the-vip
        steps:
          - run: |
              sed -i "/^connection = /s/@$first/@{{vip}}/" /etc/nova/nova.conf
              systemctl restart lab-api
              systemctl start mariadb
    wrong:
      - name: start-the-database
        steps:
          - { on: { kept: first }, run: systemctl start mariadb }

  - id: shallow-check
    kind: fault
    prepare:
      - run: |
          file=/etc/haproxy/haproxy.cfg
          cp $file $file.yesterday
          awk '/^(global|defaults|listen|frontend|backend)/ { section = $1 $2 }
            NR == FNR { if ($1 ~ /^server/ && /:8774/) api[section] = 1; next }
            !(section in api && /^[ \t]*(option[ \t]+httpchk|http-check)/)' $file.yesterday $file.yesterday > $file
          systemctl reload haproxy
    inject: &break-one
      - on: { kept: first }
        run: |
          sed -i -E '/^connection = /s/@([^/:]+)[^/]*/@\1:3307/' /etc/nova/nova.conf
          systemctl restart lab-api
    shows: [api]
    unnoticed: true
    answer: { system: haproxy, cause: shallow-check, near: [api], nodes: each }
    evidence: show stat|haproxy\.cfg|/etc/haproxy|curl.*8774|8404
    again: { steps: *break-one, watch: 25s, budget: 5s }
    right:
      - name: check-and-service
        steps:
          - run: |
              cp /etc/haproxy/haproxy.cfg.yesterday /etc/haproxy/haproxy.cfg
              systemctl reload haproxy
          - on: { kept: first }
            run: |
              sed -i 's/:3307//' /etc/nova/nova.conf
              systemctl restart lab-api
    wrong:
      - name: restart-haproxy
        steps:
          - run: systemctl restart haproxy

  - id: silent-cache
    kind: fault
    prepare:
      - run: |
          sed -i -E -e 's/^(memcache_socket_timeout) *=.*/\1 = 3/' -e 's/^(memcache_dead_retry) *=.*/\1 = 1/' /etc/nova/nova.conf
          systemctl restart lab-api
    inject: &silence
      - { on: { kept: first }, script: silence-cache }
    shows: [api]
    unnoticed: true
    answer: { system: memcached, cause: silent, near: [api], nodes: [first], or: [{ system: network, cause: filter }] }
    alsoRight: { system: api, cause: waits-for-cache }
    evidence: 11211|nft|\bss\b|memcache
    again: { steps: *silence, watch: 20s, budget: 11s }
    right:
      - name: rule-and-time-outs
        steps:
          - { on: { kept: first }, run: nft delete table inet hardening }
          - run: |
              sed -i -E -e 's/^(memcache_socket_timeout) *=.*/\1 = 1/' \
                -e 's/^(memcache_dead_retry) *=.*/\1 = {{deadRetry}}/' /etc/nova/nova.conf
              systemctl restart lab-api
    wrong:
      - name: restart-apis
        steps:
          - run: systemctl restart lab-api

  - id: strict-check
    kind: fault
    since: 2
    inject:
      - run: |
          file=/etc/haproxy/haproxy.cfg
          cp $file $file.yesterday
          awk '/^(global|defaults|listen|frontend|backend)/ { section = $1 $2 }
            NR == FNR { if ($1 ~ /^server/ && /:8774/) api[section] = 1; next }
            section in api && /^[ \t]*http-check[ \t]+expect/ { next }
            section in api && $1 ~ /^server/ && !done++ { print "    http-check expect string OK" }
            { print }' $file.yesterday $file.yesterday > $file
          systemctl reload haproxy
    shows: [api]
    answer: { system: haproxy, cause: strict-check, near: [api], nodes: any }
    evidence: &balancer show (stat|servers)|haproxy\.cfg|/etc/haproxy|curl.*8774|8404|haproxy\.log|journalctl.*haproxy
    again: { steps: *break-one, watch: 25s, budget: 5s }
    right:
      - name: expect-the-status
        steps:
          - run: cp /etc/haproxy/haproxy.cfg.yesterday /etc/haproxy/haproxy.cfg; systemctl reload haproxy
    wrong:
      - name: no-check
        steps:
          - run: |
              sed -i -e '/http-check expect string/d' -e '/httpchk GET .healthcheck/d' /etc/haproxy/haproxy.cfg
              systemctl reload haproxy

  - id: running-state
    kind: fault
    since: 2
    inject:
      - run: |
          ask() { echo "$1" | socat - /run/haproxy/admin.sock; }
          for server in $(ask 'show servers state' | awk '$19 == 8774 { print $2 "/" $4 }'); do
            ask "set server $server addr {{prefix}}.0.$((231 + count++))"
          done
    shows: [api]
    answer: { system: haproxy, cause: other, nodes: any, or: [{ system: haproxy, cause: strict-check }] }
    evidence: *balancer
    right:
      - name: reload
        steps:
          - run: systemctl reload haproxy
    wrong:
      - name: restart-apis
        steps:
          - run: systemctl restart lab-api

  - id: wrong-password
    kind: fault
    since: 2
    inject:
      - run: |
          sed -i.yesterday '/^connection = /s/:{{dbPassword}}@/:{{newPassword}}@/' /etc/nova/nova.conf
          systemctl restart lab-api
    shows: [api]
    answer: { system: api, cause: wrong-password, near: [galera], nodes: each }
    evidence: nova\.conf|/etc/nova|journalctl.*(lab-api|mariadb)|status.*(lab-api|mariadb)
    right:
      - name: old-password
        steps:
          - run: cp /etc/nova/nova.conf.yesterday /etc/nova/nova.conf; systemctl restart lab-api
    wrong:
      - name: change-the-account
        steps:
          - on: [controller1]
            run: mariadb -e "alter user openstack@'%' identified by '{{newPassword}}'"

  - id: all-well
    kind: none
    evidence: curl|show stat|8404|journalctl|crm_mon|crm status|pcs status
    wrong:
      - name: restart-database
        steps:
          - { on: { kept: first }, run: systemctl restart mariadb }
