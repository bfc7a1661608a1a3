# yaml-language-server: $schema=../../docs/schemas/experiments.json#/properties/promises
# What a cluster promises, first the customer's. The steps run in this order. Scripts have $victim, and $other for a controller
# that the fault does not hit.
- id: one-cluster
  title:
    en: The databases form one cluster
    zh-CN: 三个数据库组成同一个集群
  healthy:
    - says:
        en: Each database is a synced node of a cluster of three
        zh-CN: 每个数据库都是三节点集群里已同步的节点
      run: { file: scripts/synced.sh }
      within: 3m

- id: rows
  title:
    en: No acknowledged row is lost
    zh-CN: 已确认的行不丢失
  healthy:
    - says:
        en: A database answers at the VIP
        zh-CN: 有数据库在虚拟 IP 上应答
      run: { file: scripts/answers-at-vip.sh }
      within: 3m
  before:
    - says:
        en: The database at the VIP acknowledges a row
        zh-CN: 虚拟 IP 上的数据库确认了一行数据
      on: { kept: other }
      run: { file: scripts/write-row.sh }
      within: 20s
      keep: rows
      undo: { file: scripts/drop-tables.sh }
  during:
    - says:
        en: The database at the VIP takes a write again
        zh-CN: 虚拟 IP 上的数据库重新接受写入
      on: { kept: other }
      run: { file: scripts/write-row.sh }
      within: 70s
      keep: rows
  after:
    - says:
        en: Each database has all acknowledged rows
        zh-CN: 每个数据库都有全部已确认的行
      run: { file: scripts/has-rows.sh }
      final: is missing in the table
      within: 20s

- id: outage
  title:
    en: The outage is at most {{customerBudget}} s
    zh-CN: 中断不超过 {{customerBudget}} 秒
  before:
    - says:
        en: A client writes rows at the VIP
        zh-CN: 客户端通过虚拟 IP 逐行写入数据
      on: { kept: other }
      client:
        database: { port: '{{customerDbPort}}', name: '{{customer}}', user: '{{customer}}', password: '{{customerPassword}}' }
      run: 'true'
      undo: { file: scripts/drop-tables.sh }
  during:
    - says:
        en: The client has lost no row, and its outage was at most {{customerBudget}} s
        zh-CN: 客户端没有丢失任何一行，中断不超过 {{customerBudget}} 秒
      on: { kept: other }
      client: stop
      run: echo "outage $outage s, $lost rows lost. $errors"; ((outage <= {{customerBudget}} && lost == 0))

- id: one-writer
  title:
    en: All connections reach the same writer
    zh-CN: 所有连接都到达同一个写节点
  before:
    - says:
        en: All new connections at the VIP reach the same database
        zh-CN: 通过虚拟 IP 新建的连接都到达同一个数据库
      on: { kept: other }
      run: { file: scripts/writer.sh }
      within: 20s
      keep: writer
  during:
    - says:
        en: A client opens a connection at the VIP, and keeps it
        zh-CN: 客户端通过虚拟 IP 建立一条连接，并一直保持
      on: { kept: other }
      run: { file: scripts/keep-connection.sh }
      within: 70s
      undo: systemctl stop quorate-pool; rm -f /run/quorate-pool
  after:
    - says:
        en: Old and new connections at the VIP reach the same database
        zh-CN: 虚拟 IP 上的新旧连接到达同一个数据库
      on: { kept: other }
      run: { file: scripts/same-writer.sh }
      within: 25s

- id: messages
  title:
    en: No confirmed message is lost
    zh-CN: 已确认的消息不丢失
  healthy:
    - says:
        en: All three brokers offer the queue `orders`
        zh-CN: 三个 broker 都提供队列 `orders`
      run: { file: scripts/has-queue.sh }
      within: 2m
  before:
    - says:
        en: The broker confirms 50 messages in `orders`
        zh-CN: broker 确认了发往 `orders` 的 50 条消息
      on: { kept: other }
      run: { file: scripts/send-messages.sh }
      within: 30s
      keep: mark
      undo: { file: scripts/purge-queue.sh }
  during:
    - says: &receive
        en: All 50 messages are delivered
        zh-CN: 50 条消息全部送达
      on: { kept: other }
      run: { file: scripts/receive-messages.sh }
      final: confirmed messages are missing
      within: 3m
  after:
    - says: *receive
      on: { kept: other }
      run: { file: scripts/receive-messages.sh }
      final: confirmed messages are missing
      within: 30s

