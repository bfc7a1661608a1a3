# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: database
  task: database
  title:
    en: Three databases are Synced in one primary component
    zh-CN: 三个数据库处于同一个主组件中，状态都是 Synced
  why:
    en: Two members are worse than one, because the crash of either stops both.
    zh-CN: 两个成员还不如一个，因为任何一个崩溃，两个都会停止服务。
  tier: cluster
  finds:
    en: the state of Galera
    zh-CN: Galera 的状态
  run: { file: scripts/galera-state.sh }
  expect:
    run.lines: ['size 3, Primary, Synced']
    file(/var/lib/quorate/defects-grow).exists: true
  notBegun:
    ? command([ ! -e /var/lib/quorate/defects-grow ] || [ $HOSTNAME = controller1 ] || [ ! -e /var/lib/mysql/grastate.dat ]).exitCode
    : 0
  # With this typo, the first join causes an outage that nothing can take back.
  failsAtOnce:
    content(/etc/default/clustercheck).text: { not: { matches: '(?:^|\s)AVAILABLE_WHEN_DONOR=\W?[01]\b' } }
    file(/var/lib/quorate/defects-grow).exists: true
  within: 120s
  points: 3

- id: member-list
  task: database
  title:
    en: The file of each database lists all three members
    zh-CN: 每个数据库的配置文件都列出了全部三个成员
  why:
    en: With the empty list of its first day, controller1 would found a second cluster at its next start.
    zh-CN: 如果还保留最初的空列表，controller1 下次启动时就会另建一个集群。
  tier: service
  needs: [database]
  expect: { galera.configuredMembers: &all [controller1, controller2, controller3] }
  points: 1

- id: brokers
  task: broker
  title:
    en: Three brokers run in one cluster, and a minority pauses
    zh-CN: 三个 broker 运行在同一个集群中，少数派会暂停
  why:
    en: Users and queues reach a new broker when it joins. The settings in rabbitmq.conf do not.
    zh-CN: 新的 broker 加入时会得到用户和队列，但得不到 rabbitmq.conf 里的设置。
  tier: cluster
  expect:
    rabbitmq.runningMembers: [rabbit@controller1, rabbit@controller2, rabbit@controller3]
    rabbitmq.partitionHandling: pause_minority
    file(/var/lib/quorate/defects-grow).exists: true
  notBegun:
    ? command([ ! -e /var/lib/quorate/defects-grow ] || [ $HOSTNAME = controller1 ] || [ ! -e /var/lib/rabbitmq/mnesia/rabbit@$HOSTNAME ]).exitCode
    : 0
  within: 90s
  points: 2

- id: queue
  task: broker
  title:
    en: The queue orders has a member on each broker
    zh-CN: 队列 orders 在每个 broker 上都有成员
  why:
    en: A queue keeps the members with which it was declared, however large the cluster becomes.
    zh-CN: 无论集群变得多大，队列的成员都还是声明时的那些。
  tier: cluster
  needs: [brokers]
  on: [controller1]
  expect: { rabbitmq.quorumQueues: { includes: orders }, rabbitmq.incompleteQueues: [] }
  within: 20s
  points: 2

- id: nodes
  task: address
  title:
    en: Three controllers are online in Pacemaker, and start it at boot
    zh-CN: 三个控制节点都在 Pacemaker 中在线，并且开机时启动 Pacemaker
  why:
    en: The VIP can move only to a node of the cluster.
    zh-CN: 虚拟 IP 只能漂移到集群中的节点上。
  tier: cluster
  expect:
    pacemaker.online: *all
    pacemaker.enabled: true
    pacemaker.failedStarts: { not: { includes: vip } }
    agents.missingResourceAgents: []
    agents.missingFenceAgents: []
    file(/var/lib/quorate/defects-grow).exists: true
  notBegun:
    ? command([ ! -e /var/lib/quorate/defects-grow ] || ! grep -qs controller2 /etc/corosync/corosync.conf).exitCode
    : 0
  within: 60s
  points: 2
  earlier:
    - before: 0.7.1
      expect: { pacemaker.online: *all, pacemaker.enabled: true, file(/var/lib/quorate/defects-grow).exists: true }
    - expect:
        pacemaker.online: *all
        pacemaker.enabled: true
        pacemaker.failedStarts: { not: { includes: vip } }
        file(/var/lib/quorate/defects-grow).exists: true

