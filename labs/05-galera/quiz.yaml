# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: acknowledged
  kind: choice
  question:
    en: >-
      A service inserts a row through controller1. As soon as its COMMIT returns, a second request looks for that row
      through controller2. A second later, controller1 is destroyed. Which statement is true?
    zh-CN: >-
      某个服务经由 controller1 插入了一行。COMMIT 刚一返回，另一个请求就经由 controller2 查找这一行。一秒之后，controller1 被毁。哪种说法是对的？
  choices:
    - text:
        en: The row may be lost together with controller1
        zh-CN: 这一行可能随 controller1 一起丢失
      explain:
        en: >-
          That would be true of asynchronous replication, where the last changes are lost with the master. In Galera,
          the commit returns only after the write set has reached every member.
        zh-CN: 异步复制才是这样：主库宕机，最后的改动随之丢失。在 Galera 里，写集到达每个成员之后，提交才会返回。
    - text:
        en: The row is safe, but the second request may not have found it
        zh-CN: 这一行不会丢失，但第二个请求可能没有找到它
      correct: true
      explain:
        en: >-
          The other nodes have received the write set, so it cannot be lost with controller1. But they apply it a
          moment later. A reader on another node may miss the row for some milliseconds, unless its session waits
          (`wsrep_sync_wait`).
        zh-CN: >-
          其他节点已经收到写集，所以它不会随 controller1 一起丢失。但它们稍后才应用写集：在另一个节点上读取，可能有几毫秒看不到这一行，除非会话设置了等待（`wsrep_sync_wait`）。
    - text:
        en: The row is safe, and the second request has certainly found it
        zh-CN: 这一行不会丢失，而且第二个请求一定找到了它
      explain:
        en: >-
          The word "synchronous" suggests this. But only delivery and certification are synchronous. If the
          nodes also applied each write set synchronously, every client would wait for the slowest disk.
        zh-CN: “同步”一词容易让人这样想。但只有送达和认证是同步的，应用不是：否则每个客户端都要等最慢的那块磁盘。
    - text:
        en: The row is on only one of the two remaining nodes
        zh-CN: 剩下的两个节点中只有一个有这一行
      explain:
        en: >-
          A majority is enough in some other systems, such as RabbitMQ's quorum queues in the next lab. In Galera the
          majority decides which nodes are members, and a commit has to reach every member. That is why writes were
          blocked until the killed node was removed from the membership.
        zh-CN: >-
          有些系统确实只需要多数，例如下一个实验里 RabbitMQ 的仲裁队列。在 Galera 里，多数只决定哪些节点是成员，而一次提交必须到达每一个成员。所以在被杀掉的节点被移出成员列表之前，写入会停顿。
  points: 1

- id: deadlock
  kind: choice
  question:
    en: >-
      A service has run without errors for months. Each of its transactions locks a single row with SELECT … FOR
      UPDATE and then changes it. Since a change to the load balancer, many of them fail immediately with "Deadlock
      found". All nodes are Synced. What is the most likely cause?
    zh-CN: >-
      某个服务几个月来一直没有出错。它的每个事务都用 SELECT … FOR UPDATE 锁住一行，再修改这一行。自从改动了负载均衡器，许多事务会立即失败，报错 `Deadlock found`。所有节点都是 Synced。最可能的原因是什么？
  choices:
    - text:
        en: More clients get through now, so two transactions each wait for a lock that the other holds
        zh-CN: 现在连进来的客户端更多了，于是两个事务各自等待对方持有的锁
      explain:
        en: >-
          That is a classic deadlock, and it needs two locks. These transactions lock only one row. On a single node,
          the second transaction would just wait.
        zh-CN: 那是通常意义上的死锁，需要两把锁，而这些事务只锁一行。在同一个节点上，第二个事务只会等待。
    - text:
        en: The load balancer now sends the service's connections to more than one node
        zh-CN: 负载均衡器现在把这个服务的连接分到了不止一个节点上
      correct: true
      explain:
        en: >-
          A lock exists on one node only, so two transactions on different nodes can both lock the row. The write set
          that comes first in the order wins, and the other transaction is rolled back after it has done its work.
          MariaDB reports this with the error number for deadlocks.
        zh-CN: >-
          锁只在一个节点上有效，所以不同节点上的两个事务可以同时锁住这一行。排在前面的写集获胜，另一个事务做完工作之后才被回滚。MariaDB 用死锁的错误号来报告这种情况。
    - text:
        en: The load balancer adds a delay, so innodb_lock_wait_timeout is now too short
        zh-CN: 负载均衡器增加了延迟，所以 innodb_lock_wait_timeout 现在太短了
      explain:
        en: >-
          That would give error 1205, after 50 seconds. These transactions fail within milliseconds, with error 1213.
        zh-CN: 那样会在 50 秒之后得到 1205 号错误。这些事务在几毫秒内就失败了，错误号是 1213。
    - text:
        en: The nodes have different rows, and Galera is repairing one of them
        zh-CN: 各节点的数据已经不一致，Galera 正在修复其中一个
      explain:
        en: >-
          Certification keeps the nodes from diverging, and Galera never repairs rows. A node whose data turns out to
          differ has to leave the cluster, so it would not be Synced.
        zh-CN: >-
          认证的作用就是不让节点的数据出现分歧，而且 Galera 从不修复数据。节点一旦被发现数据不一致，就必须退出集群，不会是 Synced。
  points: 1