- id: keystones
  title:
    en: Each controller runs a Keystone
    zh-CN: 每个控制节点都运行着 Keystone
  healthy:
    - says:
        en: The Keystone of each controller answers
        zh-CN: 每个控制节点的 Keystone 都有应答
      run: curl -sSf -m 6 -o /dev/null "http://$(hostname):5000/v3"
      within: 90s

- id: logins
  title:
    en: Logins work
    zh-CN: 能够登录
  healthy:
    - says: &logins
        en: Six logins in a row work at the VIP
        zh-CN: 通过虚拟 IP 连续登录六次，全部成功
      on: [controller2]
      run: { file: scripts/logins.sh }
      within: 90s
  during:
    - says: *logins
      on: { kept: other }
      run: { file: scripts/logins.sh }
      within: 3m

- id: pages
  title:
    en: A page names the fault, and is resolved afterwards
    zh-CN: 通知指明故障，修复后标记为已恢复
  healthy:
    - says:
        en: No page is open
        zh-CN: 没有未恢复的通知
      on: [controller1]
      run: { file: scripts/no-page.sh }
      within: 90s
  before:
    - says:
        en: No page is expected yet
        zh-CN: 此时不应有通知
      internal: true
      on: { kept: other }
      run: echo none
      keep: page
  during:
    - says:
        en: A page names the fault, if the specification asks for one
        zh-CN: 需求说明要求发送通知时，通知指明了故障
      on: { kept: other }
      run: { file: scripts/right-page.sh }
      within: 60s

- id: backups
  title:
    en: Backups go on
    zh-CN: 备份持续进行
  after:
    - says:
        en: A new backup arrives in the store
        zh-CN: 备份存储收到了新的备份
      on: { kept: other }
      run: { file: scripts/new-backup.sh }
      within: 90s

- id: one-holder
  title:
    en: Only one controller has the VIP at any moment
    zh-CN: 任何时刻都只有一个控制节点持有虚拟 IP
  before:
    - says:
        en: Each controller begins to record its addresses
        zh-CN: 每个控制节点开始记录自己的地址
      internal: true
      run: { file: scripts/record-vip.sh }
      undo: { file: scripts/stop-recording.sh }
  after:
    - says:
        en: Each controller has recorded when it had the VIP
        zh-CN: 每个控制节点都记录了自己持有虚拟 IP 的时段
      run: { file: scripts/vip-times.sh }
      within: 30s
      keepEach: times
    - says:
        en: Two controllers never had the VIP at the same time
        zh-CN: 从未有两个控制节点同时持有虚拟 IP
      final: both had the VIP
      on: { kept: other }
      run: { file: scripts/one-holder.sh }

# The promises of the labs that come before the customer's cluster. They use the accounts of those labs.
- id: database-members
  title:
    en: Each database rejoins the cluster, and serves clients
    zh-CN: 每个数据库都重新加入集群，并为客户端提供服务
  before:
    - says:
        en: Another database acknowledges a row
        zh-CN: 另一个数据库确认了一行数据
      on: { kept: other }
      run: |
        mariadb openstack -e "create table if not exists quorate_boot (node varchar(20) primary key);
          replace into quorate_boot values ('$victim')"
      within: 20s
      undo: mariadb -e 'drop table if exists openstack.quorate_boot'
  after:
    - says:
        en: The database of the victim is a synced node of a cluster of three
        zh-CN: 目标节点的数据库是三节点集群中已同步的一员
      on: { kept: victim }
      run: { file: scripts/member-synced.sh }
      within: 90s
    - says:
        en: A service on another controller reads the row from it
        zh-CN: 另一个控制节点上的服务能从它读到那一行
      on: { kept: other }
      run: |
        timeout 5 mariadb --no-defaults --skip-ssl -h "$victim" -u openstack -p'{{dbPassword}}' openstack -NBe \
          'select node from quorate_boot' | grep -x "$victim"
      within: 15s

- id: health-check
  title:
    en: The health check answers after a boot
    zh-CN: 健康检查在启动之后应答
  after:
    - says:
        en: Port 9200 of the victim answers with HTTP 200
        zh-CN: 目标节点的 9200 端口应答 200
      on: { kept: other }
      run: curl -sSf -m 5 "http://$victim:9200/"
      within: 20s

