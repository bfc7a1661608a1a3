# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: grow.one-promoted
  when:
    run(grow.database).output: { includes: does not answer }
    command(crm_resource --list | grep -c promotable).number: { gte: 1 }
    command(cibadmin --query --scope resources | grep -cE '(promoted|master)-max" value="3"').number: 0
  message:
    en: >-
      The clone may not promote three instances. For this agent, an unpromoted instance is a stopped database. Set the
      meta attribute promoted-max of the clone, whose default is 1.
    zh-CN: 这个克隆不允许提升三个实例。对这个资源代理来说，未提升的实例就是停止的数据库。请设置克隆的元属性 promoted-max，它的默认值是 1。
  look: crm configure show type:clone

- code: grow.queue-not-grown
  when: { rabbitmq.incompleteQueues: { includes: orders } }
  message:
    en: >-
      The queue orders has no member on controller2, on controller3, or on both: RabbitMQ does not add new brokers to an
      old queue. List its members, and add each missing one. Do not delete the queue: its messages would be lost.
    zh-CN: 队列 orders 在 controller2 或 controller3 上没有成员：RabbitMQ 不会把新的 broker 加进旧队列。请列出它的成员，把缺少的逐个加上。不要删除队列，否则其中的消息会丢失。
  look: rabbitmq-queues quorum_status orders

- code: grow.old-balancer
  when:
    haproxy.upServers: [controller1]
    haproxy.downServers: []
    file(/var/lib/quorate/defects-grow).exists: true
  rank: 1
  message:
    en: The HAProxy on {{node}} knows only the first database. Each controller has its own file, and reads it at a reload.
    zh-CN: '{{node}} 上的 HAProxy 只知道第一个数据库。每个控制节点都有自己的配置文件，重新加载时才会读取。'
  look: grep server /etc/haproxy/haproxy.cfg

- code: grow.long-outage
  when: { run(grow.outage).number: { gte: 16 } }
  rank: 1
  message:
    en: >-
      The client's outage is above the limit, and no repair takes that back. To pass the lab, restore a snapshot from
      before the outage, or begin again with `quorate reset grow`. The client's log shows which step caused it. The other
      tasks do not depend on this check.
    zh-CN: 客户端的中断时间已经超过上限，任何修复都挽回不了。要通过本实验，请恢复中断之前的快照，或者用 `quorate reset grow` 重新开始。从客户端的日志可以看出是哪一步造成的。其他任务不依赖这项检查。
  look: grep failed /var/lib/orders/log | grep -v ' 0.0 s'

- code: grow.lost-writes
  when: { run(grow.nothing-lost).output: { matches: '[1-9]\d* lost' } }
  message:
    en: >-
      Acknowledged writes are gone. That happens when a queue is deleted or purged, or when the old controller joins a
      new one. Restore a snapshot from before that step, or begin again with `quorate reset grow`.
    zh-CN: 已确认的写入不见了。删除或清空队列，或者让旧的控制节点加入新节点，都会造成这种结果。请恢复那一步之前的快照，或者用 `quorate reset grow` 重新开始。
  look: orders report

- code: grow.two-managers
  when:
    unit(mariadb).enabled: true
    run(grow.galera-managed).lines: [controller1, controller2, controller3]
  message:
    en: >-
      mariadb.service is still enabled on {{node}}. After a boot, systemd would start the database before the agent has
      compared the nodes.
    zh-CN: '{{node}} 上的 mariadb.service 仍然是开机自启的。开机之后，资源代理还没比较各个节点，systemd 就会启动数据库。'
  look: systemctl is-enabled mariadb

- code: grow.broker-failed-start
  when: { pacemaker.failedStarts: { includes: rabbitmq-server } }
  explains: [rabbitmq.runningMembers, run(grow.broker-managed).lines]
  on: anywhere
  rank: -2
  message:
    en: >-
      Pacemaker failed to start RabbitMQ on {{node}}, and does not try again there. Remove the cause, and then run
      `{{pacemaker.cleanupCommand}}`. Pacemaker does not notice a broker that you start by hand.
    zh-CN: >-
      Pacemaker 在 {{node}} 上启动 RabbitMQ 失败了，不会再在那里尝试。请先排除原因，再运行 `{{pacemaker.cleanupCommand}}`。手工启动的 broker，Pacemaker 察觉不到。
  look: crm_mon -1rf; journalctl -u rabbitmq-server -n 40 --no-pager

- code: grow.database-failed-start
  when: { pacemaker.failedStarts: { includes: galera } }
  explains: [run(grow.database).lines, run(grow.galera-managed).lines]
  on: anywhere
  rank: -2
  message:
    en: >-
      Pacemaker failed to start Galera on {{node}}, and does not try again there. Remove the cause, and then run
      `{{pacemaker.cleanupCommand}}`. The start also fails if systemd has started a database beside Pacemaker.
    zh-CN: >-
      Pacemaker 在 {{node}} 上启动 Galera 失败了，不会再在那里尝试。请先排除原因，再运行 `{{pacemaker.cleanupCommand}}`。如果 systemd 绕过 Pacemaker 启动了数据库，启动也会失败。
  look: crm_mon -1rf

- code: grow.no-monitor
  when: { run(grow.broker-managed).output: { includes: has a monitor } }
  rank: 1
  message:
    en: >-
      Pacemaker has no resource for the unit rabbitmq-server with a monitor, so it would not notice that a broker has
      failed. Give the resource an operation `monitor`, as the resource haproxy has.
    zh-CN: Pacemaker 里没有带监视操作的 rabbitmq-server 资源，所以 broker 出了故障它也发现不了。请像 haproxy 资源那样，给这个资源加上 `monitor` 操作。
  look: crm configure show type:primitive

- code: grow.broker-enabled
  when:
    unit(rabbitmq-server).enabled: true
    run(grow.broker-managed).lines: [controller1, controller2, controller3]
  message:
    en: >-
      rabbitmq-server.service is still enabled on {{node}}. After a boot, systemd would start the broker although
      Pacemaker manages it.
    zh-CN: '{{node}} 上的 rabbitmq-server.service 仍然是开机自启的。broker 已经由 Pacemaker 管理，开机后 systemd 却还会启动它。'
  look: systemctl is-enabled rabbitmq-server

- code: grow.donor-setting
  when:
    content(/etc/default/clustercheck).text: { not: { matches: '(?:^|\s)AVAILABLE_WHEN_DONOR=\W?[01]\b' } }
    file(/var/lib/quorate/defects-grow).exists: true
  explains: [run(grow.database).lines, run(grow.outage).number]
  message:
    en: >-
      /etc/default/clustercheck on {{node}} does not set the variable that the health check reads; compare the spelling.
      Correct it before a database joins, or HAProxy closes all connections to the donor.
    zh-CN: >-
      {{node}} 上的 /etc/default/clustercheck 没有设置健康检查要读取的那个变量，请核对拼写。要在数据库加入之前改正，否则 HAProxy 会断开到捐赠者的所有连接。
  look: grep -i AVAIL /etc/default/clustercheck /usr/local/bin/clustercheck
