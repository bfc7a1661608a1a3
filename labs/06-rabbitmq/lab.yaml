# yaml-language-server: $schema=../../docs/schemas/lab.json
id: rabbitmq
title:
  en: 'RabbitMQ: one message queue of three brokers'
  zh-CN: RabbitMQ：三个 broker，一个消息队列
summary:
  en: >-
    Make one cluster of three brokers, let a minority stop by itself, give the services all three of them, and see which
    confirmed messages outlive the broker that held them, and which do not.
  zh-CN: 把三个 broker 组成一个集群，让少数派自己停下来，让服务知道全部三个 broker，再亲眼看看：broker 宕机之后，哪些确认过的消息还在，哪些没了。
minutes: 90
points: 40

tasks:
  - id: install
    title:
      en: Install RabbitMQ on every controller
      zh-CN: 在每个控制节点上安装 RabbitMQ
    hints:
      - en: >-
          A broker is three things: a unit of systemd, an Erlang machine that the unit starts, and an application inside
          that machine. Each of them can be stopped on its own.
        zh-CN: 一个 broker 有三层：systemd 的单元、单元启动的 Erlang 虚拟机，以及虚拟机里的应用。每一层都可以单独停止。
      - en: >-
          `systemctl status rabbitmq-server` tells of the unit, `rabbitmq-diagnostics check_running` of the application.
          Why a start fails or takes so long is in `/var/log/rabbitmq`: the broker writes to `rabbit@NAME.log`, and what goes
          wrong before that file is open is in `rabbitmq-server*.log`.
        zh-CN: >-
          `systemctl status rabbitmq-server` 看单元，`rabbitmq-diagnostics check_running` 看应用。启动为什么失败、为什么这么久，写在 `/var/log/rabbitmq` 里：broker 写 `rabbit@名字.log`，在打开这个文件之前出的错则写在 `rabbitmq-server*.log` 里。
      - en: >-
          Each layer is started by the tool that stopped it: systemd its unit, rabbitmqctl the application inside. A
          unit that stays in `activating` has not failed: its broker waits for a node that stopped later than it did, so
          look at the other controllers. And running now is not the same as starting at boot.
        zh-CN: >-
          哪一层是谁停的，就由谁来启动：单元归 systemd，里面的应用归 rabbitmqctl。一直停在 `activating` 的单元并没有失败：它的 broker 在等一个比自己停得更晚的节点，所以要看其他控制节点。另外，现在在运行，不等于开机会启动。

  - id: cookie
    title:
      en: Give all brokers the same Erlang cookie
      zh-CN: 让所有 broker 使用同一个 Erlang cookie
    hints:
      - en: >-
          The cookie is a password that nodes show one another. It only has to be secret and the same on all nodes;
          nobody has to remember it.
        zh-CN: cookie 是节点之间互相验证的口令。不需要知道它的内容；它只需要处处相同，并且保密。
      - en: >-
          Compare without reading: `sha256sum /var/lib/rabbitmq/.erlang.cookie` on each controller, and `ls -l` of the
          same file for owner and mode. Any `rabbitmqctl` command fails if the running broker has another cookie than
          the file.
        zh-CN: >-
          不必读出内容也能比较：在每个控制节点上执行 `sha256sum /var/lib/rabbitmq/.erlang.cookie`，再用 `ls -l` 看同一个文件的属主和权限。运行中的 broker 与文件是否一致，随便一条 `rabbitmqctl` 命令就能看出来。
      - en: >-
          A broker reads the file once, at its start, as its own user; a copy that root made with the usual rights is
          good enough until then and not a minute longer. So the order is: broker down, file right in all three respects,
          broker up.
        zh-CN: >-
          broker 只在启动时读一次这个文件，而且是以它自己的用户去读；root 用平常的权限复制出来的文件，在那之前看不出问题，之后就起不来。所以顺序是：先停 broker，再让文件的内容、属主、权限三样都对，最后启动 broker。

  - id: address
    title:
      en: Name each node after its controller, and listen on the management address
      zh-CN: 节点以控制节点命名，并监听管理地址
    hints:
      - en: >-
          A node's name decides where its data lies and how the others reach it. The part after the @ has to be a name
          that leads to this controller on all three.
        zh-CN: 节点名决定数据放在哪里、别人怎样找到它。@ 后面必须是一个在三个节点上都指向本机的名称。
      - en: >-
          `rabbitmqctl status` begins with the name that is in use, `ls /var/lib/rabbitmq/mnesia` shows all that ever
          were; `ss -Hltnp 'sport = :5672'` shows where clients are served.
        zh-CN: >-
          `rabbitmqctl status` 开头就是正在使用的节点名，`ls /var/lib/rabbitmq/mnesia` 能看到用过的所有节点名；`ss -Hltnp 'sport = :5672'` 能看到在哪里为客户端服务。
      - en: >-
          The name is set in `/etc/rabbitmq/rabbitmq-env.conf`, the address in `/etc/rabbitmq/rabbitmq.conf`; both differ
          on each controller, and both are read when the broker starts. Port 25672 is for the other nodes and may stay as
          it is.
        zh-CN: >-
          名称在 `/etc/rabbitmq/rabbitmq-env.conf` 里设置，地址在 `/etc/rabbitmq/rabbitmq.conf` 里设置；两者在每个控制节点上都不同，都在启动时读取。25672 端口是给其他节点用的，保持原样即可。

  - id: cluster
    title:
      en: Make one cluster, in which a minority stops
      zh-CN: 组成一个集群，少数派会自己停下
    hints:
      - en: >-
          Each broker is a cluster of one until it joins another. Ask each of them who belongs to it: the answers have to
          be the same.
        zh-CN: 每个 broker 在加入别人之前，都是一个只有自己的集群。分别问它们“谁是成员”：回答应当一致。
      - en: >-
          `rabbitmqctl cluster_status` on each controller: members, running nodes, partitions, alarms.
          `rabbitmqctl environment | grep partition_handling` shows what the broker does about partitions, which may not
          be what the file says; `nft list ruleset` what may still be cut off.
        zh-CN: >-
          在每个控制节点上看 `rabbitmqctl cluster_status`：成员、运行中的节点、分区、告警。`rabbitmqctl environment | grep partition_handling` 显示 broker 怎样处理分区，它不一定与文件一致；`nft list ruleset` 能看到还有什么被切断。
      - en: >-
          Only an application that is stopped can join, only one at a time, and it gives up what it had. A partition that
          is left over when the network is whole again ends when one side gives up what it did alone, and giving up means
          to start anew. An alarm ends when its cause does.
        zh-CN: >-
          只有停下来的应用才能加入，一次一个，并且要放弃自己原有的一切。网络恢复后仍遗留的分区，要等其中一边放弃它单独做过的事才会结束，而放弃就意味着重新启动。告警则在起因消除时结束。

  - id: access
    title:
      en: Let the services in, through all three brokers
      zh-CN: 让服务通过全部三个 broker 登录
    hints:
      - en: >-
          To exist, to be allowed to log in and to be allowed to do something are three things. And a client that knows
          one broker dies with it.
        zh-CN: 用户存在、能登录、有权限，是三件事。而只知道一个 broker 的客户端，会随它一起失效。
      - en: >-
          `rabbitmqctl list_users`, `rabbitmqctl list_permissions`, `rabbitmqctl authenticate_user openstack PASSWORD`,
          and the line `transport_url` in the file of each service on each controller, such as `/etc/nova/nova.conf`, character by
          character.
        zh-CN: >-
          看 `rabbitmqctl list_users`、`rabbitmqctl list_permissions`、`rabbitmqctl authenticate_user openstack 密码`，以及每个控制节点上各个服务的文件（如 `/etc/nova/nova.conf`）里的 `transport_url` 一行，要逐个字符看。
      - en: >-
          Permissions are three patterns for names in one vhost, and a service makes up names that nobody can foresee. In
          the URL nothing is shared between the hosts: each has the user and the password in front of it, and a comma
          after it. An address that moves is no broker.
        zh-CN: >-
          权限是某个虚拟主机中三个匹配名称的模式，而服务会用谁也预料不到的名称。URL 里的各台主机之间没有任何共用的部分：每一台前面都有自己的用户和密码，后面用逗号隔开。会漂移的地址不是 broker。

  - id: failover
    title:
      en: Lose the broker that you talk to
      zh-CN: 失去正在使用的 broker
    hints:
      - en: >-
          A client that reaches the first broker of its list has proved nothing about the others: each has a user and a
          password of its own in front of it.
        zh-CN: 客户端连上了列表里的第一个 broker，并不能说明其余的也行：每一台前面都各有一对用户和密码。
      - en: >-
          The line `transport_url` of each service on each controller, pair by pair; `rabbitmqctl
          authenticate_user openstack PASSWORD` for what the brokers take; and `/var/log/rabbitmq/rabbit@NAME.log` for
          whom they sent away.
        zh-CN: >-
          逐对查看每个控制节点上各个服务的 `transport_url` 一行；用 `rabbitmqctl authenticate_user openstack 密码` 看 broker 接受什么；broker 拒绝过谁，写在 `/var/log/rabbitmq/rabbit@名字.log` 里。
      - en: >-
          All brokers know the same users. So where one pair is refused and another is not, the file is wrong; where all
          are, the password in the brokers may be another one. And what stands after the last slash is the name of a
          virtual host, in which the user has permissions or has none.
        zh-CN: >-
          所有 broker 认识的用户都相同。所以有的被拒绝、有的被接受，错在文件；全部被拒绝，可能是 broker 里的密码不同。另外，最后一个斜杠后面是虚拟主机的名称，用户在里面要么有权限，要么没有。

  - id: three-queues
    title:
      en: Three queues, one death
      zh-CN: 三个队列，杀掉一个 broker
    hints:
      - en: >-
          A cluster shares users, exchanges and the *names* of queues. The messages of a plain queue are on one node, and
          durable means that this node finds them again after its next start.
        zh-CN: 集群共享用户、交换器和队列的**名称**。普通队列的消息只在一个节点上；“持久”的意思只是：那个节点下次启动后还能找到它们。
      - en: >-
          `rabbitmqctl list_queues name type state pid leader members` shows where each queue lives, and
          `rabbitmqctl cluster_status` which brokers run. A queue that nobody reaches lives on a broker that is away.
        zh-CN: >-
          `rabbitmqctl list_queues name type state pid leader members` 显示每个队列在哪个节点上，`rabbitmqctl cluster_status` 显示哪些节点在运行。不可用的队列，就在没有运行的那个 broker 上。
      - en: >-
          Every broker knows the way to every queue, so it does not matter through which one a message comes and goes. One
          that is out of reach is back when its home is. A quorum queue with one member has one home, like a classic one.
        zh-CN: >-
          每个 broker 都知道通往每个队列的路，所以消息从哪一个进、从哪一个出都行。不可用的队列，等它的节点恢复就会恢复。只有一个成员的仲裁队列，和经典队列一样，只在一个节点上。

  - id: survive
    title:
      en: Let messages outlive the broker that holds them
      zh-CN: broker 宕机，消息不丢
    hints:
      - en: >-
          A message outlives its broker where another one has it as well. The type of the queue or a policy decides
          that, not the number of brokers.
        zh-CN: 别的 broker 上也有一份，消息才能在所在的 broker 宕机之后留下来。有没有这一份，取决于队列的类型或者针对它的策略，而不在于有几个 broker。
      - en: >-
          `rabbitmqctl list_queues name type leader members online` shows who has a
          copy, and `grep -E '^rabbit' /etc/{nova,cinder,neutron,ceilometer}/*.conf` which type the services ask for.
        zh-CN: >-
          `rabbitmqctl list_queues name type leader members online` 能看到谁有副本；`grep -E '^rabbit' /etc/{nova,cinder,neutron,ceilometer}/*.conf` 能看到服务要求哪种类型。
      - en: >-
          The client that declares a queue chooses its type, which never changes: a queue of the wrong type has to be
          deleted before it can be declared anew. The nodes with a copy are chosen at the same moment; a node that joins
          later has to be added.
        zh-CN: >-
          类型由声明队列的一方决定，之后不能改：类型不对的队列要先消失，才能重新声明。谁有副本，也是在声明时决定的；后来的节点要另外加进去。

