# yaml-language-server: $schema=../../docs/schemas/lab.json
id: monitoring
title:
  en: 'Monitoring: nobody watches a screen'
  zh-CN: 监控：没有人会一直盯着屏幕
summary:
  en: >-
    A highly available cluster hides its first failure. Build monitoring that rings a pager for it, stays quiet
    otherwise, and survives its own controller.
  zh-CN: 高可用集群会把第一次故障藏起来。搭一套监控：出故障时让寻呼器响起，平时保持安静，自己所在的控制节点宕机时也不失效。
minutes: 90
needs: [keystone]
needsExperiments: true
packages: [prometheus, prometheus-alertmanager, prometheus-hacluster-exporter, prometheus-mysqld-exporter, prometheus-node-exporter, monitoring-plugins-basic, monitoring-plugins-contrib]
room: { memory: 200, disk: 500 }
points: 27

tasks:
  - id: pager
    title:
      en: Ring the pager
      zh-CN: 让寻呼器响起来
    hints:
      - en: A monitor that is broken is as quiet as a cluster that is well. Which message would tell the two apart?
        zh-CN: 坏掉的监控和健康的集群一样安静。什么消息能把两者区分开？
      - en: >-
          Follow the way: `curl -s localhost:9090/api/v1/alerts`, then `curl -s localhost:9093/api/v2/alerts`, then
          `quorate pager` on the lab host.
        zh-CN: 顺着路径查：先 `curl -s localhost:9090/api/v1/alerts`，再 `curl -s localhost:9093/api/v2/alerts`，最后在实验主机上 `quorate pager`。
      - en: >-
          A rule `vector(1)` with `severity: heartbeat` always fires. Let Alertmanager repeat it every few seconds to
          the webhook `http://{{labHost}}:{{pagerPort}}/page`.
        zh-CN: '带 `severity: heartbeat` 的规则 `vector(1)` 永远处于触发状态。让 Alertmanager 每隔几秒把它发往 webhook `http://{{labHost}}:{{pagerPort}}/page`。'

  - id: measure
    title:
      en: Measure, and stay quiet
      zh-CN: 开始测量，并保持安静
    hints:
      - en: >-
          Prometheus knows only what an exporter tells it. And a rule on a number that never arrives is quiet for ever.
        zh-CN: Prometheus 只知道 exporter 告诉它的东西。针对永远不会到来的数字写的规则，会永远沉默。
      - en: >-
          `promtool query instant http://localhost:9090 up` has a line for each exporter. `curl -s
          controller3:9104/metrics` shows what one of them says.
        zh-CN: '`promtool query instant http://localhost:9090 up` 为每个 exporter 显示一行。`curl -s controller3:9104/metrics` 显示其中一个的输出。'
      - en: >-
          Install the exporters on all three, enable `rabbitmq_prometheus`, and list them under `scrape_configs`. Give
          each rule a `for`, so that one lost scrape wakes nobody.
        zh-CN: 在三个节点上安装各个 exporter，启用 `rabbitmq_prometheus`，并把它们列在 `scrape_configs` 下。给每条规则加上 `for`，偶尔一次抓取失败就不会吵醒人。

  - id: quorum
    title:
      en: Page when quorum is lost
      zh-CN: 失去法定票数时告警
    hints:
      - en: A controller without Corosync does not say "no quorum". It says nothing.
        zh-CN: 没有 Corosync 的控制节点不会说“票数不足”，它什么都不说。
      - en: Query `ha_cluster_corosync_quorate` before and after you stop Corosync somewhere.
        zh-CN: 在某个节点停掉 Corosync 前后，分别查询 `ha_cluster_corosync_quorate`。
      - en: >-
          Ask for the good news to be missing: `absent(ha_cluster_corosync_quorate == 1)`. The name or the summary has
          to contain "quorum".
        zh-CN: 改问“好消息是否缺席”：`absent(ha_cluster_corosync_quorate == 1)`。名称或摘要里要有 quorum。

  - id: database
    title:
      en: Page for a database behind an open port
      zh-CN: 端口开着、数据库却不可用时告警
    hints:
      - en: A node outside the primary component runs, listens and lets you in. Only its status tells.
        zh-CN: 脱离主组件的节点照样运行、监听、允许登录，只有它的状态能说明问题。
      - en: '`curl -s controller3:9104/metrics | grep wsrep_cluster` shows what became of the word Primary.'
        zh-CN: '`curl -s controller3:9104/metrics | grep wsrep_cluster` 显示 Primary 这个词变成了什么。'
      - en: >-
          Page for `mysql_global_status_wsrep_cluster_status == 0`, on every controller, and keep `mysql_up == 0` beside
          it.
        zh-CN: 对每个控制节点的 `mysql_global_status_wsrep_cluster_status == 0` 告警，同时保留 `mysql_up == 0`。

  - id: queues
    title:
      en: Page for queues and alarms
      zh-CN: 为队列和 broker 告警
    hints:
      - en: A long queue may be a busy one. Which second number says that nobody works on it?
        zh-CN: 队列很长也可能只是繁忙。还有哪个数字能说明没人在处理它？
      - en: >-
          `curl -s controller1:15692/metrics/per-object | grep -E 'messages_ready|queue_consumers'`. The alarms are only
          in plain `/metrics`.
        zh-CN: '`curl -s controller1:15692/metrics/per-object | grep -E ''messages_ready|queue_consumers''`。资源告警只在普通的 `/metrics` 里。'
      - en: >-
          One rule for more than 200 ready messages and no consumer, by queue. Another for `rabbitmq_alarms_…` on any
          broker.
        zh-CN: 一条规则按队列检查：就绪消息超过 200 条且没有消费者。另一条检查任一 broker 的 `rabbitmq_alarms_…`。

  - id: keys
    title:
      en: Page when the keys differ
      zh-CN: 密钥不一致时告警
    hints:
      - en: >-
          No controller can see this fault alone, and no exporter knows it. Which number could each one publish without
          giving the keys away?
        zh-CN: 单个控制节点看不出这个故障，也没有现成的 exporter。每个节点可以公布哪个数字，而又不泄露密钥？
      - en: >-
          The node exporter publishes every `*.prom` file in `/var/lib/prometheus/node-exporter`. Look with `curl -s
          localhost:9100/metrics | grep keystone`.
        zh-CN: node exporter 会发布 `/var/lib/prometheus/node-exporter` 里的所有 `*.prom` 文件。用 `curl -s localhost:9100/metrics | grep keystone` 查看。
      - en: >-
          Write the beginning of a hash of all keys there every few seconds, and page when its `min` is not its `max`.
        zh-CN: 每隔几秒把全部密钥的哈希开头写到那里，当它的 `min` 不等于 `max` 时告警。

  - id: watcher
    title:
      en: Watch the watcher
      zh-CN: 监控也要有人看着
    hints:
      - en: If controller1 loses its power, which program is left to say so?
        zh-CN: 如果 controller1 断电，还剩下哪个程序来报告这件事？
      - en: >-
          `curl -s localhost:9093/api/v2/status | jq .cluster` lists the Alertmanagers that know each other. `quorate
          pager` says where the heartbeat comes from.
        zh-CN: '`curl -s localhost:9093/api/v2/status | jq .cluster` 列出互相认识的 Alertmanager。`quorate pager` 显示心跳来自哪里。'
      - en: >-
          Run the same Prometheus and Alertmanager on controller2, without Pacemaker and without the VIP. The page has
          to name the controller that is gone.
        zh-CN: 在 controller2 上运行同样的 Prometheus 和 Alertmanager，不经 Pacemaker，也不用虚拟 IP。告警里要写明是哪个控制节点不见了。

  - id: planned
    title:
      en: Work without waking anybody
      zh-CN: 维护时不吵醒任何人
    hints:
      - en: The cluster already knows that you are working on a controller. How could the monitor know it, too?
        zh-CN: 集群已经知道你在维护某个控制节点。监控怎样才能也知道？
      - en: >-
          Put a controller in standby, and query `ha_cluster_pacemaker_nodes{status="standby"}`. Look closely at `node`
          and `exported_node`.
        zh-CN: 把一个控制节点设为 standby，再查询 `ha_cluster_pacemaker_nodes{status="standby"}`。留意 `node` 和 `exported_node`。
      - en: >-
          Let an alert without a receiver fire for a controller in standby, and let it inhibit all alerts with the same
          `node`. On both monitors.
        zh-CN: 为处于 standby 的控制节点触发一条没有接收者的告警，让它抑制 `node` 相同的所有告警。两份监控都要改。

