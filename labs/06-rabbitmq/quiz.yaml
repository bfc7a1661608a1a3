# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: ping
  kind: choice
  question:
    en: >-
      Last night a wrong firewall rule blocked all traffic between controller3 and the other brokers. Clients got
      `Connection refused` from controller3 for hours, but the monitoring reported no fault. Which command should the
      monitoring run on each controller to detect this?
    zh-CN: >-
      昨晚，一条错误的防火墙规则挡住了 controller3 与其他 broker 之间的全部流量。客户端连接 controller3 时连续几个小时得到 `Connection refused`，监控却没有报告任何故障。要发现这种故障，监控应当在每个控制节点上执行哪条命令？
  choices:
    - text:
        en: '`systemctl is-active rabbitmq-server`'
        zh-CN: 看 `systemctl is-active rabbitmq-server`
      explain:
        en: It would have printed `active` all night. systemd watches the Erlang machine, which kept running.
        zh-CN: 它整晚都会输出 `active`。systemd 看的是 Erlang 虚拟机，而虚拟机一直在运行。
    - text:
        en: '`rabbitmq-diagnostics ping`'
        zh-CN: 看 `rabbitmq-diagnostics ping`
      explain:
        en: >-
          It would have succeeded. It tests whether the Erlang machine answers, not whether the broker inside it runs.
        zh-CN: 它会成功。它问的是 Erlang 虚拟机有没有应答，而不是里面有没有 broker。
    - text:
        en: '`rabbitmq-diagnostics check_running`'
        zh-CN: 看 `rabbitmq-diagnostics check_running`
      correct: true
      explain:
        en: >-
          controller3 was in a minority, so it stopped its own application and closed port 5672. Only this command
          tests the application.
        zh-CN: controller3 处于少数派，所以停掉了自己的应用，关闭了 5672 端口。只有这条命令测试的是应用。
    - text:
        en: '`epmd -names`'
        zh-CN: 看 `epmd -names`
      explain:
        en: >-
          It would still have listed `rabbit at port 25672`. epmd knows only the Erlang machines and their ports, not
          the applications inside them.
        zh-CN: 它仍然列出 `rabbit at port 25672`。epmd 只知道 Erlang 虚拟机和它们的端口，不知道里面有什么。
  points: 1

- id: minority
  kind: number
  question:
    en: >-
      Your three brokers have `pause_minority`. controller1 was the first node of the cluster. It leads every queue
      and has most of the clients. Now it loses its links to the other two brokers, which can still reach each other.
      How many of the three serve clients a minute later?
    zh-CN: >-
      你的三个 broker 都设置了 `pause_minority`。controller1 是集群的第一个节点，所有队列的主副本和大多数客户端都在它上面。现在它与另外两个 broker 之间的链路断了，而那两个之间还是通的。一分钟后，三个 broker 中有几个在为客户端提供服务？
  answer: 2
  explain:
    en: >-
      controller2 and controller3 are a majority and keep serving. controller1 sees only itself, so it stops its
      application. It comes back by itself when the links are restored.
    zh-CN: 三个中的两个是多数派，继续工作。controller1 只看得到三个中的一个，也就是它自己，于是停掉应用；重新连上之后，它会自己回来。
  misconceptions:
    - answer: 3
      explain:
        en: >-
          That would happen with `ignore`, the default: both sides keep serving, and afterwards they have different
          data. `autoheal` does the same until the link is back.
        zh-CN: 这是默认的 `ignore` 的结果：两边都继续提供服务，之后数据不再一致。`autoheal` 在链路恢复之前也是这样。
    - answer: 1
      explain:
        en: >-
          It does not matter which broker was the first one, or which leads the most queues. A side keeps serving if
          it has more than half of all *members*.
        zh-CN: 这与谁是第一个 broker、谁的主副本最多都没有关系。哪一边超过全体**成员**的一半，哪一边就继续工作。
    - answer: 0
      explain:
        en: >-
          That would happen if all three links were cut, so that each broker saw only itself. It would also happen in
          a cluster of two after any cut.
        zh-CN: 如果三条链路全断，每个节点都只看得到自己，那就是零；只有两个节点的集群，只要断开也是零。
  points: 1