- id: balancers
  title:
    en: Each HAProxy starts again, and the VIP serves clients
    zh-CN: 每个 HAProxy 都会再次启动，虚拟 IP 继续为客户端提供服务
  healthy:
    - says:
        en: HAProxy listens at the VIP on each controller
        zh-CN: 每个控制节点上的 HAProxy 都监听虚拟 IP
      run: { file: scripts/balancer-listens.sh }
      within: 90s
    - says:
        en: From each controller, a database answers at the VIP
        zh-CN: 从每个控制节点访问虚拟 IP，都有数据库应答
      units: [haproxy]
      run: timeout 5 mariadb --no-defaults --skip-ssl -h {{vip}} -u openstack -p'{{dbPassword}}' -NBe 'select 1'
      within: 60s
  after:
    - says:
        en: The HAProxy of the victim can send clients to each healthy database
        zh-CN: 目标节点的 HAProxy 能把客户端转发到每个健康的数据库
      on: { kept: victim }
      run: { file: scripts/balancer-uses-databases.sh }
      within: 30s

- id: time-servers
  title:
    en: Each controller finds the time source again, and serves the time
    zh-CN: 每个控制节点都重新找到时间源，并提供时间服务
  after:
    - says:
        en: The victim follows the time source
        zh-CN: 目标节点跟随时间源
      on: { kept: victim }
      run: |
        chronyc -n -c sources 2>&1 | grep -E '^\^,[*+-],{{labHost}},' ||
          { echo "chronyd does not use the time source; its unit is $(systemctl is-active chrony)"; exit 1; }
      within: 45s
    - says:
        en: Another controller gets the time from it
        zh-CN: 另一个控制节点能从它获取时间
      on: { kept: other }
      run: |
        chronyd -Q -t 4 "server $victim iburst maxsamples 1" 2>&1 | grep 'System clock wrong by' ||
          { echo "$victim gives this controller no usable time"; exit 1; }
      within: 20s

- id: cache-servers
  title:
    en: Each memcached starts again, and serves clients
    zh-CN: 每个 memcached 都会再次启动，并为客户端提供服务
  after:
    - says:
        en: A service on another controller stores a key on the victim, and finds it again
        zh-CN: 另一个控制节点上的服务在目标节点存入一个键，并能再次读到
      on: { kept: other }
      run: |
        printf 'set quorate-boot 0 60 5\r\nvalid\r\nget quorate-boot\r\nquit\r\n' | nc -w 2 "$victim" 11211 | grep '^valid' ||
          { echo "memcached on $victim does not store and return a key at port 11211"; exit 1; }
      within: 30s

- id: broker-members
  title:
    en: Each broker rejoins the cluster, and serves clients
    zh-CN: 每个 broker 都重新加入集群，并为客户端提供服务
  before:
    - says:
        en: Another broker confirms a message
        zh-CN: 另一个 broker 确认了一条消息
      on: { kept: other }
      run: { file: scripts/boot-queue.sh }
      within: 30s
      undo: |
        python3 -c "import pika
        url = pika.URLParameters('amqp://openstack:{{messagePassword}}@$(hostname)/%2F')
        with pika.BlockingConnection(url) as connection: connection.channel().queue_delete('quorate.boot')"
  after:
    - says:
        en: The broker of the victim is one of three running members
        zh-CN: 目标节点的 broker 是三个正在运行的成员之一
      on: { kept: victim }
      run: { file: scripts/broker-member.sh }
      within: 90s
    - says:
        en: A service on another controller receives the message through it
        zh-CN: 另一个控制节点上的服务能通过它收到那条消息
      on: { kept: other }
      run: { file: scripts/read-boot-queue.sh }
      final: does not deliver the message
      within: 30s

- id: cluster-members
  title:
    en: Each controller rejoins the cluster, and can hold the VIP
    zh-CN: 每个控制节点都重新加入集群，并且能够持有虚拟 IP
  healthy:
    - says:
        en: Each controller sees all three online
        zh-CN: 每个控制节点都看到三个节点在线
      units: [corosync, pacemaker]
      run: |
        online=$(crm_mon -1 2>&1 | grep -E 'Online:|rror' | xargs)
        echo "${online:-no node is online}"; [[ $online = *'[ controller1 controller2 controller3 ]'* ]]
      within: 90s
  after:
    - says:
        en: Pacemaker is told to move the VIP to the victim, and starts it there
        zh-CN: 让 Pacemaker 把虚拟 IP 移到目标节点，它在那里启动成功
      on: { kept: victim }
      run: { file: scripts/take-vip.sh }
      within: 60s
      undo: |
        cibadmin --delete --xml-text '<rsc_location id="quorate-boot"/>'
    - says:
        en: The VIP answers another controller
        zh-CN: 虚拟 IP 应答另一个控制节点
      on: { kept: other }
      run: |
        ping -q -c 1 -W 2 {{vip}} >/dev/null || { echo 'the VIP does not answer'; exit 1; }
        cibadmin --delete --xml-text '<rsc_location id="quorate-boot"/>'
      within: 20s

