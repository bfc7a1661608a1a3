# yaml-language-server: $schema=../../docs/schemas/lab.json
id: galera
title:
  en: 'Galera: one database on three controllers'
  zh-CN: Galera：三个控制节点上的同一个数据库
summary:
  en: >-
    Combine three MariaDB servers into one database, and see why only one of them gets the writes. Then lose one node,
    lose the majority, and cut the power to all three, and recover every acknowledged row.
  zh-CN: >-
    把三台 MariaDB 组成同一个数据库，看看为什么只让其中一台接受写入；然后依次经历失去一个节点、失去多数、三个节点同时断电，并恢复每一行已确认的数据。
minutes: 120
points: 41

tasks:
  - id: install
    title:
      en: Install MariaDB and Galera
      zh-CN: 安装 MariaDB 与 Galera
    hints:
      - en: >-
          Debian splits MariaDB into several packages. You need the one that installs the server as a systemd service.
          After that, the server must run now, and systemd must start it at the next boot. A node that is joining the
          cluster is neither stopped nor running; give it half a minute.
        zh-CN: >-
          Debian 把 MariaDB 拆成了几个软件包，你需要的是把服务器安装成 systemd 服务的那个。装好之后，服务器现在要在运行，下次开机 systemd 也要启动它。正在加入集群的节点既不算停止也不算运行，请等它半分钟。
      - en: >-
          After `apt update`, `apt search mariadb` lists the packages, and `apt show NAME` describes one of them. After
          the installation, `systemctl status mariadb` shows the state, and `journalctl -u mariadb -n 50` shows the
          reason for a failure. Lines with `WSREP` come from Galera, and the first `[ERROR]` matters more than the last.
          Test root's login with `mariadb -e 'SELECT 1'`. To see what the next boot will start, run `systemctl
          is-enabled mariadb.service mariadb.socket`.
        zh-CN: >-
          执行 `apt update` 之后，`apt search mariadb` 会列出软件包，`apt show 名称` 会显示其中一个的说明。装好之后，`systemctl status mariadb` 显示状态，`journalctl -u mariadb -n 50` 显示失败的原因。带 `WSREP` 的行来自 Galera；第一条 `[ERROR]` 比最后一条更重要。用 `mariadb -e 'SELECT 1'` 测试 root 能否登录，用 `systemctl is-enabled mariadb.service mariadb.socket` 查看下次开机会启动什么。
      - en: >-
          A node that cannot find a primary component gives up after half a minute. In that case, first check whether
          another node serves clients. If one does, find out why this node cannot reach it. If none does, you have to
          bootstrap one node. If a server is `active` but does not answer, its process may be frozen: look at the state
          of the process.
        zh-CN: >-
          找不到主组件的节点半分钟后会放弃。这时先看有没有其他节点在提供服务。如果有，就查明这个节点为什么连不上它；如果没有，就必须引导一个节点。服务器显示 `active` 却不应答，可能是进程被冻结了：看看进程处于什么状态。

  - id: configure
    title:
      en: Configure all three nodes
      zh-CN: 配置三个节点
    hints:
      - en: >-
          Each controller has one address on the management network and one on the cluster network. Clients use one
          network, and the members use the other. The file has three kinds of settings: those that are the same on all
          nodes (the cluster name, the list of members), those that differ on each node (its addresses, its name), and
          those that Galera requires.
        zh-CN: >-
          每个控制节点在管理网络和集群网络上各有一个地址。客户端用其中一个网络，成员之间用另一个。配置有三类：各节点相同的（集群名、成员列表），各节点不同的（地址、名称），以及 Galera 要求的。
      - en: >-
          Compare the output of `ip -br address` with the two networks in the lesson's diagram. `my_print_defaults
          --mysqld` shows, in order, the options that a server would read if it started now. If an option appears twice,
          the last value is used. `ss -Hltnp` and `mariadb -e "SHOW VARIABLES LIKE 'wsrep_%'"` show what the running
          server uses.
        zh-CN: >-
          把 `ip -br address` 的输出与讲义图中的两个网络对照一下。`my_print_defaults --mysqld` 按顺序显示此刻启动的服务器会读到的选项；同一选项出现两次，以后面的为准。`ss -Hltnp` 和 `mariadb -e "SHOW VARIABLES LIKE 'wsrep_%'"` 显示正在运行的服务器实际使用的值。
      - en: >-
          On Debian the server reads `conf.d` before `mariadb.conf.d`, and the files of each in the order of their
          names. So only a later file can override a value in `50-server.cnf`. The server reads only some option groups,
          among them `[mysqld]` and `[galera]`. If the files are right but the running server has other values, the
          server has not been restarted since the files changed.
        zh-CN: >-
          在 Debian 上，服务器先读 `conf.d`，再读 `mariadb.conf.d`，各自按文件名排序，所以只有排在 `50-server.cnf` 后面的文件才能覆盖它的值。服务器只读某些小节，`[mysqld]` 和 `[galera]` 在其中。如果文件是对的，运行中的服务器却用着别的值，说明修改文件之后还没有重启服务器。

  - id: form
    title:
      en: Bootstrap one node, and let the others join
      zh-CN: 引导一个节点，让其余节点加入
    hints:
      - en: >-
          A node joins when its server starts in the ordinary way and reads the new file. Starting a unit that is
          already active does nothing. A joiner takes over the uuid and the data of the cluster. Bootstrapping creates a
          separate database instead, which gets a new uuid if the node has no saved Galera state. Otherwise the node
          keeps its old uuid.
        zh-CN: >-
          服务器正常启动并读到新文件时，节点就会加入。对已经是 active 的单元执行启动，不会有任何作用。加入者会采用集群的 uuid 和数据。引导则会创建一个独立的数据库：节点没有历史数据时生成新的 uuid，否则沿用原来的。
      - en: >-
          `systemctl status mariadb` shows when the server started. Was that before or after you wrote the file? Then
          run `mariadb -e "SHOW STATUS LIKE 'wsrep_cluster%'"` on each node, and compare size, status and
          `wsrep_cluster_state_uuid`. `ss -tn '( sport = :4567 or dport = :4567 )'` shows which nodes are connected, and
          on which network. If a node does not join, also read the logs of the other nodes.
        zh-CN: >-
          `systemctl status mariadb` 会显示服务器的启动时间：是在你写文件之前，还是之后？然后在每个节点上执行 `mariadb -e "SHOW STATUS LIKE 'wsrep_cluster%'"`，比较大小、状态和 `wsrep_cluster_state_uuid`。`ss -tn '( sport = :4567 or dport = :4567 )'` 显示哪些节点互相连接，走的是哪个网络。某个节点加入不了时，其他节点的日志也要看。
      - en: >-
          Two databases with different uuids cannot be merged. The node with the other uuid has to discard its data and
          join as a new node. A node without `grastate.dat` reports that it has no data, so it gets a full copy.
        zh-CN: >-
          uuid 不同的两个数据库无法合并。uuid 不同的那个节点必须放弃自己的数据，作为新节点加入。没有 `grastate.dat` 的节点会报告自己没有数据，于是得到一次全量同步。

  - id: accounts
    title:
      en: Accounts, and why one node gets all writes
      zh-CN: 账户，以及为什么所有写入只给一个节点
    hints:
      - en: >-
          An account consists of a user name and the host that the client connects from. The same name with two
          different hosts is two accounts. Clients that use the Unix socket have a special host name. A privilege
          applies to the tables that are named after `ON`: the database comes before the dot, and the table after it.
        zh-CN: >-
          账户由用户名和来源主机共同组成；用户名相同、主机不同，就是两个账户。通过 Unix 套接字连接的客户端有一个专门的主机名。权限作用于 `ON` 后面指定的表：点号前面是数据库，后面是表。
      - en: >-
          As root, run `SHOW GRANTS`. The output shows root's host part, and how "all tables of all databases" is
          written. `SELECT user, host FROM mysql.user` lists the accounts, on any node. Then log in as a service would:
          over the network, with its password.
        zh-CN: >-
          以 root 身份执行 `SHOW GRANTS`，输出里有 root 的主机部分，也有“所有数据库的所有表”的写法。在任意节点上执行 `SELECT user, host FROM mysql.user` 可以列出账户。然后像服务那样登录：经由网络，用它的密码。
      - en: >-
          `CREATE USER` and `GRANT` are replicated like any other change, so one node is enough. A direct INSERT into
          the tables of the `mysql` database is not replicated. An account that was created on a server before it joined
          was lost with that server's old data.
        zh-CN: >-
          `CREATE USER` 和 `GRANT` 与其他改动一样会被复制，所以在一个节点上做就够了；直接用 INSERT 写 `mysql` 库里的表则不会。在服务器加入之前建的账户，已经随它的旧数据一起消失了。

  - id: survive
    title:
      en: Lose a node, then the majority
      zh-CN: 失去一个节点，再失去多数
    hints:
      - en: >-
          Two of three nodes are a majority and keep serving. A single node cannot know whether the others are dead or
          only unreachable, so it stops serving. Two status variables show this: the node's own state, and the status of
          its component. The node rejoins only when the firewall rules are gone; removing a table also removes its
          chains and rules.
        zh-CN: >-
          三个节点中的两个是多数，继续提供服务。单独一个节点无法知道另外两个是宕机了还是只是连不上，所以停止服务。有两个状态变量能反映这一点：节点自己的状态，以及它所在组件的状态。防火墙规则去掉之后，节点才会重新加入；删除一张表，其中的链和规则也会一起删除。
      - en: >-
          `SHOW STATUS LIKE 'wsrep%stat%'` lists the candidates for the two variables; compare controller3 with
          controller1. `nft list tables` shows the family and the name of your table. On a node that returns, `Receiving
          IST` in `journalctl -u mariadb -f` means that it gets only the missing write sets; an SST copies the whole
          database. `systemctl cat mariadb` shows whether systemd restarts a killed server, and `wsrep_provider_options`
          shows whether a node ignores the quorum.
        zh-CN: >-
          `SHOW STATUS LIKE 'wsrep%stat%'` 会列出候选的状态变量，请比较 controller3 和 controller1 的结果。`nft list tables` 会显示你那张表的地址族和名称。在恢复的节点上看 `journalctl -u mariadb -f`：`Receiving IST` 表示只补缺少的写集，SST 表示全量同步。`systemctl cat mariadb` 能看出 systemd 会不会重启被杀掉的服务器，`wsrep_provider_options` 能看出节点是否忽略法定票数。
      - en: >-
          Every node keeps the latest write sets in a ring buffer, the gcache. As long as it still holds what a node has
          missed, no full copy is needed. Auto-increment ids are unique, because each node starts at its own offset and
          adds the cluster size for each new id. They can collide if somebody has set the increment and the offset by
          hand.
        zh-CN: >-
          其他节点把最近的改动留在一个环形缓冲区（gcache）里：只要缺的部分还在里面，就不需要全量同步。自增 ID 不会重复，是因为每个节点都以集群大小为步长来分配，除非有人把它改成手工设置。

  - id: power-loss
    title:
      en: Cut the power to all three
      zh-CN: 三个同时断电
    hints:
      - en: >-
          A commit is acknowledged when all members have received it. Whether it survives a failure of all three depends
          on where they hold it: in the server's memory, in the kernel, or on the disk. A killed process loses only its
          own memory. A clean shutdown loses nothing, so it does not simulate a power cut.
        zh-CN: >-
          所有成员都收到之后，提交才得到确认。三个节点同时出故障时它能否保住，取决于它存放在哪里：服务器的内存里、内核里，还是磁盘上。被杀掉的进程只会失去自己的内存。正常停止什么也不会丢，所以不能用来模拟断电。
      - en: >-
          For each of the three values in the lesson, ask where the log is just after a commit. `SELECT
          @@innodb_flush_log_at_trx_commit` shows the current value. `man systemctl` explains how to send a signal to a
          unit; you need the signal that a process cannot catch. If the three nodes do not come back, they may be
          waiting for each other: `systemctl status mariadb` on each shows which one is missing.
        zh-CN: >-
          对讲义里的三个值，分别想一想：刚提交完，日志在哪里？`SELECT @@innodb_flush_log_at_trx_commit` 显示当前的值。`man systemctl` 说明了怎样向单元发送信号；你需要的是进程无法捕获的那个信号。如果三个节点没有自己恢复，它们可能在互相等待：在每个节点上看 `systemctl status mariadb`，找出少了哪一个。
      - en: >-
          `SET GLOBAL` changes only the running server. A restart restores the value from the configuration file, so the
          file must have the safe value. The cluster forms again by itself only if each node remembers the other members
          and starts automatically.
        zh-CN: >-
          `SET GLOBAL` 只改变正在运行的服务器，重启之后又以配置文件为准，所以文件里必须是安全的值。只有每个节点都记得其他成员，并且都能自动启动，集群才会自己重新组成。

  - id: recover
    title:
      en: Bootstrap the most advanced node
      zh-CN: 引导数据最新的节点
    hints:
      - en: >-
          A node that has crashed does not know whether it has received every change. So after an ordinary start it
          waits for the other members, and if one of them is permanently lost, it waits for ever. You have to find the
          node with the newest data, and create the new primary component on that node.
        zh-CN: >-
          崩溃过的节点不知道自己是否收到了全部改动，所以正常启动之后要等其他成员；如果其中一个永远回不来，它就会一直等下去。你要找出数据最新的节点，并在它上面创建新的主组件。
      - en: >-
          Two programs in `/usr/bin` begin with `galera_`. Both are shell scripts, so you can read them. One only
          reports a position, and you used the other one when the cluster was new. In `systemctl status mariadb`,
          `activating` means that a node is waiting. If a node runs but the check fails, look at
          `wsrep_local_state_comment` and `read_only`.
        zh-CN: >-
          `/usr/bin` 里有两个以 `galera_` 开头的程序，都是 shell 脚本，可以直接阅读。一个只报告位置，另一个你在刚建集群时用过。`systemctl status mariadb` 显示 `activating`，表示节点在等待。节点在运行，检查却不通过，就看 `wsrep_local_state_comment` 和 `read_only`。
      - en: >-
          After a power cut of all nodes, find the position of every node's data before you bootstrap. Bootstrap only
          the node with the highest seqno, and start the others in the ordinary way. If a member is in the cluster but
          is not `Synced` or accepts no writes, somebody has probably desynchronised it or made it read-only. The
          variables `wsrep_desync` and `read_only` show which of the two happened.
        zh-CN: >-
          全部断电之后，先查出每个节点的数据位置，再引导。只引导 seqno 最大的那个节点，其余的正常启动。成员已经在集群里，却不是 `Synced` 或者不接受写入，多半是有人让它脱离了同步，或者把它设成了只读；看它的变量就知道是哪一种。

  - id: health-check
    title:
      en: Give each database a health check
      zh-CN: 为每个数据库配置健康检查
    hints:
      - en: >-
          An open port 3306 shows only that mariadbd runs. Only the database itself knows whether this node is up to
          date and belongs to the primary component. The health check has three parts, and each can fail: a service
          listens on port 9200, a program queries the database, and an account lets that program log in. Build and test
          the login first, then the program, and then the service.
        zh-CN: >-
          3306 端口开着，只说明 mariadbd 在运行。这个节点是否已同步、是否属于主组件，只有数据库自己知道。健康检查有三个部分，每个都可能出问题：服务监听 9200 端口，程序查询数据库，账户让程序能够登录。请按相反的顺序逐个搭建和测试。
      - en: >-
          Test the login with `mariadb --defaults-file=/etc/clustercheck.cnf -e "show status like 'wsrep%stat%'"`; the
          output also has the values for the gaps. Test the program with `echo | /usr/local/bin/clustercheck`, and the
          service with `curl -i http://controller2:9200/`. If the connection is refused, see `systemctl status
          clustercheck`. If the answer is not HTTP, see `journalctl -u clustercheck -n 20`. If you get 503 with an empty
          state, check who may read the password file. If you get 503 with a state, check the two gaps, and then the
          database.
        zh-CN: >-
          用 `mariadb --defaults-file=/etc/clustercheck.cnf -e "show status like 'wsrep%stat%'"` 测试登录，输出里也有空白处要填的值。用 `echo | /usr/local/bin/clustercheck` 测试程序，用 `curl -i http://controller2:9200/` 测试服务。连接被拒绝，就看 `systemctl status clustercheck`。应答不是 HTTP，就看 `journalctl -u clustercheck -n 20`。503 而且状态为空，就看密码文件谁能读。503 而且有状态，就先检查两处空白，再检查数据库。
      - en: >-
          socat listens, and starts the program for each request. The unit that runs socat has to be enabled. The unit
          file contains the listening address, which differs on each controller. The account accepts only local
          connections, with its password. The user that runs the program must be able to read the password file.
        zh-CN: >-
          socat 负责监听，每来一个请求就启动一次程序。它的单元要设为开机自启，单元里的地址在每个控制节点上都不同。账户只允许从本机、用它的密码登录。运行程序的用户必须能读密码文件。

