# yaml-language-server: $schema=../../../docs/schemas/drill.json
id: database-errors
title: { en: Requests end in database errors, zh-CN: 请求因数据库错误而失败 }
symptom:
  en: |
    "I tried to create a server and got *Unexpected API Error*, with something about the database in it. Can you have a look?"
  zh-CN: |
    “我创建云主机时收到了 Unexpected API Error，里面提到了数据库。你能看一下吗？”
needs: [haproxy]
operations: [row, connect]
budget: 15m
causes:
  - id: no-primary
    kind: fault
    inject:
      # This one falls behind, and is the only one whose grastate.dat has a position.
      - { on: { kept: first }, run: systemctl stop mariadb }
      - on: { others: first }
        run: |
          position() { mariadb -NBe "show status like 'wsrep_last_committed'" | cut -f 2; }
          goal=$(($(position) + 60))
          until [ "$(position)" -ge $goal ]; do sleep 0.5; done
          # With this file the two would find each other again by themselves.
          rm -f /var/lib/mysql/gvwstate.dat
      - { power: 'off' }
      - { power: 'on' }
    shows: [row]
    answer: { system: galera, cause: no-primary, nodes: each }
    evidence: grastate|galera_recovery|wsrep.recover|wsrep_cluster_status|journalctl.*mariadb
    right:
      - name: newest-first
        steps:
          - &stop-all
            run: systemctl kill --signal=KILL mariadb; systemctl stop mariadb && systemctl reset-failed mariadb; ! pgrep -x mariadbd
            within: 60s
          - on: [controller1]
            within: 60s
            keep: newest
            run: |
              set -eo pipefail
              for name in controller1 controller2 controller3; do
                position=$(ssh -n $name galera_recovery 2>/dev/null | grep -o '[0-9]*$')
                echo "$position $name"
              done | sort -n | tail -n 1 | cut -d ' ' -f 2
          - on: [controller1]
            run: |
              ssh -n $newest "sed -i 's/^safe.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat; galera_new_cluster"
          - { on: { kept: second }, run: systemctl start mariadb }
          - { run: systemctl start mariadb }
    wrong:
      - name: bootstrap-here
        steps:
          - *stop-all
          - on: { kept: first }
            run: |
              sed -i 's/^safe.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat
              galera_new_cluster
          - { on: { kept: second }, run: &join rm -f /var/lib/mysql/grastate.dat; systemctl start mariadb }
          - { on: { kept: third }, run: *join }

  - id: two-writers
    kind: fault
    prepare:
      - run: |
          cp /etc/haproxy/haproxy.cfg /etc/haproxy/haproxy.cfg.yesterday
          sed -i -E 's/[ \t]+on-marked-down[ \t]+shutdown-sessions//' /etc/haproxy/haproxy.cfg
          systemctl reload haproxy
    inject:
      - { on: [controller1], script: writer, keep: writer }
      - &desync { on: { kept: writer }, run: mariadb -e 'set global wsrep_desync = on' }
    shows: [row, connect]
    answer: { system: haproxy, cause: old-sessions, near: [galera], nodes: each }
    evidence: show (stat|sess)|haproxy\.cfg|/etc/haproxy|processlist|\bss\b.*3306|8404
    again: { steps: [*desync], watch: 25s, budget: 4s }
    right:
      - name: close-sessions
        steps:
          - run: |
              cp /etc/haproxy/haproxy.cfg.yesterday /etc/haproxy/haproxy.cfg
              systemctl restart haproxy
          - &resync { on: { kept: writer }, run: mariadb -e 'set global wsrep_desync = off' }
    wrong:
      - name: old-writer-back
        steps: [*resync]

  - id: flow-control
    kind: fault
    since: 2
    inject:
      - { on: [controller1], script: writer, keep: writer }
      - { on: [controller1], run: '[ $first = $writer ] && echo $second || echo $first', keep: slow }
      - on: { kept: slow }
        run: |
          systemd-run --quiet --unit=export-tables --description='Export of the tables' \
            bash -c '(echo "lock tables quorate_drill read;"; sleep infinity) | mariadb openstack'
    shows: [row]
    unnoticed: true
    answer: { system: galera, cause: flow-control, nodes: [slow] }
    evidence: flow_control|recv_queue|processlist|wsrep
    right:
      - name: end-the-export
        steps:
          - { on: { kept: slow }, run: systemctl stop export-tables }
    wrong:
      - name: restart-haproxy
        steps: [&restart-haproxy { run: systemctl restart haproxy }]

  - id: blocked-host
    kind: fault
    since: 2
    prepare:
      - run: |
          printf '[mysqld]\nmax_connect_errors = 10\n' > /etc/mysql/mariadb.conf.d/60-hardening.cnf
          touch --reference=/etc/mysql/mariadb.cnf /etc/mysql/mariadb.conf.d/60-hardening.cnf
          mariadb -e 'set global max_connect_errors = 10'
    inject:
      - script: port-monitor
    shows: [connect]
    unnoticed: true
    answer: { system: galera, cause: blocked-host, near: [haproxy], nodes: any }
    evidence: host_cache|max_connect_errors|[Aa]borted|port-monitor|(mariadb|mysql).* -h|journalctl.*mariadb
    # As a boot would.
    again:
      steps:
        - run: '! systemctl is-enabled --quiet port-monitor || systemctl restart port-monitor'
      watch: 10s
      budget: 2s
    right:
      - name: stop-and-flush
        steps:
          - run: systemctl disable --now port-monitor
          - &flush { run: mariadb -e 'flush hosts' }
    wrong:
      - name: flush-only
        steps: [*flush]

  - id: leak
    kind: fault
    since: 2
    prepare:
      # After the snapshot, Galera may refuse writes for a moment.
      - { script: report-service, within: 60s }
    # At the VIP, HAProxy would end the leaked sessions as soon as it marks the full server as down.
    inject:
      - run: |
          sed -i -e "s/^host.*/host = $(hostname)/" -e 's/^max_pool_size.*/max_pool_size = 0/' /etc/report-service.conf
          systemctl enable --quiet --now report-service
    shows: [row]
    answer: { system: galera, cause: connections, near: [haproxy], nodes: any }
    evidence: processlist|[Tt]hreads_connected|[Mm]ax_used|max_connections|report-service|\bss\b|journalctl.*mariadb
    # As a boot would, but a restart would free the connections that have leaked since the repair.
    again:
      steps:
        - run: '! systemctl is-enabled --quiet report-service || systemctl start report-service'
      watch: 80s
      budget: 2s
    right:
      - name: limit-the-account
        steps:
          - run: systemctl stop report-service
          - on: { kept: first }
            run: mariadb -e "alter user reports@'%' with max_user_connections 100"
            within: 30s
          - run: sed -i 's/^max_pool_size.*/max_pool_size = 60/' /etc/report-service.conf; systemctl start report-service
    wrong:
      - name: more-connections
        steps:
          - { run: mariadb -e 'set global max_connections = 1300', within: 30s }
      - name: restart-the-service
        steps:
          - run: systemctl restart report-service

  - id: old-process
    kind: fault
    since: 2
    inject:
      - { script: holder, keep: holder }
      - { on: [controller1], script: vip-resource, keep: resource }
      - { on: { kept: holder }, script: old-balancer }
    shows: [connect]
    unnoticed: true
    answer: { system: haproxy, cause: old-process, nodes: [holder] }
    evidence: \b(ss|ps|pgrep|pidof|lsof|netstat|fuser)\b|haproxy-migration
    # Moving the VIP away hides the fault only until it comes back.
    again:
      steps:
        - on: { kept: holder }
          run: |
            crm_resource --resource $resource --move --node $holder && crm_resource --wait --timeout 30s
            crm_resource --resource $resource --clear
      watch: 20s
      budget: 6s
    right:
      - name: end-the-process
        steps:
          - { on: { kept: holder }, run: "pkill -f '^[^ ]*haproxy .*migration'" }
    wrong:
      - name: restart-haproxy
        steps: [*restart-haproxy]

  - id: balancer-full
    kind: fault
    since: 2
    prepare:
      - { on: { kept: first }, script: report-service, within: 60s }
      - run: |
          sed -i.yesterday -E -e '/^\s*maxconn\b/d' -e '/^global/a\    maxconn 50' /etc/haproxy/haproxy.cfg
          systemctl reload haproxy
    inject: &pool
      - { on: { kept: first }, run: systemctl enable --quiet --now report-service }
    shows: [connect]
    unnoticed: true
    answer: { system: haproxy, cause: limit, nodes: any }
    evidence: show (info|stat|sess)|maxconn|haproxy\.cfg|\bss\b
    again: { steps: *pool, watch: 10s, budget: 2s }
    right:
      - name: raise-the-limit
        steps:
          - &yesterday
            run: cp /etc/haproxy/haproxy.cfg.yesterday /etc/haproxy/haproxy.cfg; systemctl reload haproxy
    wrong:
      - name: restart-haproxy
        steps: [*restart-haproxy]

  - id: time-outs
    kind: fault
    since: 2
    inject:
      - run: |
          sed -i.yesterday -E 's/^(\s*timeout\s+(client|server))\s.*/\1 30/' /etc/haproxy/haproxy.cfg
          old=$(pgrep --parent "$(systemctl show haproxy --property=MainPID --value)")
          systemctl reload haproxy
          # As hard-stop-after would, some minutes later.
          kill $old || true
    shows: [row]
    unnoticed: true
    answer: { system: haproxy, cause: time-outs, near: [galera], nodes: any }
    evidence: haproxy\.cfg|/etc/haproxy|haproxy\.log|journalctl.*haproxy|timeout.*haproxy|haproxy -c
    right:
      - name: add-the-unit
        steps: [*yesterday]
    wrong:
      - name: database-waits-longer
        steps:
          - run: mariadb -e 'set global wait_timeout = 86400, global net_read_timeout = 600'

  - id: all-well
    kind: none
    evidence: wsrep|show stat|9200|mariadb|mysql
    wrong:
      - name: restart-database
        steps:
          - { on: { kept: first }, run: systemctl restart mariadb }
