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
minutes: 125
needs: [keystone]
needsExperiments: true
packages: [prometheus, prometheus-alertmanager, prometheus-blackbox-exporter, prometheus-hacluster-exporter, prometheus-mysqld-exporter, prometheus-node-exporter, monitoring-plugins-basic, monitoring-plugins-contrib]
resources: { memory: 200, disk: 500 }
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

routes:
  - name: nagios-plugins
    title:
      en: Nagios plug-ins and curl on every controller, without Prometheus
      zh-CN: 不用 Prometheus，在每个控制节点上用 Nagios 插件和 curl