checks:
  - id: heartbeat
    task: pager
    title:
      en: The pager has had a heartbeat in the last 30 s
      zh-CN: 寻呼器在最近 30 秒内收到过心跳
    why:
      en: It proves the whole way from a rule to the pager, before the night on which you need it.
      zh-CN: 它能在你真正需要的那个夜晚之前，证明从规则到寻呼器的整条路径是通的。
    tier: service
    expect: { pager.heartbeatAge: { lte: 30 } }
    notBegun: { pager.answers: true, pager.contacted: false, prometheus.installed: false }
    # Prometheus sends a firing alert again only after a minute, also to an Alertmanager that has just started.
    within: 90s
    points: 2

  - id: can-fire
    task: measure
    title:
      en: 'If you use Prometheus: its files are valid, and its rules have data and can be resolved'
      zh-CN: 如果使用 Prometheus：文件有效，规则有数据，告警能够恢复
    why:
      en: This check gives no points. It finds at once what an experiment would show after a minute of silence.
      zh-CN: 这项检查不计分。演练要沉默一分钟才能暴露的问题，它立刻就能发现。
    tier: service
    needs: [heartbeat]
    expect:
      prometheus.errors: []
      prometheus.downTargets: []
      prometheus.unknownMetrics: []
      prometheus.neverResolves: false
    within: 30s
    points: 0

  - id: silence
    task: measure
    title:
      en: While all is well, the pager is silent for a minute
      zh-CN: 一切正常时，寻呼器保持安静一分钟
    why:
      en: A monitor that always rings notices every fault, and is of no use.
      zh-CN: 一直在响的监控不会漏掉任何故障，却毫无用处。
    tier: behaviour
    needs: [heartbeat]
    points: 2
    experiment:
      - &settled
        says:
          en: >-
            No page is open (`quorate pager --clear` removes one whose alert ended while it was silenced or inhibited)
          zh-CN: 没有未恢复的告警（在静默或抑制期间结束的告警，可以用 `quorate pager --clear` 清除）
        on: [controller1]
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          open=$(jq -r '[.pages[] | select(.resolvedAt | not).what] | join("; ")' <<< "$pages")
          [ -z "$open" ] || { echo "open: $open"; exit 1; }
        within: 60s
      - &mark
        says:
          en: The pager's time is noted
          zh-CN: 记下寻呼器的时间
        on: [controller1]
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          jq .now <<< "$pages"
        keep: since
      - &quiet
        says:
          en: No page comes for 30 s
          zh-CN: 30 秒内没有告警
        on: [controller1]
        run: |
          while [ $SECONDS -lt 30 ]; do
            sleep 3
            pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
            new=$(jq -r --argjson since "$since" '[.pages[] | select(.openedAt > $since).what] | join("; ")' <<< "$pages")
            [ -z "$new" ] || { echo "paged: $new"; exit 1; }
          done
      - *quiet

  - id: quorum
    task: quorum
    title:
      en: Lost quorum is paged, and resolved
      zh-CN: 失去法定票数会告警，修复后恢复
    why:
      en: Without quorum, Pacemaker stops the VIP while all three machines still answer pings.
      zh-CN: 票数不足时 Pacemaker 会停掉虚拟 IP，而三台机器仍然 ping 得通。
    tier: behaviour
    needs: [heartbeat]
    points: 3
    experiment:
      - says:
          en: A page counts if it names quorum
          zh-CN: 告警里提到法定票数（quorum）才算数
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
          zh-CN: 目前没有这样的告警
        on: [controller1]
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
          [ -z "$open" ] || { echo "open before anything was broken: $open"; exit 1; }
        within: 90s
      - says:
          en: The two others stop Pacemaker and Corosync
          zh-CN: 另外两个节点停止 Pacemaker 和 Corosync
        on: { others: holder }
        run: systemctl stop pacemaker corosync
        undo: systemctl start corosync pacemaker
        within: 150s
      - &rings
        says:
          en: The pager rings within 60 s
          zh-CN: 寻呼器在 60 秒内响起
        on: [controller1]
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
          [ -z "$open" ] || exit 0
          others=$(jq -r '[.pages[] | select(.resolvedAt | not).what] | join("; ")' <<< "$pages")
          # Only for the explanation: what Prometheus, where there is one, makes of the fault.
          alerts=$(curl -sf -m 2 "$(hostname):9090/api/v1/alerts" | jq -r '
            [.data.alerts[] | select(.labels.severity != "heartbeat") | .labels.alertname + " is " + .state] | unique |
            if . == [] then "no rule sees the fault" else join(", ") | gsub("pending"; "pending, and waits for its `for`") end')
          echo "no page names $words. Open pages: ${others:-none}.${alerts:+ In Prometheus, $alerts.}"; exit 1
        within: 60s
      - says:
          en: Both join again
          zh-CN: 两个节点重新加入
        on: { others: holder }
        run: systemctl start corosync pacemaker
        within: 120s
      - &resolved
        says:
          en: The page is resolved within 90 s
          zh-CN: 告警在 90 秒内恢复
        on: [controller1]
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
          [ -z "$open" ] || { echo "still open after the repair: $open"; exit 1; }
        within: 90s

  - id: non-primary
    task: database
    title:
      en: A database that is not Primary is paged, and resolved
      zh-CN: 数据库脱离主组件会告警，修复后恢复
    why:
      en: HAProxy hides it from users, so nobody complains until the next one fails.
      zh-CN: HAProxy 替用户挡住了它，所以在下一个节点出故障之前没人会抱怨。
    tier: behaviour
    needs: [heartbeat]
    points: 3
    experiment:
      - says:
          en: A page counts if it names the database, Galera or Primary
          zh-CN: 告警里提到数据库、Galera 或 Primary 才算数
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
          en: It joins again
          zh-CN: 它重新加入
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
      en: A queue that nobody reads is paged, and resolved
      zh-CN: 没人读取的队列会告警，修复后恢复
    why:
      en: Its requests time out, and it grows until the broker has no room.
      zh-CN: 里面的请求会超时，而队列会一直增长到 broker 没有空间。
    tier: behaviour
    needs: [heartbeat]
    points: 2
    experiment:
      - says:
          en: A page counts if it names a queue
          zh-CN: 告警里提到队列（queue）才算数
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
      en: One broker's alarm is paged, and resolved
      zh-CN: 单个 broker 的资源告警会上报，修复后恢复
    why:
      en: An alarm on one broker blocks the publishers on all three.
      zh-CN: 一个 broker 的资源告警会阻塞三个 broker 上的所有发布者。
    tier: behaviour
    needs: [heartbeat]
    points: 2
    experiment:
      - says:
          en: A page counts if it names an alarm or the disk
          zh-CN: 告警里提到 alarm 或磁盘（disk）才算数
        on: [controller1]
        run: echo 'alarm|disk|watermark|磁盘'
        keep: words
      - says:
          en: The broker's limit for free disk space is noted
          zh-CN: 记下 broker 的磁盘余量阈值
        on: [controller3]
        run: |
          rabbitmqctl -q eval 'rabbit_disk_monitor:get_disk_free_limit().'
        keep: limit
      - *before
      - says:
          en: The broker on controller3 raises its disk alarm
          zh-CN: controller3 的 broker 触发磁盘告警
        on: [controller3]
        run: rabbitmqctl -q set_disk_free_limit 1000000GB
        undo: rabbitmqctl -q set_disk_free_limit "$limit"
      - *rings
      - says:
          en: It gets its limit back
          zh-CN: 恢复它的阈值
        on: [controller3]
        run: rabbitmqctl -q set_disk_free_limit "$limit"
        within: 120s
      - *resolved

  - id: keys
    task: keys
    title:
      en: Keys that differ are paged, and resolved
      zh-CN: 密钥不一致会告警，修复后恢复
    why:
      en: A wrong staged key does no harm until the next rotation. This page comes before the outage.
      zh-CN: 预备密钥错了，要到下次轮换才有影响。这条告警赶在了故障之前。
    tier: behaviour
    needs: [heartbeat]
    points: 2
    experiment:
      - says:
          en: A page counts if it names the keys or Fernet
          zh-CN: 告警里提到密钥（keys）或 Fernet 才算数
        on: [controller1]
        run: echo 'key(?!stone)|fernet|密钥'
        keep: words
      - *before
      - says:
          en: controller3 gets another staged key
          zh-CN: controller3 换上另一个预备密钥
        on: [controller3]
        run: |
          cp -a /etc/keystone/fernet-keys/0 /etc/keystone/quorate-key &&
            head -c 32 /dev/urandom | basenc --base64url -w 0 > /etc/keystone/fernet-keys/0
        undo: |
          [ ! -e /etc/keystone/quorate-key ] || mv /etc/keystone/quorate-key /etc/keystone/fernet-keys/0
      - *rings
      - says:
          en: It gets its key back
          zh-CN: 换回原来的密钥
        on: [controller3]
        run: |
          [ ! -e /etc/keystone/quorate-key ] || mv /etc/keystone/quorate-key /etc/keystone/fernet-keys/0
        within: 120s
      - *resolved

  - id: planned
    task: planned
    title:
      en: Work on a controller in standby causes no page
      zh-CN: 维护处于 standby 的控制节点不会引发告警
    why:
      en: The fault that rang before is now planned. Pages for planned work teach people to ignore pages.
      zh-CN: 之前会告警的故障，这次是计划内的。为计划内的工作告警，只会让人学会无视告警。
    tier: behaviour
    needs: [non-primary]
    points: 2
    experiment:
      - *settled
      - *mark
      - says:
          en: controller3 is put in standby, 20 s ahead
          zh-CN: 提前 20 秒把 controller3 设为 standby
        on: [controller1]
        run: |
          crm_attribute --node controller3 --name standby --update on && sleep 20
        undo: |
          # The monitors have to see the repair before the standby ends.
          sleep 20; crm_attribute --node controller3 --name standby --delete
      - *isolate
      - *quiet
      - *quiet

  - id: watcher
    task: watcher
    title:
      en: When the monitor's own controller is switched off, another one pages
      zh-CN: 监控所在的控制节点被关掉时，由另一个节点告警
    why:
      en: A monitor on one machine is silent about exactly that machine.
      zh-CN: 只跑在一台机器上的监控，恰恰报不出这台机器的故障。
    tier: behaviour
    needs: [heartbeat]
    points: 3
    experiment:
      - says:
          en: The last heartbeat tells which controller monitors
          zh-CN: 根据最近的心跳确定哪个控制节点在监控
        on: [controller1]
        run: |
          curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/heartbeat | jq -er .heartbeat.by
        keep: words
      - *before
      - says:
          en: Another controller is the witness
          zh-CN: 由另一个控制节点作见证
        on: { others: words }
        run: hostname
        keep: witness
      - says:
          en: The monitor runs
          zh-CN: 监控所在的节点在运行
        on: { kept: words }
        run: 'true'
        undo: |
          for url in 9200/ 5000/v3 8778/; do curl -sSf -m 5 -o /dev/null "http://$(hostname):$url" || exit 1; done
          systemctl is-active haproxy && systemctl is-active rabbitmq-server
      - says:
          en: The fencing action is noted
          zh-CN: 记下隔离动作的设置
        on: { kept: witness }
        run: |
          crm_attribute --name stonith-action --query --quiet --default reboot
        keep: action
      - says:
          en: The monitor loses its power, and fencing leaves it off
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
          zh-CN: 75 秒内有告警指出这个控制节点
        on: { kept: witness }
        run: |
          pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
          open=$(jq -r --arg words "$words" '[.pages[] | select(.resolvedAt | not).what | select(test($words; "i"))] | join("; ")' <<< "$pages")
          [ -n "$open" ] || { echo "no page names $words, which was switched off"; exit 1; }
        within: 75s

quiz:
  - id: heartbeat-use
    task: pager
    kind: choice
    question:
      en: In production, what should happen with the heartbeat?
      zh-CN: 在生产环境里，心跳应当怎样处理？
    choices:
      - text:
          en: Prometheus pages when it stops sending it
          zh-CN: Prometheus 发不出心跳时自己告警
        explain:
          en: A monitor that cannot send a heartbeat cannot send a page either.
          zh-CN: 发不出心跳的监控同样发不出告警。
      - text:
          en: A service outside the cloud pages when it stops coming
          zh-CN: 由云之外的服务接收，收不到时告警
        correct: true
        explain:
          en: That is a dead man's switch. It also covers the loss of the whole site.
          zh-CN: 这就是“死人开关”，整个机房失效时它也管用。
      - text:
          en: It wakes somebody each time
          zh-CN: 每次都叫醒一个人
        explain:
          en: People soon ignore a pager that rings without a reason.
          zh-CN: 无故乱响的寻呼器很快就没人理了。
    points: 1

  - id: delay
    task: measure
    kind: number
    question:
      en: >-
        Prometheus scrapes every {{scrapeSeconds}} s and evaluates its rules every 15 s. A rule has `for:
        {{pendingMinutes}}m`, and `group_wait` is 30 s. How many seconds after a fault does the page come, at the
        latest?
      zh-CN: 'Prometheus 每 {{scrapeSeconds}} 秒抓取一次，每 15 秒计算一次规则。规则设有 `for: {{pendingMinutes}}m`，`group_wait` 为 30 秒。故障发生后，告警最迟多少秒到达？'
    answer: scrapeSeconds + 15 + 60 * pendingMinutes + 30
    explain:
      en: 'The four waits follow one another: next scrape, next evaluation, `for`, `group_wait`.'
      zh-CN: 四段等待依次发生：下一次抓取、下一次计算、`for`、`group_wait`。
    misconceptions:
      - answer: 60 * pendingMinutes
        explain:
          en: '`for` begins only when a rule has seen the fault, and Alertmanager waits after it.'
          zh-CN: 规则看到故障之后 `for` 才开始计时，之后 Alertmanager 还要再等。
    points: 1

  - id: no-data
    task: quorum
    kind: choice
    question:
      en: Corosync is stopped on all three. How does a rule `ha_cluster_corosync_quorate == 0` behave?
      zh-CN: 三个节点的 Corosync 都停了。规则 `ha_cluster_corosync_quorate == 0` 会怎样？
    choices:
      - text:
          en: It stays quiet
          zh-CN: 保持沉默
        correct: true
        explain:
          en: The metric is gone, and a comparison with nothing gives nothing.
          zh-CN: 指标消失了，拿空结果去比较，得到的还是空。
      - text:
          en: It fires three times
          zh-CN: 触发三次
        explain:
          en: A missing metric is not 0.
          zh-CN: 缺失的指标不等于 0。
      - text:
          en: Prometheus reports the rule as broken
          zh-CN: Prometheus 报告规则有错
        explain:
          en: An empty result is what every quiet rule has.
          zh-CN: 每条没触发的规则，结果都是空的。
    points: 1

  - id: notifications
    task: queues
    kind: choice
    question:
      en: >-
        Keystone writes to `notifications.info`, and nothing in your cloud reads it. One day your rule pages for it.
        Which repair is right?
      zh-CN: Keystone 往 `notifications.info` 写通知，而你的云里没有谁读取它。有一天规则为此告警。哪种修复是对的？
    choices:
      - text:
          en: Leave this queue out of the rule
          zh-CN: 把这个队列从规则里排除
        explain:
          en: Then the next page is the disk alarm, which stops every service.
          zh-CN: 那么下一次就是磁盘告警，所有服务都会停下。
      - text:
          en: Give it a consumer, or switch notifications off
          zh-CN: 给它配上消费者，或者关闭通知
        correct: true
        explain:
          en: 'The page is right: this queue would fill the disk. A limit on its length is a good second guard.'
          zh-CN: 告警没有错：这个队列终将写满磁盘。再给它设个长度上限更保险。
      - text:
          en: Restart the brokers
          zh-CN: 重启 broker
        explain:
          en: A quorum queue keeps its messages.
          zh-CN: 仲裁队列会保留消息。
    points: 1

  - id: two-enough
    task: watcher
    kind: choice
    question:
      en: Galera needs three nodes. Why are two monitors enough?
      zh-CN: Galera 需要三个节点。为什么监控两份就够了？
    choices:
      - text:
          en: The pager is the third vote
          zh-CN: 寻呼器是第三票
        explain:
          en: Nothing votes here.
          zh-CN: 这里没有投票。
      - text:
          en: Pacemaker fences the one that is wrong
          zh-CN: Pacemaker 会隔离出错的那个
        explain:
          en: Monitors stay outside Pacemaker, which would stop them when quorum is lost.
          zh-CN: 监控不归 Pacemaker 管，否则票数不足时它们会被停掉。
      - text:
          en: 'They need no majority: at worst, both page'
          zh-CN: 它们不需要多数票：最坏也不过是两边都告警
        correct: true
        explain:
          en: A page twice is a nuisance; two versions of a row are lost data.
          zh-CN: 重复告警只是烦人，同一行有两个版本却意味着丢数据。
    points: 1

  - id: too-wide
    task: planned
    kind: choice
    question:
      en: >-
        An inhibit rule for standby has no `equal: [node]`. controller3 is in standby, and controller2 fails. Does the
        pager ring?
      zh-CN: '针对 standby 的抑制规则没写 `equal: [node]`。controller3 处于 standby，这时 controller2 出了故障。寻呼器会响吗？'
    choices:
      - text:
          en: 'No: the standby mutes every alert'
          zh-CN: 不会：standby 抑制了所有告警
        correct: true
        explain:
          en: And that just when the cluster has no reserve. Mute only what you work on.
          zh-CN: 而这时集群恰好没有任何余量。只抑制你正在维护的部分。
      - text:
          en: 'Yes: Alertmanager compares the nodes by itself'
          zh-CN: 会：Alertmanager 会自动比较节点
        explain:
          en: To Alertmanager, `node` is a label like any other.
          zh-CN: 对 Alertmanager 来说，`node` 只是一个普通的标签。
      - text:
          en: Yes, after `repeat_interval`
          zh-CN: 会，在 `repeat_interval` 之后
        explain:
          en: An inhibited alert is not sent while its inhibitor fires.
          zh-CN: 只要抑制源还在触发，被抑制的告警就不会发出。
    points: 1

mistakes:
  - { name: wrong-path, on: [controller1, controller2], fails: [heartbeat], diagnosis: pager.refused }
  - { name: no-alertmanager, on: [controller1, controller2], fails: [heartbeat], diagnosis: prometheus.no-alertmanager }
  - name: old-metric
    on: [controller1, controller2]
    fails: [can-fire]
    diagnosis: prometheus.unknown-metric
    dependsOnRelease: true
  - { name: broken-rule, on: [controller1], fails: [can-fire], diagnosis: prometheus.invalid-file, dependsOnRelease: true }
  - { name: exporter-stopped, on: [controller3], fails: [can-fire], diagnosis: prometheus.target-down }
  - { name: never-resolved, on: [controller1, controller2], fails: [can-fire], diagnosis: prometheus.never-resolves }
  - { name: half-an-hour, on: [controller1, controller2], fails: [quorum] }
  - { name: process-only, on: [controller1, controller2], fails: [non-primary] }
  - { name: known-queues, on: [controller1, controller2], fails: [unread] }
  - { name: own-broker, on: [controller1, controller2], fails: [alarm] }
  - { name: names-only, on: [controller1, controller2, controller3], fails: [keys] }
  - { name: one-inhibits, on: [controller2], fails: [planned] }
  - { name: always-rings, on: [controller1, controller2], fails: [silence] }
  - { name: one-monitor, on: [controller2], fails: [watcher], undo: false }

routes:
  - name: nagios-plugins
    title:
      en: Plug-ins of Nagios and curl on every controller, without Prometheus
      zh-CN: 不用 Prometheus，在每个控制节点上用 Nagios 插件和 curl