- id: three-writers
  kind: choice
  question:
    en: >-
      The disk of the active node is fully loaded with writes. A colleague wants HAProxy to spread the writes over all
      three nodes, "so that each disk gets a third of them". What will the result be?
    zh-CN: 主用节点的磁盘已经被写入占满。同事想让 HAProxy 把写入分散到三个节点，“这样每块磁盘只承担三分之一”。结果会怎样？
  choices:
    - text:
        en: Each disk has a third of the load, as long as no client uses SELECT … FOR UPDATE
        zh-CN: 每块磁盘只承担三分之一，只要没有客户端使用 SELECT … FOR UPDATE
      explain:
        en: >-
          The work is not divided, because every node applies every change. And two changes to the same row on
          different nodes conflict, with or without FOR UPDATE.
        zh-CN: 工作并没有分摊，因为每个节点都要应用每一处改动。而且不同节点上对同一行的两次修改总会冲突，用不用 FOR UPDATE 都一样。
    - text:
        en: The disks are as busy as before, and some transactions fail because they conflict
        zh-CN: 磁盘和以前一样忙，还有事务因为冲突而失败
      correct: true
      explain:
        en: >-
          Every node applies every change, so the other two disks were already just as busy. Clients may now also read
          an old value after their own write. One active node with two standby nodes is just as safe, and has none of
          these problems.
        zh-CN: >-
          每个节点都要应用每一处改动，所以另外两块磁盘本来就一样忙。现在客户端还可能刚写完就读到旧值。一个主用、两个备用同样安全，却没有这些问题。
    - text:
        en: Some updates are lost, because two nodes add to the same old value
        zh-CN: 丢失更新，因为两个节点都在同一个旧值上加一
      explain:
        en: >-
          Certification prevents that. In the lesson the counter was right, but many transactions failed with a
          deadlock error.
        zh-CN: 认证防止的正是这一点。讲义里的计数器是对的，只是许多事务因死锁错误而失败。
    - text:
        en: The cluster is safer, because each write then reaches all three nodes
        zh-CN: 更安全的集群，因为这样每次写入都在三个节点上
      explain:
        en: Each write already reaches all three nodes, whichever node accepts it.
        zh-CN: 无论由哪个节点接收，写入本来就在三个节点上。
  points: 1

