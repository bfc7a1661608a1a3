# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: running
  task: install
  title:
    en: RabbitMQ is installed and running on every controller
    zh-CN: 每个控制节点上的 RabbitMQ 都已安装并在提供服务
  why:
    en: >-
      systemd watches the Erlang machine, not the broker inside it. If the broker has paused itself or was stopped
      with `stop_app`, the unit is still active, and `rabbitmq-diagnostics ping` succeeds. So this check queries both
      systemd and the broker.
    zh-CN: >-
      systemd 看到的是 Erlang 虚拟机，不是里面的 broker：自行暂停的、用 `stop_app` 停掉的 broker，单元仍然是 active，`rabbitmq-diagnostics ping` 也会成功。所以两者都要问。
  tier: foundation
  expect: { rabbitmq.active: true, rabbitmq.state: running }
  # The check of the cookie reports a broker that rejects it.
  orExpect: { rabbitmq.active: true, rabbitmq.state: { oneOf: [running, rejected] } }
  within: 30s
  points: 2

- id: starts-at-boot
  task: install
  title:
    en: RabbitMQ starts at boot
    zh-CN: RabbitMQ 开机自启
  why:
    en: >-
      After a power cut all three brokers have to start by themselves, because a single broker waits for the others
      before it serves clients.
    zh-CN: 断电之后，三个 broker 都要能自己起来：单独一个 broker 会一直等其他节点，不会提供服务。
  tier: foundation
  finds:
    en: what the next start would make of the files
    zh-CN: 下次启动时读取文件的结果
  run: { file: scripts/next-start.sh }
  expect:
    rabbitmq.enabled: true
    start(rabbitmq-server).errors: []
    run.exitCode: 0
  points: 1
  earlier:
    - expect: { rabbitmq.enabled: true }
    - run: { file: scripts/next-start-earlier.sh }
      expect: { rabbitmq.enabled: true, start(rabbitmq-server).errors: [], run.exitCode: 0 }

- id: same-cookie
  task: cookie
  title:
    en: All three have the same Erlang cookie
    zh-CN: 三个节点的 Erlang cookie 相同
  why:
    en: >-
      Nodes with different cookies refuse each other's connections, so they cannot form a cluster. Each installation
      generates its own cookie, so at first all three differ.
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
      others may read, or that it cannot read itself. A running broker does not notice this until its next start.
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
      The broker reads the cookie when it starts. If the file is changed afterwards, every `rabbitmqctl` command
      fails. If the new cookie differs from that of the other nodes, the node cannot rejoin the cluster after its next
      restart.
    zh-CN: >-
      broker 在启动时读取 cookie。之后如果文件变了，所有 `rabbitmqctl` 命令都会失败。如果新的 cookie 与其他节点的不同，节点下次重启之后就无法重新加入集群。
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
      The name is the node's identity. Under another name, the node starts with a new, empty database. With the name
      `rabbit@localhost`, every controller can reach only its own node.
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
      The services of the other controllers connect over the management network. If the broker listens on the loopback
      address, they are refused. If it listens on 0.0.0.0, anybody on any network of this controller can try
      passwords.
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
    en: All three nodes run in one cluster, without partitions
    zh-CN: 三个节点在同一个集群里运行，没有分区
  why:
    en: >-
      Each of three brokers can look healthy although they are not one cluster. So the check queries each broker for
      the status of the whole cluster. Only this shows that one broker is alone, or that two sides have worked
      separately and now hold different messages.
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
      By default, both sides of a partition keep serving. Afterwards the cluster stays split until somebody restarts
      one side, which loses its changes. With pause_minority, the smaller side stops serving and returns by itself.
    zh-CN: >-
      默认情况下，链路断开后两边都会继续工作，恢复后集群仍然是分裂的，直到有人丢弃其中一边所做的事。用 pause_minority，较小的一边会停止服务，之后自己回来。
  tier: service
  needs: [cookie-in-use]
  finds:
    en: the value after the next start
    zh-CN: 下次启动之后的值
  run: { file: scripts/handling-at-start.sh }
  expect:
    rabbitmq.partitionHandling: { oneOf: [pause_minority, pause_if_all_down] }
    rabbitmq.pausesAlone: true
    run.exitCode: 0
  points: 2
  earlier:
    - expect: { rabbitmq.partitionHandling: { oneOf: [pause_minority, pause_if_all_down] }, rabbitmq.pausesAlone: true }

- id: no-alarm
  task: cluster
  title:
    en: No node has an alarm
    zh-CN: 没有节点处于资源告警状态
  why:
    en: >-
      A node that is short of memory or disk space blocks all publishers in the whole cluster. The services get no
      error; they just wait.
    zh-CN: 一个节点的内存或磁盘不足，整个集群的发布者都会被停住，而且没有报错：服务只是一直等。
  tier: service
  needs: [cookie-in-use]
  expect: { rabbitmq.alarms: [] }
  within: 5s
  points: 1