- id: majority
  kind: number
  question:
    en: >-
      A quorum queue has a member on each of five nodes. At most how many of these nodes can be down at the same time
      while the queue still accepts messages?
    zh-CN: 一个仲裁队列在五个节点上各有一个成员。最多允许几个节点同时失效，它仍能接收消息？
  answer: 2
  explain:
    en: Three of five are a majority.
    zh-CN: 五个中有三个就是多数派。
  misconceptions:
    - answer: 4
      explain:
        en: A single member cannot know whether the others are dead or only unreachable, so it confirms no message.
        zh-CN: 只剩一个成员时，它无从知道其他成员是宕机了，还是只是连不上，所以不会确认任何消息。
    - answer: 3
      explain:
        en: >-
          Then two of five are left, which is not a majority. If two were enough, two separate pairs could both accept
          messages after a partition.
        zh-CN: 那就只剩五个中的两个，不是多数。如果两个就够，分区之后就可能有两组成员各自接收消息。
  points: 1

- id: measured
  kind: number
  question:
    en: >-
      A service declared a quorum queue when the cluster consisted of controller1 and controller2. controller3 joined
      later, and nobody changed the queue. The queue holds 1000 confirmed messages when controller1 fails. How many of
      them can the other two brokers deliver before controller1 is back?
    zh-CN: >-
      某个服务声明仲裁队列时，集群里只有 controller1 和 controller2。controller3 后来才加入，没有人改动过这个队列。controller1 宕机时，队列里有 1000 条确认过的消息。在 controller1 恢复之前，另外两个 broker 能投递其中多少条？
  answer: 0
  explain:
    en: >-
      The queue has two members, and one of two is not a majority. controller2 has a copy of the messages, but the
      queue is unavailable until controller1 is back.
    zh-CN: >-
      这个队列有两个成员，而两个中的一个不是多数。controller2 上虽然有消息的副本，但在 controller1 恢复之前，队列不可用。
  misconceptions:
    - answer: 1000
      explain:
        en: >-
          That would be true with a member on each controller. The two remaining brokers are a majority of the
          cluster, but a queue needs a majority of its own members, and controller3 is not one of them.
        zh-CN: >-
          每个控制节点上都有成员时才是这样。剩下的两个 broker 是集群的多数，但队列需要的是它自己成员的多数，而 controller3 不是它的成员。
  points: 1

- id: unsynchronised
  kind: choice
  question:
    en: >-
      A cloud grew from one controller to three. All its queues are quorum queues. Whenever controller1 reboots, the
      queue `scheduler` is unavailable, and afterwards it still has all its messages. The queues of a service that was
      installed last week keep working. What is the most likely cause?
    zh-CN: >-
      某个云从一个控制节点扩容到了三个，所有队列都是仲裁队列。每当 controller1 重启，队列 `scheduler` 就不可用，之后消息又都还在。上周才安装的一个服务，它的队列却一直正常。最可能的原因是什么？
  choices:
    - text:
        en: The broker confirmed the messages of `scheduler` before it had stored them
        zh-CN: broker 还没有存好 `scheduler` 的消息，就发出了确认
      explain:
        en: >-
          A persistent message in a durable queue is confirmed only when it is stored. These messages were stored,
          since they are still there after the reboot.
        zh-CN: 持久队列里的持久消息，存好之后才会确认。这些消息确实存好了，因为重启之后它们还在。
    - text:
        en: '`scheduler` was declared before the other brokers joined, so its only member is controller1'
        zh-CN: '`scheduler` 是在其他 broker 加入之前声明的，所以它唯一的成员是 controller1'
      correct: true
      explain:
        en: >-
          A single member is a majority by itself, so the queue confirms messages and looks healthy. Members are
          chosen when the queue is declared. Add nodes that joined later with `rabbitmq-queues add_member` or `grow`.
        zh-CN: >-
          只有一个成员时，它自己就是多数，所以队列照样确认消息，看上去也很健康。成员在声明队列时选定；后来加入的节点，要用 `rabbitmq-queues add_member` 或 `grow` 添加。
    - text:
        en: '`scheduler` lacks the policy that a quorum queue needs to be replicated'
        zh-CN: '`scheduler` 缺少仲裁队列复制所需的策略'
      explain:
        en: >-
          Quorum queues need no policy; the queue `copied` in the lesson had none. Policies with `ha-mode` were for
          classic queues, until RabbitMQ 3.13.
        zh-CN: >-
          仲裁队列不需要策略，讲义里的队列 `copied` 就没有。带 `ha-mode` 的策略是给经典队列用的，到 RabbitMQ 3.13 为止。
    - text:
        en: controller1 loses the queue at each reboot, and has to copy it back from the others
        zh-CN: controller1 每次重启都会丢失这个队列，要从其他节点复制回来
      explain:
        en: >-
          If the other two had copies, they would elect a new leader, and the queue would stay available. The messages
          are never lost; they are only unreachable during the reboot.
        zh-CN: 如果另外两个节点有副本，它们会选出新的主副本，队列就会一直可用。消息从未丢失，只是在重启期间取不到。
  points: 1

