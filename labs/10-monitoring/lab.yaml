# yaml-language-server: $schema=../../docs/schemas/lab.json
id: monitoring
title:
  en: 'Monitoring: nobody watches a screen'
  zh-CN: 监控：没有人会一直盯着屏幕
summary:
  en: >-
    A highly available cluster hides its first failure. Build monitoring that sends a page for that failure, sends no
    pages while the cluster is healthy, and survives the failure of the controller on which it runs.
  zh-CN: 高可用集群会掩盖第一次故障。搭一套监控：出现这种故障时发出通知，集群健康时不发通知，所在的控制节点宕机时也不失效。
minutes: 120
needs: [keystone]
needsExperiments: true
packages: [prometheus, prometheus-alertmanager, prometheus-blackbox-exporter, prometheus-hacluster-exporter, prometheus-mysqld-exporter, prometheus-node-exporter, monitoring-plugins-basic, monitoring-plugins-contrib]
room: { memory: 200, disk: 500 }
points: 27

tasks:
  - id: pager
    title:
      en: Send a test page and a heartbeat
      zh-CN: 发送测试通知和心跳
    hints:
      - en: >-
          Broken monitoring sends no pages, just like the monitoring of a healthy cluster. A heartbeat shows the
          difference, but only if it reaches the pager. Alertmanager sends it with an HTTP request, as you did with your
          test page.
        zh-CN: 监控坏掉时不会发出通知，和集群健康时一样。心跳能区分这两种情况，但前提是它能到达寻呼器。Alertmanager 用 HTTP 请求发送心跳，和你发送测试通知的方式相同。
      - en: >-
          For the gap, look at the first command block of this task. Write out the whole URL, with its port and path,
          because Alertmanager does not know your shell variables. If no heartbeat arrives, check each step: `curl -s
          localhost:9090/api/v1/alerts` (Prometheus), then `curl -s localhost:9093/api/v2/alerts` (Alertmanager), then
          `quorate pager` on the lab host.
        zh-CN: 要填空缺，请看本任务的第一段命令。要写出完整的 URL，包括端口和路径，因为 Alertmanager 不认识你的 shell 变量。如果收不到心跳，就逐步检查：先 `curl -s localhost:9090/api/v1/alerts`（Prometheus），再 `curl -s localhost:9093/api/v2/alerts`（Alertmanager），最后在实验主机上执行 `quorate pager`。
      - en: >-
          A rule with the expression `vector(1)` always fires. Give it the label `severity: heartbeat`, and let
          Alertmanager send the alert every few seconds to a webhook with the URL of the pager.
        zh-CN: '表达式为 `vector(1)` 的规则永远处于触发状态。给它加上标签 `severity: heartbeat`，再让 Alertmanager 每隔几秒把这条告警发往 webhook，地址就是寻呼器的 URL。'

  - id: measure
    title:
      en: Collect metrics without false alerts
      zh-CN: 采集指标，避免误报
    hints:
      - en: >-
          Each exporter listens on its own port, which is not the port of the system that it queries. A rule fires for
          every line that its expression returns, so the comparison has to be false while an exporter answers, and true
          when it does not.
        zh-CN: 每个 exporter 都监听自己的端口，而不是它所查询的系统的端口。表达式每返回一行，规则就触发一次，所以比较条件在 exporter 有应答时必须不成立，没有应答时必须成立。
      - en: >-
          `ss -ltnp | grep prometheus` shows the ports of the exporters, with shortened process names. `promtool query
          instant http://localhost:9090 up` prints one line for each exporter, with the value that your rule compares.
          Test your expression with the same command: while all exporters answer, it must return no line.
        zh-CN: '`ss -ltnp | grep prometheus` 显示各个 exporter 的端口，其中的进程名是截短的。`promtool query instant http://localhost:9090 up` 为每个 exporter 显示一行，行里的值就是规则要比较的值。可以用同一条命令测试你的表达式：所有 exporter 都有应答时，它不应返回任何行。'
      - en: >-
          Install the exporters on all three controllers, enable `rabbitmq_prometheus`, and list the exporters under
          `scrape_configs`. Set a waiting time with `for` in each rule, so that a single failed scrape does not cause a
          page.
        zh-CN: 在三个控制节点上安装各个 exporter，启用 `rabbitmq_prometheus`，并把这些 exporter 列在 `scrape_configs` 下。给每条规则加上 `for`，偶尔一次抓取失败就不会触发通知。

  - id: quorum
    title:
      en: Page when quorum is lost
      zh-CN: 票数不足时发出通知
    hints:
      - en: >-
          Where Corosync is stopped, the exporter does not report the metric at all. So the rule cannot wait for a value
          that means "no quorum". It has to notice that no controller reports the healthy value.
        zh-CN: Corosync 停止后，该节点的 exporter 根本不报告这个指标。所以规则不能等待表示“票数不足”的值，而要发现没有任何控制节点报告正常的值。
      - en: >-
          Build the expression in two steps, and test each with `promtool query instant http://localhost:9090
          'EXPRESSION'`. First write a comparison that returns one line for each controller that has quorum. Then apply
          the function that the lesson names. In a healthy cluster, the whole expression must return no line.
        zh-CN: 分两步写出表达式，每一步都用 `promtool query instant http://localhost:9090 'EXPRESSION'` 测试。先写一个比较，让每个达到法定票数的控制节点返回一行；再对它使用讲义提到的函数。集群健康时，整个表达式不应返回任何行。
      - en: >-
          Select the lines in which `ha_cluster_corosync_quorate` is 1, and use `absent` to fire when there are none.
          The name or the summary of the alert has to contain "quorum".
        zh-CN: 选出 `ha_cluster_corosync_quorate` 为 1 的行，再用 `absent` 让规则在没有这样的行时触发。告警的名称或摘要里要有 quorum。

  - id: database
    title:
      en: Page when a database is running but unusable
      zh-CN: 端口开着、数据库却不可用时发出通知
    hints:
      - en: >-
          A node outside the primary component keeps running, listens on its port and accepts logins. Only its Galera
          status shows the fault. That metric is still reported during the fault, so a comparison is enough. The rule
          has to fire even if only one node is affected.
        zh-CN: 脱离主组件的节点照样运行、监听端口、允许登录，只有它的 Galera 状态能反映故障。故障期间这个指标仍然存在，所以做一次比较就够了。即使只有一个节点出故障，规则也必须触发。
      - en: >-
          The exporter turns the status `Primary` into a number. Run `curl -s controller3:9104/metrics | grep
          wsrep_cluster` while the node is healthy, and compare the result with the output of the test in the lesson.
          The rule `DatabaseDown` shows the form of the expression.
        zh-CN: exporter 会把状态 `Primary` 转换成数字。在节点健康时执行 `curl -s controller3:9104/metrics | grep wsrep_cluster`，再与讲义中那次测试的输出比较。表达式的写法可以参照规则 `DatabaseDown`。
      - en: >-
          Send a page when `mysql_global_status_wsrep_cluster_status` is 0 on any controller. Keep the rule `mysql_up ==
          0` as well, because a stopped server reports no status.
        zh-CN: 任一控制节点的 `mysql_global_status_wsrep_cluster_status` 为 0 时都要发出通知。同时保留规则 `mysql_up == 0`，因为停掉的服务器不报告状态。

  - id: queues
    title:
      en: Page when a queue is not read or a broker raises an alarm
      zh-CN: 为队列积压和资源告警发出通知
    hints:
      - en: >-
          A queue can be long just because its consumers are busy, so the rule also needs the number of clients that
          read the queue. The operator `and` keeps a line of its left side only if its right side has a line with the
          same labels. So both conditions have to be grouped in the same way.
        zh-CN: 队列很长也可能只是因为消费者繁忙，所以规则还需要知道有多少客户端在读取这个队列。只有另一侧存在标签相同的行时，`and` 才会保留一行，所以两个条件必须按同样的方式分组。
      - en: >-
          `curl -s controller1:15692/metrics/per-object | grep 'HELP rabbitmq_queue_c'` describes the metrics that you
          can choose from. Choose the metric that counts the clients of a queue. Then copy the first condition, and
          change its metric and its comparison. The alarms are only in `/metrics`.
        zh-CN: '`curl -s controller1:15692/metrics/per-object | grep ''HELP rabbitmq_queue_c''` 会显示几个候选指标的说明，请选表示个数的那个。然后照抄第一个条件，改掉其中的指标和比较。资源告警只在 `/metrics` 里。'
      - en: >-
          Write one rule that fires for each queue with more than 200 ready messages and no consumer. Write another rule
          that fires when a metric `rabbitmq_alarms_…` is 1 on any broker.
        zh-CN: 写一条规则，对就绪消息超过 200 条且没有消费者的每个队列触发。再写一条规则，在任一 broker 的 `rabbitmq_alarms_…` 指标为 1 时触发。

  - id: keys
    title:
      en: Page when the keys differ
      zh-CN: 密钥不一致时发出通知
    hints:
      - en: >-
          A single controller cannot see this fault, so each one publishes a hash of its keys, and Prometheus compares
          the hashes. No particular value is right or wrong. What is true of the smallest and the largest of three
          numbers when all three are the same?
        zh-CN: 单个控制节点看不出这个故障，所以每个节点都发布自己密钥的哈希，由 Prometheus 来比较。具体的值没有对错之分。三个数完全相同时，其中的最小值和最大值是什么关系？
      - en: >-
          The node exporter publishes every `*.prom` file in `/var/lib/prometheus/node-exporter`. `curl -s
          localhost:9100/metrics | grep keystone` shows the name of your metric. A comparison can have a function on
          each side. While the keys are the same, your expression must return no line.
        zh-CN: node exporter 会发布 `/var/lib/prometheus/node-exporter` 里的所有 `*.prom` 文件。`curl -s localhost:9100/metrics | grep keystone` 会显示你的指标的名称。比较运算的两侧都可以是函数。密钥一致时，你的表达式不应返回任何行。
      - en: >-
          Every few seconds, write the first digits of a hash of all keys to a `*.prom` file. Send a page when the `min`
          of this metric differs from its `max`.
        zh-CN: 每隔几秒把全部密钥的哈希的前几位写入一个 `*.prom` 文件。这个指标的 `min` 不等于 `max` 时发出通知。

  - id: users
    title:
      en: Page when users cannot log in
      zh-CN: 用户无法登录时发出通知
    hints:
      - en: >-
          Every exporter can be healthy while no user can log in. Which address do users send their login to, and which
          status code does Keystone return when it has created a token?
        zh-CN: 即使所有 exporter 都正常，用户也可能无法登录。用户把登录请求发往哪个地址？Keystone 创建令牌后返回哪个状态码？
      - en: >-
          After `. /root/openrc`, `openstack --debug token issue 2>&1 | grep POST` shows the address and the status
          code. If `probe_success` stays 0, `curl -s localhost:9115` lists the recent probes with their logs.
        zh-CN: 先执行 `. /root/openrc`，再用 `openstack --debug token issue 2>&1 | grep POST` 查看地址和状态码。如果 `probe_success` 一直是 0，`curl -s localhost:9115` 会列出最近的探测及其日志。
      - en: Let the blackbox exporter log in at the VIP, and send a page when no probe succeeds.
        zh-CN: 让 blackbox exporter 在虚拟 IP 上登录，没有任何探测成功时发出通知。

  - id: reserve
    title:
      en: Page when redundancy is lost
      zh-CN: 失去冗余时发出通知
    hints:
      - en: >-
          The cluster keeps its quorum when one link fails or one Corosync stops, so each of these faults needs its own
          rule. For the first gap, compare the output of `corosync-cfgtool -s` during the test with its output now.
          Choose a word that appears only for a broken link.
        zh-CN: 一条链路中断或一个 Corosync 停止时，集群仍然达到法定票数，所以这两种故障各需要一条规则。要填第一处空缺，请比较 `corosync-cfgtool -s` 在测试期间和现在的输出，选一个只在链路中断时才出现的词。
      - en: >-
          For the second gap, `curl -s localhost:9664/metrics | grep scrape_success` prints one line for each system
          that the exporter queries. Select a line by its label, as in `metric{label="value"}`. You see the value of a
          successful query there; the rule has to fire for the other value.
        zh-CN: 要填第二处空缺，可以用 `curl -s localhost:9664/metrics | grep scrape_success`：exporter 查询的每个系统各占一行。按标签选出其中一行，写法是 `metric{label="value"}`。你现在看到的是查询成功时的值，规则要在出现另一个值时触发。
      - en: >-
          Send a page when the exporter cannot query Corosync, and when exactly one link to another controller is
          disconnected.
        zh-CN: exporter 无法查询 Corosync 时，以及到另一个控制节点的链路恰好断开一条时，都要发出通知。

  - id: watcher
    title:
      en: Run a second copy of the monitoring
      zh-CN: 再运行一份监控
    hints:
      - en: >-
          If controller1 loses power, controller2 has to send the page by itself, so it needs the same configuration and
          all rule files. The controllers can reach each other over SSH. Choose a command that copies a whole folder and
          keeps owners and modes.
        zh-CN: controller1 断电时，controller2 必须独自发出通知，所以它需要同样的配置和全部规则文件。控制节点之间可以通过 SSH 互相访问。请选一条能复制整个目录并保留属主和权限的命令。
      - en: >-
          In `rsync --help`, look for the option that copies subfolders and keeps owners and modes. A slash at the end
          of the source means "the content of this folder". Afterwards, compare `ls -lR /etc/prometheus` on both
          controllers. `curl -s localhost:9093/api/v2/status | jq .cluster` lists the Alertmanagers that are connected
          to each other, and `quorate pager` shows which controller sent the last heartbeat.
        zh-CN: 在 `rsync --help` 里找到既复制子目录、又保留属主和权限的选项。源路径末尾的斜杠表示“这个目录的内容”。复制之后，比较两个控制节点上 `ls -lR /etc/prometheus` 的输出。`curl -s localhost:9093/api/v2/status | jq .cluster` 列出已经互相连接的 Alertmanager，`quorate pager` 显示最近的心跳来自哪个控制节点。
      - en: >-
          Run Prometheus and Alertmanager with the same configuration on controller2, without Pacemaker and without the
          VIP. The page has to name the controller that has failed.
        zh-CN: 在 controller2 上用同样的配置运行 Prometheus 和 Alertmanager，不经 Pacemaker，也不用虚拟 IP。通知里要写明是哪个控制节点宕机了。

  - id: planned
    title:
      en: Suppress pages during planned work
      zh-CN: 计划维护期间抑制通知
    hints:
      - en: >-
          Only an alert can inhibit other alerts. So you need two parts: a rule in Prometheus that fires during standby
          but causes no page, and an inhibit rule in Alertmanager. Decide which label shows that two alerts are about
          the same controller, and which alert must never be suppressed.
        zh-CN: 只有告警才能抑制其他告警。所以你需要两部分：Prometheus 里一条在 standby 期间触发、但不发出通知的规则，以及 Alertmanager 里的一条抑制规则。想清楚：哪个标签表明两条告警说的是同一个控制节点？哪条告警绝不能被抑制？
      - en: >-
          Put a controller in standby, and query `ha_cluster_pacemaker_nodes{status="standby"}`. Compare the labels
          `node` and `exported_node`. Your expression has to return exactly one line, with that controller in `node`,
          and no line after you end the standby. The names of your alerts are in `/etc/prometheus/rules`. Change and
          reload both copies of the monitoring, because either one can send a page.
        zh-CN: 把一个控制节点设为 standby，再查询 `ha_cluster_pacemaker_nodes{status="standby"}`，比较 `node` 和 `exported_node` 两个标签。你的表达式应当恰好返回一行，其中 `node` 就是这个控制节点；取消 standby 之后则不返回任何行。各条告警的名称在 `/etc/prometheus/rules` 里。两份监控都要修改并重新加载，因为任何一份都能发出通知。
      - en: >-
          Let an alert with `severity: none` fire for a controller in standby. Let it inhibit all alerts with the same
          `node`, except the alert for a broker alarm. Do this in both copies of the monitoring.
        zh-CN: '为处于 standby 的控制节点触发一条带 `severity: none` 的告警，让它抑制 `node` 相同的所有告警，但 broker 的资源告警除外。两份监控都要改。'