- id: permissions
  task: access
  title:
    en: The user openstack has all permissions in the vhost /
    zh-CN: 用户 openstack 在虚拟主机 / 中拥有全部权限
  why:
    en: >-
      A new user has no permissions, so it can do nothing. The services create and delete their queues themselves, so
      they need all three permissions.
    zh-CN: 新建的用户没有任何权限，什么也做不了。服务会自己创建和删除队列，所以三项权限都需要。
  tier: service
  needs: [one-cluster]
  expect: { rabbitmq.permitted: { includes: openstack } }
  points: 1

- id: guest-local
  task: access
  title:
    en: The user guest cannot log in from another machine
    zh-CN: 用户 guest 不能从其他机器登录
  why:
    en: >-
      guest is an administrator whose password is guest. RabbitMQ lets it log in from the loopback address only.
      Without that limit, anybody can use the message queue.
    zh-CN: guest 是管理员，密码就是 guest。RabbitMQ 只允许它从回环地址登录；去掉这个限制，任何人都能使用消息队列。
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
      The client tries the brokers of `transport_url` one after the other. It needs no virtual IP in front of them: a
      connection lasts for days, and the library itself notices when it has to change to another broker.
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
    en: The broker accepts the user and password of each service
    zh-CN: broker 接受每个服务的用户和密码
  why:
    en: >-
      Each host in `transport_url` has its own user and password in front of it. A typing error in one entry shows
      only when the client has to change to that broker.
    zh-CN: '`transport_url` 里的每台主机前面都各有一份用户和密码。其中一处写错，要到客户端必须换到那个 broker 的那天才会暴露。'
  tier: service
  needs: [permissions, all-brokers, management-address]
  finds:
    en: Nova's login to the two other brokers
    zh-CN: Nova 登录另外两个 broker
  run: { file: scripts/service-login.sh }
  expect: { rabbitmq.transportAccepted: true, rabbitmq.transportVirtualHost: /, run.exitCode: 0 }
  within: 10s
  points: 1
  earlier:
    - needs: [permissions, all-brokers]
      expect: { rabbitmq.transportAccepted: true, rabbitmq.transportVirtualHost: / }

- id: service-queues
  task: survive
  title:
    en: The services' durable queues have copies on other controllers
    zh-CN: 服务的持久队列在其他控制节点上有副本
  why:
    en: >-
      A queue keeps the type that it was declared with. Unless the services ask for quorum queues, or a policy of
      RabbitMQ 3 mirrors their queues, each queue is on one controller only and is lost with that controller.
    zh-CN: 队列是什么类型，由声明时决定。服务不要求仲裁队列，也没有策略（RabbitMQ 3）为它们加镜像，那么每个队列都只在一个控制节点上，随它一起消失。
  tier: service
  needs: [one-cluster]
  expect:
    rabbitmq.serviceQueues: { oneOf: [quorum, mirrored] }
    rabbitmq.singleQueues: []
    rabbitmq.incompleteQueues: []
  points: 1
  earlier:
    - { before: 0.8.0, expect: { rabbitmq.serviceQueues: { oneOf: [quorum, mirrored] } } }

- id: copies
  task: survive
  title:
    en: The queue notifications.info has a full copy on all three
    zh-CN: 队列 notifications.info 在三个节点上都有完整副本
  why:
    en: >-
      A quorum queue may lack a member on some nodes, and a mirror of RabbitMQ 3 may not be synchronised. Such a queue
      only looks replicated. When its leader fails, confirmed messages can become unavailable or be lost.
    zh-CN: >-
      仲裁队列可能在某些节点上没有成员，RabbitMQ 3 的镜像也可能没有同步。这样的队列只是看上去有副本：主副本出故障时，已确认的消息可能取不到，甚至丢失。
  tier: cluster
  needs: [one-cluster]
  expect:
    rabbitmq.replicatedQueues: { includes: notifications.info }
    rabbitmq.droppingQueues: { not: { includes: notifications.info } }
  within: 20s
  points: 2
  earlier:
    - { before: 0.11.0, expect: { rabbitmq.replicatedQueues: { includes: notifications.info } } }

- id: delivers
  task: three-queues
  title:
    en: A message published through one broker can be consumed through another
    zh-CN: 通过一个 broker 发布的消息，可以从另一个 broker 取走
  why:
    en: >-
      The services depend on this all the time: the sender of a request is connected to one broker, and its receiver
      to another.
    zh-CN: 服务整天做的就是这件事：发请求的连着一个控制节点，处理请求的连着另一个。
  tier: experiment
  disturbs: []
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
        en: All of them are consumed through controller3
        zh-CN: 全部消息都能通过 controller3 取走
      on: [controller3]
      run: python3 /var/tmp/quorate-queue.py controller3 take quorate.delivery 100
    - says:
        en: Each controller reaches port 5672 of all three brokers
        zh-CN: 每个控制节点都能连上三个 broker 的 5672 端口
      id: reach-all
      run: for name in controller1 controller2 controller3; do nc -v -z -w 3 $name 5672 2>&1 || exit 1; done
      within: 10s
  earlier: [{ without: [reach-all] }]