checks:
  - id: running
    task: install
    title:
      en: RabbitMQ is installed and serves on every controller
      zh-CN: 每个控制节点上的 RabbitMQ 都已安装并在提供服务
    why:
      en: >-
        systemd sees the Erlang machine, not the broker in it: a broker that has paused itself or was stopped with
        `stop_app` still counts as active, and `rabbitmq-diagnostics ping` succeeds. So both are asked.
      zh-CN: >-
        systemd 看到的是 Erlang 虚拟机，不是里面的 broker：自行暂停的、用 `stop_app` 停掉的 broker，单元仍然是 active，`rabbitmq-diagnostics ping` 也会成功。所以两者都要问。
    tier: foundation
    expect: { rabbitmq.active: true, rabbitmq.state: { oneOf: [running, rejected] } }
    within: 30s
    points: 2

  - id: starts-at-boot
    task: install
    title:
      en: RabbitMQ starts at boot
      zh-CN: RabbitMQ 开机自启
    why:
      en: >-
        After a power cut all three have to come back by themselves: a broker alone waits for the others before it
        serves.
      zh-CN: 断电之后，三个 broker 都要能自己起来：单独一个 broker 会一直等其他节点，不会提供服务。
    tier: foundation
    expect: { rabbitmq.enabled: true }
    points: 1

  - id: same-cookie
    task: cookie
    title:
      en: All three have the same Erlang cookie
      zh-CN: 三个节点的 Erlang cookie 相同
    why:
      en: >-
        Nodes with different cookies refuse one another, and no command can make a cluster of them. Each package draws
        its own cookie, so after the installation they differ for certain.
      zh-CN: cookie 不同的节点会互相拒绝，任何命令都无法把它们组成集群。每次安装都会随机生成一个 cookie，所以刚装好时必然不同。
    on: cluster
    tier: foundation
    expect: { rabbitmq.cookieHash: { same: true } }
    points: 2

  - id: cookie-protected
    task: cookie
    title:
      en: Only the broker may read the cookie
      zh-CN: 只有 broker 能读 cookie
    why:
      en: >-
        Anybody with the cookie may run any code inside the broker. Erlang itself refuses to start with a cookie that
        others may read, or that it cannot read itself; a broker that runs already does not notice until its next start.
      zh-CN: >-
        拿到 cookie 的人可以在 broker 里执行任何代码。如果别人也能读这个文件，或者自己读不了，Erlang 会拒绝启动；而已经在运行的 broker 要到下次启动才会发现。
    tier: foundation
    expect: { rabbitmq.cookieOwner: rabbitmq, rabbitmq.cookieMode: { oneOf: ['400', '600'] } }
    points: 1

  - id: cookie-in-use
    task: cookie
    title:
      en: The running brokers use the cookie in the file
      zh-CN: 运行中的 broker 使用的就是文件里的 cookie
    why:
      en: >-
        The broker reads the cookie when it starts. With another one in the file every `rabbitmqctl` fails, and at the
        next restart the node loses its cluster.
      zh-CN: broker 在启动时读取 cookie。文件里换了另一个，所有 `rabbitmqctl` 命令都会失败，下次重启时节点还会失去它的集群。
    tier: service
    needs: [running, same-cookie]
    expect: { rabbitmq.cookieInUse: true }
    points: 1

  - id: node-name
    task: address
    title:
      en: Each node is named after its controller
      zh-CN: 每个节点以所在的控制节点命名
    why:
      en: >-
        The name is the node's identity. Under another name it has another, empty database, and `rabbit@localhost` is a
        name that leads every controller to itself.
      zh-CN: 名称就是节点的身份。换一个名称，就是另一个空的数据库；而 `rabbit@localhost` 这个名称，在每个控制节点上都指向它自己。
    tier: service
    needs: [cookie-in-use]
    expect: { rabbitmq.namedAfterHost: true }
    points: 1

  - id: management-address
    task: address
    title:
      en: Clients are served on the management address
      zh-CN: 在管理地址上为客户端服务
    why:
      en: >-
        The services of the other controllers come over the management network. On the loopback address they are
        refused; on 0.0.0.0 every network that this controller is ever connected to may try passwords.
      zh-CN: >-
        其他控制节点上的服务从管理网络过来。只监听回环地址，它们会被拒绝；监听 0.0.0.0，则这个节点接入的任何网络都可以来试密码。
    tier: service
    needs: [running]
    expect: { rabbitmq.bound: management }
    within: 20s
    points: 2

  - id: one-cluster
    task: cluster
    title:
      en: All three see one cluster of three running nodes, without partitions
      zh-CN: 三个节点都看到同一个集群：三个成员都在运行，没有分区
    why:
      en: >-
        Three brokers that each serve look healthy one by one. Only by asking each of them for the whole is it seen that
        one stands alone, or that two sides went on separately and now hold different messages.
      zh-CN: >-
        三个各自提供服务的 broker，单独看都很健康。只有分别向它们询问整个集群，才会发现有没有落单的，或者两边曾经各行其是，如今消息已经不同。
    tier: cluster
    needs: [node-name]
    expect:
      rabbitmq.members: [rabbit@controller1, rabbit@controller2, rabbit@controller3]
      rabbitmq.runningMembers: [rabbit@controller1, rabbit@controller2, rabbit@controller3]
      rabbitmq.partitions: []
    within: 30s
    points: 3

  - id: partition-handling
    task: cluster
    title:
      en: A minority pauses
      zh-CN: 少数派会暂停
    why:
      en: >-
        By default both sides of a broken link go on, and afterwards the cluster stays split until somebody throws away
        what one side did. With pause_minority the smaller side stops serving and returns by itself.
      zh-CN: >-
        默认情况下，链路断开后两边都会继续工作，恢复后集群仍然是分裂的，直到有人丢弃其中一边所做的事。用 pause_minority，较小的一边会停止服务，之后自己回来。
    tier: service
    needs: [cookie-in-use]
    expect:
      rabbitmq.partitionHandling: { oneOf: [pause_minority, pause_if_all_down] }
      rabbitmq.pausesAlone: true
    points: 2

  - id: no-alarm
    task: cluster
    title:
      en: No node has an alarm
      zh-CN: 没有节点处于告警状态
    why:
      en: >-
        A node that runs out of memory or disk stops everybody who publishes, in the whole cluster, without an error: the
        services just wait.
      zh-CN: 一个节点的内存或磁盘不足，整个集群的发布者都会被停住，而且没有报错：服务只是一直等。
    tier: service
    needs: [cookie-in-use]
    expect: { rabbitmq.alarms: [] }
    within: 5s
    points: 1

  - id: permissions
    task: access
    title:
      en: The user openstack may do everything in the vhost /
      zh-CN: 用户 openstack 在虚拟主机 / 中拥有全部权限
    why:
      en: >-
        A new user can log in and is then refused everything. The services create and delete their queues themselves, so
        they need all three permissions.
      zh-CN: 新建的用户可以登录，但什么都不许做。服务会自己创建和删除队列，所以三项权限都需要。
    tier: service
    needs: [one-cluster]
    expect: { rabbitmq.permitted: { includes: openstack } }
    points: 1

  - id: guest-local
    task: access
    title:
      en: The user guest cannot come from another machine
      zh-CN: 用户 guest 不能从其他机器登录
    why:
      en: >-
        guest is an administrator whose password is guest. RabbitMQ lets it log in from the loopback address only.
        Without that limit, anybody can use the message queue.
      zh-CN: guest 是管理员，密码就是 guest。RabbitMQ 只让它从回环地址登录；放开这一条，就等于把消息队列送给了别人。
    tier: service
    needs: [cookie-in-use]
    expect: { rabbitmq.guestOpen: false }
    points: 1

  - id: all-brokers
    task: access
    title:
      en: The services know all three brokers
      zh-CN: 服务知道全部三个 broker
    why:
      en: >-
        The client tries the brokers of `transport_url` one after the other. There is no virtual address in front of
        them: a connection that lasts for days has no use for one, and the library knows better when to change.
      zh-CN: >-
        客户端会依次尝试 `transport_url` 里的 broker。它们前面不需要虚拟 IP：连接一建立就是好几天，何时更换由客户端库自己判断更好。
    tier: service
    expect:
      rabbitmq.transportControllers: [controller1, controller2, controller3]
      rabbitmq.transportStrangers: []
    points: 1

  - id: login
    task: failover
    title:
      en: The broker takes the user and password of each service
      zh-CN: broker 接受每个服务的用户和密码
    why:
      en: >-
        Each host in `transport_url` has its own user and password in front of it. A slip in one of them shows on the day
        on which the client has to change to that broker.
      zh-CN: '`transport_url` 里的每台主机前面都各有一份用户和密码。其中一处写错，要到客户端必须换到那个 broker 的那天才会暴露。'
    tier: service
    needs: [permissions, all-brokers]
    expect: { rabbitmq.transportAccepted: true, rabbitmq.transportVirtualHost: / }
    points: 1

  - id: service-queues
    task: survive
    title:
      en: The services' durable queues have copies on other controllers
      zh-CN: 服务的持久队列在其他控制节点上有副本
    why:
      en: >-
        A queue is what it was declared as. Unless the services ask for quorum queues, or a policy of RabbitMQ 3 mirrors
        what they declare, each of their queues is on one controller and gone with it.
      zh-CN: 队列是什么类型，由声明时决定。服务不要求仲裁队列，也没有策略（RabbitMQ 3）为它们加镜像，那么每个队列都只在一个控制节点上，随它一起消失。
    tier: service
    needs: [one-cluster]
    expect: { rabbitmq.serviceQueues: { oneOf: [quorum, mirrored] } }
    points: 1

  - id: copies
    task: survive
    title:
      en: The queue notifications.info has a full copy on all three
      zh-CN: 队列 notifications.info 在三个节点上都有完整副本
    why:
      en: >-
        A quorum queue without a member on each node, or a mirror of RabbitMQ 3 that is not synchronised, is a copy by
        name only: when the leader goes, messages that were confirmed go as well.
      zh-CN: 没有在每个节点上都有成员的仲裁队列，或者 RabbitMQ 3 里没有同步的镜像，只是名义上的副本：主副本一走，已经确认过的消息也跟着没了。
    tier: cluster
    needs: [one-cluster]
    expect: { rabbitmq.replicatedQueues: { includes: notifications.info } }
    within: 20s
    points: 2

  - id: delivers
    task: three-queues
    title:
      en: A message that was published through one broker is taken from another
      zh-CN: 通过一个 broker 发布的消息，可以从另一个 broker 取走
    why:
      en: >-
        This is what the services do all day: the client is connected to one controller, the server to another.
      zh-CN: 服务整天做的就是这件事：发请求的连着一个控制节点，处理请求的连着另一个。
    tier: behaviour
    needs: [one-cluster, no-alarm, login]
    points: 2
    experiment:
      - &client
        says:
          en: The user openstack can log in to the broker of each controller
          zh-CN: 用户 openstack 能登录每个控制节点上的 broker
        run: |
          (umask 077; cat > /var/tmp/quorate-queue.py) <<'PY'
          import signal
          import sys

          try:
              import pika
          except ImportError:
              print('python3-pika is not installed')
              sys.exit(3)

          host, order, *words = sys.argv[1:]
          durable = pika.BasicProperties(delivery_mode=2)


          def connect():
              return pika.BlockingConnection(pika.ConnectionParameters(
                  host, 5672, '/', pika.PlainCredentials('openstack', '{{messagePassword}}'),
                  socket_timeout=5, stack_timeout=10, blocked_connection_timeout=15))


          def declare(channel, queue, kind):
              channel.queue_declare(queue, durable=True, arguments={'x-queue-type': kind})


          def publish(channel, queue, count):
              channel.confirm_delivery()
              for number in range(int(count)):
                  channel.basic_publish('', queue, str(number), durable, mandatory=True)


          def late(*_):
              raise TimeoutError('no answer within 15 s')


          def take(channel, queue, count):
              # RabbitMQ 4 answers only after more than a minute where the home of a classic queue is down.
              signal.signal(signal.SIGALRM, late)
              signal.alarm(15)
              taken = 0
              for frame, _, _ in channel.consume(queue, inactivity_timeout=5):
                  if frame is None:
                      break
                  channel.basic_ack(frame.delivery_tag)
                  taken += 1
                  if taken == int(count):
                      break
              channel.cancel()
              if taken < int(count):
                  raise ValueError(f'{taken} of {count} messages in {queue} through {host}')


          def delete(channel, queue):
              channel.queue_delete(queue)


          def unreachable(channel, queue):
              # RabbitMQ 4 refuses the message at once, where declaring the queue takes over a minute.
              try:
                  publish(channel, queue, 1)
              except (pika.exceptions.NackError, pika.exceptions.UnroutableError):
                  return
              raise ValueError(f'{queue} is served although its home is down')


          orders = {'declare': declare, 'publish': publish, 'take': take, 'delete': delete, 'unreachable': unreachable}
          try:
              connection = connect()
              if order != 'login':
                  orders[order](connection.channel(), *words)
              connection.close()
          except Exception as error:
              print(f'{host}: {type(error).__name__} {error}'[:300])
              sys.exit(1)
          PY
          python3 /var/tmp/quorate-queue.py "$(hostname)" login
        within: 20s
        undo: rm -f /var/tmp/quorate-queue.py
      - says:
          en: One hundred persistent messages are published through controller2, and each is confirmed
          zh-CN: 通过 controller2 发布一百条持久消息，每一条都得到确认
        on: [controller2]
        run: |
          python3 /var/tmp/quorate-queue.py controller2 declare quorate.delivery quorum &&
            python3 /var/tmp/quorate-queue.py controller2 publish quorate.delivery 100
        undo: python3 /var/tmp/quorate-queue.py controller2 delete quorate.delivery
      - says:
          en: All of them are taken through controller3
          zh-CN: 全部消息都能通过 controller3 取走
        on: [controller3]
        run: python3 /var/tmp/quorate-queue.py controller3 take quorate.delivery 100

  - id: leader-loss
    task: survive
    title:
      en: Messages outlive the leader of their queue, and those of a plain queue do not
      zh-CN: 队列的主副本没了，消息还在；普通队列则不行
    why:
      en: >-
        A broker can be killed at any moment. The other two have to serve all confirmed messages at once. The plain
        queue beside it, just as durable, shows what happens otherwise.
      zh-CN: broker 随时可能被杀掉。已经确认的消息，必须马上由另外两个节点提供。旁边那个同样“持久”的普通队列，展示了没有副本会怎样。
    tier: behaviour
    needs: [one-cluster, no-alarm, login]
    points: 3
    experiment:
      - *client
      - says:
          en: One hundred messages are confirmed in a queue as the services declare it
          zh-CN: 按服务的方式声明一个队列，一百条消息都得到确认
        on: [controller1]
        run: |
          kind=classic
          if grep -qiE '^rabbit_quorum_queue *[=:] *(true|1|yes|on)' /etc/nova/nova.conf; then kind=quorum; fi
          python3 /var/tmp/quorate-queue.py controller1 declare quorate.copied "$kind" &&
            python3 /var/tmp/quorate-queue.py controller1 publish quorate.copied 100
        undo: python3 /var/tmp/quorate-queue.py controller1 delete quorate.copied
      - says:
          en: The controller of the queue's leader is known
          zh-CN: 找到了队列主副本所在的控制节点
        on: [controller1]
        run: |
          rabbitmqctl -q eval '{ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"quorate.copied">>)),
            case amqqueue:get_pid(Queue) of {_, Node} -> Node; Process -> node(Process) end.' |
            tr -d "'" | sed -n 's/^rabbit@//p'
        keep: leader
      - says:
          en: One hundred messages are confirmed in a plain classic queue on the same controller, too
          zh-CN: 在同一个控制节点的普通经典队列里，也有一百条消息得到确认
        on: { kept: leader }
        run: |
          rabbitmqctl -q set_policy quorate-plain '^quorate\.plain$' '{"max-length": 100000}' --priority 999 --apply-to queues &&
            python3 /var/tmp/quorate-queue.py "$(hostname)" declare quorate.plain classic &&
            python3 /var/tmp/quorate-queue.py "$(hostname)" publish quorate.plain 100
        undo: |
          python3 /var/tmp/quorate-queue.py "$(hostname)" delete quorate.plain &&
            { rabbitmqctl -q list_policies | grep -q quorate-plain || exit 0; rabbitmqctl -q clear_policy quorate-plain; }
      - says:
          en: The broker there is killed
          zh-CN: 那里的 broker 被杀掉
        on: { kept: leader }
        run: |
          systemctl kill --signal=KILL rabbitmq-server
          systemctl stop rabbitmq-server
          ! nc -z -w 1 "$(hostname)" 5672
        undo: |
          systemctl reset-failed rabbitmq-server
          timeout 50 systemctl start rabbitmq-server
          rabbitmqctl -q await_online_nodes 3 --timeout 30 || exit 1
          # RabbitMQ 4 has no mirrors, and refuses to list them.
          rabbitmqctl -q list_queues --formatter json name slave_pids synchronised_slave_pids 2>/dev/null |
            jq -r '.[] | select((.slave_pids | length) > (.synchronised_slave_pids | length)) | .name' |
            while read -r queue; do rabbitmqctl -q sync_queue "$queue" || true; done
      - says:
          en: The other two serve all one hundred messages of the copied queue
          zh-CN: 另外两个节点能提供有副本的队列的全部一百条消息
        on: { others: leader }
        run: |
          # One of the two takes them.
          [ "$leader" = controller1 ] && first=controller2 || first=controller1
          [ "$(hostname)" = "$first" ] || exit 0
          python3 /var/tmp/quorate-queue.py "$first" take quorate.copied 100
        within: 30s
      - says:
          en: Nobody can reach the plain queue while its home is down
          zh-CN: 普通队列所在的节点停了，队列不可用
        on: { others: leader }
        run: python3 /var/tmp/quorate-queue.py "$(hostname)" unreachable quorate.plain
        within: 20s
      - says:
          en: The plain queue is back with its messages when its home is
          zh-CN: 那个节点回来了，普通队列和它的消息才回来
        on: { kept: leader }
        run: |
          timeout 50 systemctl start rabbitmq-server
          python3 /var/tmp/quorate-queue.py "$(hostname)" take quorate.plain 100
        within: 90s

  - id: minority-stops
    task: cluster
    title:
      en: A minority stops serving, and comes back by itself
      zh-CN: 少数派停止服务，之后自己回来
    why:
      en: >-
        A broker that is cut off and goes on serving takes messages that nobody will ever read, and afterwards two
        histories exist. It has to stop, and the majority must not.
      zh-CN: 失联的 broker 如果继续提供服务，就会收下永远没有人读的消息，之后还会留下两份历史。它必须停下来，而多数派不能停。
    tier: behaviour
    needs: [one-cluster, no-alarm, login]
    points: 2
    experiment:
      - *client
      - says:
          en: controller3 is cut off from the other brokers
          zh-CN: controller3 与其他 broker 之间的连接被切断
        on: [controller3]
        run: |
          nft -f - <<'NFT'
          table inet quorate_rabbitmq
          delete table inet quorate_rabbitmq
          table inet quorate_rabbitmq {
            chain output {
              type filter hook output priority 0
              oifname != "lo" tcp flags & rst == 0 tcp dport { 4369, 25672 } reject with tcp reset
              oifname != "lo" tcp flags & rst == 0 tcp sport 25672 reject with tcp reset
            }
            chain input {
              type filter hook input priority 0
              iifname != "lo" tcp flags & rst == 0 tcp dport { 4369, 25672 } reject with tcp reset
              iifname != "lo" tcp flags & rst == 0 tcp sport 25672 reject with tcp reset
            }
          }
          NFT
        undo: |
          healthy() {
            rabbitmqctl -q cluster_status --formatter json 2>/dev/null |
              jq -e '(.running_nodes | length) == 3 and (.partitions | length) == 0' >/dev/null
          }
          if nft list table inet quorate_rabbitmq >/dev/null 2>&1; then nft delete table inet quorate_rabbitmq; fi
          end=$((SECONDS + 20))
          until healthy; do
            if [ $SECONDS -ge $end ]; then timeout 40 systemctl restart rabbitmq-server; healthy; exit; fi
            sleep 1
          done
      - says:
          en: controller3 serves no client any more
          zh-CN: controller3 不再为任何客户端提供服务
        on: [controller3]
        run: |
          if nc -z -w 1 controller3 5672; then echo 'port 5672 of controller3 is still open'; exit 1; fi
        within: 45s
      - says:
          en: The other two still take and deliver messages
          zh-CN: 另外两个节点仍然能收发消息
        on: [controller1, controller2]
        run: |
          python3 /var/tmp/quorate-queue.py "$(hostname)" declare "quorate.majority.$(hostname)" quorum &&
            python3 /var/tmp/quorate-queue.py "$(hostname)" publish "quorate.majority.$(hostname)" 20 &&
            python3 /var/tmp/quorate-queue.py "$(hostname)" take "quorate.majority.$(hostname)" 20
        within: 20s
        undo: python3 /var/tmp/quorate-queue.py "$(hostname)" delete "quorate.majority.$(hostname)"
      - says:
          en: Connected again, controller3 serves clients without anybody's help
          zh-CN: 连接恢复后，controller3 无需人工干预就重新为客户端提供服务
        on: [controller3]
        run: |
          if nft list table inet quorate_rabbitmq >/dev/null 2>&1; then nft delete table inet quorate_rabbitmq; fi
          python3 /var/tmp/quorate-queue.py controller3 login
        within: 60s

