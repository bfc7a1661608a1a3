# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: two-members
  task: database
  kind: choice
  question:
    en: >-
      controller2 has joined Galera, and controller3 has not yet. You find a mistake in the file of controller2, and run
      `systemctl stop mariadb` there. What happens to the client?
    zh-CN: controller2 已经加入 Galera，controller3 还没有。你发现 controller2 的配置文件有错，于是在该节点上运行 `systemctl stop mariadb`。客户端会怎样？
  choices:
    - text:
        en: Its writes fail, because one of two is no majority
        zh-CN: 写入失败，因为两个中剩一个不构成多数
      explain:
        en: That follows a crash, which controller1 cannot tell from a broken network.
        zh-CN: 崩溃之后才会这样，因为 controller1 分不清是对方崩溃还是网络断开。
    - text:
        en: It goes on, because the cluster has one member again
        zh-CN: 继续工作，因为集群又只有一个成员了
      correct: true
      explain:
        en: A member that stops cleanly says that it leaves, and no longer counts for the majority.
        zh-CN: 正常停止的成员会声明自己退出，之后计算多数时就不再算它。
    - text:
        en: It loses the rows that controller2 had not applied yet
        zh-CN: 丢失 controller2 还没来得及应用的数据行
      explain:
        en: controller1 has committed every acknowledged row itself.
        zh-CN: 每一个已确认的数据行都已经在 controller1 上提交。
  points: 1

- id: old-queue
  task: broker
  kind: number
  question:
    en: >-
      A quorum queue was declared on a single broker. The cluster then grows to {{evenNodes}} brokers, and nobody touches
      the queue. How many copies does each of its messages have?
    zh-CN: 一个仲裁队列是在只有一个 broker 时声明的。之后集群扩容到 {{evenNodes}} 个 broker，没有人动过这个队列。其中的每条消息有几个副本？
  answer: 1
  explain:
    en: By default, a queue keeps its members. The new brokers only pass its messages on to the first one.
    zh-CN: 默认情况下，队列的成员保持不变。新的 broker 只是把消息转发给第一个 broker。
  misconceptions:
    - answer: evenNodes
      explain:
        en: Every broker knows that the queue exists. Only its members store its messages.
        zh-CN: 每个 broker 都知道这个队列存在，但只有队列的成员才保存它的消息。
    - answer: 3
      explain:
        en: A queue that is declared now gets three members. The old one does not.
        zh-CN: 现在新声明的队列会有三个成员，旧队列则不会。
  points: 1

- id: listed-at-once
  task: address
  kind: number
  question:
    en: >-
      A cluster of one node grows to {{evenNodes}} nodes. You list them all in Corosync at once, and reload it. How many of
      the new nodes have to start before the cluster has quorum again?
    zh-CN: 一个单节点集群要扩容到 {{evenNodes}} 个节点。你把它们一次全部写进 Corosync 的列表，并重新加载。至少要启动几个新节点，集群才能重新达到法定票数？
  answer: evenNodes / 2
  explain:
    en: Quorum is half of the listed nodes, plus one. The old node brings one of these votes.
    zh-CN: 法定票数是列出的节点数的一半再加一，其中一票来自原有的节点。
  misconceptions:
    - answer: evenNodes / 2 + 1
      explain:
        en: That is the quorum. The old node votes, too.
        zh-CN: 这是法定票数本身，而原有的节点也有一票。
  points: 1

- id: unpromoted
  task: galera-agent
  kind: choice
  question:
    en: crm_mon shows the resource galera as Unpromoted on controller3. What runs there?
    zh-CN: crm_mon 显示 controller3 上的 galera 资源处于 Unpromoted 状态。该节点上运行着什么？
  choices:
    - text:
        en: A database that only allows reads
        zh-CN: 一个只读的数据库
      explain:
        en: That is so with agents for a primary and its replicas. Galera has no such roles.
        zh-CN: 主从复制的资源代理是这样的，但 Galera 没有这样的角色。
    - text:
        en: A full member, to which HAProxy sends no clients
        zh-CN: 一个完整的成员，只是 HAProxy 不把客户端发给它
      explain:
        en: HAProxy chooses the writer among the promoted instances, and knows nothing about Pacemaker's roles.
        zh-CN: HAProxy 在已提升的实例中选择写节点，它并不知道 Pacemaker 的角色。
    - text:
        en: No database server at all
        zh-CN: 没有任何数据库在运行
      correct: true
      explain:
        en: The start reads the position, so that the nodes can be compared. The promotion starts the server.
        zh-CN: 启动操作读取数据的位置，以便比较各个节点；提升操作才启动服务器。
  points: 1

- id: one-missing
  task: full-stop
  kind: choice
  question:
    en: All three controllers lose power, and only two boot again. Pacemaker has quorum. What does the Galera agent do?
    zh-CN: 三个控制节点全部断电，之后只有两个重新启动。Pacemaker 达到了法定票数。Galera 资源代理会怎么做？
  choices:
    - text:
        en: It bootstraps from the newer of the two
        zh-CN: 从两个节点中数据较新的那个引导
      explain:
        en: The third may have run longer than both. Only a person may decide to give up its writes.
        zh-CN: 第三个节点可能比这两个运行得更久。要不要放弃它上面的写入，只能由人来决定。
    - text:
        en: It waits for the position of the third, and the database stays down
        zh-CN: 等待第三个节点报告位置，数据库保持停止
      correct: true
      explain:
        en: After a crash, no node is marked as safe to bootstrap. Pacemaker's quorum says nothing about who has the newest data.
        zh-CN: 崩溃之后，没有任何节点被标记为可以安全引导。Pacemaker 的法定票数说明不了谁的数据最新。
    - text:
        en: It bootstraps as soon as the third is fenced
        zh-CN: 第三个节点一被隔离就引导
      explain:
        en: Fencing proves that the third writes nothing now. It does not tell what is on its disk.
        zh-CN: 隔离只能证明第三个节点现在不再写入，却说明不了它的磁盘上有什么。
  points: 1