- id: identity-servers
  title:
    en: Each Keystone and Placement starts again, and serves clients
    zh-CN: 每个 Keystone 和 Placement 都会再次启动，并为客户端提供服务
  after:
    - says:
        en: A client logs in at the Keystone of the victim, and its Placement accepts the token
        zh-CN: 客户端在目标节点的 Keystone 登录，该节点的 Placement 接受这个令牌
      units: [keystone, placement-api]
      on: { kept: other }
      run: { file: scripts/use-identity.sh }
      within: 2m

- id: monitors
  title:
    en: The monitoring starts again on each controller
    zh-CN: 每个控制节点上的监控都会再次启动
  before:
    - says:
        en: The units of the monitoring on the victim are noted
        zh-CN: 记下目标节点上属于监控的单元
      internal: true
      on: { kept: victim }
      run: { file: scripts/list-monitors.sh }
      keep: monitors
  after:
    - says:
        en: The units of the monitoring are enabled, and run again
        zh-CN: 监控的各个单元已设为开机自启，并且重新运行
      units: [prometheus, prometheus-alertmanager, prometheus-node-exporter]
      on: { kept: victim }
      run: { file: scripts/monitors-run.sh }
      within: 90s
    - says:
        en: A new heartbeat arrives at the pager
        zh-CN: 寻呼器收到新的心跳
      on: { kept: other }
      run: { file: scripts/new-heartbeat.sh }
      within: 90s

- id: three-votes
  title:
    en: Both controllers and the witness vote again
    zh-CN: 两个控制节点和见证节点都重新参与投票
  healthy:
    - says:
        en: Corosync has three votes, and the service runs
        zh-CN: Corosync 有三张票，服务正在运行
      on: [controller1, controller2]
      run: { file: scripts/two-nodes-whole.sh }
      within: 2m

- id: two-databases
  title:
    en: Both databases and the arbitrator rejoin the cluster
    zh-CN: 两个数据库和仲裁器都重新加入集群
  healthy:
    - says:
        en: Galera has three members, and both databases are Synced
        zh-CN: Galera 有三个成员，两个数据库都处于 Synced 状态
      on: [controller1, controller2]
      run: { file: scripts/member-synced.sh }
      within: 90s
    - says:
        en: A service on controller3 can use both databases
        zh-CN: controller3 上的服务能使用两个数据库
      on: [controller3]
      run: |
        for name in controller1 controller2; do
          timeout 5 mariadb --no-defaults --skip-ssl -h $name -u openstack -p'{{dbPassword}}' openstack -NBe 'select 1' || exit 1
        done
      within: 15s

- id: ovn-members
  title:
    en: Each controller rejoins both clusters, and serves clients
    zh-CN: 每个控制节点都重新加入两个集群，并为客户端提供服务
  before:
    - says:
        en: A client adds a switch
        zh-CN: 客户端添加一个交换机
      on: { kept: other }
      run: |
        ovn-nbctl -t 10 --db=tcp:{{controller1}}:6641,tcp:{{controller2}}:6641,tcp:{{controller3}}:6641 --may-exist ls-add "quorate-$victim"
      within: 40s
      undo: |
        for name in controller1 controller2 controller3; do ovn-nbctl -t 10 --no-leader-only --if-exists ls-del quorate-$name || exit; done
  after:
    - says:
        en: Both databases of the victim are members again, and its ovn-northd is connected
        zh-CN: 目标节点的两个数据库重新成为成员，它的 ovn-northd 也已连上
      on: { kept: victim }
      run: { file: scripts/ovn-member.sh }
      within: 60s
    - says:
        en: A client on another controller reads both of them
        zh-CN: 另一个控制节点上的客户端能读取这两个数据库
      on: { kept: other }
      run: { file: scripts/use-ovn.sh }
      within: 20s

# It cannot fail: a service that is still starting belongs to another lab, and only needs time before the next controller reboots.
- id: boot-ends
  title:
    en: The controller finishes its boot
    zh-CN: 控制节点完成启动
  healthy:
    - says:
        en: The services of other labs have had time to start
        zh-CN: 其他实验的服务已有足够的时间启动
      id: boot-ends
      internal: true
      run: timeout 50 bash -c 'while systemctl list-jobs --no-legend | grep -q " start "; do sleep 1; done'; true
      within: 3m