- id: copies
  kind: number
  question:
    en: >-
      {{cachedTokens}} confirmed notifications wait in a quorum queue with a member on each of your three controllers.
      A fire destroys controller2. How many of them can Telemetry still consume?
    zh-CN: >-
      一个仲裁队列在你的三个控制节点上各有一个成员，里面有 {{cachedTokens}} 条确认过的通知在等待。controller2 烧毁了。Telemetry 还能取到多少条？
  answer: cachedTokens
  explain:
    en: >-
      Every member has the whole queue. The two remaining members are a majority, so the queue is also available at
      once.
    zh-CN: 每个成员都有整个队列。剩下的两个是多数派，所以马上就能用。
  misconceptions:
    - answer: 2 * cachedTokens / 3
      explain:
        en: >-
          That would be true of memcached, where each key is on one of three servers. A queue is not divided among its
          members; each member has a full copy.
        zh-CN: 那是 memcached，一个键只在三台服务器中的一台上。队列不是分散在各个成员上，而是复制的。
    - answer: cachedTokens / 3
      explain:
        en: The messages are not divided among the members. Each member has all of them.
        zh-CN: 成员之间不会分摊消息。每个成员都有全部消息。
    - answer: 0
      explain:
        en: >-
          That would be true of a classic queue on controller2. If a quorum queue loses its leader, it elects a new
          one.
        zh-CN: 那是放在 controller2 上的经典队列。仲裁队列会选出另一个主副本，何况失去的未必就是主副本。
  points: 1

- id: connections
  kind: number
  question:
    en: >-
      A service runs {{apiWorkers}} workers on each of the three controllers. Each worker holds 2 connections to
      RabbitMQ, and they are spread evenly over your three brokers. You restart the broker on controller1, and its
      connections move evenly to the other two brokers. The restart succeeds. How many connections does controller2's
      broker hold ten minutes later?
    zh-CN: >-
      某个服务在三个控制节点上各运行 {{apiWorkers}} 个工作进程。每个工作进程有 2 条到 RabbitMQ 的连接，均匀分布在你的三个 broker 上。controller1 上的 broker 重启后恢复正常，它原有的连接由另外两个 broker 平均接过。十分钟后，controller2 的 broker 有多少条连接？
  answer: 3 * apiWorkers
  explain:
    en: >-
      All three controllers together hold 3 x {{apiWorkers}} x 2 connections, and two brokers share them. Clients do
      not move back by themselves: controller1's broker stays empty until connections break or services restart.
    zh-CN: >-
      三个控制节点一共有 3 x {{apiWorkers}} x 2 条连接，由两个 broker 平分。客户端不会换回去：已有的连接用得好好的，所以在连接断开或服务重启之前，controller1 的 broker 一直空着。
  misconceptions:
    - answer: 2 * apiWorkers
      explain:
        en: >-
          That was its share before the restart. It would have that share again if clients moved back, but as you saw,
          they do not.
        zh-CN: 这是它原来的份额；如果客户端会换回去，也会恢复成这样。但它们不会，你已经看过一个。
    - answer: 6 * apiWorkers
      explain:
        en: >-
          That is the total number of connections. They are divided between the brokers of controller2 and
          controller3.
        zh-CN: 这是连接的总数。这些连接分布在 controller2 和 controller3 的两个 broker 上。
    - answer: apiWorkers
      explain:
        en: Each worker has two connections, and you have to count the workers of all three controllers.
        zh-CN: 每个工作进程有两条连接，而且三个控制节点上的工作进程都要算上。
  points: 1

