# yaml-language-server: $schema=../../docs/schemas/lab.json
id: rabbitmq
title:
  en: 'RabbitMQ: one message queue on three controllers'
  zh-CN: RabbitMQ：三个 broker，一个消息队列
summary:
  en: >-
    Form one cluster of three brokers, in which a minority stops by itself, and configure the services to use all three.
    Then see which confirmed messages are still available when the broker that holds them fails.
  zh-CN: >-
    把三个 broker 组成一个集群，让少数派自己停下来，并让服务使用全部三个 broker。再看看 broker 宕机之后，哪些确认过的消息仍然可用。
minutes: 185
optionalPackages: [python3-oslo.messaging]
tools: [python3-pika]
files: [/etc/nova/nova.conf]
points: 40

tasks:
  - id: install
    buildMinutes: 5
    title:
      en: Install RabbitMQ on every controller
      zh-CN: 在每个控制节点上安装 RabbitMQ
    hints:
      - en: >-
          A broker has three layers: a systemd unit, the Erlang machine that the unit starts, and an application inside
          that machine. Each layer can be stopped on its own. In this task you stop only the application, so only the
          application has to be started again.
        zh-CN: >-
          一个 broker 有三层：systemd 的单元、单元启动的 Erlang 虚拟机，以及虚拟机里的应用。每一层都可以单独停止。这个任务里你只停了应用，所以要重新启动的也只是应用。
      - en: >-
          `rabbitmqctl help | grep -i application` shows the commands for the innermost layer. `systemctl status
          rabbitmq-server` shows the state of the unit, and `rabbitmq-diagnostics check_running` that of the
          application. If a start fails or takes long, look in `/var/log/rabbitmq`. The broker logs to
          `rabbit@NAME.log`; errors that occur before the broker opens that file are in `rabbitmq-server*.log`.
        zh-CN: >-
          `rabbitmqctl help | grep -i application` 会列出针对最里面一层的命令。`systemctl status rabbitmq-server` 显示单元的状态，`rabbitmq-diagnostics check_running` 显示应用的状态。启动失败或者很慢，就看 `/var/log/rabbitmq`：broker 的日志是 `rabbit@名称.log`，打开这个文件之前出的错则写在 `rabbitmq-server*.log` 里。
      - en: >-
          Start each layer with the tool that stopped it: systemctl for the unit, and rabbitmqctl for the application. A
          unit that stays in `activating` has not failed. Its broker is waiting for a node that stopped later, so look
          at the other controllers. A unit that runs now also has to be enabled, or it does not start at boot.
        zh-CN: >-
          哪一层是谁停的，就由谁来启动：单元归 systemd，里面的应用归 rabbitmqctl。一直停在 `activating` 的单元并没有失败：它的 broker 在等一个比自己停得更晚的节点，所以要看其他控制节点。另外，现在在运行，不等于开机会启动。

  - id: cookie
    buildMinutes: 10
    title:
      en: Give all brokers the same Erlang cookie
      zh-CN: 让所有 broker 使用同一个 Erlang cookie
    hints:
      - en: >-
          The cookie is the password with which nodes authenticate each other. It must be the same on all nodes, and
          secret. So copy controller1's file, which has the same path on every controller, and allow only its owner to
          read it.
        zh-CN: >-
          cookie 是节点之间互相认证的口令，必须处处相同，并且保密。所以要复制 controller1 的文件（它在每个控制节点上的路径都相同），并且只允许属主读取。
      - en: >-
          The beginning of `man scp` shows how to write a host and a path as one argument. `stat
          /var/lib/rabbitmq/.erlang.cookie` on controller1 shows the right owner and mode. Run `sha256sum` on that file
          on each controller to compare the cookies without showing them. Every `rabbitmqctl` command fails if the
          running broker's cookie differs from the file.
        zh-CN: >-
          `man scp` 的开头说明了怎样把主机和路径写成一个参数。在 controller1 上执行 `stat /var/lib/rabbitmq/.erlang.cookie`，可以看到正确的属主和权限。在每个控制节点上对这个文件执行 `sha256sum`，不显示内容也能比较 cookie。运行中的 broker 的 cookie 与文件不一致时，所有 `rabbitmqctl` 命令都会失败。
      - en: >-
          A broker reads the file only when it starts, and as the user rabbitmq. So a copy with the wrong owner or mode
          causes no error until the next start. First stop the broker, then correct the file's content, owner and mode,
          and then start the broker.
        zh-CN: >-
          broker 只在启动时读取这个文件，而且是以用户 rabbitmq 的身份。所以副本的属主或权限不对，要到下次启动才会出错。请先停止 broker，再把文件的内容、属主和权限都改对，最后启动 broker。

  - id: address
    buildMinutes: 5
    title:
      en: Name each node after its controller, and listen on the management address
      zh-CN: 节点以控制节点命名，并监听管理地址
    hints:
      - en: >-
          A node's name determines where its data is stored and how the other nodes reach it. On all three controllers,
          the part after the @ must resolve to this controller. The listener must have this controller's own management
          address. Use the lines for controller1 as a model.
        zh-CN: >-
          节点名决定数据存放在哪里，以及其他节点怎样找到它。在三个控制节点上，@ 后面的部分都必须解析到这个控制节点。监听的地址必须是这个控制节点自己的管理地址。可以参照 controller1 的那两行。
      - en: >-
          `hostname` prints the name of the controller, and `getent hosts NAME` its management address. The first line
          of `rabbitmqctl status` shows the current node name, and `ls /var/lib/rabbitmq/mnesia` shows all names that
          were ever used. `ss -Hltnp 'sport = :5672'` shows on which address the broker accepts clients.
        zh-CN: >-
          `hostname` 输出控制节点的主机名，`getent hosts 名称` 输出它的管理地址。`rabbitmqctl status` 的第一行是当前的节点名，`ls /var/lib/rabbitmq/mnesia` 能看到用过的所有节点名。`ss -Hltnp 'sport = :5672'` 显示 broker 在哪个地址上接受客户端。
      - en: >-
          The name is set in `/etc/rabbitmq/rabbitmq-env.conf`, the address in `/etc/rabbitmq/rabbitmq.conf`; both differ
          on each controller, and both are read when the broker starts. Port 25672 is for the other nodes and may stay as
          it is.
        zh-CN: >-
          名称在 `/etc/rabbitmq/rabbitmq-env.conf` 里设置，地址在 `/etc/rabbitmq/rabbitmq.conf` 里设置；两者在每个控制节点上都不同，都在启动时读取。25672 端口是给其他节点用的，保持原样即可。

  - id: cluster
    startsServices: true
    buildMinutes: 10
    title:
      en: Make one cluster, in which a minority stops
      zh-CN: 组成一个集群，少数派会自己停下
    hints:
      - en: >-
          Each broker is a cluster of one until it joins another. You run the command on the node that joins, and give
          it the node name (not just the host name) of a member of the cluster. Afterwards all three brokers must list
          the same members.
        zh-CN: >-
          每个 broker 在加入其他 broker 之前，都是一个只有自己的集群。命令在要加入的节点上执行，参数是集群中某个成员的节点名（不只是主机名）。之后，三个 broker 列出的成员必须相同。
      - en: >-
          Look under *Cluster* in `rabbitmqctl help`. `rabbitmqctl cluster_status` on each controller shows the members,
          running nodes, partitions and alarms. `rabbitmqctl environment | grep partition_handling` shows the setting of
          the running broker, which may differ from the file. `nft list ruleset` shows whether a firewall rule still
          blocks the other brokers.
        zh-CN: >-
          请看 `rabbitmqctl help` 的 Cluster 一节。在每个控制节点上执行 `rabbitmqctl cluster_status`，可以看到成员、运行中的节点、分区和资源告警。`rabbitmqctl environment | grep partition_handling` 显示运行中的 broker 的设置，它不一定与文件一致。`nft list ruleset` 能看出是否还有防火墙规则挡着其他 broker。
      - en: >-
          Stop a node's application before it joins, and join one node at a time. The node discards its own data. If a
          partition remains after the network is restored, restart the brokers of one side; that side loses the changes
          that it made alone. An alarm ends when you remove its cause.
        zh-CN: >-
          节点加入之前要先停止应用，而且一次只加入一个；加入的节点会丢弃自己的数据。网络恢复后如果分区仍在，就重启其中一边的 broker，这一边单独做过的改动会丢失。消除起因之后，资源告警就会结束。

  - id: access
    buildMinutes: 10
    endsSitting: true
    title:
      en: Give the services access to all three brokers
      zh-CN: 让服务通过全部三个 broker 登录
    hints:
      - en: >-
          The user must exist, must have the right password, and must have permissions. The command for the permissions
          takes the user name and three patterns: for configure, write and read. The services also need the list of all
          brokers, because a client that knows only one broker fails when that broker fails.
        zh-CN: >-
          用户必须存在，密码必须正确，还必须有权限。授予权限的命令需要用户名和三个模式，分别对应配置、写、读。服务还需要全部 broker 的列表，因为只知道一个 broker 的客户端会随它一起失效。
      - en: >-
          `rabbitmqctl help | grep permissions` lists the candidates. Put each pattern in single quotes. Check the
          result with `rabbitmqctl list_users`, `rabbitmqctl list_permissions` and `rabbitmqctl authenticate_user
          openstack PASSWORD`. Also read the line `transport_url` character by character, in each service's file (such
          as `/etc/nova/nova.conf`) on each controller.
        zh-CN: >-
          `rabbitmqctl help | grep permissions` 会列出候选的命令。每个模式都要放进单引号。用 `rabbitmqctl list_users`、`rabbitmqctl list_permissions` 和 `rabbitmqctl authenticate_user openstack 密码` 核对结果。还要在每个控制节点上，逐个字符检查各服务的文件（如 `/etc/nova/nova.conf`）里的 `transport_url` 一行。
      - en: >-
          Each of the three permissions is a pattern for the names of the queues and exchanges that the user may access
          in one vhost. Services generate the names of their queues, so the patterns must match every name. In the URL,
          each host has its own user and password in front of it, and commas separate the hosts. List the brokers
          themselves, not a virtual IP.
        zh-CN: >-
          三项权限各是一个模式，用来匹配用户在某个虚拟主机中可以访问的对象的名称。服务会自己生成队列名，所以模式必须匹配所有名称。在 URL 里，每台主机前面都有自己的用户和密码，主机之间用逗号分隔。要列出 broker 本身，不要写虚拟 IP。

  - id: failover
    demonstration: true
    title:
      en: Lose the broker that you talk to
      zh-CN: 失去正在使用的 broker
    hints:
      - en: >-
          systemctl controls the unit, and rabbitmqctl controls the application. Start the broker with the same tool
          that you stopped it with. The check then tests every entry of `transport_url`. Each entry has its own user and
          password, so a login to the first broker proves nothing about the others.
        zh-CN: >-
          systemctl 控制单元，rabbitmqctl 控制应用。用哪个工具停止 broker，就用哪个工具启动它。之后，检查会测试 `transport_url` 里的每一项：每一项都有自己的用户和密码，所以能登录第一个 broker，并不能说明其余的也行。
      - en: >-
          On controller1, `systemctl is-active rabbitmq-server` and `rabbitmq-diagnostics check_running` show which
          layer is down. If a login fails, read each user and password in `transport_url`, for each service on each
          controller. `rabbitmqctl authenticate_user openstack PASSWORD` tests a password, and
          `/var/log/rabbitmq/rabbit@NAME.log` shows the logins that the broker refused.
        zh-CN: >-
          在 controller1 上，`systemctl is-active rabbitmq-server` 和 `rabbitmq-diagnostics check_running` 能看出停的是哪一层。如果登录失败，就在每个控制节点上逐对检查各服务 `transport_url` 里的用户和密码。`rabbitmqctl authenticate_user openstack 密码` 可以测试密码，broker 拒绝过的登录写在 `/var/log/rabbitmq/rabbit@名称.log` 里。
      - en: >-
          All brokers know the same users. So if only some entries of the URL are refused, the file is wrong. If all are
          refused, the brokers may have a different password. The text after the last slash is the name of the virtual
          host, and the user needs permissions in that virtual host.
        zh-CN: >-
          所有 broker 上的用户都相同。所以 URL 里只有部分条目被拒绝，错在文件；全部被拒绝，可能是 broker 里的密码不同。最后一个斜杠后面是虚拟主机的名称，用户在这个虚拟主机里必须有权限。

  - id: three-queues
    demonstration: true
    title:
      en: Compare three queues when a broker fails
      zh-CN: 比较 broker 宕机时的三个队列
    hints:
      - en: >-
          A cluster shares users, exchanges and the *names* of queues, but not their messages. A classic queue is on one
          node; durable only means that it survives a restart of that node. A quorum queue has a leader and members, and
          the client can choose the number of members when it declares the queue.
        zh-CN: >-
          集群共享用户、交换器和队列的**名称**，但不共享队列里的消息。经典队列只在一个节点上；“持久”只表示那个节点重启之后队列还在。仲裁队列有主副本和成员，客户端在声明队列时可以指定成员的个数。
      - en: >-
          `grep -A 5 "== 'declare'" /root/mq.py` shows which words may follow the name of the queue. `rabbitmqctl help |
          grep queues` finds the command that lists queues; give it the names of the columns as arguments. If a queue is
          unavailable, its node is probably down: `rabbitmqctl cluster_status` shows which brokers run.
        zh-CN: >-
          `grep -A 5 "== 'declare'" /root/mq.py` 能看出队列名后面可以跟哪些参数。`rabbitmqctl help | grep queues` 能找到列出队列的命令，把列名作为参数传给它即可。队列不可用，多半是它所在的节点停了：`rabbitmqctl cluster_status` 显示哪些 broker 在运行。
      - en: >-
          Every broker can route messages to every queue, so a client may publish or consume through any broker. An
          unavailable queue comes back when its node does. A quorum queue with one member is on only one node, like a
          classic queue.
        zh-CN: >-
          每个 broker 都能把消息路由到任何队列，所以客户端可以通过任何一个 broker 发布或消费。不可用的队列，等它的节点恢复就会恢复。只有一个成员的仲裁队列和经典队列一样，只在一个节点上。

  - id: survive
    buildMinutes: 10
    title:
      en: Let messages survive the loss of a broker
      zh-CN: broker 宕机，消息不丢
    hints:
      - en: >-
          A message survives the loss of its broker only if another broker has a copy. That depends on the type of the
          queue (or on a policy), not on the number of brokers. You have two things to do: add a section to four files
          on each controller, and declare one queue, once.
        zh-CN: >-
          只有别的 broker 上也有副本，消息才能在所在的 broker 宕机之后保留下来。这取决于队列的类型（或者策略），而不在于有几个 broker。你要做两件事：在每个控制节点的四个文件里各加一个小节；再声明一个队列，只需一次。
      - en: >-
          You appended a section to these files in the task *Give the services access*, and you declared a queue with
          three members in the previous task. `grep -E '^(\[|rabbit)' /etc/{nova,cinder,neutron,ceilometer}/*.conf`
          shows which type the services ask for, and in which section. `rabbitmqctl list_queues name type leader members
          online` shows which nodes have a copy.
        zh-CN: >-
          在“让服务登录”那个任务里，你给这些文件追加过小节；在上一个任务里，你声明过有三个成员的队列。`grep -E '^(\[|rabbit)' /etc/{nova,cinder,neutron,ceilometer}/*.conf` 能看到服务要求哪种类型，以及写在哪个小节里。`rabbitmqctl list_queues name type leader members online` 能看到哪些节点有副本。
      - en: >-
          The client that declares a queue chooses its type, and the type never changes. If a queue has the wrong type,
          delete it and declare it again. The members are also chosen when the queue is declared, so if a node joins the
          cluster later, you have to add it to the queue yourself.
        zh-CN: 队列的类型由声明它的客户端决定，之后不能改。类型不对，就删除队列再重新声明。成员也是在声明时选定的，所以后来加入的节点要另外添加。

routes:
  - name: configured
    title:
      en: Members named in the configuration instead of join_cluster, mirrors where RabbitMQ has them, addresses instead of names
      zh-CN: 用配置文件列出成员代替 join_cluster，在有镜像的版本上使用镜像，用地址代替主机名
  - name: kolla
    title:
      en: The settings in conf.d, and the port between brokers on the management address only, as in Kolla Ansible
      zh-CN: 像 kolla-ansible 那样，把设置放在 conf.d 中，节点之间的端口只监听管理地址