- id: connections
  kind: number
  question:
    en: >-
      A service runs {{apiWorkers}} workers on each of the three controllers. Each worker keeps up to 5 connections and
      may open 50 more under load. All of them go to the one active database. How many connections can this service hold
      there?
    zh-CN: >-
      某个服务在三个控制节点上各运行 {{apiWorkers}} 个工作进程。每个工作进程最多保持 5 个连接，负载高时还可以再开 50 个。它们全部连到唯一的主用数据库。这个服务在那里最多会有多少个连接？
  answer: 3 * apiWorkers * 55
  explain:
    en: >-
      This is only one of about a dozen services. max_connections has to cover the pools of all of them. The default,
      151, is too low even for one.
    zh-CN: 而这只是十几个服务中的一个。设置 max_connections 时，要把所有服务的连接池加起来；默认的 151，连一个服务都不够。
  misconceptions:
    - answer: apiWorkers * 55
      explain:
        en: >-
          That counts the workers of one controller, which are a third of all workers. All workers connect to the one
          active node, and none to the two standby nodes.
        zh-CN: 这只是一个控制节点的工作进程，或者说总数的三分之一。主用节点只有一个，所有人都连到它；两个备用节点没有人连。
    - answer: 3 * apiWorkers * 5
      explain:
        en: That is the number without load. Under load, each worker may open 50 more connections.
        zh-CN: 那是没有负载时的数目。负载高时，每个工作进程还可以再开 50 个连接。
    - answer: 9 * apiWorkers * 55
      explain:
        en: Each connection goes to the active node only, not to all three nodes.
        zh-CN: 每个连接都只连主用节点，而不是向三个节点各连一个。
  points: 1

- id: port-open
  kind: choice
  question:
    en: >-
      The switch of the cluster network fails, but the management network still works. HAProxy checks only whether
      port 3306 is open. What does it report about the three databases?
    zh-CN: 集群网络的交换机坏了，管理网络仍然正常。HAProxy 只检查 3306 端口是否开着。它会怎样报告这三个数据库？
  choices:
    - text:
        en: All three are down, because a node without a majority closes its port
        zh-CN: 三个都不可用，因为没有多数的节点会关闭端口
      explain:
        en: >-
          When you tested a node in a minority with nc, its port was open. The server still runs; it only refuses
          queries.
        zh-CN: 你用 nc 测试过处于少数派的节点，端口是开着的。服务器仍在运行，只是拒绝查询。
    - text:
        en: All three are healthy, and that is wrong, because queries on tables fail
        zh-CN: 三个都健康，但报告错了，因为对表的查询都会失败
      correct: true
      explain:
        en: >-
          Each node is alone, so no node has a majority, and every client gets error 1047. Only the server itself
          knows that it is in a minority. So the health check has to query `wsrep_local_state` and
          `wsrep_cluster_status`.
        zh-CN: >-
          每个节点都落了单，没有一个占多数，所以每个客户端都会得到 1047 号错误。只有服务器自己知道它处于少数派，所以健康检查必须查询 `wsrep_local_state` 和 `wsrep_cluster_status`。
    - text:
        en: All three are healthy, and that is correct, because each can still answer reads
        zh-CN: 三个都健康，而且报告没错，因为每个节点仍然能处理读请求
      explain:
        en: >-
          A node in a minority refuses reads too, because its tables may be out of date. It answers only statements
          that need no table, such as SHOW STATUS.
        zh-CN: 处于少数派的节点连读请求也会拒绝，因为表里的数据可能已经过时。它只应答不读表的语句，例如 SHOW STATUS。
    - text:
        en: All three are healthy, but a check that also logs in would find the fault
        zh-CN: 三个都健康，但如果检查时还登录一下，就能发现故障
      explain:
        en: >-
          `clustercheck` could log in to a node in a minority. So a check that ends after the login, such as `option
          mysql-check`, is no better here than a check of the port.
        zh-CN: >-
          `clustercheck` 能登录处于少数派的节点。所以像 `option mysql-check` 那样登录完就结束的检查，在这里并不比检查端口更好。
  points: 1