checks:
  - id: heartbeat
    task: pager
    title:
      en: The pager has received a heartbeat in the last 30 s
      zh-CN: 寻呼器在最近 30 秒内收到过心跳
    why:
      en: The heartbeat shows that the whole path from a rule to the pager works, before a real failure depends on it.
      zh-CN: 心跳能在真正出故障之前，证明从规则到寻呼器的整条路径是通的。
    tier: service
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
      zh-CN: 这项检查不计分。有些错误，演练要等一分钟通知才能发现，这项检查立刻就能发现。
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
    tier: behaviour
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
      en: A page arrives when a controller that runs the monitoring is switched off
      zh-CN: 监控所在的控制节点被关掉时，仍能收到通知
    why:
      en: If the monitoring runs on only one machine, it cannot report the failure of that machine.
      zh-CN: 只跑在一台机器上的监控，恰恰报不出这台机器的故障。
    tier: behaviour
    needs: [heartbeat]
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
        on: { others: words }
        run: hostname
        keep: witness
      - says:
          en: The controller that runs the monitoring is up
          zh-CN: 监控所在的节点在运行
        on: { kept: words }
        run: 'true'
        undo: |
          for url in 9200/ 5000/v3 8778/; do curl -sSf -m 5 -o /dev/null "http://$(hostname):$url" || exit 1; done
          systemctl is-active haproxy && systemctl is-active rabbitmq-server
      - says:
          en: The configured fencing action is recorded
          zh-CN: 记下隔离动作的设置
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