- id: leader-loss
  task: survive
  title:
    en: A replicated queue survives the loss of its leader; a classic queue does not
    zh-CN: 失去主副本后，有副本的队列仍然可用，经典队列则不可用
  why:
    en: >-
      A broker can be killed at any moment. The other two then have to deliver all confirmed messages at once. For
      comparison, the experiment also uses a durable classic queue, which has no copy.
    zh-CN: >-
      broker 随时可能被杀掉，这时另外两个 broker 必须马上能投递全部已确认的消息。作为对照，故障测试还用了一个持久的经典队列，它没有副本。
  tier: experiment
  disturbs: [rabbitmq]
  needs: [one-cluster, no-alarm, login]
  points: 3
  experiment:
    - *client
    - says:
        en: One hundred messages are confirmed in a queue of the type that the services declare
        zh-CN: 按服务的方式声明一个队列，一百条消息都得到确认
      on: [controller1]
      run: |
        kind=classic
        if grep -qiE '^rabbit_quorum_queue *[=:] *(true|1|yes|on)' /etc/nova/nova.conf; then kind=quorum; fi
        python3 /var/tmp/quorate-queue.py controller1 declare quorate.copied "$kind" &&
          python3 /var/tmp/quorate-queue.py controller1 publish quorate.copied 100
      undo: python3 /var/tmp/quorate-queue.py controller1 delete quorate.copied
    - says:
        en: Quorate finds the controller that has the leader of the queue
        zh-CN: 找到了队列主副本所在的控制节点
      internal: true
      on: [controller1]
      run: |
        rabbitmqctl -q eval '{ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"quorate.copied">>)),
          case amqqueue:get_pid(Queue) of {_, Node} -> Node; Process -> node(Process) end.' |
          tr -d "'" | sed -n 's/^rabbit@//p'
      keep: leader
    - says:
        en: One hundred more messages are confirmed in a classic queue on the same controller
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
        en: The broker on that controller is killed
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
        en: The other two brokers deliver all one hundred messages of the replicated queue
        zh-CN: 另外两个节点能提供有副本的队列的全部一百条消息
      final: of 100 messages
      on: { others: leader }
      run: |
        # One of the two takes them.
        [ "$leader" = controller1 ] && first=controller2 || first=controller1
        [ "$(hostname)" = "$first" ] || exit 0
        python3 /var/tmp/quorate-queue.py "$first" take quorate.copied 100
      within: 30s
    - says:
        en: The classic queue is unavailable while its node is down
        zh-CN: 经典队列所在的节点停止期间，队列不可用
      on: { others: leader }
      run: python3 /var/tmp/quorate-queue.py "$(hostname)" unreachable quorate.plain
      within: 20s
    - says:
        en: When its node is back, the classic queue is available again with its messages
        zh-CN: 节点恢复之后，经典队列连同消息重新可用
      final: of 100 messages
      on: { kept: leader }
      run: |
        timeout 50 systemctl start rabbitmq-server
        python3 /var/tmp/quorate-queue.py "$(hostname)" take quorate.plain 100
      within: 90s

- id: minority-stops
  task: cluster
  title:
    en: A minority stops serving and comes back by itself, and each broker survives a reboot
    zh-CN: 少数派停止服务，之后自己回来；节点重启之后每个 broker 都能恢复
  why:
    en: >-
      If a broker is cut off and keeps serving, it accepts messages that no consumer will read, and afterwards the two
      sides have different data. So that broker has to stop, and the majority has to keep serving. Then each controller
      reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      失联的 broker 如果继续提供服务，就会收下没有消费者会读的消息，之后两边的数据也不再一致。所以它必须停下来，而多数派必须继续提供服务。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  disturbs: [rabbitmq]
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
        en: The other two still accept and deliver messages
        zh-CN: 另外两个节点仍然能收发消息
      on: [controller1, controller2]
      run: |
        python3 /var/tmp/quorate-queue.py "$(hostname)" declare "quorate.majority.$(hostname)" quorum &&
          python3 /var/tmp/quorate-queue.py "$(hostname)" publish "quorate.majority.$(hostname)" 20 &&
          python3 /var/tmp/quorate-queue.py "$(hostname)" take "quorate.majority.$(hostname)" 20
      within: 20s
      undo: python3 /var/tmp/quorate-queue.py "$(hostname)" delete "quorate.majority.$(hostname)"
    - says:
        en: When the network is restored, controller3 serves clients again without manual action
        zh-CN: 连接恢复后，controller3 无需人工干预就重新为客户端提供服务
      on: [controller3]
      run: |
        if nft list table inet quorate_rabbitmq >/dev/null 2>&1; then nft delete table inet quorate_rabbitmq; fi
        python3 /var/tmp/quorate-queue.py controller3 login
      within: 60s
  promises: [broker-members, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 5 }]
