# yaml-language-server: $schema=../../docs/schemas/lab.json
id: grow
title:
  en: 'Grow: from one controller to three, under Pacemaker'
  zh-CN: 扩容：从一个控制节点到三个，再交给 Pacemaker
summary:
  en: >-
    Grow a single controller to three while a client is at work. Then let Pacemaker run Galera and RabbitMQ, and bring
    them back after a full stop.
  zh-CN: 在客户端持续工作的同时，把单个控制节点扩容到三个。然后让 Pacemaker 运行 Galera 和 RabbitMQ，并在全部停止之后自动恢复它们。
minutes: 100
standalone: true
needsExperiments: true
points: 31
# The only defect is the same for every learner: it builds the single controller.
defects:
  seed: grow
  groups: [[single-controller]]

tasks:
  - id: database
    title:
      en: Grow the database
      zh-CN: 扩容数据库
    hints:
      - en: The only database is also the only donor. It has to serve the client while it sends its data.
        zh-CN: 唯一的数据库也是唯一的捐赠者。它在发送数据的同时，还必须为客户端提供服务。
      - en: Read `/usr/local/bin/clustercheck`. If a database does not join, read `journalctl -u mariadb` on it and on the donor.
        zh-CN: 阅读 `/usr/local/bin/clustercheck`。如果数据库没能加入，请在该节点和捐赠者上阅读 `journalctl -u mariadb`。
      - en: Let the health check accept a donor, choose `mariabackup`, and list all three members in each file.
        zh-CN: 让健康检查接受捐赠者，选用 `mariabackup`，并在每个文件里列出全部三个成员。
  - id: broker
    title:
      en: Grow the broker
      zh-CN: 扩容 broker
    hints:
      - en: The broker that joins loses its data. And a queue has its own list of members.
        zh-CN: 执行加入操作的 broker 会丢掉自己的数据。另外，队列有自己的成员列表。
      - en: Compare `rabbitmqctl cluster_status` with `rabbitmq-queues quorum_status orders`, and read `rabbitmq-queues help`.
        zh-CN: 对比 `rabbitmqctl cluster_status` 和 `rabbitmq-queues quorum_status orders`，并阅读 `rabbitmq-queues help`。
      - en: The new brokers join `rabbit@controller1`. Then `rabbitmq-queues grow` adds each of them to the queues.
        zh-CN: 让新的 broker 加入 `rabbit@controller1`，再用 `rabbitmq-queues grow` 把它们逐个加入队列。
  - id: address
    title:
      en: Let the VIP move
      zh-CN: 让虚拟 IP 能够漂移
    hints:
      - en: As soon as Corosync knows three nodes, controller1 alone has no quorum.
        zh-CN: Corosync 一旦知道有三个节点，单独的 controller1 就达不到法定票数了。
      - en: '`corosync-quorumtool -s` shows the votes, and `crm configure show` the properties of the cluster.'
        zh-CN: '`corosync-quorumtool -s` 显示票数，`crm configure show` 显示集群属性。'
      - en: Copy HAProxy's file first. Add the nodes in maintenance mode, switch fencing on, and end that mode.
        zh-CN: 先复制 HAProxy 的配置文件。在维护模式下添加节点，开启隔离，再退出维护模式。
  - id: close
    title:
      en: Close the change, and test it
      zh-CN: 结束变更并验证
    hints:
      - en: The client has counted every failed request since the lab began.
        zh-CN: 从实验开始起，客户端记录了每一个失败的请求。
      - en: '`grep failed /var/lib/orders/log` on controller1 shows when requests have failed, and why.'
        zh-CN: 在 controller1 上运行 `grep failed /var/lib/orders/log`，可以看到请求失败的时间和原因。
      - en: Run `orders close`. An outage cannot be undone, so after a long one, restore a snapshot and repeat the step.
        zh-CN: 运行 `orders close`。已经发生的中断无法撤销，所以中断太久的话，请恢复快照，重做那一步。
  - id: galera-agent
    title:
      en: Hand Galera over to Pacemaker
      zh-CN: 把 Galera 交给 Pacemaker
    hints:
      - en: For this agent, a database runs only where the resource is promoted.
        zh-CN: 对这个资源代理来说，只有资源被提升的节点上才运行数据库。
      - en: Read `crm ra info ocf:heartbeat:galera`. `crm_mon -1A` shows roles, attributes and failed actions.
        zh-CN: 阅读 `crm ra info ocf:heartbeat:galera`。`crm_mon -1A` 显示角色、属性和失败的操作。
      - en: Make a promotable clone with three promoted instances, map each node to its address, and disable the unit.
        zh-CN: 创建可提升克隆并提升三个实例，把每个节点映射到它的地址，再禁用单元。
  - id: broker-clone
    title:
      en: Hand RabbitMQ over to Pacemaker
      zh-CN: 把 RabbitMQ 交给 Pacemaker
    hints:
      - en: RabbitMQ finds its cluster by itself. Pacemaker only has to start and watch it.
        zh-CN: RabbitMQ 自己能找到集群，Pacemaker 只需要启动并监视它。
      - en: '`crm configure show haproxy haproxy-clone` shows a resource of the same kind.'
        zh-CN: '`crm configure show haproxy haproxy-clone` 显示了一个同类的资源。'
      - en: Clone a resource `systemd:rabbitmq-server` that has a monitor, and disable the unit on each controller.
        zh-CN: 克隆一个带监视操作的 `systemd:rabbitmq-server` 资源，并在每个控制节点上禁用该单元。
  - id: full-stop
    title:
      en: Stop everything, and start again
      zh-CN: 全部停止，再重新启动
    hints:
      - en: The agent bootstraps only when it knows which node has the newest data.
        zh-CN: 资源代理只有知道哪个节点的数据最新，才会引导集群。
      - en: Read `crm_mon -1A`, the lines with `galera(` in `/var/log/pacemaker/pacemaker.log`, and `/var/log/mysql/error.log`.
        zh-CN: 阅读 `crm_mon -1A`、`/var/log/pacemaker/pacemaker.log` 里含 `galera(` 的行，以及 `/var/log/mysql/error.log`。
      - en: Each address in the resource's `wsrep_cluster_address` must belong to a node that is online, and be in the map.
        zh-CN: 资源的 `wsrep_cluster_address` 里的每个地址，都必须属于一个在线的节点，并且出现在映射里。

live:
  - { title: { en: Orders, zh-CN: 订单 }, run: { file: scripts/client-state.sh } }

routes:
  - name: planned-stop
    title:
      en: A paused health check, another quorum policy while nodes join, and a planned stop for the handover
      zh-CN: 暂停健康检查，节点加入期间改用另一种法定票数策略，并通过计划内停机完成移交
