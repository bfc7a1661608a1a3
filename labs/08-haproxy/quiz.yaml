# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: question
  kind: choice
  question:
    en: >-
      After a network switch has failed, the database on controller1 is running but has lost contact with the other
      two. HAProxy still sends all clients to it, and their queries fail. Which check would have made HAProxy switch
      to controller2?
    zh-CN: >-
      交换机故障之后，controller1 上的数据库仍在运行，但与另外两个失去了联系。HAProxy 仍把所有客户端送往它，查询全部失败。用哪一种检查，HAProxy 才会切换到 controller2？
  choices:
    - text:
        en: A test of whether port 3306 is open
        zh-CN: 3306 端口是否开着
      explain:
        en: The port stays open. The server keeps listening even while it rejects every query for data.
        zh-CN: 端口一直开着。即使拒绝一切数据查询，服务器也照样在监听。
    - text:
        en: >-
          `option mysql-check`, which tests whether MariaDB sends its greeting and accepts a login
        zh-CN: '`option mysql-check`：看有没有 MariaDB 的握手包、能不能登录'
      explain:
        en: >-
          The login still works; in a test with this check, HAProxy marked such a node as UP. If you combine it with
          the port of the HTTP health check, as the guide does, HAProxy marks every node as DOWN, including the
          healthy ones.
        zh-CN: >-
          登录仍然会成功；实测中，用这种检查，HAProxy 认为这样的节点是 UP。如果像指南那样再配上 HTTP 健康检查的端口，则所有节点都会被判为 DOWN，健康的也不例外。
    - text:
        en: A program that logs in and runs `select 1`
        zh-CN: 一个登录后执行 `select 1` 的程序
      explain:
        en: The server still answers this query. `select 1` reads no table, so it does not need the cluster.
        zh-CN: 它得到了应答。`select 1` 不读任何表，所以用不着集群。
    - text:
        en: A program that reads wsrep_local_state and wsrep_cluster_status
        zh-CN: 一个读取 wsrep_local_state 和 wsrep_cluster_status 的程序
      correct: true
      explain:
        en: >-
          The node reports state 0 and non-Primary. Only the database knows that it has left the primary component, so
          the check has to query these variables.
        zh-CN: 状态为 0，non-Primary。只有数据库自己知道，所以要去问它，而且要问这一句。
  points: 1

- id: open-port
  kind: choice
  question:
    en: >-
      Somebody changes the password of the database account `clustercheck`, but does not update the file from which
      the health checks read the password. All three databases stay healthy. What does a client see when it connects
      to the VIP a minute later?
    zh-CN: >-
      有人修改了数据库账户 `clustercheck` 的密码，却没有修改健康检查读取密码的文件。三个数据库都仍然健康。一分钟后，连接虚拟 IP 的客户端会看到什么？
  choices:
    - text:
        en: A database that works as it did before
        zh-CN: 和以前一样正常工作的数据库
      explain:
        en: >-
          The password change is replicated, so all three health checks fail. When a check fails, HAProxy marks the
          server as DOWN, even if its database is healthy. So no server is left for the client.
        zh-CN: >-
          密码的修改会复制到所有节点，所以三个健康检查都会失败。检查失败的服务器，不管多健康，HAProxy 都判为 DOWN，于是没有服务器可用。
    - text:
        en: A connection that is refused before it opens
        zh-CN: 连接还没有建立就被拒绝
      explain:
        en: HAProxy itself listens, and the kernel accepts the connection before HAProxy has looked for a server.
        zh-CN: 监听的是 HAProxy 自己；在它寻找服务器之前，内核已经接受了连接。
    - text:
        en: A connection that closes without any data
        zh-CN: 连接建立后，没有任何数据就被关闭
      correct: true
      explain:
        en: >-
          All three health checks fail, so HAProxy accepts the connection, finds no server, and closes it. A monitor
          that tests only the port would report no problem. That is why the check of this lab waits for the database's
          greeting.
        zh-CN: >-
          三个健康检查都失败，所以 HAProxy 接受连接，找不到服务器，再关闭连接。只测试端口的监控不会发现问题。所以本实验的检查要收到数据库的握手包才算数。
    - text:
        en: A short outage, until Pacemaker has moved the VIP to a controller that works
        zh-CN: 短暂的中断，直到 Pacemaker 把虚拟 IP 移到正常的节点
      explain:
        en: >-
          Pacemaker checks only that HAProxy is running and that the address exists. Both are true, so it moves
          nothing. The other controllers have the same problem anyway.
        zh-CN: >-
          Pacemaker 只检查 HAProxy 是否在运行、地址是否存在。两者都正常，所以它什么也不移动。何况其他节点也有同样的问题。
  points: 1