- id: guide-options
  kind: choice
  question:
    en: >-
      Nova uses a current version of oslo.messaging. Its nova.conf has a `transport_url` that names only controller1.
      To add redundancy, a colleague follows the HA guide, adds `rabbit_hosts=controller2:5672,controller3:5672`, and
      restarts Nova. A week later, the broker on controller1 fails. What happens to Nova?
    zh-CN: Nova 使用当前版本的 oslo.messaging，nova.conf 里的 `transport_url` 只列出了 controller1。为了增加冗余，同事照着高可用指南加上 `rabbit_hosts=controller2:5672,controller3:5672`，并重启了 Nova。一周后，controller1 上的 broker 宕机。Nova 会怎样？
  choices:
    - text:
        en: >-
          It connects to controller2 or controller3, because the two lists are combined
        zh-CN: 改连 controller2 或 controller3，因为两份列表会合并
      explain:
        en: >-
          Some old option names still work as deprecated names, but `rabbit_hosts` does not. Nova knows only the
          broker in `transport_url`.
        zh-CN: 有些旧的选项名作为已弃用的名称仍然有效，但 `rabbit_hosts` 不行。Nova 只知道 `transport_url` 里的那个 broker。
    - text:
        en: >-
          It is already down, because the unknown option prevented it from starting
        zh-CN: 它早就停了，因为不认识的选项让它无法启动
      explain:
        en: >-
          An unknown option is ignored without a message, and the rest of the file is used. So Nova worked all week.
        zh-CN: 不认识的选项会被跳过，没有任何提示，文件的其余部分照常生效。所以这一周 Nova 都在正常工作。
    - text:
        en: It sends nothing until controller1 is back, because it tries no other broker
        zh-CN: controller1 恢复前发不出消息，因为它不尝试其他 broker
      correct: true
      explain:
        en: >-
          `rabbit_hosts` has been removed, so the new line had no effect and caused no error. List all three brokers
          in `transport_url`, each with a user and a password.
        zh-CN: 选项 `rabbit_hosts` 已经被移除，所以新加的一行既不起作用，也不报错。应当在 `transport_url` 里列出三个 broker，每个都带上用户和密码。
    - text:
        en: >-
          It tries to log in to a broker on localhost, as guest
        zh-CN: 尝试以 guest 的身份登录 localhost 上的 broker
      explain:
        en: >-
          A service uses this default only if it has no `transport_url`. It does not switch to the default after a
          failure.
        zh-CN: 只有没设置 `transport_url` 时，服务才使用这个默认值；发生故障后并不会改用它。
  points: 1

- id: proxy
  kind: choice
  question:
    en: >-
      In one cloud, `transport_url` names only a virtual IP, with HAProxy behind it. The controller that holds the
      virtual IP loses power, and the address moves within five seconds. The APIs answer again at once, and all queues
      have a leader. But the consumers get no messages for about a minute. Why?
    zh-CN: >-
      某个云的 `transport_url` 里只写了一个虚拟 IP，后面是 HAProxy。持有虚拟 IP 的控制节点断电，地址在五秒之内完成漂移。API 马上恢复了应答，所有队列也都有主副本，消费者却有大约一分钟收不到消息。为什么？
  choices:
    - text:
        en: HAProxy cannot forward AMQP
        zh-CN: HAProxy 不能转发 AMQP
      explain:
        en: HAProxy forwards any TCP connection, and this cloud worked until the failure.
        zh-CN: HAProxy 能转发任何 TCP 连接，而且这个云在故障之前一直正常。
    - text:
        en: Consumers must use the same broker as the publishers, and HAProxy has chosen another one
        zh-CN: 消费者必须与发布者使用同一个 broker，而 HAProxy 选了另一个
      explain:
        en: >-
          Only the database needs a single writer. A client can reach any queue through any broker. oslo.messaging
          even shuffles its list to spread the clients.
        zh-CN: >-
          只有数据库才需要单点写入。客户端通过任何一个 broker 都能使用任何队列，oslo.messaging 还会特意打乱列表，让客户端分散开。
    - text:
        en: The consumers are still waiting on connections that they opened before the failure
        zh-CN: 消费者还在故障之前建立的连接上等待
      correct: true
      explain:
        en: >-
          Nothing closed those connections, so the consumers notice the failure only when heartbeats are missing. With
          the virtual IP, this hits all consumers at once. A load balancer helps clients that make many short
          requests. AMQP connections last for days, and the library can choose a broker from its own list.
        zh-CN: >-
          这些连接没有被关闭，所以消费者要到心跳缺失时才发现故障。用了虚拟 IP，所有消费者会同时受到影响。负载均衡器适合请求又短又多的客户端；AMQP 连接会保持好几天，而且客户端库能从自己的列表里选择 broker。
    - text:
        en: The brokers have to restart to learn where the virtual IP is now
        zh-CN: broker 必须重启，才能知道虚拟 IP 现在在哪里
      explain:
        en: >-
          The brokers know nothing about the virtual IP. They listen on their own management addresses, and HAProxy
          connects to them there.
        zh-CN: broker 完全不知道虚拟 IP。它们监听各自的管理地址，HAProxy 连接的也是这些地址。
  points: 1