- id: balancers
  task: address
  title:
    en: The HAProxy of each controller knows three healthy databases, and uses one
    zh-CN: 每个控制节点的 HAProxy 都知道三个健康的数据库，并且只使用其中一个
  why:
    en: After a failover, clients meet the HAProxy of another controller.
    zh-CN: 故障切换之后，客户端连接的是另一个控制节点上的 HAProxy。
  tier: cluster
  needs: [nodes, database]
  expect: { haproxy.upServers: *all, haproxy.writers: 1, pacemaker.failedStarts: { not: { includes: haproxy } } }
  within: 30s
  points: 2
  earlier:
    - { before: 0.7.1, expect: { haproxy.upServers: *all, haproxy.writers: 1 } }

- id: protected
  task: address
  title:
    en: Each controller can be fenced, and Pacemaker acts on failures again
    zh-CN: 每个控制节点都能被隔离，Pacemaker 也重新开始处理故障
  why:
    en: The settings that let you add nodes without an outage also switch off the protection of the cluster.
    zh-CN: 那些让你能不中断地添加节点的设置，同时也关掉了集群的保护。
  tier: cluster
  needs: [nodes]
  uses: [bmc]
  on: [controller1]
  expect:
    pacemaker.fencing: true
    pacemaker.fenceReady: *all
    pacemaker.maintenanceMode: false
    pacemaker.noQuorumPolicy: { oneOf: [stop, demote, fence, suicide] }
  within: 30s
  points: 1

- id: outage
  task: close
  title:
    en: The change is closed, and neither database nor broker was down for more than 15 s
    zh-CN: 变更已结束，数据库和 broker 的中断都不超过 15 秒
  why:
    en: The users of a cloud judge a change by what they notice of it.
    zh-CN: 云的用户只根据自己受到的影响来评价一次变更。
  tier: cluster
  needs: [queue, balancers]
  on: [controller1]
  finds:
    en: the seconds of outage
    zh-CN: 中断的秒数
  run: |
    awk '$3 == "failed" { sum[$2] += $4 } END { for (name in sum) if (sum[name] > most) most = sum[name]; printf "%.0f\n", most }' \
      /var/lib/orders/log
  expect: { run.number: { lte: 15 }, file(/var/lib/orders/closed).exists: true }
  notBegun: { file(/var/lib/orders/closed).exists: false }
  failsAtOnce: { run.number: { gte: 16 } }
  points: 3

- id: nothing-lost
  task: close
  title:
    en: The client is at work, and every acknowledged row and message is still there
    zh-CN: 客户端仍在工作，所有已确认的数据行和消息都还在
  why:
    en: A cluster that has formed around an empty node looks as healthy as the right one.
    zh-CN: 围绕空节点形成的集群，看上去和正确的集群一样健康。
  tier: cluster
  needs: [queue, balancers]
  on: [controller1]
  finds:
    en: the lost writes
    zh-CN: 丢失的写入
  run: /usr/local/bin/orders report | sed 's/outage .* writes, //'
  expect: { run.lines: ['database: 0 lost', 'broker: 0 lost'], unit(orders).active: true }
  within: 30s
  points: 2

- id: moves
  task: close
  title:
    en: When the VIP moves to another controller, clients go on within 15 s and lose nothing
    zh-CN: 虚拟 IP 漂移到另一个控制节点后，客户端在 15 秒内恢复工作，且不丢失数据
  why:
    en: A controller that has never served a client may be unable to.
    zh-CN: 从未为客户端提供过服务的控制节点，也许根本提供不了服务。
  tier: experiment
  needs: [protected, nothing-lost]
  points: 2
  experiment:
    - says:
        en: The holder of the VIP is found
        zh-CN: 找出虚拟 IP 的持有者
      on: [controller1]
      run: crm_resource --locate --quiet --resource vip | grep .
      keep: holder
    - says:
        en: A second client writes rows
        zh-CN: 第二个客户端开始写入数据
      on: [controller2]
      client:
        database: { port: 3306, name: openstack, user: openstack, password: '{{dbPassword}}' }
      run: 'true'
    - says:
        en: The VIP is banned from its holder
        zh-CN: 禁止虚拟 IP 留在持有者上
      on: [controller1]
      run: crm_resource --quiet --ban --resource vip --node "$holder"
      undo: crm_resource --clear --resource vip --node "$holder" && crm_resource --locate --resource vip | grep 'running on'
    - says:
        en: Another controller has the VIP
        zh-CN: 另一个控制节点接管了虚拟 IP
      on: [controller1]
      run: |
        place=$(crm_resource --locate --quiet --resource vip 2>/dev/null)
        echo "vip: ${place:-stopped}"; [ "${place:-$holder}" != "$holder" ]
      within: 30s
    - says:
        en: No write was lost, and the outage was at most 15 s
        zh-CN: 客户端没有丢失写入，中断不超过 15 秒
      on: [controller2]
      client: stop
      run: echo "outage $outage s, $lost writes lost. $errors"; ((outage <= 15 && lost == 0))