- id: detection
  kind: number
  question:
    en: >-
      Another site uses `inter 2s fastinter 500ms fall 3`. Its database dies immediately after a successful check, and
      each later check fails at once. How many seconds after the failure does HAProxy mark the server as down?
    zh-CN: >-
      另一个站点使用 `inter 2s fastinter 500ms fall 3`。数据库恰好在一次成功的检查之后宕机，此后每次检查都立即失败。宕机几秒后，HAProxy 把这台服务器判为 DOWN？
  answer: 3
  explain:
    en: The first check fails after two seconds. The second and the third follow at intervals of half a second.
    zh-CN: 过 2 秒才有第一次失败的检查，第二次和第三次各隔半秒。
  misconceptions:
    - answer: 4
      explain:
        en: >-
          That would be two checks at the normal interval. Here three checks have to fail, and `fastinter` applies
          after the first of them.
        zh-CN: 那是按正常间隔检查两次的时间。这里需要三次失败，而且第一次失败之后就改用 `fastinter`。
    - answer: 2
      explain:
        en: That is the first failed check. One failure is not enough, because `fall` is 3.
        zh-CN: 那只是第一次失败。`fall` 是 3，一次失败还不够。
    - answer: 6
      explain:
        en: That would be right without `fastinter`, which shortens the interval after the first failed check.
        zh-CN: 没有 `fastinter` 时才是这样。它会缩短第一次失败之后的检查间隔。
  points: 1

- id: connections
  kind: number
  question:
    en: >-
      A service runs {{apiWorkers}} workers on each of the three controllers, and each worker keeps a pool of 5
      connections to {{vip}}:3306. All servers are up. How many connections from this service does the active
      database, on controller1, have?
    zh-CN: >-
      某个服务在三个控制节点上各运行 {{apiWorkers}} 个工作进程，每个工作进程维护一个连接池，到 {{vip}}:3306 有 5 个连接。一切正常。主用的 controller1 上的 MariaDB 要承受这个服务的多少个连接？
  answer: 3 * apiWorkers * 5
  explain:
    en: >-
      The active database has all connections of the service, because the backups get no connections while the active
      server is up. Multiply the result by the number of services, and compare it with `max_connections` of one
      server, not of three.
    zh-CN: >-
      全部：主用服务器正常时，备用服务器得不到连接。再乘以服务的个数，然后与一台（而不是三台）服务器的 `max_connections` 相比。
  misconceptions:
    - answer: apiWorkers * 5
      explain:
        en: >-
          That is only a third. Either you counted the workers of one controller only, or you assumed that HAProxy
          spreads the connections over the three databases.
        zh-CN: 这只是三分之一：要么只算了一个控制节点的工作进程，要么以为连接会在三个数据库之间均摊。
    - answer: 3 * apiWorkers
      explain:
        en: A pool has five connections here, not one.
        zh-CN: 这里一个连接池有 5 个连接，而不是 1 个。
    - answer: 0
      explain:
        en: >-
          HAProxy does not share connections: in `mode tcp`, it opens one connection to a server for each client
          connection.
        zh-CN: HAProxy 并不合并连接：在 `mode tcp` 下，客户端的每个连接对应到服务器的一个连接。
  points: 1

- id: spread
  kind: number
  question:
    en: >-
      The section `listen api` of this lab gets {{cachedTokens}} requests in a row. The API on controller2 has been
      stopped for a minute, and the other two are healthy. How many requests does controller3 answer?
    zh-CN: >-
      本实验的 `listen api` 接连收到 {{cachedTokens}} 个请求。controller2 上的 API 已经停了一分钟，另外两个正常。controller3 应答其中多少个？
  answer: cachedTokens / 2
  explain:
    en: Two servers are up, and HAProxy sends requests to them in turn.
    zh-CN: 只在 UP 的服务器之间轮流，而 UP 的有两台。
  misconceptions:
    - answer: cachedTokens / 3
      explain:
        en: >-
          Then a third of the requests would get no answer. But HAProxy sends no requests to a server that is down.
        zh-CN: 那样就有三分之一的请求无人应答。HAProxy 会把 DOWN 的服务器从轮转中去掉。
    - answer: 0
      explain:
        en: >-
          That is true of the databases, where one is active and the others are backups. No server in this section has
          the word `backup`.
        zh-CN: 数据库才是这样：一个服务，其余待命。这一段里没有 `backup`。
    - answer: cachedTokens
      explain:
        en: That would be right with only one active server. controller1 is up as well, and gets every second request.
        zh-CN: 那是只有一台主用服务器的情形。controller1 也是 UP，每两个请求中有一个归它。
  points: 1

