# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: heartbeat
  task: pager
  title:
    en: The pager has received a heartbeat in the last 30 s
    zh-CN: 寻呼器在最近 30 秒内收到过心跳
  why:
    en: The heartbeat shows that the whole path from a rule to the pager works, before a real failure depends on it.
    zh-CN: 心跳能在真正出故障之前，证明从规则到寻呼器的整条路径是通的。
  tier: service
  uses: [pager]
  expect: { pager.heartbeatAge: { lte: 30 } }
  notBegun: { pager.answers: true, pager.contacted: false, prometheus.installed: false }
  # Prometheus sends a firing alert again only after a minute, also to an Alertmanager that has just started.
  within: 90s
  points: 2

- id: can-fire
  task: measure
  title:
    en: 'If you use Prometheus: its files are valid, its rules have data, and pages get resolved'
    zh-CN: 如果使用 Prometheus：文件有效，规则有数据，告警能够恢复
  why:
    en: >-
      This check gives no points. It immediately finds mistakes that an experiment would show only after waiting a
      minute for a page.
    zh-CN: 这项检查不计分。有些错误，故障测试要等一分钟通知才能发现，这项检查立刻就能发现。
  tier: service
  needs: [heartbeat]
  expect:
    prometheus.errors: []
    prometheus.startErrors: []
    prometheus.notReloaded: []
    prometheus.notLoaded: []
    prometheus.downTargets: []
    prometheus.exporterErrors: []
    prometheus.unknownMetrics: []
    prometheus.emptySelectors: []
    prometheus.alwaysInhibits: []
    prometheus.ruleErrors: []
    prometheus.notJoined: []
    prometheus.sendsToOne: false
    prometheus.disabled: []
    prometheus.neverResolves: false
  within: 30s
  points: 0