quiz:
  - id: ping
    kind: choice
    question:
      en: controller3 is cut off and has paused itself. Which of these tells you so, on controller3?
      zh-CN: controller3 断网，自行暂停了。在 controller3 上，下面哪一个能让你看出来？
    choices:
      - text:
          en: '`systemctl is-active rabbitmq-server`'
          zh-CN: 看 `systemctl is-active rabbitmq-server`
        explain:
          en: It says active. systemd watches the Erlang machine, and that runs.
          zh-CN: 它说 active。systemd 看的是 Erlang 虚拟机，而虚拟机在运行。
      - text:
          en: '`rabbitmq-diagnostics ping`'
          zh-CN: 看 `rabbitmq-diagnostics ping`
        explain:
          en: It succeeds. It asks whether the Erlang machine answers, not whether there is a broker in it.
          zh-CN: 它会成功。它问的是 Erlang 虚拟机有没有应答，而不是里面有没有 broker。
      - text:
          en: '`rabbitmq-diagnostics check_running`'
          zh-CN: 看 `rabbitmq-diagnostics check_running`
        correct: true
        explain:
          en: It asks for the application, and that was stopped by the broker itself. Port 5672 is closed as well.
          zh-CN: 它问的是应用，而应用已被 broker 自己停掉。5672 端口也关闭了。
      - text:
          en: '`epmd -names`'
          zh-CN: 看 `epmd -names`
        explain:
          en: >-
            It still lists `rabbit at port 25672`. epmd knows of Erlang machines and their ports, and of nothing inside
            them.
          zh-CN: 它仍然列出 `rabbit at port 25672`。epmd 只知道 Erlang 虚拟机和它们的端口，不知道里面有什么。
    points: 1

  - id: minority
    kind: number
    question:
      en: >-
        Your three brokers have `pause_minority`. The links are cut so that controller1 can reach nobody, and controller2
        and controller3 can reach each other. How many of the three serve clients a minute later?
      zh-CN: >-
        你的三个 broker 都设置了 `pause_minority`。链路断开：controller1 谁也连不上，controller2 和 controller3 之间还是通的。一分钟后，三个 broker 中有几个在为客户端提供服务？
    answer: 2
    explain:
      en: >-
        Two of three are a majority and go on. controller1 sees one of three, itself, stops its application, and comes
        back by itself when it is connected again.
      zh-CN: 三个中的两个是多数派，继续工作。controller1 只看得到三个中的一个，也就是它自己，于是停掉应用；重新连上之后，它会自己回来。
    misconceptions:
      - answer: 3
        explain:
          en: >-
            That is `ignore`, the default: both sides go on, and afterwards two histories exist. `autoheal` does the same
            until the link is back.
          zh-CN: 这是默认的 `ignore`：两边都继续工作，之后便有了两份历史。`autoheal` 在链路恢复之前也是这样。
      - answer: 1
        explain:
          en: >-
            Nothing depends on which broker was the first one, or has the most leaders. A side goes on if it is more than
            half of all *members*.
          zh-CN: 这与谁是第一个 broker、谁的主副本最多都没有关系。哪一边超过全体**成员**的一半，哪一边就继续工作。
      - answer: 0
        explain:
          en: >-
            So it would be if all three links were cut and each saw only itself; or in a cluster of two, with any cut at
            all.
          zh-CN: 如果三条链路全断，每个节点都只看得到自己，那就是零；只有两个节点的集群，只要断开也是零。
    points: 1

  - id: majority
    kind: number
    question:
      en: >-
        A quorum queue has a member on each of five nodes. How many of these nodes may fail at the same time, so that it
        still takes messages?
      zh-CN: 一个仲裁队列在五个节点上各有一个成员。最多允许几个节点同时失效，它仍能接收消息？
    answer: 2
    explain:
      en: Three of five are a majority.
      zh-CN: 五个中有三个就是多数派。
    misconceptions:
      - answer: 4
        explain:
          en: One member alone cannot know whether the others are dead or have just lost it, so it does not decide anything.
          zh-CN: 只剩一个成员时，它无从知道其他成员是宕机了，还是只是与自己失联，所以什么也不会决定。
      - answer: 3
        explain:
          en: Then two of five are left, and two others could believe the same of themselves.
          zh-CN: 那就只剩五个中的两个，而另外两个也可能这样看自己。
    points: 1

  - id: measured
    kind: number
    question:
      en: >-
        The queue `lone` was a quorum queue with one member, and had 1000 confirmed messages. You killed the broker of
        controller1. How many of them could the other two brokers deliver until it was back?
      zh-CN: >-
        队列 `lone` 是只有一个成员的仲裁队列，里面有 1000 条确认过的消息。你杀掉了 controller1 的 broker。在它回来之前，另外两个 broker 能提供其中多少条？
    answer: 0
    explain:
      en: >-
        The only copy was on controller1. It even refused a new message until its broker was back.
      zh-CN: 唯一的一份在 controller1 上。在那里的 broker 回来之前，这个队列连新消息都不收。
    misconceptions:
      - answer: 1000
        explain:
          en: >-
            That is what `copied` could do, with a member on each controller. `lone` had all of its messages again when
            the broker was back.
          zh-CN: 在每个控制节点上都有成员的 `copied` 才做得到。`lone` 要等 broker 回来之后，才又有了全部消息。
    points: 1

  - id: unsynchronised
    kind: choice
    question:
      en: Why is it so?
      zh-CN: 为什么会这样？
    choices:
      - text:
          en: Confirmed only means that the broker has received a message, not that it has stored it
          zh-CN: “确认”只表示 broker 收到了消息，并不表示已经存好
        explain:
          en: >-
            A persistent message in a durable queue is confirmed when it is stored, and it was: on controller1, where it
            still was afterwards.
          zh-CN: 持久队列里的持久消息，要存好之后才会确认，它们也确实存好了：存在 controller1 上，事后也还在那里。
      - text:
          en: A quorum queue has copies only where it has members, and one member is a majority of one
          zh-CN: 仲裁队列只在有成员的节点上才有副本，而只有一个成员时，它自己就是多数派
        correct: true
        explain:
          en: >-
            So it confirms messages and looks healthy. Members are chosen when the queue is declared; a node that joins
            later has to be added with `rabbitmq-queues add_member` or `grow`.
          zh-CN: 所以它照样确认消息，看上去也很健康。成员在声明队列时选定；后来加入的节点，要用 `rabbitmq-queues add_member` 或 `grow` 加进去。
      - text:
          en: A quorum queue needs a policy before it is copied
          zh-CN: 仲裁队列要有策略才会有副本
        explain:
          en: The queue `copied` had none, either. Policies with `ha-mode` were for classic queues, until RabbitMQ 3.13.
          zh-CN: 队列 `copied` 也没有策略。带 `ha-mode` 的策略是给经典队列用的，到 RabbitMQ 3.13 为止。
      - text:
          en: controller1 lost the messages when it was killed
          zh-CN: controller1 被杀掉时丢掉了这些消息
        explain:
          en: You counted them afterwards, and there were 1000. They were out of reach, and not lost.
          zh-CN: 你事后数过，1000 条都在。它们只是取不到，并没有丢。
    points: 1

  - id: copies
    kind: number
    question:
      en: >-
        {{cachedTokens}} confirmed notifications wait in a quorum queue with a member on each of your three controllers.
        controller2 burns down. How many of them can Telemetry still take?
      zh-CN: >-
        一个仲裁队列在你的三个控制节点上各有一个成员，里面有 {{cachedTokens}} 条确认过的通知在等待。controller2 烧毁了。Telemetry 还能取到多少条？
    answer: cachedTokens
    explain:
      en: Every member has the whole queue. The other two are a majority, so it can also be used at once.
      zh-CN: 每个成员都有整个队列。剩下的两个是多数派，所以马上就能用。
    misconceptions:
      - answer: 2 * cachedTokens / 3
        explain:
          en: >-
            That is memcached, where each key is on one of three servers. A queue is not spread over its members, it is
            copied.
          zh-CN: 那是 memcached，一个键只在三台服务器中的一台上。队列不是分散在各个成员上，而是复制的。
      - answer: cachedTokens / 3
        explain:
          en: Members do not share the messages among them. Each has all of them.
          zh-CN: 成员之间不会分摊消息。每个成员都有全部消息。
      - answer: 0
        explain:
          en: >-
            That would be a classic queue that lived on controller2. A quorum queue elects another leader, if the lost one
            was the leader at all.
          zh-CN: 那是放在 controller2 上的经典队列。仲裁队列会选出另一个主副本，何况失去的未必就是主副本。
    points: 1

  - id: connections
    kind: number
    question:
      en: >-
        A service runs {{apiWorkers}} workers on each of the three controllers. Each worker holds 2 connections to
        RabbitMQ, and they are spread evenly over your three brokers. The broker on controller1 is restarted and is well
        again, and the others took over its connections evenly. How many does controller2's broker hold ten minutes later?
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
          en: That was its share before, and would be again if clients moved back. They do not; you watched one.
          zh-CN: 这是它原来的份额；如果客户端会换回去，也会恢复成这样。但它们不会，你已经看过一个。
      - answer: 6 * apiWorkers
        explain:
          en: Those are all of them. The clients have a list of two others, and not all of them take the same next one.
          zh-CN: 这是全部连接。客户端的列表里还有另外两个 broker，它们不会都换到同一个上去。
      - answer: apiWorkers
        explain:
          en: Each worker has two connections, and the workers of all three controllers come to all brokers.
          zh-CN: 每个工作进程有两条连接，而且三个控制节点上的工作进程会连到所有 broker。
    points: 1

  - id: guide-options
    kind: choice
    question:
      en: >-
        A colleague copies `rabbit_hosts=controller1:5672,controller2:5672,controller3:5672` from the HA guide into
        nova.conf, and there is no `transport_url`. What does a service of today do?
      zh-CN: >-
        同事把高可用指南里的 `rabbit_hosts=controller1:5672,controller2:5672,controller3:5672` 抄进 nova.conf，而文件里没有 `transport_url`。如今的服务会怎样？
    choices:
      - text:
          en: It uses the three brokers; the old name is still understood
          zh-CN: 使用这三个 broker；旧的名称仍然认得
        explain:
          en: >-
            Some old names live on as deprecated ones, this one does not. The URL took its place, with user and password
            for each host.
          zh-CN: 有些旧名称作为已弃用的选项还在，这一个不在了。取代它的是 URL，每台主机都带上用户和密码。
      - text:
          en: It does not start, because it does not know the option
          zh-CN: 因为不认得这个选项而无法启动
        explain:
          en: >-
            That would be kind. An option that nobody asks for is passed over without a word; only a line that is no
            option at all stops the service.
          zh-CN: 那倒是好事。没有人用到的选项会被悄悄跳过；只有根本不是选项的一行，才会让服务停下。
      - text:
          en: It looks for a broker on localhost, as guest, for ever
          zh-CN: 以 guest 的身份到 localhost 上找 broker，一直找下去
        correct: true
        explain:
          en: >-
            That is what it does without a URL. On your controllers nothing listens on the loopback address, so it is
            refused again and again, and the log names a host that nobody has configured.
          zh-CN: 没有 URL 时它就这样做。在你的控制节点上，没有程序监听回环地址，所以它一次次被拒绝，日志里写的是一台谁也没有配置过的主机。
      - text:
          en: It works without a message queue until somebody boots an instance
          zh-CN: 先不用消息队列照常工作，直到有人启动实例
        explain:
          en: >-
            The API would answer, but a service that listens on the queue tries to connect when it starts, and goes on
            trying.
          zh-CN: API 是会应答，但要在队列上监听的服务，启动时就会去连接，并且一直尝试。
    points: 1

  - id: proxy
    kind: choice
    question:
      en: >-
        Why do the services get a list of all brokers instead of a virtual IP with HAProxy behind it, as the APIs have?
      zh-CN: 为什么给服务的是全部 broker 的列表，而不是像 API 那样，用一个虚拟 IP 加后面的 HAProxy？
    choices:
      - text:
          en: HAProxy cannot forward AMQP
          zh-CN: HAProxy 不能转发 AMQP
        explain:
          en: It forwards any TCP connection, and some have done it. That something can be done does not make it better.
          zh-CN: 它能转发任何 TCP 连接，也有人这样做过。做得到，并不等于更好。
      - text:
          en: Because all services have to use the same broker, the first in the list
          zh-CN: 因为所有服务必须使用同一个 broker，也就是列表里的第一个
        explain:
          en: >-
            That is the database, which has one writer. Any broker takes a client to any queue, and oslo.messaging
            shuffles the list so that they spread.
          zh-CN: 那是数据库，它只用一个写节点。任何一个 broker 都能把客户端带到任何队列，oslo.messaging 还会打乱列表，让客户端分散开。
      - text:
          en: >-
            Connections last for days, the client itself knows where to go next, and a hop in between can leave it waiting
            on a connection that is dead
          zh-CN: 连接一保持就是好几天，客户端自己知道下一个去哪里，而中间多一跳，可能让它守着一条已经失效的连接
        correct: true
        explain:
          en: >-
            A balancer helps clients that cannot choose and make many short requests. Here the choice is made once, by a
            library that has the list.
          zh-CN: 负载均衡帮助的是不会自己选择、请求又短又多的客户端。这里只选择一次，而且由手里有列表的库来选。
      - text:
          en: Because a virtual IP needs Pacemaker, and that is only installed in the next lab
          zh-CN: 因为虚拟 IP 需要 Pacemaker，而它要到下一个实验才安装
        explain:
          en: Then it would have to be changed afterwards. It is not; the list stays.
          zh-CN: 那样的话之后就得改过来。可是并不会改，一直就用列表。
    points: 1

  - id: boot-order
    kind: choice
    question:
      en: >-
        For maintenance, the brokers were stopped in the order 1, 2, 3. Now `systemctl start rabbitmq-server` on
        controller1 has been hanging for two minutes. What is going on?
      zh-CN: 为了维护，broker 按 1、2、3 的顺序停止。现在 controller1 上的 `systemctl start rabbitmq-server` 已经卡了两分钟。这是怎么回事？
    choices:
      - text:
          en: Its database is damaged; it has to be reset and joined again
          zh-CN: 它的数据库坏了，需要重置之后重新加入
        explain:
          en: >-
            Nothing is damaged. A reset now would throw away its copies of the queues, at a time when no other copy is
            running.
          zh-CN: 什么也没有坏。现在重置，会扔掉它手里的队列副本，而这时别的副本一个都没有在运行。
      - text:
          en: It knows that the others stopped after it, and waits for one that knows more
          zh-CN: 它知道别的节点比自己停得晚，在等知道得更多的那个
        correct: true
        explain:
          en: >-
            controller3 was the last to stop, and its tables count. Start all three; the first one comes up as soon as
            the last one is there.
          zh-CN: controller3 最后停下，以它的表为准。把三个都启动；最后停的那个一起来，最先停的也就起来了。
      - text:
          en: '`pause_minority` forbids it to start alone'
          zh-CN: '`pause_minority` 不允许它单独启动'
        explain:
          en: >-
            That is about brokers that run and lose sight of the others. This one is not that far yet; with `ignore` it
            would wait just the same.
          zh-CN: 那说的是正在运行、又看不到其他节点的 broker。它还没有走到那一步；换成 `ignore`，它也一样会等。
      - text:
          en: '`force_boot` was forgotten; without it no first broker ever starts'
          zh-CN: 忘了 `force_boot`；没有它，第一个 broker 永远起不来
        explain:
          en: >-
            It is for the case that the last one is lost for good. Used here, what controller2 and controller3 learnt
            after controller1 had stopped is lost.
          zh-CN: 那是最后停下的节点永远回不来时才用的。用在这里，controller1 停下之后 controller2 和 controller3 所知道的变化就丢了。
    points: 1