- id: backups
  kind: choice
  question:
    en: >-
      At another site, the `server` lines are in the order controller2 (`backup`), controller1 (`backup`), controller3
      (active). The VIP is on controller1. The database on controller3 fails. Where do new connections go?
    zh-CN: >-
      另一个站点的 `server` 行依次是 controller2（`backup`）、controller1（`backup`）、controller3（主用）。虚拟 IP 在 controller1 上。现在 controller3 的数据库宕机了，新的连接去哪里？
  choices:
    - text:
        en: Half of them to controller1, and half to controller2
        zh-CN: 一半去 controller1，一半去 controller2
      explain:
        en: >-
          That would create two writers during a failure. HAProxy does this only with `option allbackups`. Without
          that option, it uses one backup at a time.
        zh-CN: 那就有了两个写节点，而且偏偏是在出事的时候。只有写了 `option allbackups`，HAProxy 才会这样；不写，备用服务器就有先后之分。
    - text:
        en: All of them to controller2
        zh-CN: 全部去 controller2
      correct: true
      explain:
        en: The first backup in the file that is up gets all new connections, so there is still only one writer.
        zh-CN: 文件里第一个 UP 的备用服务器得到所有新连接，所以仍然只有一个写节点。
    - text:
        en: All of them to controller1
        zh-CN: 全部去 controller1
      explain:
        en: >-
          HAProxy chooses by the order in its file, not by the controller on which it runs. The file is the same on
          all controllers, so they all choose the same database.
        zh-CN: 持有者上的 HAProxy 按文件行事，与它在哪里运行无关。文件处处相同，选择也就处处相同。
    - text:
        en: Nowhere, until Pacemaker has moved the VIP
        zh-CN: 哪里都不去，要等 Pacemaker 移动虚拟 IP
      explain:
        en: >-
          The VIP and the writer are independent. HAProxy detects a failed database and chooses another one, and the
          VIP stays where it is.
        zh-CN: 虚拟 IP 与写节点是两回事。数据库宕机了由 HAProxy 发现，地址留在原处。
  points: 1

- id: bind
  kind: choice
  question:
    en: >-
      HAProxy has run on all three controllers for months. controller3 is fenced and boots. Now HAProxy fails to start
      there, although its file is unchanged and `haproxy -c` accepts it. The VIP is on controller1. What is the most
      likely cause?
    zh-CN: >-
      HAProxy 已在三个控制节点上运行了几个月。controller3 被隔离后重新开机，HAProxy 却在那里启动失败，而配置文件没有改动，`haproxy -c` 也能通过。虚拟 IP 在 controller1 上。最可能的原因是什么？
  choices:
    - text:
        en: A kernel setting was made only with `sysctl -w`, and the reboot has reset it
        zh-CN: 某项内核设置只用 `sysctl -w` 做过，重启后失效了
      correct: true
      explain:
        en: >-
          Without `net.ipv4.ip_nonlocal_bind`, HAProxy cannot bind the VIP on a controller that does not have it.
          `haproxy -c` binds nothing, so it does not find this problem. The setting belongs in a file in
          `/etc/sysctl.d`.
        zh-CN: >-
          没有 `net.ipv4.ip_nonlocal_bind`，HAProxy 就无法在不持有虚拟 IP 的节点上绑定它。`haproxy -c` 不做绑定，所以发现不了。这项设置应当写进 `/etc/sysctl.d` 下的文件。
    - text:
        en: MariaDB started first this time, and took port 3306 on the controller's own address
        zh-CN: 这次 MariaDB 先启动，占用了节点自己地址上的 3306 端口
      explain:
        en: >-
          A port is occupied separately for each address, so the order does not matter. There would be a conflict only
          with `bind-address = 0.0.0.0`, and the message would be `Address already in use`.
        zh-CN: >-
          端口是按地址占用的，所以启动顺序无关紧要。只有 `bind-address = 0.0.0.0` 时才会冲突，报的是 `Address already in use`。
    - text:
        en: Pacemaker runs HAProxy only on the controller that has the VIP
        zh-CN: Pacemaker 只在持有虚拟 IP 的节点上运行 HAProxy
      explain:
        en: >-
          That would happen with a reversed colocation constraint. But then HAProxy would not have run on all three
          controllers before.
        zh-CN: 同处约束写反了才会这样。但那样的话，HAProxy 之前就不会在三个节点上都运行。
    - text:
        en: HAProxy on controller1 already listens at the VIP, and only one machine in a network may do that
        zh-CN: controller1 上的 HAProxy 已经在监听虚拟 IP，而一个网络里只能有一台机器这样做
      explain:
        en: >-
          Only one machine may *have* the address. A machine that only listens at the address does not announce the
          address on the network, so all three may listen.
        zh-CN: 只有一台机器可以**拥有**这个地址。监听它并不等于在网络上应答它，所以三个都可以监听。
  points: 1