- id: majority
  kind: number
  question:
    en: >-
      A Galera cluster has five members. They crash one after another. After each crash, the others have time to
      notice it before the next one. How many members are still running when the cluster stops serving clients?
    zh-CN: 一个 Galera 集群有五个成员，它们一个接一个地突然宕机，每次都在其余节点发觉了前一个之后。其余节点停止服务的那一刻，还剩几个？
  answer: 1
  explain:
    en: >-
      The majority is counted from the last primary component: 4 of 5, 3 of 4, 2 of 3 are majorities, but 1 of 2 is not.
    zh-CN: 多数按上一个主组件计算：5 中 4、4 中 3、3 中 2 都是多数，2 中 1 不是。
  misconceptions:
    - answer: 2
      explain:
        en: >-
          Two nodes are not a majority of the original five, but the majority is counted again for each new primary
          component. Two would be the right answer if three nodes had crashed at once.
        zh-CN: 两个确实不是最初五个的多数，但每形成一个新的主组件，就会重新计数。如果三个同时宕机，剩两个才会停止。
    - answer: 0
      explain:
        en: >-
          When one of the last two nodes crashes, the other cannot know whether it is dead or only unreachable. The
          last node would keep serving only if the other node had been shut down cleanly.
        zh-CN: 最后两个中剩下的那一个，无法知道另一个是不是宕机了。只有另一个是正常停止的，它才会继续。
  points: 1

- id: missed
  kind: number
  question:
    en: >-
      Your cluster replicates {{deadRetry}} KiB of write sets a second, and gcache.size is 64M on all nodes. For about
      how many minutes may a node be down and still rejoin without a full copy? (64M is 65536 KiB.)
    zh-CN: >-
      你的集群每秒复制 {{deadRetry}} KiB 的写集，所有节点的 gcache.size 都是 64M。一个节点大约可以中断多少分钟，恢复时仍不需要全量同步？（64M 即 65536 KiB。）
  answer: 65536 / deadRetry / 60
  tolerance: 2
  explain:
    en: >-
      After that time the ring buffer is full, and the first write set that the node missed is overwritten. Make the
      gcache large enough for the longest maintenance after which a node should rejoin with an IST.
    zh-CN: 到那时环形缓冲区刚好转满一圈，节点最先缺的部分已被覆盖。应当按照“最长多久的维护之后仍能用 IST 回来”来决定它的大小。
  misconceptions:
    - answer: 65536 / deadRetry
      explain:
        en: That is the time in seconds, not in minutes.
        zh-CN: 这是秒数，不是分钟数。
    - answer: 3 * 65536 / deadRetry / 60
      explain:
        en: >-
          The gcaches of the nodes do not add up. Every node stores every write set, so all three hold the same latest
          64 MiB.
        zh-CN: 各节点的环形缓冲区不会相加：每个写集都会经过每一个，所以三个里保存的是同样的最近 64 MiB。
  points: 1

- id: bootstrap-again
  kind: choice
  question:
    en: >-
      After a reboot, MariaDB on controller2 does not start. The other two nodes serve clients. A colleague deletes
      grastate.dat on controller2 and runs `galera_new_cluster` there. Now the server runs and reports Primary and
      Synced. What has happened?
    zh-CN: >-
      controller2 重启后 MariaDB 没有起来，另外两个节点在提供服务。同事删除了 controller2 上的 grastate.dat，并在那里执行了 `galera_new_cluster`。现在服务器在运行，显示 Primary 和 Synced。发生了什么？
  choices:
    - text:
        en: controller2 has received a full copy and has joined the other two
        zh-CN: controller2 做了一次全量同步，加入了另外两个节点
      explain:
        en: >-
          A node joins after an ordinary start. This command creates a new cluster, and a cluster of one node is also
          Primary and Synced.
        zh-CN: 正常启动才是加入。这条命令会创建新的集群，而只有一个节点的集群同样是 Primary 和 Synced。
    - text:
        en: There are now two clusters, and both accept writes
        zh-CN: 现在有两个集群，而且都接受写入
      correct: true
      explain:
        en: >-
          Galera refuses to bootstrap as long as grastate.dat says `safe_to_bootstrap: 0`. If that file was deleted or
          edited, nothing prevents the bootstrap. After an edit, even the uuid stays the same.
        zh-CN: '只要 grastate.dat 里写着 `safe_to_bootstrap: 0`，Galera 就会拒绝。如果这个文件不在了，或者被人改过，就没有什么能拦住它。改过之后，连 uuid 都还是原来的。'
    - text:
        en: controller2 has taken over, and the other two have stopped serving
        zh-CN: controller2 接管了服务，另外两个节点已经停止提供服务
      explain:
        en: >-
          The other two do not notice the new cluster. You find it only if you compare the cluster sizes and the
          uuids.
        zh-CN: 另外两个节点不会察觉这个新集群。只有比较集群大小和 uuid，才能发现它。
  points: 1