checks:
  - id: running
    task: install
    title:
      en: MariaDB runs, and root can log in
      zh-CN: MariaDB 正在运行，root 可以登录
    why:
      en: >-
        With one server down the cluster still serves clients, but with a second one down it loses its majority. You,
        systemd's scripts and these checks all query the server's state by logging in as root over the Unix socket.
      zh-CN: >-
        少一台服务器，集群照样提供服务，但再少一台就失去了多数。root 经套接字登录，是你、systemd 的脚本和这里的检查了解服务器状况的途径。
    tier: foundation
    expect: { galera.active: true, galera.answer: answered }
    within: 45s
    points: 1

  - id: starts-at-boot
    task: install
    title:
      en: MariaDB starts at boot
      zh-CN: MariaDB 开机自启
    why:
      en: >-
        After a power cut Galera forms the cluster again by itself, but only if all former members start. If
        mariadb.socket is enabled, systemd takes port 3306 at boot, and the server cannot start.
      zh-CN: >-
        断电恢复后，Galera 会自己找回成员、继续工作，前提是原来的成员都会被启动。而 mariadb.socket 会让 systemd 在开机时抢先占住 3306 端口，这样一个成员也启动不了。
    tier: foundation
    expect: { galera.enabled: true, galera.socketEnabled: false }
    points: 1

  - id: client-address
    task: configure
    title:
      en: Clients are served on the management address
      zh-CN: 在管理地址上为客户端服务
    why:
      en: >-
        If the servers listen only on the loopback address, the cluster is healthy, but no service can reach it. If they
        listen on all addresses, they also take port 3306 on the virtual IP, which HAProxy will need.
      zh-CN: >-
        只监听回环地址的集群很健康，却毫无用处：没有服务能连上它。监听所有地址，则会占住虚拟 IP 的 3306 端口，而那是留给 HAProxy 的。
    tier: service
    needs: [running]
    expect: { galera.bound: management }
    within: 10s
    points: 2

  - id: provider-loaded
    task: configure
    title:
      en: Replication is on and its provider is loaded
      zh-CN: 复制已打开，提供者库已加载
    why:
      en: >-
        Without replication each server is an ordinary MariaDB. It answers every query, but no write reaches the other
        servers.
      zh-CN: 没有它，每台服务器都只是普通的 MariaDB：查询样样正常，写入的东西却到不了其他节点。
    tier: service
    needs: [running]
    expect: { galera.wsrepOn: true, galera.providerLoaded: true }
    points: 1

  - id: members
    task: configure
    title:
      en: Each node's configuration has the cluster name {{galeraName}} and lists all three members
      zh-CN: 每个节点的文件都写着集群 {{galeraName}} 和全部三个成员
    why:
      en: >-
        A node uses the list at its next start, which may be months from now. With an empty list, the node then creates
        a second cluster. With an incomplete list, it finds no cluster if the listed members are down.
      zh-CN: 这个列表在下次启动时才用到，那可能是几个月以后。列表为空，节点届时会另建一个集群；列表不全，列出的成员恰好停机时，节点就找不到集群。
    tier: service
    expect:
      galera.configuredName: '{{galeraName}}'
      galera.configuredMembers: [controller1, controller2, controller3]
      galera.configuredStrangers: []
    points: 2

  - id: settings
    task: configure
    title:
      en: The server uses ROW format, InnoDB and auto-increment lock mode 2
      zh-CN: binlog 为 ROW、引擎为 InnoDB、自增锁模式为 2
    why:
      en: >-
        Galera replicates the changed rows of InnoDB tables. Rows in a table of another storage engine stay on one node,
        and you get no error.
      zh-CN: Galera 传送的是 InnoDB 表里变化的行。写进其他引擎的内容会留在一个节点上，而且不报错。
    tier: service
    needs: [running]
    expect: { galera.binlogFormat: ROW, galera.defaultEngine: InnoDB, galera.autoIncrementLockMode: 2 }
    points: 1

  - id: durable
    task: configure
    title:
      en: Every commit is written to the disk
      zh-CN: 每次提交都写入磁盘
    why:
      en: >-
        The HA guide sets innodb_flush_log_at_trx_commit to 0, because two other nodes also have each row. But if all
        three lose power at once, the acknowledged commits of the last second are lost.
      zh-CN: >-
        HA 指南把 innodb_flush_log_at_trx_commit 设为 0，理由是另外两个节点也有这一行。这只在三个节点没有同时断电时成立：同时断电，最后一秒里已确认的提交就没了。
    tier: service
    needs: [running]
    expect: { galera.flushAtCommit: 1 }
    points: 1

  - id: state-transfer
    task: configure
    title:
      en: All nodes use the same SST method, and have what it needs
      zh-CN: 所有节点使用同一种 SST 方式，且所需条件齐备
    why:
      en: >-
        A node needs a full copy (SST) when it returns after a long time, perhaps in the middle of the night. If a
        required program is missing then, the node cannot join.
      zh-CN: 节点中断很久之后恢复时需要全量同步（SST），那也许是在半夜。那时如果缺少所需的程序，节点就无法加入。
    on: cluster
    tier: service
    expect:
      galera.configuredMethod: { same: true }
      galera.transferCredentials: { same: true }
      galera.transferLacks: []
    points: 1

  - id: cluster-size
    task: form
    title:
      en: Three nodes form one primary component
      zh-CN: 三个节点组成一个主组件
    why:
      en: >-
        The status Primary is not enough. A node that was bootstrapped as a separate cluster is also Primary and Synced,
        and accepts writes that the others never see. All nodes of one cluster have the same uuid. But equal uuids do
        not prove that the rows are equal, because a former member keeps its uuid when you force it to bootstrap.
      zh-CN: >-
        单看 Primary 说明不了什么：一个自己引导了自己的节点同样是 Primary、Synced，还会接受其他节点永远看不到的写入。同一个集群只有一个 uuid。但 uuid 相同并不证明数据相同：被强行引导的成员会沿用原来的 uuid。
    on: cluster
    tier: cluster
    needs: [provider-loaded]
    expect:
      galera.clusterSize: 3
      galera.clusterStatus: Primary
      galera.stateUuid: { same: true }
    within: 30s
    points: 3

  - id: synced
    task: recover
    title:
      en: Every node is synced and takes reads and writes
      zh-CN: 每个节点都已同步，可读可写
    why:
      en: >-
        A member may lag behind or act as a donor, or somebody may have desynchronised it and forgotten to undo that. It
        still counts for the quorum, but its clients get old data or no answer.
      zh-CN: 成员可能落后，可能正在充当捐赠者，也可能被人手动脱离同步后忘了恢复。它仍计入法定票数，它的客户端却会读到旧数据，或者得不到应答。
    tier: cluster
    needs: [cluster-size]
    expect:
      galera.localState: Synced
      galera.ready: true
      galera.desynced: false
      galera.readOnly: false
      galera.rejectsQueries: false
    within: 30s
    points: 2

  - id: network
    task: form
    title:
      en: Replication uses the cluster network, and nothing else
      zh-CN: 复制只使用集群网络
    why:
      en: >-
        Port 4567 asks for no password. Anybody who reaches it and knows the cluster's name may join and gets a copy of
        the whole database. And replication should not compete with API requests.
      zh-CN: >-
        4567 端口不需要密码。能连上它、又知道集群名的人，就可以加入并拿到整个数据库的副本。而且复制流量也不该与 API 请求争抢带宽。
    tier: cluster
    needs: [cluster-size]
    expect: { galera.groupBound: cluster, galera.groupNetwork: cluster, galera.nodeNetwork: cluster }
    within: 20s
    points: 2

  - id: node-names
    task: form
    title:
      en: Each node has a name of its own
      zh-CN: 每个节点都有自己的名称
    why:
      en: >-
        Galera identifies nodes by name in its logs and when you choose a donor. Two nodes with the same name can work.
        But when the log says that controller2 has failed, you may look at the wrong machine.
      zh-CN: 日志以及捐赠者的选择都用名称来称呼节点。两个节点同名也能工作，直到你在日志里读到 controller2 出了故障，却去看错了机器。
    on: cluster
    tier: cluster
    needs: [cluster-size]
    expect: { galera.nodeName: { distinct: true } }
    points: 1

  - id: health-account
    task: accounts
    title:
      en: The health check has an account
      zh-CN: 健康检查有自己的账户
    why:
      en: >-
        HAProxy will check whether each node is synced. Without the account this check fails on every node, and no
        client reaches the database, although it is healthy.
      zh-CN: HAProxy 会询问每个节点是否已同步。没有这个账户，每个节点看起来都有故障，健康的数据库会与所有客户端隔开。
    tier: service
    needs: [cluster-size]
    expect: { galera.accounts: { includes: clustercheck@localhost } }
    points: 1

  - id: service-account
    task: accounts
    title:
      en: The services have a database, and an account that works from any controller
      zh-CN: 服务有自己的数据库，以及允许从任何控制节点登录的账户
    why:
      en: >-
        Sooner or later a service connects to the database from another controller. An account that exists only for
        localhost works in the first test, but fails at the first failover. If the password differs from the one in the
        lesson, no service can log in.
      zh-CN: >-
        服务迟早会经由另一个控制节点访问数据库。绑定在 localhost 的账户，第一次测试能用，第一次故障切换就不行了。如果密码与讲义中的不同，任何服务都无法登录。
    tier: service
    needs: [cluster-size]
    expect:
      galera.databases: { includes: openstack }
      galera.accounts: { includes: 'openstack@%' }
      galera.serviceHash: { oneOf: ['{{dbPasswordHash}}', not-comparable] }
    points: 1

  - id: row-on-every-node
    task: survive
    title:
      en: A row written through any node can be read on all nodes
      zh-CN: 经由任何节点写入的一行，在所有节点上都能读到
    why:
      en: >-
        The services will write and read rows over the network, with their password. This check does the same; the other
        checks only show that such access should work.
      zh-CN: 服务将来做的正是这件事：经由网络，用自己的密码。其他检查只能说明它应当可行。
    tier: behaviour
    needs: [synced, client-address, service-account]
    experiment:
      - says:
          en: The services' account logs in with its password and creates a table on controller1
          zh-CN: 服务账户用自己的密码登录，在 controller1 上建表
        on: [controller1]
        run: |
          answer=$(mariadb --no-defaults --connect-timeout=5 -h "$(hostname)" -u openstack -p'{{dbPassword}}' openstack -e '
            drop table if exists quorate_rows;
            create table quorate_rows (id int auto_increment primary key, node varchar(20))' 2>&1) && exit
          echo "$answer"
          if [[ $answer == *'ERROR 1045'* ]]; then
            echo "The account has another password than the lesson's. As root: ALTER USER openstack@'%' IDENTIFIED BY '…'"
          fi
          exit 1
        undo: mariadb -e 'drop table if exists openstack.quorate_rows'
      - says:
          en: Each controller writes a row through its own server
          zh-CN: 每个控制节点都经由自己的服务器写入一行
        run: |
          mariadb --no-defaults --connect-timeout=5 -h "$(hostname)" -u openstack -p'{{dbPassword}}' openstack -e "
            insert into quorate_rows (node) values ('$(hostname)')"
        within: 10s
      - says:
          en: Each controller reads the rows of all three
          zh-CN: 每个控制节点都读到全部三行
        run: |
          rows=$(mariadb --no-defaults --connect-timeout=5 -h "$(hostname)" -u openstack -p'{{dbPassword}}' openstack -NBe '
            select count(distinct node) from quorate_rows') || exit
          echo "rows of $rows controllers on $(hostname)"
          [ "$rows" = 3 ]
        within: 10s
    points: 2

  - id: own-numbers
    task: survive
    title:
      en: Three simultaneous writers never get the same auto-increment id
      zh-CN: 三个节点同时插入，自增 ID 不重复
    why:
      en: >-
        Each node starts its auto-increment ids at its own offset, and adds the cluster size for each new id. If the
        increments and offsets do not fit together, two nodes give the same id to two rows, and one of the two
        transactions is rolled back.
      zh-CN: >-
        Galera 让每个节点以集群大小为步长，从各自的起点分配自增 ID。步长与起点配合不当，两个节点就会给两行相同的 ID，其中一个事务会被撤销。
    tier: behaviour
    needs: [row-on-every-node]
    experiment:
      - says:
          en: There is an empty table
          zh-CN: 有一张空表
        on: [controller1]
        run: |
          mariadb -e 'drop table if exists openstack.quorate_numbers;
            create table openstack.quorate_numbers (id int auto_increment primary key, node varchar(20))'
        undo: mariadb -e 'drop table if exists openstack.quorate_numbers'
      - says:
          en: Each controller writes 100 rows at the same time as the others, without an error
          zh-CN: 三个控制节点同时各写 100 行，没有错误
        run: |
          for row in {1..100}; do echo "insert into quorate_numbers (node) values ('$(hostname)');"; done | mariadb openstack
      - says:
          en: All 300 rows are there, and each controller used its own series of ids
          zh-CN: 300 行都在，且任何两个控制节点的自增 ID 都不出自同一个数列
        # Any steps and offsets are right with which two controllers can never meet, not only those that Galera sets.
        run: |
          mariadb -NBe 'select node, id from openstack.quorate_numbers' | awk '
            function divisor(a, b) { return b == 0 ? a : divisor(b, a % b) }
            !($1 in first) { first[$1] = $2 }
            { step = divisor(step, $2 > first[$1] ? $2 - first[$1] : first[$1] - $2) }
            END {
              for (node in first) {
                offset = step ? first[node] % step : 0
                meet += taken[offset]++
                print node ": steps of " step ", offset " offset
              }
              print NR " rows"
              exit NR != 300 || meet
            }'
        within: 10s
    points: 1

  - id: killed-node
    task: survive
    title:
      en: A killed node loses no data, and rejoins by itself with an IST
      zh-CN: 节点被杀掉不丢数据，并通过 IST 自动重新加入
    why:
      en: >-
        This is the most common failure. Recovery should need no manual action. It should not need a full copy either,
        which takes hours for a large database.
      zh-CN: 这是最日常的故障。应当无需人工干预，也不应当需要全量同步：数据库大的时候，那要花上几个小时。
    tier: behaviour
    needs: [row-on-every-node]
    experiment:
      - says:
          en: There is a table on all three
          zh-CN: 三个节点上都有一张表
        on: [controller1]
        run: |
          mariadb -e 'drop table if exists openstack.quorate_killed;
            create table openstack.quorate_killed (id int auto_increment primary key, node varchar(20))'
        undo: mariadb -e 'drop table if exists openstack.quorate_killed'
      - says:
          en: MariaDB on controller3 is killed; systemd takes 20 s longer than usual to start it again
          zh-CN: 杀掉 controller3 上的 MariaDB；让 systemd 比平时晚 20 秒再启动它
        on: [controller3]
        run: |
          mkdir -p /run/systemd/system/mariadb.service.d
          printf '[Service]\nRestartSec=20\n' >/run/systemd/system/mariadb.service.d/quorate.conf
          systemctl daemon-reload
          systemctl kill --kill-whom=main --signal=KILL mariadb
          date +%s
        keep: killedAt
        undo: |
          rm -f /run/systemd/system/mariadb.service.d/quorate.conf
          systemctl daemon-reload
          [ "$(systemctl is-active mariadb)" = active ] || timeout 50 systemctl restart mariadb
          mariadb -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
      - says:
          en: The other two nodes form a primary component of two, and each accepts a row
          zh-CN: 另外两个节点发觉了，组成两个节点的主组件，并各自写入一行
        on: [controller1, controller2]
        run: |
          status=$(mariadb -NBe "show status where variable_name in ('wsrep_cluster_size', 'wsrep_cluster_status')" | cut -f 2 | xargs)
          echo "wsrep_cluster_size and wsrep_cluster_status: $status"
          [ "$status" = '2 Primary' ] && mariadb openstack -e "insert into quorate_killed (node) values ('$(hostname)')"
        within: 15s
      - says:
          en: controller3 comes back by itself
          zh-CN: controller3 自己回来了
        on: [controller3]
        run: |
          state=$(timeout 5 mariadb -NBe "show status like 'wsrep_local_state_comment'" 2>&1)
          echo "${state:-the server is $(systemctl is-active mariadb)}"
          [[ $state == *Synced ]]
        within: 90s
      - says:
          en: controller3 received only the missing write sets (IST), and has the new rows
          zh-CN: 它只收到了缺的部分（IST），而且数据都在
        on: [controller3]
        run: |
          if ! journalctl -u mariadb --since "@$killedAt" -o cat --no-pager | grep 'Receiving IST: [0-9]'; then
            echo 'it received a full copy (SST)'; exit 1
          fi
          rows=$(mariadb -NBe 'select count(distinct node) from openstack.quorate_killed')
          echo "rows of $rows controllers"
          [ "$rows" = 2 ]
        within: 10s
    points: 2

  - id: minority-stops
    task: survive
    title:
      en: A minority stops serving, and rejoins when the network is restored
      zh-CN: 少数派停止服务，重新连通后再加入
    why:
      en: >-
        A node that keeps serving alone accepts writes that conflict with those of the majority, and the two databases
        cannot be merged afterwards. To prevent that, the node must refuse its clients.
      zh-CN: 独自继续提供服务的节点会接受与多数派冲突的写入，之后两边的数据无法合并。为了避免这种情况，它必须拒绝客户端。
    tier: behaviour
    needs: [row-on-every-node]
    experiment:
      - says:
          en: Galera's port 4567 is blocked on controller3
          zh-CN: 在 controller3 上封锁 Galera 的 4567 端口
        on: [controller3]
        run: |
          nft -f - <<'NFT'
          table inet quorate {
            chain in { type filter hook input priority -10; tcp sport 4567 drop; tcp dport 4567 drop; }
            chain out { type filter hook output priority -10; tcp sport 4567 drop; tcp dport 4567 drop; }
          }
          NFT
        undo: |
          nft delete table inet quorate 2>/dev/null
          synced() { timeout 5 mariadb -NBe "show status where variable_name in ('wsrep_cluster_size', 'wsrep_local_state_comment')" | cut -f 2 | sort | xargs | grep -q '^3 Synced$'; }
          for second in {1..15}; do ! synced || exit 0; sleep 1; done
          # It made a cluster of its own meanwhile: its data counts for nothing.
          systemctl kill --signal=KILL mariadb; systemctl stop mariadb
          rm -f /var/lib/mysql/grastate.dat /var/lib/mysql/gvwstate.dat
          systemctl reset-failed mariadb; timeout 35 systemctl start mariadb; synced
      - says:
          en: The node that is cut off refuses reads and writes
          zh-CN: 它拒绝读和写
        on: [controller3]
        run: |
          for statement in 'select count(*) from mysql.user' 'create database quorate_cut'; do
            answer=$(timeout 5 mariadb -e "$statement" 2>&1)
            # Since 11.8 the client prints the statement before the error.
            [[ $answer == *ERROR* ]] && echo "ERROR${answer##*ERROR}" || echo "it did what it was told: $statement"
            [[ $answer == *'ERROR 1047'* ]] || exit 1
          done
        within: 30s
      - says:
          en: The other two nodes keep serving
          zh-CN: 另外两个节点继续提供服务
        on: [controller1, controller2]
        run: |
          status=$(mariadb -NBe "show status where variable_name in ('wsrep_cluster_size', 'wsrep_cluster_status')" | cut -f 2 | xargs)
          echo "wsrep_cluster_size and wsrep_cluster_status: $status"
          [ "$status" = '2 Primary' ] && mariadb -e 'select count(*) from mysql.user'
        within: 20s
      - says:
          en: When the network is restored, controller3 rejoins the cluster
          zh-CN: 网络恢复之后，controller3 重新加入集群
        on: [controller3]
        run: |
          nft delete table inet quorate 2>/dev/null
          status=$(mariadb -NBe "show status where variable_name in ('wsrep_cluster_size', 'wsrep_local_state_comment')" | cut -f 2 | xargs)
          echo "$status"
          [[ $status == *Synced* && $status == *3* ]]
        within: 60s
    points: 2

  - id: power-loss
    task: power-loss
    title:
      en: After a power cut the cluster recovers by itself, with every acknowledged row
      zh-CN: 三个节点同时断电之后，集群自己回来，每一行已确认的数据都在
    why:
      en: >-
        If the server room has one power supply, a single failure stops all three nodes. Acknowledged rows must already
        be on a disk, and each node must remember the other members and start again. Then the most advanced node sends
        the others what they lack, and no manual action is needed.
      zh-CN: >-
        整个机房共用一路电源时，一次故障就会让三个节点全部停止。已确认的数据必须已经在磁盘上，每个节点必须记得其他成员，并且都会再次启动。之后由数据最新的节点把缺少的部分发给其他节点，无需人工干预。
    tier: behaviour
    needs: [row-on-every-node]
    experiment:
      - says:
          en: There is an empty table
          zh-CN: 有一张空表
        on: [controller1]
        run: |
          mariadb -e 'drop table if exists openstack.quorate_power;
            create table openstack.quorate_power (id int primary key)'
          echo $(($(date +%s) + 8))
        keep: lostAt
        undo: |
          nodes='controller1 controller2 controller3'
          on() { timeout 40 ssh -n -o BatchMode=yes -o ConnectTimeout=3 "$@"; }
          in_order() {
            on "$1" "timeout 5 mariadb -NBe \"show status where variable_name in
              ('wsrep_cluster_size', 'wsrep_cluster_status', 'wsrep_local_state_comment')\"" 2>/dev/null | cut -f 2 | sort | xargs
          }
          healthy() { for node in $nodes; do [ "$(in_order $node)" = '3 Primary Synced' ] || return 1; done; }
          tidy() { mariadb -e 'drop table if exists openstack.quorate_power'; exit; }
          # Left alone, they need about 12 seconds.
          until ((SECONDS > 15)); do ! healthy || tidy; sleep 1; done
          # Donors belong to the majority as well.
          majority() { [[ "$(in_order $1) " == [23]*' Primary '* ]]; }
          serving=$(for node in $nodes; do ! majority $node || echo $node; done | head -n 1)
          for node in $nodes; do
            # One that gives no answer is about to join the majority.
            if [ -n "$serving" ] && { majority $node || [ -z "$(in_order $node)" ]; }; then continue; fi
            # Without a majority all are stopped: else two could form a cluster while the third begins another. A server
            # that waits for other nodes ignores SIGTERM.
            on $node 'systemctl kill --signal=KILL mariadb; systemctl stop mariadb; systemctl reset-failed mariadb'
            # It has begun a cluster of its own: its data counts for nothing.
            [ -z "$serving" ] || on $node 'rm -f /var/lib/mysql/grastate.dat /var/lib/mysql/gvwstate.dat'
          done
          if [ -z "$serving" ]; then
            serving=$(for node in $nodes; do
              echo "$(on $node galera_recovery 2>/dev/null | grep -o '[0-9]*$') $node"
            done | sort -n | tail -n 1 | cut -d ' ' -f 2)
            on $serving "sed -i 's/^safe.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat; galera_new_cluster"
          fi
          for node in $nodes; do on $node systemctl start mariadb; done
          ! healthy || tidy
          echo 'the three are not one cluster yet'; exit 1
      - says:
          en: All three servers are killed at the same instant, while rows are being written through controller1
          zh-CN: controller1 正在接受写入时，三个服务器在同一瞬间被杀掉
        run: |
          touch /run/quorate-power
          if [ "$(hostname)" = controller1 ]; then
            seq 100000 | sed 's/.*/insert into quorate_power values (&); select &;/' |
              timeout 20 mariadb --unbuffered -NB openstack >/run/quorate-power.rows 2>/dev/null &
          fi
          server=$(systemctl show mariadb --property=MainPID --value)
          until ((${EPOCHREALTIME/[.,]/} >= lostAt * 1000000)); do sleep 0.005; done
          # Not if the experiment was cancelled meanwhile.
          [ -e /run/quorate-power ] || exit 3
          kill -KILL "$server"
          sleep 1
          for node in controller1 controller2 controller3; do
            if nc -z -w 1 $node 3306; then echo "$node still serves"; exit 3; fi
          done
          [ "$(hostname)" = controller1 ] || exit 0
          acknowledged=$(tail -n 1 /run/quorate-power.rows)
          [ "${acknowledged:-0}" -ge 20 ] || exit 3
          echo "$acknowledged"
        keep: acknowledged
        undo: rm -f /run/quorate-power /run/quorate-power.rows
      - says:
          en: They restart by themselves and form one primary component
          zh-CN: 它们自己回来，组成一个主组件
        run: |
          status=$(timeout 5 mariadb -NBe "show status where variable_name in
            ('wsrep_cluster_size', 'wsrep_cluster_status', 'wsrep_local_state_comment')" 2>/dev/null | cut -f 2 | sort | xargs)
          echo "${status:-the server is $(systemctl is-active mariadb)}"
          [ "$status" = '3 Primary Synced' ]
        within: 45s
      - says:
          en: Each node has every row that was acknowledged to the client
          zh-CN: 每个节点都有客户端得到过确认的每一行
        run: |
          rows=$(mariadb -NBe "select count(*) from openstack.quorate_power where id <= $acknowledged") || exit
          echo "$acknowledged rows were acknowledged, $rows are there"
          [ "$rows" = "$acknowledged" ]
        within: 10s
    points: 2

  - id: health-answers
    task: health-check
    title:
      en: Port 9200 answers with HTTP 200 on every controller
      zh-CN: 每个控制节点的 9200 端口都应答 200
    why:
      en: >-
        A running database is not always usable. A node that is cut off from the others, or is still receiving its data,
        accepts connections and then refuses queries. So the health check queries the state of the database itself.
      zh-CN: >-
        正在运行的数据库，不等于可以使用的数据库：与其他节点失联的节点，或还在接收数据的节点，会接受连接，然后拒绝每一条语句。健康检查问的是数据库本身。
    tier: cluster
    needs: [synced, health-account]
    expect: { clustercheck.status: 200 }
    points: 1

  - id: health-at-boot
    task: health-check
    title:
      en: The health check listens on the management address, and starts at boot
      zh-CN: 健康检查监听管理地址，并且开机自启
    why:
      en: >-
        After a reboot the database comes back by itself. If its health check does not, the load balancer treats a
        healthy database as dead. Once this has happened on every controller, no database is left. The health check
        answers any client, so it should listen on the management network only.
      zh-CN: >-
        控制节点重启之后，数据库会自己恢复。如果健康检查没有跟着启动，负载均衡器就会把健康的数据库当成宕机；每个控制节点都这样重启过之后，就没有可用的数据库了。健康检查对任何客户端都应答，所以只应监听管理网络。
    tier: service
    expect: { clustercheck.enabled: true, clustercheck.bound: management }
    points: 1

quiz:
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
          en: The row may be lost, because the other nodes may not have fetched it yet
          zh-CN: 这一行可能丢失，因为其他节点也许还没来取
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
            The HA guide's "zero slave lag" suggests this. But only delivery and certification are synchronous. If the
            nodes also applied each write set synchronously, every client would wait for the slowest disk.
          zh-CN: 这正是“零延迟”所许诺的。送达和认证是同步的，应用不是：否则每个客户端都要等最慢的那块磁盘。
      - text:
          en: The row is on only one of the two remaining nodes, because a commit needs only a majority
          zh-CN: 剩下的两个节点中只有一个有这一行，因为提交只需要多数
        explain:
          en: >-
            A majority is enough in systems that use the Raft protocol, such as RabbitMQ's quorum queues. In Galera the
            majority decides which nodes are members, and a commit has to reach every member. That is why writes were
            blocked until the killed node was removed from the membership.
          zh-CN: >-
            你想到的可能是 Raft 或仲裁队列。在 Galera 里，多数只决定哪些节点是成员，而一次提交必须到达每一个成员。所以在被杀掉的节点被移出成员列表之前，写入会停顿。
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
          en: Each disk is about as busy as before, and some transactions are now rolled back
          zh-CN: 每块磁盘与以前差不多一样忙，而且开始有事务被回滚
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
          en: All three are healthy, although every query on a table fails
          zh-CN: 三个都健康，尽管所有对表的查询都会失败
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
          en: None, because the nodes can no longer fail together
          zh-CN: 哪种都不会，因为三个节点不可能再同时出故障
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
          en: Either one, because afterwards all nodes have the same state anyway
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

mistakes:
  - name: nobody-bootstrapped
    on: [controller1, controller2, controller3]
    fails: [running]
    diagnosis: galera.nobody-bootstrapped
    undo: false
  - { name: stopped, on: [controller3], fails: [running], diagnosis: galera.stopped }
  - { name: frozen, on: [controller2], fails: [running], diagnosis: galera.frozen }
  - name: root-password
    on: [controller1]
    fails: [running]
    diagnosis: galera.root-login
    undo: >-
      mariadb -p'{{dbPassword}}' -e "alter user root@localhost identified via mysql_native_password using 'invalid' or unix_socket"
  - { name: other-name, on: [controller3], fails: [running, members], diagnosis: galera.other-name }
  - { name: copied-configuration, on: [controller3], fails: [running], diagnosis: galera.copied-configuration }
  - name: statement-format
    on: [controller2]
    fails: [running]
    diagnosis: galera.binlog-format
    # The diagnosis reads the server's log.
    dependsOnRelease: true
  - name: semicolon-behind-quote
    on: [controller3]
    fails: [running]
    diagnosis: galera.provider-options
    dependsOnRelease: true
  - { name: second-provider-options, on: [controller3], fails: [network], diagnosis: galera.provider-options-replaced }
  - { name: overridden-address, on: [controller2], fails: [client-address], diagnosis: galera.bind-overridden }
  - { name: everywhere, on: [controller3], fails: [client-address], diagnosis: galera.exposed }
  - { name: wsrep-off, on: [controller2], fails: [provider-loaded], diagnosis: galera.wsrep-off }
  - { name: wrong-group, on: [controller3], fails: [provider-loaded, members], diagnosis: galera.wrong-group }
  - { name: open-group, on: [controller2], fails: [network], diagnosis: galera.group-exposed }
  - { name: same-name, on: [controller3], fails: [node-names], diagnosis: galera.same-name }
  - { name: second-cluster, on: [controller3], fails: [cluster-size], diagnosis: galera.two-clusters }
  - { name: blocked-port, on: [controller3], fails: [cluster-size], diagnosis: galera.no-way }
  - { name: not-at-boot, on: [controller1], fails: [starts-at-boot], diagnosis: galera.not-enabled }
  - { name: socket-left, on: [controller2], fails: [starts-at-boot], diagnosis: galera.socket-enabled }
  - name: misspelt-option
    on: [controller3]
    fails: [members]
    diagnosis: galera.unknown-option
    # The diagnosis reads what the server says about its files.
    dependsOnRelease: true
  - { name: empty-address, on: [controller1], fails: [members], diagnosis: galera.empty-address }
  - { name: one-member, on: [controller2], fails: [members], diagnosis: galera.members-missing }
  - name: other-engine
    on: [controller2]
    fails: [settings]
    diagnosis: galera.other-engine
    undo: mariadb -e 'set global default_storage_engine = InnoDB'
  - name: not-durable
    on: [controller1, controller2, controller3]
    fails: [durable]
    diagnosis: galera.not-durable
    undo: mariadb -e 'set global innodb_flush_log_at_trx_commit = 1'
  - { name: missing-tool, on: [controller2], fails: [state-transfer], diagnosis: galera.transfer-lacks }
  - name: desynced
    on: [controller2]
    fails: [synced]
    diagnosis: galera.desynced
    undo: mariadb -e 'set global wsrep_desync = off'
  - name: read-only
    on: [controller1]
    fails: [synced]
    diagnosis: galera.read-only
    undo: mariadb -e 'set global read_only = off'
  - name: no-health-account
    on: [controller1]
    fails: [health-account]
    diagnosis: galera.health-account-missing
    # Without the account no health check works, which would be shown as the cause of other failures.
    alone: true
    undo: mariadb -e "create user clustercheck@localhost identified by '{{healthCheckPassword}}'"
  - { name: unreadable-password, on: [controller2], fails: [health-answers], diagnosis: galera.health-check-cannot-ask }
  - { name: health-check-from-windows, on: [controller1], fails: [health-answers], diagnosis: galera.health-check-line-ends }
  - { name: health-stopped, on: [controller3], fails: [health-answers, health-at-boot], diagnosis: galera.health-check-stopped }
  - { name: health-not-at-boot, on: [controller1], fails: [health-at-boot], diagnosis: galera.health-check-not-enabled }
  - name: local-account
    on: [controller2]
    fails: [service-account]
    diagnosis: galera.service-account-local
    undo: mariadb -e "rename user openstack@localhost to openstack@'%'"
  - name: other-password
    on: [controller1]
    fails: [service-account]
    diagnosis: galera.service-password
    dependsOnRelease: true
    undo: mariadb -e "alter user openstack@'%' identified by '{{dbPassword}}'"
  - name: no-grant
    on: [controller1]
    fails: [row-on-every-node]
    undo: mariadb -e "grant all on openstack.* to openstack@'%'"
  - { name: same-numbers, on: [controller1, controller2, controller3], fails: [own-numbers] }
  - { name: not-restarted, on: [controller3], fails: [killed-node] }
  - name: alone
    on: [controller3]
    fails: [minority-stops]
    undo: |
      mariadb -e "set global wsrep_provider_pc_ignore_quorum = off" 2>/dev/null ||
        mariadb -e "set global wsrep_provider_options = 'pc.ignore_quorum = false'"
  - { name: forgets-fellows, on: [controller1, controller2, controller3], fails: [power-loss] }
  - name: data-of-root
    on: [controller2]
    fails: [running]
    diagnosis: galera.data-denied
    undo: false
  - name: copy-port-taken
    on: [controller2]
    fails: [running]
    diagnosis: galera.transfer-port-taken
    undo: false
  - name: backup-in-data
    on: [controller2]
    fails: [running]
    diagnosis: galera.donor-may-not-read
    undo: false
  - { name: copy-blocked, on: [controller2], fails: [running], diagnosis: galera.donor-has-no-way, undo: false }
  - { name: space-in-member-list, on: [controller2], fails: [members], diagnosis: galera.space-in-address }
  - { name: fourth-member, on: [controller1, controller2, controller3], fails: [members], diagnosis: galera.strangers }
  - name: name-of-a-guide
    on: [controller1, controller2, controller3]
    fails: [members]
    diagnosis: galera.not-the-name
  - { name: open-bracket, on: [controller2], fails: [members], diagnosis: galera.configuration-error, alone: true }
  - { name: server-option-for-clients, on: [controller1], fails: [running], diagnosis: galera.client-options }
  - { name: loopback, on: [controller2], fails: [client-address], diagnosis: galera.loopback-only }
  - name: address-not-loaded
    on: [controller3]
    fails: [client-address]
    diagnosis: galera.bind-not-restarted
    alone: true
  - name: clients-on-cluster-network
    on: [controller1]
    fails: [client-address]
    diagnosis: galera.clients-on-cluster-network
  - name: wrong-suffix
    on: [controller3]
    fails: [client-address, members, provider-loaded, settings]
    diagnosis: galera.file-not-read
    alone: true
  - name: wsrep-not-loaded
    on: [controller2]
    fails: [provider-loaded]
    diagnosis: galera.wsrep-not-restarted
    alone: true
  - { name: provider-of-red-hat, on: [controller3], fails: [running], diagnosis: galera.provider-missing }
  - { name: foreign-address, on: [controller2], fails: [client-address], shows: '.0.99' }
  - { name: bootstrap-again, on: [controller3], fails: [running], diagnosis: galera.unsafe-bootstrap }
  - { name: members-by-name, on: [controller3], fails: [running], diagnosis: galera.address-on-management }
  - { name: node-on-management, on: [controller2], fails: [network], diagnosis: galera.node-address-elsewhere }
  - name: no-database
    on: [controller1]
    fails: [service-account]
    diagnosis: galera.database-missing
    undo: 'mariadb -e ''create database openstack'''
  - { name: health-everywhere, on: [controller2], fails: [health-at-boot], diagnosis: galera.health-check-exposed }
  - name: health-on-loopback
    on: [controller3]
    fails: [health-answers, health-at-boot]
    diagnosis: galera.health-check-loopback
  - name: all-crashed
    on: [controller1, controller2, controller3]
    fails: [running]
    diagnosis: galera.all-crashed
    undo: false
  - name: one-stays-off
    on: [controller1, controller2, controller3]
    fails: [running]
    diagnosis: galera.waits-for-members
    undo: false
  - { name: stopped-second-cluster, on: [controller3], fails: [running], diagnosis: galera.two-histories, undo: false }
  - name: cards-off
    on: [controller2, controller3]
    fails: [cluster-size]
    diagnosis: host.cluster-address-absent
    undo: false

routes:
  - name: mariabackup
    title:
      en: >-
        State transfer with mariabackup, another file, other spellings of the options, and an additional listener on the
        loopback address
      zh-CN: 用 mariabackup 做状态传输，换一个文件、换一种写法，并额外监听回环地址