- id: direction
  kind: choice
  question:
    en: >-
      You add a cloned web server, `web-clone`, and an address for it, `web-ip`. You write the mandatory colocation
      constraint `colocation c inf: web-clone web-ip`. What does `crm_mon` show afterwards?
    zh-CN: >-
      你添加了克隆的 Web 服务器 `web-clone` 和它的地址 `web-ip`，并写下强制性的同处约束 `colocation c inf: web-clone web-ip`。之后 `crm_mon` 会显示什么？
  choices:
    - text:
        en: Three running web servers, and the address on one of these controllers
        zh-CN: 三个 Web 服务器都在运行，地址在其中一个节点上
      explain:
        en: >-
          That is the result of the opposite order. A colocation constraint has a direction: the first resource is
          placed where the second one runs.
        zh-CN: 那是顺序相反时的结果。同处约束是有方向的：前一个资源被放到后一个资源运行的地方。
    - text:
        en: One running web server, on the controller with the address, and two stopped ones
        zh-CN: 只有地址所在节点上的 Web 服务器在运行，另外两个已停止
      correct: true
      explain:
        en: >-
          The clone may now run only where the address is. The service works, but at each failover the web server has
          to be started first. The guide's line for pcs makes this mistake with HAProxy.
        zh-CN: >-
          现在克隆只能在地址所在的节点上运行。服务可以用，但每次故障切换都得先启动 Web 服务器。指南里给 pcs 的那一行对 HAProxy 犯的正是这个错误。
    - text:
        en: 'The same as before: Pacemaker rejects the constraint'
        zh-CN: 没有变化：Pacemaker 拒绝这条约束
      explain:
        en: Both directions are valid, and each has its uses. Pacemaker cannot know which one you meant.
        zh-CN: 两个方向都合法，也各有用处。Pacemaker 无从知道你想的是哪一个。
  points: 1

- id: two-holders
  kind: choice
  question:
    en: >-
      Site A manages its address with Keepalived and a script that pings the router. Site B uses Pacemaker with
      fencing. At both sites, a new firewall rule on the holder blocks the packets of the failover software (VRRP or
      corosync), and nothing else. How many holders does each site have a minute later?
    zh-CN: >-
      站点 A 用 Keepalived 管理地址，并用脚本 ping 路由器。站点 B 用带隔离的 Pacemaker。两个站点的持有者上都新加了一条防火墙规则，只阻断故障切换软件的数据包（VRRP 或 corosync）。一分钟后，两个站点各有几个持有者？
  choices:
    - text:
        en: One at site A, and one at site B
        zh-CN: 站点 A 有一个，站点 B 有一个
      explain:
        en: The script tests the router, and the router still answers. So the old holder keeps the address.
        zh-CN: 脚本检测的是路由器，而路由器仍有应答，所以原持有者保留地址。
    - text:
        en: Two at site A, and two at site B
        zh-CN: 站点 A 有两个，站点 B 有两个
      explain:
        en: >-
          Neither program can tell a dead node from an unreachable one.
          But corosync counts votes, so the minority stops, and the majority takes
          over only after it has switched the old holder off.
        zh-CN: 两种软件都分不清对方是宕机还是失联。但 corosync 会计票，少数派停下来；多数派先把对方关掉，然后才接管。
    - text:
        en: Two at site A, and one at site B
        zh-CN: 站点 A 有两个，站点 B 有一个
      correct: true
      explain:
        en: >-
          At site A, another controller stops receiving announcements and takes the address, while the old holder
          passes its test and keeps it. At site B, the majority fences the old holder before it takes over.
        zh-CN: >-
          在站点 A，另一个节点收不到通告，于是接手地址；原持有者通过了检测，也保留地址。在站点 B，多数派先隔离原持有者，然后才接管。
    - text:
        en: None at site A, and one at site B
        zh-CN: 站点 A 没有，站点 B 有一个
      explain:
        en: They would release it only if the script failed on all of them. Every controller still reaches the router.
        zh-CN: 只有所有节点上的脚本都失败才会这样。而每个节点都仍然连得到路由器。
  points: 1