quiz:
  - id: heartbeat-use
    task: pager
    kind: choice
    question:
      en: >-
        A service outside the cloud sends a page when it has received no heartbeat for one minute. Your only Prometheus
        crashes at 03:00, and Alertmanager keeps running. When does the page arrive, at the latest?
      zh-CN: 云之外的一个服务只要一分钟收不到心跳，就会发出通知。你唯一的 Prometheus 在 03:00 崩溃，Alertmanager 仍在运行。通知最迟什么时候到达？
    choices:
      - text:
          en: At about 03:01
          zh-CN: 03:01 左右
        explain:
          en: >-
            The heartbeats do not stop at 03:00. Alertmanager repeats the alert for as long as it treats the alert as
            valid.
          zh-CN: 心跳不会在 03:00 停止。只要 Alertmanager 认为这条告警仍然有效，就会继续重发。
      - text:
          en: At about 03:05
          zh-CN: 03:05 左右
        correct: true
        explain:
          en: >-
            Alertmanager repeats the heartbeat for up to four minutes, and then the service waits one more minute. Such
            a service is called a dead man's switch. It also reports the loss of the whole site.
          zh-CN: Alertmanager 最多还会重发四分钟心跳，之后这个服务再等一分钟。这种服务称为 dead man's switch，整个机房失效时它也能发出通知。
      - text:
          en: Never, because no rule can fire without Prometheus
          zh-CN: 永远不会到达，因为没有 Prometheus，规则就无法触发
        explain:
          en: This page needs no rule in Prometheus. The outside service sends it because the heartbeats have stopped.
          zh-CN: 这条通知不需要 Prometheus 的规则。它是外部服务因为心跳中断而发出的。
    points: 1

  - id: delay
    task: measure
    kind: number
    question:
      en: >-
        Prometheus scrapes every {{scrapeSeconds}} s and evaluates its rules every 15 s. A rule has `for:
        {{pendingMinutes}}m`, and `group_wait` is 30 s. How many seconds after a fault does the page come, at the
        latest?
      zh-CN: 'Prometheus 每 {{scrapeSeconds}} 秒抓取一次，每 15 秒计算一次规则。规则设有 `for: {{pendingMinutes}}m`，`group_wait` 为 30 秒。故障发生后，通知最迟多少秒到达？'
    answer: scrapeSeconds + 15 + 60 * pendingMinutes + 30
    explain:
      en: >-
        Four delays add up: the time until the next scrape, the time until the next evaluation, `for`, and `group_wait`.
      zh-CN: 四段等待依次发生：下一次抓取、下一次计算、`for`、`group_wait`。
    misconceptions:
      - answer: 60 * pendingMinutes
        explain:
          en: >-
            The time in `for` starts only when the rule first detects the fault. After that time, Alertmanager also
            waits for `group_wait`.
          zh-CN: 规则首次发现故障时，`for` 才开始计时；之后 Alertmanager 还要再等 `group_wait`。
    points: 1

  - id: no-data
    task: quorum
    kind: choice
    question:
      en: >-
        MariaDB's exporter sets `mysql_up` to 0 when it cannot reach its database. controller3 loses power, so both its
        database and its exporter stop. How does the rule `mysql_up == 0` behave?
      zh-CN: MariaDB 的 exporter 连不上数据库时，会把 `mysql_up` 置为 0。controller3 断电，它的数据库和 exporter 都停了。规则 `mysql_up == 0` 会怎样？
    choices:
      - text:
          en: It does not fire
          zh-CN: 不会触发
        correct: true
        explain:
          en: >-
            The metric of controller3 is missing, so the comparison returns no line. The rule on `up` reports this
            failure, because Prometheus itself creates that metric.
          zh-CN: controller3 的这个指标不存在了，所以比较不返回任何行。这个故障由针对 `up` 的规则报告，因为 `up` 是 Prometheus 自己生成的。
      - text:
          en: It fires for controller3
          zh-CN: 针对 controller3 触发
        explain:
          en: Only a running exporter can report the value 0. A missing metric is not 0.
          zh-CN: 只有正在运行的 exporter 才能报告 0。缺失的指标不等于 0。
      - text:
          en: Prometheus reports the rule as broken
          zh-CN: Prometheus 报告规则有错
        explain:
          en: An empty result is not an error. Every rule that is not firing or pending has an empty result.
          zh-CN: 结果为空不是错误。既没有触发、也不处于 pending 状态的规则，结果都是空的。
    points: 1

  - id: notifications
    task: queues
    kind: choice
    question:
      en: >-
        Keystone writes to the queue `notifications.info`, and nothing in your cloud reads it. One day your rule sends a
        page for this queue. Which repair is right?
      zh-CN: Keystone 往队列 `notifications.info` 里写消息，而你的云里没有谁读取它。有一天你的规则为这个队列发出了通知。哪种修复是对的？
    choices:
      - text:
          en: Leave this queue out of the rule
          zh-CN: 把这个队列从规则里排除
        explain:
          en: The queue then keeps growing until the broker raises its disk alarm, which stops every service.
          zh-CN: 那么队列会继续增长，直到 broker 发出磁盘资源告警，所有服务都会停下。
      - text:
          en: Give the queue a consumer, or switch off Keystone's notifications
          zh-CN: 给队列配上消费者，或者关闭 Keystone 的事件通知
        correct: true
        explain:
          en: >-
            The page is correct: this queue would fill the disk. A limit on the length of the queue is a good additional
            protection.
          zh-CN: 这不是误报：这个队列终将写满磁盘。再给队列设个长度上限更保险。
      - text:
          en: Restart the brokers
          zh-CN: 重启 broker
        explain:
          en: A quorum queue keeps its messages when the brokers restart.
          zh-CN: broker 重启后，仲裁队列里的消息仍然在。
    points: 1

  - id: two-enough
    task: watcher
    kind: choice
    question:
      en: >-
        A colleague wants to run the monitoring on all three controllers, and to let a copy send pages only while it is
        part of a majority, as in Galera. What would be the result?
      zh-CN: 一位同事想在三个控制节点上都运行监控，并且像 Galera 那样，只允许属于多数派的监控发出通知。结果会怎样？
    choices:
      - text:
          en: Pages would arrive as long as any one copy is running
          zh-CN: 只要还有一份监控在运行，就能收到通知
        explain:
          en: That is true only without the majority rule. One copy of three is not a majority.
          zh-CN: 不要求多数派时才是这样。三份中的一份不构成多数派。
      - text:
          en: Pacemaker would fence a copy that sends a wrong page
          zh-CN: Pacemaker 会隔离发出错误通知的那份监控
        explain:
          en: >-
            Pacemaker knows nothing about pages. The monitoring runs outside Pacemaker, because Pacemaker would stop it
            when quorum is lost.
          zh-CN: Pacemaker 对通知一无所知。监控不归 Pacemaker 管，否则票数不足时它会被停掉。
      - text:
          en: No page would arrive if two controllers failed together
          zh-CN: 两个控制节点同时宕机时，收不到任何通知
        correct: true
        explain:
          en: >-
            The remaining copy would have no majority, so it could not report the outage. Galera needs a majority
            because two versions of a row mean lost data. A duplicate page is only annoying.
          zh-CN: 剩下的那份监控不构成多数派，也就无法报告服务中断。Galera 需要多数派，是因为同一行有两个版本就意味着丢数据；重复的通知只是烦人而已。
    points: 1

  - id: too-wide
    task: planned
    kind: choice
    question:
      en: >-
        An inhibit rule for standby has no `equal` list. controller3 is in standby, and the database on controller2
        fails. Does a page arrive?
      zh-CN: 针对 standby 的抑制规则没写 `equal` 列表。controller3 处于 standby，这时 controller2 的数据库出了故障。会收到通知吗？
    choices:
      - text:
          en: 'No: the standby suppresses the alerts of all controllers'
          zh-CN: 不会：standby 抑制了所有控制节点的告警
        correct: true
        explain:
          en: >-
            You miss the failure at a time when the cluster already has less redundancy. Suppress only the alerts of the
            controller that you work on.
          zh-CN: 集群的冗余本来就已减少，你却恰好在这时漏掉了故障。只抑制你正在维护的那个控制节点的告警。
      - text:
          en: 'Yes: Alertmanager compares the nodes by itself'
          zh-CN: 会：Alertmanager 会自动比较节点
        explain:
          en: >-
            The label `node` has no special meaning for Alertmanager. It compares only the labels that the inhibit rule
            names.
          zh-CN: 对 Alertmanager 来说，`node` 只是一个普通的标签。它只比较抑制规则里列出的标签。
      - text:
          en: Yes, after `repeat_interval`
          zh-CN: 会，在 `repeat_interval` 之后
        explain:
          en: An inhibited alert is not sent as long as the alert that inhibits it is firing.
          zh-CN: 只要抑制源还在触发，被抑制的告警就不会发出。
    points: 1

  - id: planned-downtime
    task: planned
    kind: number
    question:
      en: >-
        Your SLA does not count downtime during announced maintenance. You announce maintenance from 02:00 to 03:00, and
        stop the API at 02:00. The work takes longer than planned, and the API is available again at 03:20. A week
        later, a failure stops the API for 5 minutes. How many minutes of downtime does the SLA count in total?
      zh-CN: 你的 SLA 不把事先公告的维护时段计入停机时间。你公告 02:00 到 03:00 进行维护，并在 02:00 停掉了 API。维护比计划的久，API 到 03:20 才恢复。一周后，一次故障又让 API 中断了 5 分钟。按这份 SLA，一共要计入多少分钟的停机？
    answer: 25
    explain:
      en: >-
        The SLA leaves out only the announced hour. It counts the 20 minutes after 03:00 and the 5 minutes of the
        failure. The API was unavailable for 85 minutes, so users can have much more downtime than an SLA counts.
      zh-CN: SLA 只排除公告过的那一小时。03:00 之后的 20 分钟和故障的 5 分钟都要计入。API 实际中断了 85 分钟，可见用户经历的停机可能比 SLA 计入的多得多。
    misconceptions:
      - answer: 85
        explain:
          en: That is the whole time in which the API was unavailable. This SLA does not count the announced hour.
          zh-CN: 那是 API 中断的全部时间。这份 SLA 不计入公告过的那一小时。
      - answer: 5
        explain:
          en: You announced maintenance only until 03:00. The downtime after 03:00 was not planned, so it counts too.
          zh-CN: 你公告的维护只到 03:00。此后的停机不在计划之内，所以也要计入。
      - answer: 20
        explain:
          en: You counted only the time after 03:00. The failure a week later was not planned, so it counts too.
          zh-CN: 你只算了 03:00 之后的时间。一周后的故障不在计划之内，所以也要计入。
    points: 0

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

routes:
  - name: nagios-plugins
    title:
      en: Nagios plug-ins and curl on every controller, without Prometheus
      zh-CN: 不用 Prometheus，在每个控制节点上用 Nagios 插件和 curl
