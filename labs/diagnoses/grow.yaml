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
  message:
    en: >-
      The client has waited too long, and no repair takes that back. Find the step in its log. Then restore a snapshot
      from before that step, or begin again with `quorate reset grow`. The later tasks do not depend on this check.
    zh-CN: 客户端等待得太久了，这是任何修复都挽回不了的。请在它的日志里找出是哪一步，然后恢复那一步之前的快照，或者用 `quorate reset grow` 重新开始。后面的任务不依赖这项检查。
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