mistakes:
  - { name: stopped, on: [controller3], fails: [running], diagnosis: rabbitmq.stopped }
  - name: app-stopped
    on: [controller2]
    fails: [running]
    diagnosis: rabbitmq.app-stopped
    undo: rabbitmqctl -q start_app
  - { name: old-file-name, on: [controller2], fails: [running], diagnosis: rabbitmq.old-file-name }
  - name: data-of-root
    on: [controller3]
    fails: [running]
    diagnosis: rabbitmq.data-unreadable
    undo: chown -R rabbitmq:rabbitmq /var/lib/rabbitmq/mnesia && systemctl restart rabbitmq-server
  - name: settings-unreadable
    on: [controller1]
    fails: [running]
    diagnosis: rabbitmq.configuration-broken
    shows: pause_minorty
  - { name: not-at-boot, on: [controller1], fails: [starts-at-boot], diagnosis: rabbitmq.not-enabled }
  # No broker starts, and no command connects, on a controller whose cookie others may read.
  - { name: cookie-readable, on: [controller2], fails: [cookie-protected], diagnosis: rabbitmq.cookie-exposed }
  # Takes a member away: another broker that restarts is then in a minority.
  - { name: localhost-name, on: [controller3], fails: [node-name], diagnosis: rabbitmq.localhost, alone: true }
  - { name: loopback, on: [controller1], fails: [management-address], diagnosis: rabbitmq.loopback }
  - { name: everywhere, on: [controller2], fails: [management-address], diagnosis: rabbitmq.exposed }
  - name: not-joined
    on: [controller3]
    fails: [one-cluster]
    diagnosis: rabbitmq.own-cluster
    undo: false
    alone: true
  - name: partitioned
    on: [controller1, controller2, controller3]
    fails: [one-cluster]
    diagnosis: rabbitmq.partitioned
    alone: true
    undo: '[ "$(hostname)" != controller3 ] || { rabbitmqctl -q stop_app && rabbitmqctl -q start_app; }'
  - name: ignore
    on: [controller3]
    fails: [partition-handling, minority-stops]
    diagnosis: rabbitmq.handling-ignore
  - name: not-restarted
    on: [controller1]
    fails: [partition-handling]
    diagnosis: rabbitmq.handling-not-read
    undo: rabbitmqctl -q eval 'application:set_env(rabbit, cluster_partition_handling, pause_minority).'
  - name: disk-alarm
    on: [controller1]
    fails: [no-alarm]
    diagnosis: rabbitmq.disk-alarm
    undo: rabbitmqctl -q set_disk_free_limit 50MB
  - { name: guest-open, on: [controller3], fails: [guest-local], diagnosis: rabbitmq.guest-open }
  - name: one-broker
    on: [controller1, controller2, controller3]
    fails: [all-brokers]
    diagnosis: rabbitmq.transport-missing
  - { name: virtual-address, on: [controller1], fails: [all-brokers], diagnosis: rabbitmq.transport-vip }
  - { name: wrong-password, on: [controller2], fails: [login], diagnosis: rabbitmq.login-refused }
  - { name: certificates-only, on: [controller2], fails: [login], diagnosis: rabbitmq.no-password-mechanism }
  - { name: other-backend, on: [controller3], fails: [login], diagnosis: rabbitmq.backend-refuses }
  - name: no-connections
    on: [controller1]
    fails: [login]
    diagnosis: rabbitmq.connection-limit
    undo: rabbitmqctl -q clear_user_limits openstack max-connections
  - { name: bare-hosts, on: [controller3], fails: [login], diagnosis: rabbitmq.login-missing }
  - { name: other-vhost, on: [controller1], fails: [login], diagnosis: rabbitmq.transport-virtual-host }
  - name: plain-queues
    on: [controller1, controller2, controller3]
    fails: [service-queues, leader-loss]
    diagnosis: rabbitmq.plain-queues
    dependsOnRelease: true
  - name: left-behind-policy
    on: [controller1, controller2, controller3]
    fails: [service-queues, leader-loss]
    diagnosis: rabbitmq.mirroring-gone
    release: 13
    undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q clear_policy ha-all'
  - name: late-mirror
    on: [controller1]
    fails: [copies]
    diagnosis: rabbitmq.queue-unsynchronised
    release: 12
    undo: false
  - name: empty-mirrors
    on: [controller1, controller2, controller3]
    fails: [service-queues]
    diagnosis: rabbitmq.late-mirrors
    release: 12
    undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q clear_policy ha-all'
  - name: broken-file
    on: [controller3]
    fails: [all-brokers]
    diagnosis: rabbitmq.service-file-broken
  - { name: two-kinds, on: [controller2], fails: [service-queues], diagnosis: rabbitmq.two-kinds }
  - { name: classic-queue, on: [controller1], fails: [copies], diagnosis: rabbitmq.queue-plain, undo: false }
  - name: lost-member
    on: [controller1]
    fails: [copies]
    diagnosis: rabbitmq.queue-incomplete
    undo: rabbitmq-queues -q add_member notifications.info rabbit@controller3
  - name: other-password
    on: [controller1, controller2, controller3]
    fails: [delivers, leader-loss, minority-stops]
    undo: '[ "$(hostname)" != controller1 ] || rabbitmqctl -q change_password openstack ''{{messagePassword}}'''
  - name: no-permissions
    on: [controller1]
    fails: [permissions]
    diagnosis: rabbitmq.no-permissions
    undo: rabbitmqctl -q set_permissions openstack '.*' '.*' '.*'
  - { name: own-cookie, on: [controller3], fails: [same-cookie], diagnosis: rabbitmq.cookie-differs }
  - { name: cookie-with-space, on: [controller2], fails: [same-cookie], diagnosis: rabbitmq.cookie-differs }
  - name: cookie-not-read
    on: [controller1, controller2, controller3]
    fails: [cookie-in-use]
    diagnosis: rabbitmq.cookie-not-read

routes:
  - name: configured
    title:
      en: Members named in the configuration instead of join_cluster, mirrors where RabbitMQ has them, addresses instead of names
      zh-CN: 用配置文件列出成员代替 join_cluster，在有镜像的版本上使用镜像，用地址代替主机名
