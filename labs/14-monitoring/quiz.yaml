# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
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
        en: Never
        zh-CN: 永远不会到达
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