- id: keepalived
  kind: choice
  question:
    en: >-
      A team uses Keepalived to decide which of three machines mounts a shared disk. If two machines mount it, the
      file system is destroyed. Which change makes this design safe when the network fails?
    zh-CN: >-
      一个团队用 Keepalived 决定三台机器中哪一台挂载共享磁盘。如果两台同时挂载，文件系统就会损坏。哪一项改动能让这个设计在网络故障时也是安全的？
  choices:
    - text:
        en: Priorities that are further apart
        zh-CN: 把优先级拉得更开
      explain:
        en: >-
          The machines compare priorities in their announcements. When no announcement arrives, the priorities have no
          effect.
        zh-CN: 优先级是通过通告来比较的，而通告到不了。
    - text:
        en: A longer announcement interval
        zh-CN: 更长的通告间隔
      explain:
        en: The second machine then mounts the disk later, but it still mounts it.
        zh-CN: 那样第二台机器只是晚一些挂载，终究还是会挂载。
    - text:
        en: A stronger VRRP password
        zh-CN: 给它们换一个更好的密码
      explain:
        en: >-
          A password only keeps other machines out. If the passwords differ, the machines reject each other's
          announcements, which also causes two holders.
        zh-CN: 密码只能挡住外人。密码不一致反而会造成两个持有者，因为被拒绝的通告等于没有收到。
    - text:
        en: A cluster manager that requires a majority and fences the old machine first
        zh-CN: 改用集群管理软件：要求达到多数，并且先隔离原来的节点
      correct: true
      explain:
        en: >-
          A cluster manager has membership, quorum and fencing; VRRP has none of them. A stateless service may not
          need them, but a shared disk does.
        zh-CN: 成员关系、法定票数和隔离，正是集群管理器有而 VRRP 没有的。无状态服务也许可以不要它们，共享磁盘不行。
  points: 1

- id: plug
  kind: choice
  question:
    en: >-
      Another site has the same design as this lab. The holder of its VIP loses power. The logs show that Galera
      accepts writes again after 6 s, fencing begins after 23 s, and the VIP starts on another controller after 25 s.
      Clients can write after 26 s. Which change can halve this outage?
    zh-CN: 另一个站点的架构与本实验相同。虚拟 IP 的持有者断电后，日志显示：第 6 秒 Galera 恢复接受写入，第 23 秒开始隔离，第 25 秒虚拟 IP 在另一个控制节点上启动。客户端在第 26 秒恢复写入。哪一项改动能把中断时间缩短一半？
  choices:
    - text:
        en: Making HAProxy start faster on the new holder
        zh-CN: 让 HAProxy 在新的持有者上启动得更快
      explain:
        en: >-
          HAProxy is a clone, so it is already running there and checking all three databases. Its start is not part
          of the outage.
        zh-CN: HAProxy 是克隆，本来就在那里运行，而且一直在检查三个数据库。中断时间里不包含它的启动。
    - text:
        en: A faster network, so that the database is copied to the new writer sooner
        zh-CN: 换更快的网络，让数据库更快地复制到新的写节点
      explain:
        en: >-
          Nothing has to be copied. The other two nodes already have every acknowledged write, and Galera was ready
          long before the VIP moved.
        zh-CN: 什么都不用复制。每一行得到确认的数据，另外两个节点上早就有了；而且 Galera 在虚拟 IP 转移之前早已恢复。
    - text:
        en: A shorter token time-out in corosync
        zh-CN: 缩短 corosync 的令牌超时
      correct: true
      explain:
        en: >-
          Fencing begins only when corosync has declared the holder lost, which took 23 of the 26 seconds. The
          risk of a shorter time-out is that the cluster fences a controller that is only slow.
        zh-CN: >-
          corosync 判定持有者失联之后才会开始隔离，这一步占了 26 秒中的 23 秒。缩短超时的风险是，集群会隔离只是慢了一点的节点。
    - text:
        en: A shorter lifetime for the entries in the clients' neighbour (ARP) tables
        zh-CN: 缩短客户端邻居表（ARP 表）中记录的有效期
      explain:
        en: >-
          The new holder announces the address when it takes it over, and the clients update their tables in less than
          a second.
        zh-CN: 新的持有者一拿到地址就会向所有人通告，不到一秒就完成了。
  points: 1