- id: flush
  kind: choice
  question:
    en: >-
      Each of your three controllers has its own independent power supply, so a colleague sets
      `innodb_flush_log_at_trx_commit = 0` on all nodes. Which event can still lose a commit that was acknowledged
      half a second earlier?
    zh-CN: >-
      三个控制节点各有独立的电源，于是同事在所有节点上设置了 `innodb_flush_log_at_trx_commit = 0`。哪种情况仍然可能丢失半秒前已确认的提交？
  choices:
    - text:
        en: The node that accepted the commit loses power
        zh-CN: 接收这次提交的节点断电
      explain:
        en: The other nodes have the commit in memory and will write it to disk. The failed node gets it back by IST.
        zh-CN: 其他节点的内存里有它，并会写下来；该节点通过 IST 取回。
    - text:
        en: A bug in MariaDB crashes all three servers at the same moment
        zh-CN: MariaDB 的一个缺陷让三个服务器同时崩溃
      correct: true
      explain:
        en: >-
          All three copies were only in the memory of the server processes. A bug can stop all nodes at once, just as
          a shared power supply can. When all three servers were killed in a test, 22 of 709 acknowledged rows were
          lost. With the value 1, none of 409 were lost.
        zh-CN: >-
          三份副本都只在服务器进程的内存里。软件缺陷与共用的电源一样，会让三个节点同时出故障。实测同时杀掉三个服务器，709 行已确认的数据丢了 22 行；设为 1 时，409 行一行未丢。
    - text:
        en: All nodes are shut down for maintenance, one after another
        zh-CN: 为了维护，把所有节点依次正常停止
      explain:
        en: A server that shuts down cleanly first writes everything to disk. It loses nothing, whatever the value is.
        zh-CN: 正常停止的服务器会先把一切写下来。不管设成几，都不会丢。
    - text:
        en: There is no longer any event that can lose an acknowledged commit
        zh-CN: 任何事件都不会再让已确认的提交丢失
      explain:
        en: >-
          Power is not the only thing that the nodes share. They run the same software and apply the same write sets.
          In the lesson you lost rows without any real power cut.
        zh-CN: 节点共有的不只是电源：它们运行同样的软件，应用同样的写集。在讲义里，并没有真正断电，你也丢了数据。
  points: 1

- id: most-advanced
  kind: choice
  question:
    en: >-
      After a power cut, controller1 is permanently lost. grastate.dat on controller2 says `seqno: -1`, and the
      position recovered from its data is 17283. controller3 was shut down cleanly an hour earlier; its grastate.dat
      says `seqno: 17278`. The uuids are equal, and safe_to_bootstrap is 0 on both. Which node do you bootstrap?
    zh-CN: >-
      一次断电之后，controller1 再也回不来了。controller2 的 grastate.dat 写着 `seqno: -1`，从它的数据里恢复出的位置是 17283。controller3 在一小时前已正常停止，它的 grastate.dat 写着 `seqno: 17278`。两者 uuid 相同，safe_to_bootstrap 都是 0。应当引导哪个节点？
  choices:
    - text:
        en: controller3, because it was shut down cleanly, and -1 means that the data is damaged
        zh-CN: controller3，因为它是正常停止的，而 -1 表示已损坏
      explain:
        en: >-
          -1 only means that the seqno was not saved in the file; InnoDB repairs itself. A cluster bootstrapped from
          controller3 lacks every change from 17279 on. controller2 then refuses to join (`Reversing history`) as long
          as it is ahead, and a full copy would destroy its newer rows.
        zh-CN: >-
          -1 只表示 seqno 没有写进文件；InnoDB 会自己修复。从 controller3 引导的集群缺少 17279 起的全部改动。只要 controller2 还领先，它就会拒绝加入（`Reversing history`）；而全量同步会毁掉它较新的数据。
    - text:
        en: controller2, because it has the highest seqno
        zh-CN: controller2，因为它的 seqno 最大
      correct: true
      explain:
        en: >-
          controller2 has everything that controller3 has, and five more changes. Any change that controller2 lacks
          can only have been on controller1.
        zh-CN: >-
          controller3 有的，controller2 都有，还多五处改动。controller2 缺少的改动，只可能存在于 controller1 上。
    - text:
        en: Either one; afterwards all nodes have the same state anyway
        zh-CN: 谁都可以；反正之后大家的状态都一样
      explain:
        en: >-
          The cluster continues from the state of the node that you bootstrap. Changes that only the other node has
          are not merged into it.
        zh-CN: 集群从被引导的那个节点的状态继续。只存在于另一个节点上的改动，不会合并进来。
    - text:
        en: Neither; start both and let Galera compare
        zh-CN: 都不用；把两个都启动，让 Galera 自己比较
      explain:
        en: >-
          Neither node would create a primary component. controller2 waits for the member that its gvwstate.dat names,
          and controller3 looks for an existing primary component. Unless all members of the last primary component
          return, you have to bootstrap by hand.
        zh-CN: >-
          两个节点都不会创建主组件：controller2 在等 gvwstate.dat 里写着的成员，controller3 在找已有的主组件。除非上一个主组件的成员全部回来，否则就必须手工引导。
  points: 1