- id: galera-managed
  task: galera-agent
  title:
    en: Pacemaker has promoted Galera on all three controllers, and systemd does not start it at boot
    zh-CN: Pacemaker 在三个控制节点上都提升了 Galera，systemd 不会在开机时启动它
  why:
    en: The agent can choose the node that bootstraps only if nothing else starts a database.
    zh-CN: 只有别的程序都不启动数据库，资源代理才能选择由哪个节点引导。
  tier: cluster
  needs: [database, nodes]
  finds:
    en: the controllers on which Galera is promoted
    zh-CN: Galera 已被提升的控制节点
  run: { file: scripts/promoted.sh }
  expect: { run.lines: *all, unit(mariadb).enabled: false }
  notBegun: { 'command(cibadmin --query --scope resources | grep -c type=.galera).number': 0 }
  within: 60s
  points: 2

- id: broker-managed
  task: broker-clone
  title:
    en: Pacemaker runs and monitors RabbitMQ on all three controllers, and systemd does not start it at boot
    zh-CN: Pacemaker 在三个控制节点上运行并监视 RabbitMQ，systemd 不会在开机时启动它
  why:
    en: A service needs one manager. Otherwise one of them starts what the other has stopped.
    zh-CN: 一个服务只能有一个管理者，否则一方停掉的服务会被另一方启动。
  tier: cluster
  needs: [brokers, nodes]
  finds:
    en: the controllers on which Pacemaker monitors RabbitMQ
    zh-CN: Pacemaker 正在监视 RabbitMQ 的控制节点
  run: { file: scripts/monitored-brokers.sh }
  expect: { run.lines: *all, unit(rabbitmq-server).enabled: false }
  notBegun: { 'command(cibadmin --query --scope resources | grep -c type=.rabbitmq).number': 0 }
  within: 30s
  points: 2

- id: full-stop
  task: full-stop
  title:
    en: After a full stop, Pacemaker bootstraps Galera and starts RabbitMQ, and nothing is lost
    zh-CN: 全部停止之后，Pacemaker 引导 Galera 并启动 RabbitMQ，且不丢失数据
  why:
    en: Under systemd, a person would have to find the newest database, and bootstrap it.
    zh-CN: 由 systemd 管理时，必须有人找出数据最新的数据库，再手动引导。
  tier: experiment
  needs: [galera-managed, broker-managed, nothing-lost]
  points: 2
  experiment:
    - says:
        en: Pacemaker stops on all controllers
        zh-CN: 所有控制节点上的 Pacemaker 都停止
      run: systemctl stop --no-block pacemaker
      undo: systemctl start pacemaker && crm_mon -1 | grep -q 'Online. \[ controller1 controller2 controller3 \]'
    - says:
        en: No database and no broker runs any more
        zh-CN: 不再有任何数据库和 broker 在运行
      run: '! pgrep -lx "pacemakerd|mariadbd" && ! systemctl is-active rabbitmq-server'
      within: 3m
    - says:
        en: Pacemaker starts again
        zh-CN: Pacemaker 重新启动
      run: systemctl start pacemaker
    - says:
        en: All three databases and brokers serve again
        zh-CN: 三个数据库和三个 broker 都恢复了服务
      run: { file: scripts/serves.sh }
      within: 3m
    - says:
        en: Every acknowledged row and message is there
        zh-CN: 所有已确认的数据行和消息都在
      on: [controller1]
      run: report=$(/usr/local/bin/orders report | xargs); echo "$report"; [[ $report == *' 0 lost broker'*' 0 lost' ]]
      within: 60s