- id: boot-order
  kind: choice
  question:
    en: >-
      A maintenance script stops the brokers on controller1, controller2 and controller3, in this order. Later it runs
      `systemctl start rabbitmq-server` in the same order, and waits for each command to finish. The script always
      hangs at the first start. How do you fix it?
    zh-CN: >-
      某个维护脚本按 controller1、controller2、controller3 的顺序停止 broker，之后按同样的顺序执行 `systemctl start rabbitmq-server`，每条命令结束后才执行下一条。脚本总是卡在第一次启动上。应当怎样修改？
  choices:
    - text:
        en: Reset the broker on controller1 before it starts, and join it again
        zh-CN: 启动之前先重置 controller1 的 broker，再让它重新加入
      explain:
        en: >-
          Nothing is damaged. A reset would discard this node's copies of the queues, at a time when no other copy is
          running.
        zh-CN: 什么也没有坏。现在重置，会扔掉它手里的队列副本，而这时别的副本一个都没有在运行。
    - text:
        en: Start all three brokers at the same time, and only then wait for them
        zh-CN: 同时启动三个 broker，然后再等它们就绪
      correct: true
      explain:
        en: >-
          controller3 stopped last and has the newest tables, so controller1 waits for it. But the script waits for
          controller1 before it starts controller3. If all three start together, controller1 comes up as soon as
          controller3 is there.
        zh-CN: >-
          controller3 最后停止，它的表最新，所以 controller1 在等它；脚本却要等 controller1 就绪才启动 controller3。三个一起启动，controller3 一起来，controller1 也就起来了。
    - text:
        en: Replace `pause_minority` with `ignore`, so that one broker may start alone
        zh-CN: 把 `pause_minority` 换成 `ignore`，让一个 broker 可以单独启动
      explain:
        en: >-
          That setting applies to running brokers that lose contact with the others. This broker has not finished
          starting, and it would also wait with `ignore`.
        zh-CN: >-
          这项设置针对的是正在运行、却与其他节点失联的 broker。这个 broker 还没有启动完，换成 `ignore` 也一样会等。
    - text:
        en: Run `rabbitmqctl force_boot` on controller1 before each start
        zh-CN: 每次启动之前，先在 controller1 上执行 `rabbitmqctl force_boot`
      explain:
        en: >-
          Use that command only if the node that stopped last is permanently lost. Here it would lose the changes that
          controller2 and controller3 made after controller1 had stopped.
        zh-CN: >-
          只有最后停止的节点永远回不来时，才用这条命令。用在这里，controller1 停止之后 controller2 和 controller3 所做的改动就会丢失。
  points: 1