- id: predict-no-checks
  task: lose-database
  kind: choice
  question:
    en: All three databases are healthy, but their health checks stop. What does a client of the VIP get?
    zh-CN: 三个数据库都是健康的，但它们的健康检查都停了。连接虚拟 IP 的客户端会得到什么？
  choices:
    - text:
        en: An answer from the last writer
        zh-CN: 上一个写节点的应答
      explain:
        en: HAProxy does not fall back to a server that is down, even if all servers are down.
        zh-CN: 即使所有服务器都是 DOWN，HAProxy 也不会改用其中任何一台。
    - text:
        en: A refused connection
        zh-CN: 连接被拒绝
      explain:
        en: HAProxy still listens, so the kernel accepts the connection.
        zh-CN: HAProxy 仍在监听，所以内核会接受连接。
    - text:
        en: A connection that is closed at once
        zh-CN: 连接建立之后立刻被关闭
      correct: true
      explain:
        en: HAProxy listens, but has no server that is up.
        zh-CN: HAProxy 在监听，却没有一台服务器是 UP。
  points: 0

- id: predict-crash
  task: lose-database
  kind: choice
  question:
    en: The writer crashes instead of stopping cleanly. How long is the outage now?
    zh-CN: 写节点不是正常停止，而是崩溃了。这次服务中断多久？
  choices:
    - text:
        en: Shorter, because the port closes at once
        zh-CN: 更短，因为端口立刻就关闭了
      explain:
        en: HAProxy still needs two failed checks, and Galera needs time as well.
        zh-CN: HAProxy 仍然需要两次检查失败，而且 Galera 也需要时间。
    - text:
        en: The same, because HAProxy checks as often as before
        zh-CN: 一样，因为 HAProxy 检查得和刚才一样勤
      explain:
        en: HAProxy switches as fast as before, but the next database cannot commit yet.
        zh-CN: HAProxy 切换得和刚才一样快，但下一个数据库还不能提交。
    - text:
        en: Longer, because the other two databases wait
        zh-CN: 更长，因为另外两个数据库要等待
      correct: true
      explain:
        en: They commit nothing until they agree that a member is missing.
        zh-CN: 它们在认定少了一个成员之前，不会提交任何事务。
  points: 0

- id: predict-return
  task: lose-one
  kind: choice
  question:
    en: controller1 has the VIP and is the writer. It loses its power, and boots again. What does it get back?
    zh-CN: controller1 持有虚拟 IP，也是写节点。它断电之后又重新启动了。哪些会回到它这里？
  choices:
    - text:
        en: The VIP and the writes
        zh-CN: 虚拟 IP 和写入
      explain:
        en: Stickiness keeps the VIP on its new holder.
        zh-CN: 粘性让虚拟 IP 留在新的持有者上。
    - text:
        en: Only the writes
        zh-CN: 只有写入
      correct: true
      explain:
        en: The VIP has stickiness, but HAProxy always prefers the server without `backup`.
        zh-CN: 虚拟 IP 有粘性，而 HAProxy 总是优先使用没有写 `backup` 的服务器。
    - text:
        en: Neither
        zh-CN: 都不会
      explain:
        en: Stickiness is a setting of Pacemaker. HAProxy leaves a backup as soon as the active server is up.
        zh-CN: 粘性是 Pacemaker 的设置。主用的服务器一恢复，HAProxy 就不再使用备用的。
  points: 0
