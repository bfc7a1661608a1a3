# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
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
  finds:
    en: what the next start would make of the files
    zh-CN: 下次启动时读取文件的结果
  run: { file: scripts/next-start.sh }
  expect:
    galera.enabled: true
    galera.socketEnabled: false
    start(mariadb).errors: []
    run.exitCode: 0
  points: 1
  earlier:
    - expect: { galera.enabled: true, galera.socketEnabled: false }
    - run: { file: scripts/next-start-earlier.sh }
      expect: { galera.enabled: true, galera.socketEnabled: false, start(mariadb).errors: [], run.exitCode: 0 }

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
  # The lesson writes the files in this task, and restarts the servers in the next.
  notBegun: { galera.configuredOn: true, galera.providerLoaded: false }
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
  notBegun: { galera.configuredOn: true, galera.providerLoaded: false }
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
  finds:
    en: the engines of the existing tables
    zh-CN: 现有表的存储引擎
  run: { file: scripts/other-engines.sh }
  expect:
    galera.binlogFormat: ROW
    galera.defaultEngine: InnoDB
    galera.autoIncrementLockMode: 2
    run.exitCode: 0
  notBegun: { galera.configuredOn: true, galera.providerLoaded: false }
  points: 1
  earlier:
    - expect: { galera.binlogFormat: ROW, galera.defaultEngine: InnoDB, galera.autoIncrementLockMode: 2 }
    - run: { file: scripts/other-engines-earlier.sh }
      expect: { galera.binlogFormat: ROW, galera.defaultEngine: InnoDB, galera.autoIncrementLockMode: 2, run.exitCode: 0 }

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
  finds:
    en: the value after the next start
    zh-CN: 下次启动之后的值
  run: { file: scripts/durable-at-start.sh }
  expect:
    galera.flushAtCommit: 1
    run.exitCode: 0
  points: 1
  earlier: [{ expect: { galera.flushAtCommit: 1 } }]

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
  needs: [synced, client-address]
  finds:
    en: a service's login to the two other databases
    zh-CN: 服务登录另外两个数据库
  run: { file: scripts/service-login.sh }
  expect:
    galera.databases: { includes: openstack }
    galera.accounts: { includes: 'openstack@%' }
    galera.serviceHash: { oneOf: ['{{dbPasswordHash}}', not-comparable] }
    run.exitCode: 0
  within: 5s
  points: 1
  earlier:
    - needs: [cluster-size]
      expect:
        galera.databases: { includes: openstack }
        galera.accounts: { includes: 'openstack@%' }
        galera.serviceHash: { oneOf: ['{{dbPasswordHash}}', not-comparable] }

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
  tier: experiment
  disturbs: []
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
    - says:
        en: Each server accepts 20 connections of the account at once, as the pools of four workers open them
        zh-CN: 每台服务器都能同时接受该账户的 20 个连接，相当于四个工作进程的连接池
      run: |
        # The client writes an error in pieces. The first `grep` joins them, so that the lines of 20 clients do not mix.
        ! for _ in {1..20}; do
          mariadb --no-defaults --skip-ssl -h "$(hostname)" -u openstack -p'{{dbPassword}}' -e 'do sleep(2)' 2>&1 | grep ERROR &
        done | sort -u | grep ERROR
      within: 10s
    - says:
        en: There is a new database, as each new service gets one
        zh-CN: 新建一个数据库，就像每个新服务都会有一个那样
      on: [controller1]
      run: |
        mariadb -e 'drop database if exists quorate_new; create database quorate_new;
          use quorate_new; create table nodes (name varchar(20) primary key)'
      undo: mariadb -e 'drop database if exists quorate_new'
    - says:
        en: Each controller writes a row into the new database
        zh-CN: 每个控制节点向新数据库写入一行
      run: mariadb quorate_new -e "replace into nodes values ('$(hostname)')"
      within: 10s
    - says:
        en: Each controller reads all three rows of the new database
        zh-CN: 每个控制节点都能读到新数据库的全部三行
      run: |
        names=$(mariadb quorate_new -NBe 'select name from nodes order by name') || exit
        echo "the new database has rows of: $(xargs <<<"$names")"
        [ "$(wc -l <<<"$names")" = 3 ]
      within: 10s
  points: 2
  earlier: [{ steps: 3 }, { steps: 4 }]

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
  tier: experiment
  disturbs: []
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
  tier: experiment
  disturbs: [galera]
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
      final: rows of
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
  tier: experiment
  disturbs: [galera]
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
    en: The cluster recovers from a power cut with every acknowledged row, and each node from a reboot without its data
    zh-CN: 同时断电之后集群自己恢复，已确认的数据都在；每个节点丢失数据并重启之后也能恢复
  why:
    en: >-
      If the server room has one power supply, a single failure stops all three nodes. Acknowledged rows must already
      be on a disk, and each node must remember the other members and start again. Then the most advanced node sends
      the others what they lack, and no manual action is needed. Other mistakes show only when a node boots, or when it
      needs a full copy (SST). So each controller then reboots once, and its database has to get a full copy.
    zh-CN: >-
      整个机房共用一路电源时，一次故障就会让三个节点全部停止。已确认的数据必须已经在磁盘上，每个节点必须记得其他成员，并且都会再次启动。之后由数据最新的节点把缺少的部分发给其他节点，无需人工干预。还有一些错误要到节点启动或需要完整副本（SST）时才会暴露，所以随后每个控制节点都会重启一次，它的数据库必须重新获取完整副本。
  tier: experiment
  disturbs: [galera]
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
      final: rows were acknowledged
      run: |
        rows=$(mariadb -NBe "select count(*) from openstack.quorate_power where id <= $acknowledged") || exit
        echo "$acknowledged rows were acknowledged, $rows are there"
        [ "$rows" = "$acknowledged" ]
      within: 10s
  promises: [database-members, boot-ends]
  sharesRound: true
  faults:
    - { fault: reboot-without-data, victim: first }
    - { fault: reboot-without-data, victim: second }
    - { fault: reboot-without-data, victim: third }
  points: 2
  earlier: [{ steps: 4 }]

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
  promises: [health-check]
  points: 1

- id: health-at-boot
  task: health-check
  title:
    en: The health check listens on the management address, and starts by itself
    zh-CN: 健康检查监听管理地址，并且会自行启动
  why:
    en: >-
      After a reboot the database comes back by itself. If its health check does not, the load balancer treats a
      healthy database as dead. Once this has happened on every controller, no database is left. The health check
      answers any client, so it should listen on the management network only.
    zh-CN: >-
      控制节点重启之后，数据库会自己恢复。如果健康检查没有跟着启动，负载均衡器就会把健康的数据库当成宕机；每个控制节点都这样重启过之后，就没有可用的数据库了。健康检查对任何客户端都应答，所以只应监听管理网络。
  tier: service
  finds:
    en: the health check after a stop and a start of MariaDB
    zh-CN: MariaDB 停止再启动之后的健康检查
  run: { file: scripts/health-check-returns.sh }
  expect: { clustercheck.enabled: true, clustercheck.bound: management, run.exitCode: 0 }
  points: 1
  earlier: [{ expect: { clustercheck.enabled: true, clustercheck.bound: management } }]