- id: predict-conflict
  task: accounts
  kind: choice
  question:
    en: >-
      A row has the value 5. Transaction A adds 1 through controller1, and commits eight seconds later. In between,
      transaction B adds 10 through controller2, and commits at once. What happens?
    zh-CN: 一行的值是 5。事务 A 经由 controller1 给它加 1，八秒后才提交。在这期间，事务 B 经由 controller2 给它加 10，并立即提交。结果会怎样？
  choices:
    - text:
        en: B waits for the lock of A, and the value is 16
        zh-CN: B 等待 A 的锁，最后值是 16
      explain:
        en: That happens if both use the same node. controller2 knows nothing of a lock on controller1.
        zh-CN: 两个事务用同一个节点时才是这样。controller2 并不知道 controller1 上有锁。
    - text:
        en: A succeeds, B fails, and the value is 6
        zh-CN: A 成功，B 失败，最后值是 6
      explain:
        en: A transaction gets its place in the order when it commits, not when it begins.
        zh-CN: 事务在提交时才排进顺序，而不是在开始时。
    - text:
        en: B succeeds, A fails, and the value is 15
        zh-CN: B 成功，A 失败，最后值是 15
      correct: true
      explain:
        en: The write set of B is first in the order. A has used the old value, so it is rolled back.
        zh-CN: B 的写集排在前面。A 用的是旧值，所以被回滚。
    - text:
        en: Both succeed, A overwrites B, and the value is 6
        zh-CN: 两个都成功，A 覆盖 B，最后值是 6
      explain:
        en: Then the update of B would be lost. Galera prevents that, and rolls one of the two back.
        zh-CN: 那样 B 的更新就丢了。Galera 不允许这种情况，会回滚其中一个。
  points: 0

- id: predict-majority
  task: survive
  kind: choice
  question:
    en: You stop MariaDB on controller3 cleanly. Later, MariaDB on controller2 crashes. What does controller1 do?
    zh-CN: 你正常停止了 controller3 上的 MariaDB。后来，controller2 上的 MariaDB 崩溃了。controller1 会怎样？
  choices:
    - text:
        en: It goes on, because only one node has failed
        zh-CN: 继续工作，因为只有一个节点出了故障
      explain:
        en: After the clean stop, the primary component has two members. It cannot lose one of them by a crash.
        zh-CN: 正常停止之后，主组件只有两个成员，其中任何一个崩溃，剩下的都不是多数。
    - text:
        en: It refuses queries, because it is one of two members
        zh-CN: 拒绝查询，因为它只是两个成员中的一个
      correct: true
      explain:
        en: >-
          controller3 no longer counts, but controller2 does: it may only be cut off. Half is not a majority.
        zh-CN: controller3 不再计算在内，controller2 却要算：它也许只是断网了。一半不是多数。
    - text:
        en: It refuses queries, because it always needs two of the three nodes in its file
        zh-CN: 拒绝查询，因为它始终需要配置文件里三个节点中的两个
      explain:
        en: The result is right, but not the reason. After two clean stops, controller1 goes on alone.
        zh-CN: 结果对，理由不对。另外两个节点都正常停止时，controller1 可以独自继续工作。
  points: 0