- id: crashed-worker
  task: access
  kind: choice
  question:
    en: >-
      The broker has confirmed a job in a quorum queue. A worker takes the job, and crashes during the work. When is the
      job in the queue afterwards?
    zh-CN: broker 确认了仲裁队列里的一个作业。工作进程取走作业，做到一半崩溃了。什么情况下，作业之后还在队列里？
  choices:
    - text:
        en: Always, because the broker has confirmed it
        zh-CN: 总是在，因为 broker 已经确认过它
      explain:
        en: A confirm says only that the broker has stored the job. It keeps the job until a consumer acknowledges it.
        zh-CN: 确认只表示 broker 存好了作业。一旦消费者签收，broker 就不再保留它。
    - text:
        en: Only if it was not acknowledged, because that deletes it
        zh-CN: 没有签收时才在，因为签收会删除它
      correct: true
      explain:
        en: The acknowledgement deletes the job. Without one, the broker puts the job back when the connection closes.
        zh-CN: 签收会删除作业。如果还没有签收，连接一断，broker 就把作业放回队列。
    - text:
        en: Always, because the worker has sent no reply
        zh-CN: 总是在，因为工作进程还没有答复
      explain:
        en: To the broker, a reply is just another message. It does not know to which job a reply belongs.
        zh-CN: 对 broker 来说，答复只是另一条消息。它并不知道答复属于哪个作业。
    - text:
        en: Never, because the broker deletes a job when it delivers it
        zh-CN: 总是不在，因为 broker 投递作业时就删除了它
      explain:
        en: The worker gets a copy. The broker keeps the job, and waits for the acknowledgement.
        zh-CN: 工作进程拿到的是副本。broker 仍然保留作业，等待签收。
  points: 0

- id: election
  task: three-queues
  kind: choice
  question:
    en: >-
      Message B was confirmed while controller3 was stopped. Then the leader on controller1 dies, and controller3
      returns. controller2 has A and B in its log, and controller3 has only A. What happens?
    zh-CN: >-
      controller3 停止期间，消息 B 得到了确认。随后 controller1 上的主副本宕机，controller3 恢复。controller2 的日志里有 A 和 B，controller3 的日志里只有 A。接下来会怎样？
  choices:
    - text:
        en: controller2 becomes the leader, and B is kept
        zh-CN: controller2 成为主副本，B 得以保留
      correct: true
      explain:
        en: Each needs the vote of the other. controller3 votes for the newer log, and controller2 refuses the older one.
        zh-CN: 双方都需要对方的一票。controller3 会投给领先的日志，controller2 则不会投给落后的日志。
    - text:
        en: Whoever asks first becomes the leader, so B may be lost
        zh-CN: 谁先请求投票谁就成为主副本，所以 B 可能丢失
      explain:
        en: controller3 may ask first. But it needs the vote of controller2, which does not vote for an older log.
        zh-CN: controller3 可以先请求投票，但它需要 controller2 的一票，而 controller2 不会投给落后的日志。
    - text:
        en: controller2 becomes the leader, and B is dropped
        zh-CN: controller2 成为主副本，B 被丢弃
      explain:
        en: A leader never removes entries from its own log. It sends the followers what they lack.
        zh-CN: 主副本不会撤销自己日志里的内容，而是把从副本缺少的部分发给它们。
    - text:
        en: Nobody becomes the leader until controller1 is back
        zh-CN: controller1 恢复之前选不出主副本
      explain:
        en: Two of three members are a majority. Their logs need not be equal for an election.
        zh-CN: 三个成员中的两个就是多数派。选举并不要求它们的日志相同。
  points: 0

- id: predict-layers
  task: install
  kind: choice
  question:
    en: >-
      You stop only the application of a broker. Which of `systemctl is-active`, `rabbitmq-diagnostics ping` and a
      connection to port 5672 still succeed?
    zh-CN: 你只停掉 broker 的应用。`systemctl is-active`、`rabbitmq-diagnostics ping` 和连接 5672 端口，哪些仍然会成功？
  choices:
    - text:
        en: None of them
        zh-CN: 都不成功
      explain:
        en: The Erlang machine keeps running, so the unit stays active.
        zh-CN: Erlang 节点还在运行，所以单元仍是 active。
    - text:
        en: Only `systemctl is-active`
        zh-CN: 只有 `systemctl is-active`
      explain:
        en: '`ping` asks the Erlang machine, and not the application in it.'
        zh-CN: '`ping` 问的是 Erlang 节点，而不是其中的应用。'
    - text:
        en: '`systemctl is-active` and `ping`'
        zh-CN: '`systemctl is-active` 和 `ping`'
      correct: true
      explain:
        en: Both test outer layers. The port belongs to the application.
        zh-CN: 两者测试的都是外层，而端口属于应用。
  points: 0