- id: silence
  task: measure
  title:
    en: No page arrives for a minute while the cluster is healthy
    zh-CN: 集群健康时，一分钟内没有通知
  why:
    en: If the monitoring sends pages all the time, you cannot tell a real fault from a false alert.
    zh-CN: 如果监控一直在发通知，你就分不清真正的故障和误报。
  tier: experiment
  uses: [pager]
  disturbs: []
  needs: [heartbeat]
  points: 2
  experiment:
    - &settled
      says:
        en: >-
          No page is open (`quorate pager --clear` removes a page that was left open)
        zh-CN: 没有未恢复的通知（如果告警在静默或抑制期间结束，留下的通知可以用 `quorate pager --clear` 清除）
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        open=$(jq -r '[.pages[] | select(.resolvedAt | not).what] | join("; ")' <<< "$pages")
        [ -n "$open" ] || exit 0
        rules=$(curl -sf -m 2 "$(hostname):9090/api/v1/rules?type=alert" | jq -j --arg open "$open" '
          .data.groups[].rules[] | select(.name | inside($open)) | "\(.name) is \(.state), with `\(.query)`. "')
        echo "${rules}Open: $open"; exit 1
      within: 60s
    - &mark
      says:
        en: The current time of the pager is recorded
        zh-CN: 记下寻呼器的时间
      internal: true
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        jq .now <<< "$pages"
      keep: since
    - &quiet
      says:
        en: No page arrives for 30 s
        zh-CN: 30 秒内没有通知
      on: [controller1]
      run: |
        while [ $SECONDS -lt 30 ]; do
          sleep 3
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          new=$(jq -r --argjson since "$since" '[.pages[] | select(.openedAt > $since).what] | join("; ")' <<< "$pages")
          [ -n "$new" ] || continue
          # Only for the explanation: the rule that has fired, or what should have inhibited it.
          if [ "$(crm_standby --node controller3 --query --quiet)" = on ]; then
            standby=$(curl -sf -m 2 "$(hostname):9090/api/v1/rules?type=alert" | jq -j '.data.groups[].rules[] |
              select(.query | test("standby")) | " \(.name) is \(.state)\([.alerts[].labels | " for the node \(.node)"] | unique | add // "")."')
            reason=$standby$(for name in controller1 controller2; do
              curl -sf -m 2 $name:9093/api/v2/status | jq -j --arg name $name '" Inhibit rules on \($name): " +
                ((.config.original | capture("inhibit_rules:(?<all>(\n[ -].*)*)").all | gsub("\\s+(- )?"; " ")) // "none") + "."'
            done)
          else
            reason=$(curl -sf -m 2 "$(hostname):9090/api/v1/rules?type=alert" | jq -j --arg new "$new" '
              .data.groups[].rules[] | select(.name | inside($new)) | " Its rule is `\(.query)`, for \(.duration) s."')
          fi
          echo "paged: $new.$reason"; exit 1
        done
    - *quiet

- id: quorum
  task: quorum
  title:
    en: Lost quorum causes a page, which is resolved after the repair
    zh-CN: 票数不足会触发通知，修复后通知恢复
  why:
    en: Without quorum, Pacemaker stops the VIP while all three machines still answer pings.
    zh-CN: 票数不足时 Pacemaker 会停掉虚拟 IP，而三台机器仍然 ping 得通。
  tier: experiment
  uses: [pager]
  disturbs: [pacemaker]
  needs: [heartbeat]
  points: 3
  experiment:
    - says:
        en: The text of the page will have to mention quorum
        zh-CN: 通知里提到法定票数（quorum）才算数
      on: [controller1]
      run: echo 'quor|票数'
      keep: words
    - says:
        en: One controller holds the VIP
        zh-CN: 一个控制节点持有虚拟 IP
      run: |
        ip -4 -oneline address show | grep -q 'inet {{vip}}/' && hostname || true
      keep: holder
      undo: curl -sSf -m 5 -o /dev/null http://{{vip}}:5000/v3
    - &before
      says:
        en: No such page is open
        zh-CN: 目前没有这样的通知
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
        [ -z "$open" ] || { echo "open before anything was broken: $open. If its alert has ended: quorate pager --clear"; exit 1; }
      within: 90s
    - says:
        en: The other two controllers stop Pacemaker and Corosync
        zh-CN: 另外两个节点停止 Pacemaker 和 Corosync
      on: { others: holder }
      run: systemctl stop pacemaker corosync
      undo: systemctl start corosync pacemaker
      within: 150s
    - &rings
      says:
        en: A page arrives within 60 s
        zh-CN: 60 秒内收到通知
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
        [ -z "$open" ] || exit 0
        others=$(jq -r '[.pages[] | select(.resolvedAt | not).what] | join("; ")' <<< "$pages")
        # Only for the explanation: what Prometheus and Alertmanager, where they run, make of the fault.
        muted=$(curl -sf -m 2 "$(hostname):9093/api/v2/alerts" | jq -r --arg words "$words" '
          [.[] | select([.labels.alertname, .annotations[]] | join(" ") | test($words; "i")) | .labels.alertname + " fires, but " +
            if .status.silencedBy != [] then "a silence in Alertmanager mutes it"
            elif .status.inhibitedBy != [] then "an inhibit rule in Alertmanager mutes it"
            else "Alertmanager has not sent it; its route leads to the receiver \(.receivers[0].name)" end] | unique | join("; ")')
        [[ $muted != *receiver* ]] || muted+=", with $(grep -ohE 'group_(wait|interval): *\w+' /etc/prometheus/alertmanager.yml | xargs)"
        rules=$(curl -sf -m 2 "$(hostname):9090/api/v1/rules?type=alert" | jq -r --arg words "$words" '
          [.data.groups[].rules[] | select([.name, .annotations[]] | join(" ") | test($words; "i")) | .name +
            if .state == "pending" then " sees the fault, but waits \(.duration) s because of its `for`"
            elif .state == "firing" then " fires"
            else " does not fire, because `\(.query)` returns no line" end] |
          if . == [] then "no rule has such a word in its name or summary" else join("; ") end')
        echo "Open pages: ${others:-none}"
        reason=${muted:-$rules}
        echo "no page names $words${reason:+: $reason}"; exit 1
      within: 60s
    - says:
        en: Both controllers rejoin the cluster
        zh-CN: 两个节点重新加入集群
      on: { others: holder }
      run: systemctl start corosync pacemaker
      within: 120s
    - &resolved
      says:
        en: The page is resolved within 90 s
        zh-CN: 通知在 90 秒内恢复
      onlyWaits: true
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
        [ -z "$open" ] || { echo "still open after the repair: $open"; exit 1; }
      within: 90s

- id: non-primary
  task: database
  title:
    en: A database that is not Primary causes a page, which is resolved after the repair
    zh-CN: 数据库脱离主组件会触发通知，修复后通知恢复
  why:
    en: HAProxy keeps clients away from that node, so users notice nothing until another node fails.
    zh-CN: HAProxy 不会让客户端连到这个节点，所以在下一个节点出故障之前，用户毫无察觉。
  tier: experiment
  uses: [pager]
  disturbs: [galera]
  needs: [heartbeat]
  points: 3
  experiment:
    - says:
        en: The text of the page will have to mention the database, Galera or Primary
        zh-CN: 通知里提到数据库、Galera 或 Primary 才算数
      on: [controller1]
      run: echo 'database|galera|wsrep|primary|mariadb|mysql|数据库|主组件'
      keep: words
    - *before
    - &isolate
      says:
        en: The database on controller3 leaves the primary component, with its port open
        zh-CN: controller3 的数据库脱离主组件，端口仍然开着
      on: [controller3]
      run: |
        nft -f - <<'RULES'
        table inet quorate {
          chain input { type filter hook input priority -10; tcp dport 4567 drop; tcp sport 4567 drop; }
          chain output { type filter hook output priority -10; tcp dport 4567 drop; tcp sport 4567 drop; }
        }
        RULES
      undo: |
        nft delete table inet quorate 2>/dev/null
        state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'" | cut -f 2)
        echo "the database is $state"; [ "$state" = Synced ]
    - *rings
    - says:
        en: The database rejoins the cluster
        zh-CN: 数据库重新加入集群
      on: [controller3]
      run: |
        nft delete table inet quorate 2>/dev/null
        state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'" | cut -f 2)
        echo "the database is $state"; [ "$state" = Synced ]
      within: 120s
    - *resolved

- id: unread
  task: queues
  title:
    en: A queue that nobody reads causes a page, which is resolved after the repair
    zh-CN: 没人读取的队列会触发通知，修复后通知恢复
  why:
    en: The requests in such a queue time out, and the queue grows until the broker runs out of disk space or memory.
    zh-CN: 这种队列里的请求会超时，而队列会一直增长，直到 broker 的磁盘或内存耗尽。
  tier: experiment
  uses: [pager]
  disturbs: [rabbitmq]
  needs: [heartbeat]
  points: 2
  experiment:
    - says:
        en: The text of the page will have to mention a queue
        zh-CN: 通知里提到队列（queue）才算数
      on: [controller1]
      run: echo 'queue|consumer|队列'
      keep: words
    - *before
    - says:
        en: A new queue gets 1000 messages and no consumer
        zh-CN: 新队列收到 1000 条消息，没有消费者
      on: [controller3]
      run: |
        python3 - <<'PY'
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller3/%2F'))
        channel = broker.channel()
        channel.queue_declare('experiment.unread', durable=True, arguments={'x-queue-type': 'quorum'})
        for _ in range(1000):
            channel.basic_publish('', 'experiment.unread', 'work')
        broker.close()
        PY
      undo: |
        python3 - <<'PY'
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller3/%2F'))
        channel = broker.channel()
        channel.queue_delete('experiment.unread')
        broker.close()
        PY
    - *rings
    - says:
        en: The queue is deleted
        zh-CN: 删除该队列
      on: [controller3]
      run: |
        python3 - <<'PY'
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller3/%2F'))
        channel = broker.channel()
        channel.queue_delete('experiment.unread')
        broker.close()
        PY
      within: 120s
    - *resolved

- id: alarm
  task: queues
  title:
    en: An alarm on one broker causes a page, which is resolved after the repair
    zh-CN: 单个 broker 的资源告警会触发通知，修复后通知恢复
  why:
    en: An alarm on one broker blocks the publishers on all three.
    zh-CN: 一个 broker 的资源告警会阻塞三个 broker 上的所有发布者。
  tier: experiment
  uses: [pager]
  disturbs: [rabbitmq]
  needs: [heartbeat]
  points: 2
  experiment:
    - &alarm-words
      says:
        en: The text of the page will have to mention an alarm or the disk
        zh-CN: 通知里提到 alarm 或磁盘（disk）才算数
      on: [controller1]
      run: echo 'alarm|disk|watermark|磁盘'
      keep: words
    - &limit
      says:
        en: The broker's limit for free disk space is recorded
        zh-CN: 记下 broker 的磁盘余量阈值
      internal: true
      on: [controller3]
      run: |
        rabbitmqctl -q eval 'rabbit_disk_monitor:get_disk_free_limit().'
      keep: limit
    - *before
    - &raise-alarm
      says:
        en: The broker on controller3 raises its disk alarm
        zh-CN: controller3 的 broker 发出磁盘资源告警
      on: [controller3]
      run: rabbitmqctl -q set_disk_free_limit 1000000GB
      undo: rabbitmqctl -q set_disk_free_limit "$limit"
    - *rings
    - says:
        en: The broker's original limit is restored
        zh-CN: 恢复 broker 原来的阈值
      on: [controller3]
      run: rabbitmqctl -q set_disk_free_limit "$limit"
      within: 120s
    - *resolved

- id: keys
  task: keys
  title:
    en: Keys that differ cause a page, which is resolved after the repair
    zh-CN: 密钥不一致会触发通知，修复后通知恢复
  why:
    en: >-
      A wrong staged key does no harm until the next rotation. The page lets you repair the key before it causes an
      outage.
    zh-CN: 预备密钥错了，要到下次轮换才有影响。有了这条通知，你就能在服务中断之前修好密钥。
  tier: experiment
  uses: [pager]
  disturbs: [keystone]
  needs: [heartbeat]
  points: 2
  experiment:
    - says:
        en: The text of the page will have to mention the keys or Fernet
        zh-CN: 通知里提到密钥（keys）或 Fernet 才算数
      on: [controller1]
      run: echo 'key(?!stone)|fernet|密钥'
      keep: words
    - *before
    - says:
        en: The staged key on controller3 is replaced with a different one
        zh-CN: controller3 换上另一个预备密钥
      on: [controller3]
      run: |
        cp -a /etc/keystone/fernet-keys/0 /etc/keystone/quorate-key &&
          head -c 32 /dev/urandom | basenc --base64url -w 0 > /etc/keystone/fernet-keys/0
      undo: |
        [ ! -e /etc/keystone/quorate-key ] || mv /etc/keystone/quorate-key /etc/keystone/fernet-keys/0
    - *rings
    - says:
        en: The original key is restored
        zh-CN: 换回原来的密钥
      on: [controller3]
      run: |
        [ ! -e /etc/keystone/quorate-key ] || mv /etc/keystone/quorate-key /etc/keystone/fernet-keys/0
      within: 120s
    - *resolved

# The next three have no points, so that the lab keeps the total with which classes have begun it.
- id: logins
  task: users
  title:
    en: Failing logins cause a page, which is resolved after the repair
    zh-CN: 登录失败会触发通知，修复后通知恢复
  why:
    en: Only a request like the ones that users send shows that all parts work together.
    zh-CN: 只有像用户那样发出请求，才能证明各个部分在一起正常工作。
  tier: experiment
  uses: [pager]
  disturbs: [keystone]
  needs: [heartbeat]
  points: 0
  experiment:
    - says:
        en: The text of the page will have to mention logins, tokens or Keystone
        zh-CN: 通知里提到登录（login）、令牌（token）或 Keystone 才算数
      on: [controller1]
      run: echo 'log.?in|token|keystone|登录|令牌'
      keep: words
    - *before
    - says:
        en: All three Keystones are frozen, with their ports open
        zh-CN: 冻结全部三个 Keystone，端口仍然开着
      run: systemctl kill --signal=STOP keystone
      undo: &thaw |
        systemctl kill --signal=CONT keystone && curl -sSf -m 5 -o /dev/null http://{{vip}}:5000/v3
    - *rings
    - says:
        en: The Keystones are resumed
        zh-CN: 让三个 Keystone 继续运行
      run: *thaw
      within: 120s
    - *resolved

- id: reserve
  task: reserve
  title:
    en: A broken Corosync link causes a page, and so does a stopped Corosync
    zh-CN: 失去一条 Corosync 链路或一个 Corosync 都会触发通知
  why:
    en: Users notice neither fault, but the next failure causes an outage.
    zh-CN: 这两种故障用户都察觉不到，但下一次故障就会造成服务中断。
  tier: experiment
  uses: [pager]
  disturbs: [pacemaker]
  needs: [heartbeat]
  points: 0
  experiment:
    - says:
        en: The text of the page will have to mention Corosync, a link or a ring
        zh-CN: 通知里提到 Corosync、链路（link）或 ring 才算数
      on: [controller1]
      run: echo 'corosync|link|\bring|链路'
      keep: words
    - *before
    - says:
        en: controller3 loses its Corosync link on the cluster network
        zh-CN: controller3 在集群网络上的 Corosync 链路中断
      on: [controller3]
      run: |
        nft -f - <<'RULES'
        table inet quorate {
          chain input { type filter hook input priority -10; ip daddr {{controller3Cluster}} udp dport 5405-5412 drop; }
        }
        RULES
      undo: &reconnect nft delete table inet quorate 2>/dev/null; ! corosync-cfgtool -s | grep disconnected
    - *rings
    - says:
        en: The link works again
        zh-CN: 链路恢复
      on: [controller3]
      run: *reconnect
      within: 60s
    - *resolved
    - says:
        en: controller3 stops Pacemaker and Corosync
        zh-CN: controller3 停止 Pacemaker 和 Corosync
      on: [controller3]
      run: systemctl stop pacemaker corosync
      undo: systemctl start corosync pacemaker
      within: 150s
    - *rings
    - says:
        en: controller3 rejoins the cluster
        zh-CN: controller3 重新加入集群
      on: [controller3]
      run: systemctl start corosync pacemaker
      within: 120s
    - *resolved

- id: alarm-in-standby
  task: planned
  title:
    en: An alarm of a broker causes a page even during standby
    zh-CN: 即使节点处于 standby，broker 的资源告警也会触发通知
  why:
    en: Standby does not stop RabbitMQ, and an alarm on one broker blocks the publishers on all three.
    zh-CN: standby 不会停止 RabbitMQ，而一个 broker 的资源告警会阻塞三个 broker 上的所有发布者。
  tier: experiment
  uses: [pager]
  disturbs: [rabbitmq, pacemaker]
  needs: [alarm]
  points: 0
  experiment:
    - *alarm-words
    - *limit
    - *before
    - &standby
      says:
        en: controller3 is put in standby, 30 s before the fault
        zh-CN: 在故障之前 30 秒把 controller3 设为 standby
      on: [controller1]
      run: |
        crm_attribute --node controller3 --name standby --update on && sleep 30
      undo: |
        # The monitors have to see the repair before the standby ends.
        sleep 20; crm_attribute --node controller3 --name standby --delete
    - *raise-alarm
    - *rings

- id: planned
  task: planned
  title:
    en: Work on a controller in standby causes no page
    zh-CN: 维护处于 standby 的控制节点不会触发通知
  why:
    en: >-
      The fault that caused a page earlier is now part of planned work. If planned work causes pages, people learn to
      ignore pages.
    zh-CN: 之前会触发通知的故障，这次属于计划维护。如果计划维护也发出通知，人们就会学会无视通知。
  tier: experiment
  uses: [pager]
  disturbs: [galera, pacemaker]
  needs: [non-primary]
  points: 2
  experiment:
    - *settled
    - *mark
    - *standby
    - *isolate
    - *quiet
    - *quiet

- id: watcher
  task: watcher
  title:
    en: A page arrives when a controller that runs the monitoring is switched off, and the monitoring survives a reboot
    zh-CN: 监控所在的控制节点被关掉时仍能收到通知；节点重启之后监控能够恢复
  why:
    en: >-
      If the monitoring runs on only one machine, it cannot report the failure of that machine. Then each controller
      reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      只跑在一台机器上的监控，恰恰报不出这台机器的故障。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [heartbeat]
  uses: [bmc, pager]
  points: 3
  experiment:
    - says:
        en: The last heartbeat shows which controller runs the monitoring
        zh-CN: 根据最近的心跳确定哪个控制节点在运行监控
      on: [controller1]
      run: |
        curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/heartbeat | jq -er .heartbeat.by
      keep: words
    - *before
    - says:
        en: Another controller is chosen to observe the pager
        zh-CN: 选另一个控制节点来观察寻呼器
      internal: true
      on: { others: words }
      run: hostname
      keep: witness
    - says:
        en: The controller that runs the monitoring is up
        zh-CN: 监控所在的节点在运行
      internal: true
      on: { kept: words }
      run: 'true'
      undo: |
        for url in 9200/ 5000/v3 8778/; do curl -sSf -m 5 -o /dev/null "http://$(hostname):$url" || exit 1; done
        systemctl is-active haproxy && systemctl is-active rabbitmq-server
    - says:
        en: The configured fencing action is recorded
        zh-CN: 记下隔离动作的设置
      internal: true
      on: { kept: witness }
      run: |
        crm_attribute --name stonith-action --query --quiet --default reboot
      keep: action
    - says:
        en: The controller that runs the monitoring loses power, and fencing does not switch it on again
        zh-CN: 监控所在的节点断电，隔离也不再把它打开
      on: { kept: witness }
      run: |
        crm_attribute --name stonith-action --update off &&
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceOff"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$words/Actions/ComputerSystem.Reset
      undo: |
        crm_attribute --name stonith-action --update "$action" &&
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$words/Actions/ComputerSystem.Reset
    - says:
        en: A page names that controller within 75 s
        zh-CN: 75 秒内有通知指出这个控制节点
      on: { kept: witness }
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
        [ -n "$open" ] || { echo "no page names $words, which was switched off"; exit 1; }
      within: 75s
    - says:
        en: The controller is switched on again
        zh-CN: 该控制节点重新开机
      on: { kept: witness }
      run: |
        crm_attribute --name stonith-action --update "$action" &&
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$words/Actions/ComputerSystem.Reset
      within: 2m
  promises: [monitors, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 7 }]