- id: predict-flow-control
  task: health-check
  kind: choice
  question:
    en: >-
      A table is locked on controller3, so its queue of write sets is over the limit. Clients use controller1. What
      happens to their commits, and what do the health checks say?
    zh-CN: controller3 上有一张表被锁住，它的写集队列超过了上限。客户端连接的是 controller1。客户端的提交会怎样？健康检查又怎样回答？
  choices:
    - text:
        en: Commits go on, and controller3 says 503
        zh-CN: 提交照常进行，controller3 回答 503
      explain:
        en: That happens only if you have set `wsrep_desync` on controller3. A slow node does not set it by itself.
        zh-CN: 只有你在 controller3 上打开了 `wsrep_desync`，才会这样。慢节点不会自己打开它。
    - text:
        en: Commits wait, and all three say 503
        zh-CN: 提交都在等待，三个节点都回答 503
      explain:
        en: The health check reads two status variables, and flow control changes neither.
        zh-CN: 健康检查只读两个状态变量，而流控不会改变其中任何一个。
    - text:
        en: Commits wait, and all three say 200
        zh-CN: 提交都在等待，三个节点都回答 200
      correct: true
      explain:
        en: Flow control keeps a slow node Synced by stopping the others. So another writer would not help.
        zh-CN: 流控靠暂停其他节点，让慢节点保持 Synced。所以换一个写节点也没有用。
  points: 0

- id: predict-cut-off
  task: survive
  kind: choice
  question:
    en: controller3 cannot reach the other two members, but its server runs. Which of these tests still succeed there?
    zh-CN: controller3 连不上另外两个成员，但它的服务器还在运行。在它上面，哪些测试仍然会成功？
  choices:
    - text:
        en: 'None: it closes port 3306'
        zh-CN: 都不成功：它会关闭 3306 端口
      explain:
        en: The server keeps its port open, and still accepts logins.
        zh-CN: 服务器的端口仍然开着，也仍然接受登录。
    - text:
        en: A connection and `SELECT 1`, but no query of a table
        zh-CN: 端口能通，`SELECT 1` 成功，查询表不成功
      correct: true
      explain:
        en: It refuses only what needs its data. So a simple health check sees no fault.
        zh-CN: 它只拒绝要用到数据的语句，所以简单的健康检查看不出故障。
    - text:
        en: All that only read
        zh-CN: 只读的测试都成功
      explain:
        en: Its rows may be out of date, so it refuses to read them, too.
        zh-CN: 它的数据可能已经过时，所以读也会被拒绝。
  points: 0

- id: predict-catch-up
  task: survive
  kind: choice
  question:
    en: >-
      The server of controller3 crashes, and systemd starts it again five seconds later. How does it get back into the
      cluster?
    zh-CN: controller3 的服务器崩溃了，五秒后 systemd 重新启动了它。它怎样回到集群？
  choices:
    - text:
        en: By a full copy (SST), because it has crashed
        zh-CN: 靠全量同步（SST），因为它崩溃过
      explain:
        en: >-
          InnoDB repairs the data from its log, and the node finds its last seqno there. So its data is still usable.
        zh-CN: InnoDB 会根据日志修复数据，节点也能从中找到最后的 seqno，所以它的数据仍然可用。
    - text:
        en: It gets only the write sets that it has missed (IST)
        zh-CN: 只补它缺少的写集（IST）
      correct: true
      explain:
        en: It has the same uuid, and the gcache of a donor still has those write sets.
        zh-CN: 它的 uuid 没有变，捐赠者的 gcache 里也还有这些写集。
    - text:
        en: Somebody has to bootstrap it
        zh-CN: 需要有人引导它
      explain:
        en: >-
          The other two are still a primary component, so the node only has to join. A bootstrap would create a second
          database.
        zh-CN: 另外两个节点仍是主组件，它只要加入就行。引导反而会造出第二个数据库。
  points: 0