- id: predict-return
  task: failover
  kind: choice
  question:
    en: >-
      A client has changed to controller2, because the first broker in its list had stopped. Now that broker is back.
      What does the client do?
    zh-CN: 列表里的第一个 broker 停止后，客户端改连了 controller2。现在那个 broker 恢复了，客户端会怎么做？
  choices:
    - text:
        en: It stays with controller2
        zh-CN: 留在 controller2
      correct: true
      explain:
        en: A client looks at its list only when it needs a new connection.
        zh-CN: 客户端只在需要新连接时才看列表。
    - text:
        en: It returns to the first broker at once
        zh-CN: 马上回到第一个 broker
      explain:
        en: The order is no preference, and nothing tells the client that the broker is back.
        zh-CN: 顺序不代表优先级，也没有谁告诉客户端那个 broker 恢复了。
    - text:
        en: The cluster moves it back, to balance the load
        zh-CN: 集群为了均衡负载，把它迁回去
      explain:
        en: Brokers cannot move connections.
        zh-CN: broker 无法迁移连接。
  points: 0

- id: predict-retry
  kind: choice
  question:
    en: >-
      One of three brokers is killed. With `rabbit_retry_interval` at 1 second, the outage of its clients is a few
      seconds. How long is it with 20?
    zh-CN: 三个 broker 中的一个被杀掉。`rabbit_retry_interval` 为 1 秒时，它的客户端中断几秒。取 20 时中断多久？
  choices:
    - text:
        en: About 20 seconds longer
        zh-CN: 大约多 20 秒
      explain:
        en: The client tries the other brokers before it waits for this interval.
        zh-CN: 客户端会先尝试其他 broker，然后才等待这个间隔。
    - text:
        en: About as long
        zh-CN: 差不多一样
      correct: true
      explain:
        en: The interval begins only after all brokers have failed, and two still work.
        zh-CN: 所有 broker 都失败之后这个间隔才起作用，而现在还有两个正常。
    - text:
        en: About 20 times as long
        zh-CN: 大约是 20 倍
      explain:
        en: The interval is not a pause before each attempt.
        zh-CN: 这个间隔并不是每次尝试之前的等待。
  points: 0

- id: predict-heartbeat
  kind: choice
  question:
    en: >-
      A broker freezes without closing its connections. `heartbeat_timeout_threshold` is 60 seconds. How long is the
      outage of its clients?
    zh-CN: 一个 broker 停住不动，却不关闭连接。`heartbeat_timeout_threshold` 是 60 秒。它的客户端会中断多久？
  choices:
    - text:
        en: A few seconds
        zh-CN: 几秒
      explain:
        en: That needs a closed connection. Here the client gets no sign of the failure.
        zh-CN: 那需要连接被关闭，而这里客户端得不到任何故障的迹象。
    - text:
        en: About one minute
        zh-CN: 大约一分钟
      explain:
        en: The library gives up only after about twice the threshold.
        zh-CN: 过了大约两倍的阈值，客户端库才会放弃。
    - text:
        en: More than two minutes
        zh-CN: 两分多钟
      correct: true
      explain:
        en: The library waits for about twice the threshold, and then has to reconnect.
        zh-CN: 客户端库要等大约两倍的阈值，然后还要重新连接。
  points: 0

- id: predict-new-worker
  kind: choice
  question:
    en: >-
      A worker on oslo.messaging is killed during a call, and systemd restarts it at once. All brokers are healthy. What
      does the caller get?
    zh-CN: 一个使用 oslo.messaging 的工作进程在处理 call 时被杀掉，systemd 马上重启了它。所有 broker 都正常。调用者会得到什么？
  choices:
    - text:
        en: The reply of the new worker
        zh-CN: 新工作进程的答复
      explain:
        en: The old worker had acknowledged the request, so the broker no longer has it.
        zh-CN: 原来的工作进程已经签收了请求，broker 里已经没有它了。
    - text:
        en: An error, at once
        zh-CN: 马上得到报错
      explain:
        en: Nothing tells the caller that the worker has died.
        zh-CN: 没有谁告诉调用者工作进程已经退出。
    - text:
        en: An error, after its time-out
        zh-CN: 超时之后得到报错
      correct: true
      explain:
        en: The request was acknowledged before the work, so no reply will ever come.
        zh-CN: 请求在开始工作之前就已签收，所以永远不会有答复。
  points: 0
