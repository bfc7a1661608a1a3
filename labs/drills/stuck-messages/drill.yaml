# yaml-language-server: $schema=../../../docs/schemas/drill.json
id: stuck-messages
title: { en: New servers stay in BUILD, zh-CN: 新建的云主机一直处于 BUILD 状态 }
symptom:
  en: |
    "The API took my request, but my server is still in BUILD, and a volume is still in the state *creating*. Is that
    normal?"

    The client sends messages through the queue `quorate.drill`. It also plays a service that answers calls, which reach it through
    the exchange `quorate` and the queue `quorate.compute`. To restart that service, close its connection with `rabbitmqctl`.
  zh-CN: |
    “API 接受了我的请求，可云主机一直是 BUILD，云硬盘一直是 creating。这正常吗？”

    客户端通过队列 `quorate.drill` 发送消息。它还扮演一个应答调用的服务：调用经过交换器 `quorate` 和队列 `quorate.compute` 到达该服务。要重启这个服务，请用 `rabbitmqctl` 关闭它的连接。
needs: [rabbitmq]
operations: [message, call]
budget: 10m
causes:
  - id: partition
    kind: fault
    inject:
      - on: { kept: first }
        run: |
          nft -f - <<RULES
          table inet hardening {
            set blocked { type ipv4_addr; elements = { $(getent ahostsv4 $second | awk 'NR == 1 { print $1 }') }; }
            chain input {
              type filter hook input priority 0
              ip saddr @blocked tcp dport { 4369, 25672 } drop
              ip saddr @blocked tcp sport { 4369, 25672 } drop
            }
          }
          RULES
      # The broker that notices a partial partition first is the one that pauses.
      - on: { kept: second }
        run: rabbitmqctl -q eval "erlang:disconnect_node('rabbit@$first')."
      - { on: { kept: second }, run: '! ss -Hltn "sport = :5672" | grep -q .', within: 60s }
      - on: { kept: first }
        run: nft add element inet hardening blocked "{ $(getent ahostsv4 $third | awk 'NR == 1 { print $1 }') }"
    shows: [message]
    answer: { system: rabbitmq, cause: partition, nodes: [first], or: [{ system: network, cause: filter }] }
    evidence: cluster_status|/var/log/rabbitmq|journalctl.*rabbit|nft|25672
    right:
      - name: mend-the-link
        steps:
          - { on: { kept: first }, run: nft delete table inet hardening }
          - { run: rabbitmqctl -q await_online_nodes 3 --timeout 20, within: 2m }
    wrong:
      - name: ignore-partitions
        steps:
          - on: { kept: third }
            run: |
              sed -i -E 's/^(cluster_partition_handling) *=.*/\1 = ignore/' /etc/rabbitmq/rabbitmq.conf
              systemctl restart --no-block rabbitmq-server

  - id: alarm
    kind: fault
    inject:
      - on: { kept: first }
        run: |
          echo 'disk_free_limit.absolute = 50000GB' >> /etc/rabbitmq/rabbitmq.conf
          rabbitmqctl -q set_disk_free_limit 50000GB
    shows: [message]
    answer: { system: rabbitmq, cause: alarm, nodes: [first] }
    evidence: alarm|cluster_status|rabbitmq.*status|list_connections|/var/log/rabbitmq|rabbitmq\.conf
    again:
      steps:
        - &restart { on: { kept: first }, run: systemctl restart rabbitmq-server }
      watch: 20s
      budget: 12s
    right:
      - name: file-and-limit
        steps:
          - on: { kept: first }
            run: |
              sed -i '/^disk_free_limit/d' /etc/rabbitmq/rabbitmq.conf
              rabbitmqctl -q set_disk_free_limit 50MB
    wrong:
      - name: restart-broker
        steps: [*restart]
      - name: limit-only
        steps:
          - { on: { kept: first }, run: rabbitmqctl -q set_disk_free_limit 50MB }

  - id: permissions
    kind: fault
    since: 2
    inject:
      - on: { kept: first }
        run: rabbitmqctl -q set_permissions openstack '^nova' '^nova' '^nova'
      - &reconnect { on: { kept: first }, run: rabbitmqctl -q close_all_user_connections openstack restart }
    shows: [message]
    unnoticed: true
    answer: { system: rabbitmq, cause: permissions, nodes: any }
    evidence: permissions|/var/log/rabbitmq|journalctl.*rabbit|log_tail
    right:
      - name: grant-again
        steps:
          - { on: { kept: first }, run: rabbitmqctl -q set_permissions openstack '.*' '.*' '.*' }
    wrong:
      - name: make-administrator
        steps:
          - { on: { kept: first }, run: rabbitmqctl -q set_user_tags openstack administrator }

  - id: lost-binding
    kind: fault
    since: 2
    inject:
      - { on: [controller1], script: unbind }
    shows: [call]
    unnoticed: true
    answer: { system: rabbitmq, cause: binding, nodes: any }
    evidence: binding|unroutable
    right:
      - name: restart-the-service
        steps: [*reconnect]
    wrong:
      - name: purge-the-queue
        steps:
          - { on: { kept: first }, run: rabbitmqctl -q purge_queue quorate.compute }

  - id: stuck-consumer
    kind: fault
    since: 2
    inject:
      - { on: { kept: first }, script: stuck-consumer }
    shows: [call]
    unnoticed: true
    answer: { system: rabbitmq, cause: stuck-consumer, nodes: [first] }
    evidence: consumers|unack|list_channels|list_connections|compute-agent
    # As a boot would.
    again:
      steps:
        - { on: { kept: first }, run: '! systemctl is-enabled --quiet compute-agent || systemctl restart compute-agent' }
      watch: 12s
      budget: 2s
    right:
      - name: disable-the-agent
        steps:
          - { on: { kept: first }, run: systemctl disable --now compute-agent }
    wrong:
      - name: close-connections
        steps: [*reconnect]

  - id: one-copy
    kind: fault
    since: 2
    inject:
      - on: { kept: first }
        run: |
          # Raft refuses a change of members until the one before it is committed.
          for name in $second $third; do
            until rabbitmq-queues -q delete_member quorate.drill rabbit@$name; do ((SECONDS < 20)) || exit 1; sleep 1; done
          done
      - &stop { on: { kept: first }, run: systemctl stop rabbitmq-server }
    shows: [message]
    answer: { system: rabbitmq, cause: one-copy, nodes: [first] }
    evidence: quorum_status|list_queues|quorum_critical|/var/log/rabbitmq
    again: { steps: [*stop], watch: 20s, budget: 12s }
    right:
      - name: start-and-grow
        steps:
          - &start { on: { kept: first }, run: systemctl start rabbitmq-server }
          - on: { kept: first }
            run: |
              for name in $second $third; do rabbitmq-queues -q add_member quorate.drill rabbit@$name || exit; done
            within: 30s
    wrong:
      - name: start-only
        steps: [*start]

  - id: large-packets
    kind: fault
    since: 2
    inject:
      - { on: [controller1], script: card, keep: card }
      - run: ip link set $card mtu 9000
      # TCP agrees on the size of its packets when it connects.
      - { on: { kept: first }, run: systemctl restart --no-block rabbitmq-server }
      - { on: { kept: second }, run: systemctl restart --no-block rabbitmq-server }
      # From here on, the outage comes from lost packets and not from the restart. Only one controller is asked: ssh hangs too.
      - on: { kept: first }
        run: ss -Htni 'sport = :25672 or dport = :25672' | grep -q 'backoff:[2-9]'
        within: 2m
    shows: [call]
    answer: { system: network, cause: large-packets, near: [rabbitmq], nodes: any }
    evidence: ping.* -\w*s|tracepath|mtu|\bip\b.* (a|ad|addr|address|l|link)\b|\bss\b.* -\w*i
    right:
      - name: usual-size
        steps:
          - run: ip link set $card mtu 1500
          - { run: rabbitmqctl -q await_online_nodes 3 --timeout 20, within: 2m }
    wrong:
      - name: restart-brokers
        steps:
          - run: systemctl restart --no-block rabbitmq-server

  - id: all-well
    kind: none
    evidence: rabbitmq
    wrong:
      - name: restart-broker
        steps: [*restart]
