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
minutes: 205
points: 41

tasks:
  - id: install
    buildMinutes: 5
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
    buildMinutes: 20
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
    startsServices: true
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
    buildMinutes: 10
    endsSitting: true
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
    demonstration: true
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
    demonstration: true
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
    demonstration: true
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
    buildMinutes: 10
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

routes:
  - name: mariabackup
    title:
      en: >-
        State transfer with mariabackup, another file, other spellings of the options, and an additional listener on the
        loopback address
      zh-CN: 用 mariabackup 做状态传输，换一个文件、换一种写法，并额外监听回环地址
