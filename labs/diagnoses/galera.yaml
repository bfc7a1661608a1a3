# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed Galera checks.

# Asked, and no answer

- code: galera.root-login
  when: { galera.active: true, galera.answer: access-denied }
  message:
    en: >-
      MariaDB on {{node}} runs, but refuses root over the socket, so the checks cannot query it. This lab asks for
      Debian's default, in which root logs in through `unix_socket`. If you gave root a password instead, the password
      applies on all nodes, because accounts are replicated. The password also locks out Debian's maintenance scripts.
    zh-CN: >-
      {{node}} 上的 MariaDB 在运行，却拒绝 root 经套接字登录，所以检查无法查询它。本实验要求保留 Debian 的默认做法：root 用 `unix_socket` 方式登录。如果你改成了密码，那么所有节点上都改了，因为账户也会被复制；Debian 自己的维护脚本同样无法登录。
  look: 'sudo mariadb -e ''SELECT CURRENT_USER()'''

- code: galera.frozen
  when: { galera.suspended: true, galera.answer: { not: answered } }
  message:
    en: >-
      The MariaDB process on {{node}} was suspended by a signal (state T). systemd still reports it as active and the
      kernel still accepts connections, so every client has to wait for its time-out. The other nodes remove it from the
      cluster after a few seconds.
    zh-CN: >-
      {{node}} 上的服务器进程被冻结（状态 T）：有信号让它暂停了。systemd 仍显示 active，内核也照样接受连接，所以每个客户端都要等到超时。其他节点几秒后会把它移出集群。
  look: ps -o pid,stat,args -C mariadbd

- code: galera.client-options
  when: { galera.active: true, galera.answer: client-options }
  message:
    en: >-
      The MariaDB client on {{node}} exits before it connects, because it finds an option that it does not know. Most
      likely, settings for the server are in an option group that clients read, such as `[client]` or `[client-server]`.
    zh-CN: >-
      {{node}} 上的客户端还没有连接就退出了，因为遇到了不认识的选项。多半是服务器的设置写进了客户端也会读的小节，例如 `[client]` 或 `[client-server]`。
  look: 'mariadb -e ''SELECT 1''; grep -rn -E ''^\[|wsrep'' /etc/mysql'

# Not running, or not at the next boot

- code: galera.stopped
  when: { galera.active: false, galera.activeState: inactive, galera.running: false }
  message:
    en: >-
      MariaDB on {{node}} is stopped. It did not fail: it was either stopped through systemd or never started. When you
      start it, it gets the changes that it has missed from the other nodes.
    zh-CN: >-
      {{node}} 上的 MariaDB 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。启动之后，它会从其他节点获取错过的改动。
  look: systemctl status mariadb
  rank: -1

- code: galera.unknown-option
  when: { galera.unknownOptions: { not: [] } }
  explains:
    - run(galera.starts-at-boot).exitCode
    - galera.active
    - galera.answer
    - galera.bound
    - galera.wsrepOn
    - galera.providerLoaded
    - galera.configuredName
    - galera.configuredMembers
    - galera.configuredMethod
    - galera.binlogFormat
    - galera.defaultEngine
    - galera.autoIncrementLockMode
    - galera.flushAtCommit
  message:
    en: >-
      The configuration on {{node}} has an option that MariaDB does not know: {{galera.unknownOptions}}. If the name of
      an option is misspelt, the setting has no effect, and the server's next start fails.
    zh-CN: >-
      {{node}} 上服务器的配置文件里有 MariaDB 不认识的选项：{{galera.unknownOptions}}。只要有一个名称写错，想设置的就没有设置上，而且服务器下次会拒绝启动。
  look: mariadbd --help --verbose 2>&1 >/dev/null | grep unknown

- code: galera.provider-options
  unspecific: true
  when: { galera.active: false, galera.problems: { includes: provider-options } }
  message:
    en: >-
      The Galera provider on {{node}} rejects a part of wsrep_provider_options; the log shows which part. If that part
      begins with a quotation mark, the marks have become part of the value. MariaDB removes the marks only if the
      closing mark is the last character of the value, so do not write a semicolon after it.
    zh-CN: >-
      {{node}} 上的提供者库不接受 wsrep_provider_options 中的某一部分，日志里写着是哪一部分。如果它以引号开头，说明引号成了值的一部分：只有第二个引号后面什么都没有（连分号也没有）时，MariaDB 才会去掉引号。
  look: my_print_defaults --mysqld | grep provider; journalctl -u mariadb -n 30 --no-pager | grep ERROR

- code: galera.data-denied
  when: { galera.active: false, galera.problems: { includes: data-denied } }
  message:
    en: >-
      MariaDB on {{node}} has no permission to open a file that it needs. The server runs as the user mysql, but files
      and directories that root has created, copied or restored belong to root.
    zh-CN: >-
      {{node}} 上的服务器无权打开它需要的某个文件。它以 mysql 用户运行，而 root 创建、复制或恢复的文件和目录归 root 所有。
  look: ls -ld /var/lib/mysql; find /var/lib/mysql ! -user mysql | head

- code: galera.provider-missing
  when: { galera.active: false, galera.problems: { includes: provider-missing } }
  message:
    en: >-
      MariaDB on {{node}} could not load the provider {{galera.configuredProvider}}: the file does not exist, or it is
      for a different version. Guides for other distributions use different paths.
    zh-CN: >-
      {{node}} 上的服务器无法加载 {{galera.configuredProvider}}：没有这个文件，或者版本不匹配。其他发行版的指南写的是别的路径。
  look: 'dpkg -L galera-4 | grep ''\.so'''

- code: galera.binlog-format
  when: { galera.active: false, galera.problems: { includes: binlog-format } }
  message:
    en: >-
      MariaDB on {{node}} refuses to start, because binlog_format is not ROW. Galera replicates rows, because the same
      statement could give different results on different nodes.
    zh-CN: >-
      {{node}} 上的 MariaDB 拒绝启动，因为 binlog_format 不是 ROW。Galera 复制的是行，因为同一条语句在不同节点上可能有不同的结果。
  look: my_print_defaults --mysqld | grep binlog

- code: galera.unsafe-bootstrap
  when: { galera.active: false, galera.problems: { includes: unsafe-bootstrap } }
  message:
    en: >-
      Galera on {{node}} refused to bootstrap a cluster (safe_to_bootstrap: {{galera.safeToBootstrap}}, seqno:
      {{galera.savedPosition}}). This node was not the last to stop, so other nodes may have changes that it lacks. If
      another node is serving clients, this node has to join it; otherwise, first compare grastate.dat on all three.
    zh-CN: >-
      {{node}} 上的 Galera 拒绝引导集群（safe_to_bootstrap：{{galera.safeToBootstrap}}，seqno：{{galera.savedPosition}}）。它不是最后停止的节点，其他节点可能有它没有的改动。如果有别的节点在提供服务，它就应该去加入；否则先比较三个节点上的 grastate.dat。
  look: cat /var/lib/mysql/grastate.dat

- code: galera.copied-configuration
  when: { galera.active: false, galera.configuredAs: { not: [] } }
  message:
    en: >-
      The configuration on {{node}} uses the name or an address of {{galera.configuredAs}} for this node, because the
      file was copied unchanged. The server cannot listen on an address that its machine does not have, and a state
      transfer to that address never reaches this node.
    zh-CN: >-
      {{node}} 上的文件把 {{galera.configuredAs}} 的名称或地址当成了自己的：文件是原样复制过来的。服务器不能监听本机没有的地址，而发往那个地址的状态传输永远到不了这里。
  look: 'my_print_defaults --mysqld | grep -E ''address|name'''

- code: galera.donor-may-not-read
  on: anywhere
  when: { galera.donorError: { matches: Permission denied } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      The donor {{node}} could not read all of its data for a full copy (SST) to another node: «{{galera.donorError}}».
      The copy runs as the user mysql. It fails if the data directory has a file of another user, such as a backup made
      by root, or `lost+found`.
    zh-CN: >-
      {{node}} 要把数据库全量同步给另一个节点，却有内容读不了：“{{galera.donorError}}”。复制是以 mysql 用户进行的。数据目录里如果有属于别人的东西，例如 root 的备份或 `lost+found`，复制就会中止。
  look: find /var/lib/mysql ! -user mysql

- code: galera.donor-has-no-way
  on: anywhere
  when: { galera.donorError: { matches: 'failed to connect|[Tt]imed out|refused|unreachable' } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      The donor {{node}} could not connect to the joiner to send it a full copy (SST): «{{galera.donorError}}». The copy
      goes to port 4444 of the joiner. If a packet filter allows only port 4567, a node can become a member but never
      receives its data.
    zh-CN: >-
      {{node}} 要把数据库全量同步给另一个节点，却连不上它：“{{galera.donorError}}”。全量同步发往加入者的 4444 端口。如果包过滤器只放行 4567 端口，节点能成为成员，却永远收不到数据。
  look: nft list ruleset | grep -n -E 'drop|reject'; nc -v -z -w 2 controller1 4444
  rank: 1

- code: galera.transfer-port-taken
  when: { galera.active: false, galera.problems: { includes: transfer-port-taken } }
  message:
    en: >-
      The joiner {{node}} cannot receive a full copy (SST), because the program that should listen on port 4444 exits at
      once. Usually the port is still in use by an rsync or socat from an earlier transfer.
    zh-CN: >-
      {{node}} 要接收全量同步，但在 4444 端口等待数据的程序刚启动就退出了。通常是端口已被占用：上一次传输遗留下来的 rsync 或 socat 还在运行。
  look: "ss -Hltnp 'sport = :4444'"

- code: galera.nobody-bootstrapped
  on: each
  when:
    galera.active: false
    galera.answer: no-socket
    galera.activeState: { oneOf: [activating, failed] }
    galera.savedView: { not: true }
    galera.problems: { not: { includes: port-in-use } }
  message:
    en: >-
      None of the three nodes is running: each was started as a joiner, but there is no cluster to join (this node:
      {{galera.activeState}}, seqno {{galera.savedPosition}}, safe_to_bootstrap {{galera.safeToBootstrap}}). You have to
      bootstrap the node that has the latest changes. That is the node with safe_to_bootstrap set or, if there is none,
      the node with the highest seqno.
    zh-CN: >-
      三个节点都没有在运行：它们都是以加入者的身份启动的，却没有可以加入的集群（本节点：{{galera.activeState}}，seqno {{galera.savedPosition}}，safe_to_bootstrap {{galera.safeToBootstrap}}）。必须在改动最新的节点上引导集群，也就是 safe_to_bootstrap 为真的节点；如果没有，就是 seqno 最大的节点。
  look: cat /var/lib/mysql/grastate.dat

- code: galera.all-crashed
  on: each
  when: { galera.active: false, galera.savedPosition: -1, galera.safeToBootstrap: false, galera.savedView: false }
  message:
    en: >-
      All three nodes stopped without a clean shutdown, and none has a record of the last members: seqno is -1
      everywhere, and gvwstate.dat is missing. You have to recover and compare their positions (the number of each
      node's last transaction) before you bootstrap one node.
    zh-CN: >-
      三个节点都不是正常停止的，也都没有上一次成员的记录：所有 seqno 都是 -1，gvwstate.dat 也不在了。必须先恢复并比较各自的位置，才能在其中一个节点上引导集群。
  look: galera_recovery
  rank: 1

- code: galera.waits-for-members
  when:
    galera.activeState: activating
    galera.savedView: true
    galera.transfer: none
    galera.refusedBy: { not: [] }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      Galera on {{node}} is waiting for all members of the last primary component (listed in gvwstate.dat), but MariaDB
      is not running on {{galera.refusedBy}}. After a crash of all nodes, the cluster recovers by itself only when all
      of these members are back.
    zh-CN: >-
      {{node}} 上的 Galera 正在等待上一个主组件的所有成员（记录在 gvwstate.dat 里），但 {{galera.refusedBy}} 上的 MariaDB 没有运行。所有节点都崩溃之后，只有这些成员全部回来，集群才会自行恢复。
  look: cat /var/lib/mysql/gvwstate.dat

- code: galera.other-name
  when: { galera.active: false, galera.configuredName: { not: { same: true } } }
  message:
    en: >-
      The cluster name on {{node}} is «{{galera.configuredName}}», which differs from the name on the other nodes, so
      they reject this node. Their logs show the reason («my group … peer group»). The log of this node says only that
      it found no primary view, that is, no cluster to join.
    zh-CN: >-
      {{node}} 在找名为“{{galera.configuredName}}”的集群，而其他节点用的是另一个名称，因此拒绝了它。这一点写在其他节点的日志里（“my group … peer group”），它自己的日志只说没有找到主视图。
  look: my_print_defaults --mysqld | grep cluster.name

- code: galera.address-on-management
  when:
    galera.active: false
    galera.problems: { includes: no-primary-view }
    galera.configuredAddress: { matches: '(controller[123]|\.0\.1[123])(:[0-9]+)?(,|$)' }
  message:
    en: >-
      wsrep_cluster_address on {{node}} is {{galera.configuredAddress}}, which contains host names of controllers or
      management addresses. Nothing listens on port 4567 at those addresses, because in this lab the members connect
      over the cluster network.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 是 {{galera.configuredAddress}}：写的是控制节点的主机名，或者管理地址。这些地址上没有程序监听 4567 端口，因为本实验的成员经集群网络互相连接。
  look: my_print_defaults --mysqld | grep cluster.address; getent hosts controller1

- code: galera.joining
  when: { galera.activeState: activating, galera.transfer: receiving, galera.transferStuck: false }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      MariaDB on {{node}} is receiving a full copy of the database (SST). It serves clients when the copy is complete,
      which can take a long time for a large database.
    zh-CN: '{{node}} 正在做全量同步，完成之后才会提供服务。数据库大的时候，这需要时间。'
  look: journalctl -u mariadb -f

- code: galera.two-histories
  on: anywhere
  when: { galera.savedUuid: { not: { same: true } }, galera.hasHistory: { same: true } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      More than one cluster was bootstrapped: the data on {{node}} belongs to a different cluster than the data
      elsewhere (uuid {{galera.savedUuid}} in grastate.dat). A node that starts finds two clusters that cannot be
      merged. Decide which node's data you want to keep, and leave only that node running; any node that you start
      afterwards discards its own data and joins.
    zh-CN: >-
      不止一个节点引导过集群。{{node}} 上的数据与别处的数据属于不同的集群（grastate.dat 中的 uuid 为 {{galera.savedUuid}}），启动的节点会遇到两个无法合并的集群。先决定以谁的数据为准，只让那个节点提供服务；之后启动的其他节点会放弃自己的数据并加入。
  look: grep uuid /var/lib/mysql/grastate.dat

- code: galera.not-enabled
  when: { galera.enabled: false }
  message:
    en: >-
      MariaDB on {{node}} is {{galera.enabledState}}. It will not start at the next boot, even if it is running now.
      After a power cut of all three controllers, the other nodes would keep waiting for it.
    zh-CN: >-
      {{node}} 上的 MariaDB 是 {{galera.enabledState}} 状态：不管现在是否在运行，这个控制节点下次开机后它都不会运行；如果三个节点都断过电，其他节点还会等着它。
  look: systemctl is-enabled mariadb

- code: galera.socket-enabled
  when: { galera.socketEnabled: true }
  message:
    en: >-
      `mariadb.socket` is enabled on {{node}}. You notice nothing until the next boot: then systemd itself listens on
      port 3306, and the Galera node cannot start because its port is in use. Version 10.11.18 of Debian 12's package
      enables this unit, and 10.11.19 does not disable it again.
    zh-CN: >-
      {{node}} 上的 `mariadb.socket` 设为了开机自启。重启之前看不出任何异样；开机之后，systemd 就自己监听 3306 端口，而端口被占着，Galera 节点无法启动。Debian 12 的 10.11.18 软件包会启用这个单元，而 10.11.19 不会改回来。
  look: systemctl is-enabled mariadb.socket; systemctl cat mariadb.socket

# Address for clients

- code: galera.bind-overridden
  when: { galera.bindOverridden: true, galera.bound: { not: management } }
  message:
    en: >-
      On {{node}}, a later bind-address overrides the management address: the option is set several times
      ({{galera.bindAddresses}}), and the last value is used. Debian reads `conf.d` first and then `mariadb.conf.d`,
      where `50-server.cnf` sets 127.0.0.1.
    zh-CN: >-
      {{node}} 上配置了管理地址，随后又被覆盖：bind-address 出现了几次（{{galera.bindAddresses}}），以最后一个为准。Debian 先读 `conf.d`，再读 `mariadb.conf.d`，而那里的 `50-server.cnf` 写的是 127.0.0.1。
  look: grep -rn bind-address /etc/mysql

- code: galera.bind-not-restarted
  when: { galera.configuredBound: management, galera.bound: { oneOf: [loopback, everywhere, cluster, elsewhere] } }
  message:
    en: >-
      The files on {{node}} set the management address, but the running MariaDB listens on {{galera.listeners}}. It has
      not been restarted since the change, or it could not read the file.
    zh-CN: >-
      {{node}} 上的文件里写的是管理地址，而正在运行的 MariaDB 监听的是 {{galera.listeners}}。它在改动之后还没有重启，或者无法读取该文件。
  look: ps -o lstart,args -C mariadbd

- code: galera.loopback-only
  when: { galera.bound: loopback, galera.configuredBound: loopback, galera.bindOverridden: false }
  message:
    en: >-
      MariaDB on {{node}} listens only on the loopback address, which is Debian's default. The cluster works, because
      replication uses a separate port, but neither HAProxy nor the services of other controllers can connect.
    zh-CN: >-
      {{node}} 上的 MariaDB 只监听回环地址，这是 Debian 的默认值。集群照常工作，因为复制用的是另一个端口；但其他控制节点上的服务进不来，HAProxy 也进不来。
  look: 'ss -Hltnp ''sport = :3306'''
  rank: -1

- code: galera.exposed
  when: { galera.bound: everywhere }
  message:
    en: >-
      MariaDB on {{node}} listens on every address of the machine. That includes the VIP whenever this controller holds
      it. HAProxy needs port 3306 of the VIP, so it will not be able to start.
    zh-CN: >-
      {{node}} 上的 MariaDB 监听本机的所有地址，其中包括虚拟 IP：一旦虚拟 IP 到了这里，需要在其 3306 端口监听的 HAProxy 就无法启动。
  look: 'ss -Hltnp ''sport = :3306'''

- code: galera.clients-on-cluster-network
  when: { galera.bound: cluster }
  message:
    en: >-
      MariaDB on {{node}} listens for clients on {{galera.listeners}}, which includes the cluster network. This lab asks
      for the management network: the services connect over it, and the names of the controllers resolve to it.
    zh-CN: >-
      {{node}} 上的 MariaDB 在 {{galera.listeners}} 上监听客户端，其中有集群网络。本实验要求使用管理网络：服务经管理网络连接，控制节点的名称也解析到管理网络。
  look: ip -4 -brief address

# Replication off

- code: galera.configuration-error
  when: { galera.configurationError: { matches: . } }
  explains:
    - run(galera.starts-at-boot).exitCode
    - galera.active
    - galera.answer
    - galera.bound
    - galera.wsrepOn
    - galera.providerLoaded
    - galera.configuredName
    - galera.configuredMembers
    - galera.configuredMethod
  message:
    en: >-
      A configuration file on {{node}} has an error: «{{galera.configurationError}}». MariaDB skips the rest of that
      file and starts, without a warning, with the settings that it has read.
    zh-CN: >-
      {{node}} 上的一个配置文件有错：“{{galera.configurationError}}”。MariaDB 会跳过这个文件剩下的部分，用已读到的设置启动，不作任何警告。
  look: my_print_defaults --mysqld

- code: galera.wrong-group
  when: { galera.wsrepOn: false, galera.ignoredGroups: { not: [] } }
  message:
    en: >-
      On {{node}}, Galera's settings are in the option group {{galera.ignoredGroups}}, which the server does not read.
      MariaDB therefore starts as a standalone server, without a warning.
    zh-CN: >-
      {{node}} 上，Galera 的设置写在 {{galera.ignoredGroups}} 里，而服务器不读这个小节。所以 MariaDB 会作为单机服务器启动，不作任何警告。
  look: 'my_print_defaults --mysqld | grep wsrep; grep -rn -E ''^\[|wsrep_on'' /etc/mysql'

- code: galera.file-not-read
  when: { galera.wsrepOn: false, galera.ignoredFiles: { not: [] } }
  explains: [galera.bound, galera.configuredName, galera.configuredMembers]
  message:
    en: >-
      On {{node}}, Galera's settings are in {{galera.ignoredFiles}}, which the server does not read. It reads only files
      whose names end in `.cnf`, in the directories that /etc/mysql/my.cnf lists.
    zh-CN: >-
      {{node}} 上，Galera 的设置写在 {{galera.ignoredFiles}} 里，而服务器不读这个文件：只有以 `.cnf` 结尾、且位于 /etc/mysql/my.cnf 所列目录里的文件才会被读取。
  look: my_print_defaults --mysqld | grep wsrep; grep -n include /etc/mysql/my.cnf

- code: galera.wsrep-not-restarted
  when: { galera.wsrepOn: false, galera.configuredOn: true }
  message:
    en: >-
      MariaDB on {{node}} has not been restarted since replication was turned on in its configuration, so it still runs
      without replication.
    zh-CN: >-
      {{node}} 上的配置已经打开了复制，但此后 MariaDB 还没有重启，所以复制仍未生效。
  look: ps -o lstart,args -C mariadbd

- code: galera.wsrep-off
  when: { galera.wsrepOn: false, galera.configuredOn: false, galera.ignoredGroups: [], galera.ignoredFiles: [] }
  message:
    en: >-
      Replication is off on {{node}}: wsrep_on is OFF, or it is not set and defaults to OFF. The server works, but it
      shares no data with the other nodes.
    zh-CN: >-
      {{node}} 上的复制是关闭的：wsrep_on 为 OFF，或者没有写（默认就是关闭）。服务器能用，但不与其他节点共享数据。
  look: my_print_defaults --mysqld | grep wsrep

# Trouble at the next start

- code: galera.empty-address
  when: { galera.configuredMembers: [], galera.configuredAddress: { matches: '^gcomm://(?:\?|$)' } }
  message:
    en: >-
      wsrep_cluster_address on {{node}} is empty (`gcomm://`). This does no harm while the node runs. But at its next
      start, the node will not look for the others: it will bootstrap a separate cluster, or refuse to start.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 是空的（`gcomm://`）。眼下没有妨碍；但下次启动时，这个节点不会去找其他成员，而是另立一个集群，或者拒绝启动。
  look: my_print_defaults --mysqld | grep cluster

- code: galera.members-missing
  when:
    galera.configuredMembers: { not: [controller1, controller2, controller3] }
    galera.configuredAddress: { matches: '^gcomm://[^?]' }
  message:
    en: >-
      wsrep_cluster_address on {{node}} lists only {{galera.configuredMembers}}. At its next start, the node can find
      the cluster only if another node from this list is up.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 只列出了 {{galera.configuredMembers}}。下次启动时，只有列表里有别的节点在运行，这个节点才能找到集群。
  look: my_print_defaults --mysqld | grep cluster
  rank: -2

- code: galera.other-engine
  when: { galera.defaultEngine: { not: InnoDB } }
  message:
    en: >-
      On {{node}}, new tables use the storage engine {{galera.defaultEngine}}, but Galera replicates only InnoDB. Such a
      table appears on all nodes, but its rows stay on this node.
    zh-CN: >-
      {{node}} 上新建的表使用 {{galera.defaultEngine}} 引擎。Galera 只复制 InnoDB：表会出现在所有节点上，行却只在这一个节点上。
  look: 'mariadb -e "SELECT @@default_storage_engine"'

- code: galera.numbers-locked
  when: { galera.autoIncrementLockMode: { not: 2 } }
  message:
    en: >-
      innodb_autoinc_lock_mode on {{node}} is {{galera.autoIncrementLockMode}}. Only the value 2 generates
      auto-increment values without locking the table. With any other value, writers on different nodes run into
      deadlocks.
    zh-CN: >-
      {{node}} 上的 innodb_autoinc_lock_mode 是 {{galera.autoIncrementLockMode}}。只有 2 在分配自增 ID 时不锁表；否则多个节点同时写入会陷入死锁。
  look: 'mariadb -e "SELECT @@innodb_autoinc_lock_mode"'

- code: galera.not-rows
  when: { galera.active: true, galera.binlogFormat: { not: ROW } }
  message:
    en: >-
      binlog_format on {{node}} is {{galera.binlogFormat}}. With any value other than ROW, the server's next start will
      fail.
    zh-CN: '{{node}} 上的 binlog_format 是 {{galera.binlogFormat}}；只要不是 ROW，服务器下次就会拒绝启动。'
  look: 'mariadb -e "SELECT @@global.binlog_format"'

- code: galera.not-durable
  when: { galera.flushAtCommit: { not: 1 } }
  message:
    en: >-
      On {{node}}, innodb_flush_log_at_trx_commit is {{galera.flushAtCommit}}, but this lab asks for every commit to be
      on the disk before it is acknowledged. With this value, up to a second of acknowledged changes is lost if all
      controllers lose power together.
    zh-CN: >-
      {{node}} 上的 innodb_flush_log_at_trx_commit 是 {{galera.flushAtCommit}}，而本实验要求每次提交先落盘、再确认。用现在这个值，如果所有控制节点同时断电，最多会丢失一秒钟已确认的改动。
  look: 'mariadb -e "SELECT @@innodb_flush_log_at_trx_commit"'

- code: galera.transfer-lacks
  when: { galera.active: true, galera.transferLacks: { not: [] } }
  message:
    en: >-
      The state transfer method on {{node}} is {{galera.configuredMethod}}, but something that this method needs is
      missing there: {{galera.transferLacks}}. You will see no error until a node needs a full copy.
    zh-CN: >-
      {{node}} 上的状态传输设为 {{galera.configuredMethod}}，却缺少 {{galera.transferLacks}}。在有节点需要全量同步之前，没有人会发觉。
  look: my_print_defaults --mysqld | grep sst.method; command -v rsync mariabackup socat

- code: galera.transfer-methods-differ
  when: { galera.configuredMethod: { not: { same: true } } }
  message:
    en: >-
      The state transfer method on {{node}} is {{galera.configuredMethod}}, which differs from the method on the other
      nodes. The donor and the joiner have to use the same method.
    zh-CN: >-
      {{node}} 上的状态传输设为 {{galera.configuredMethod}}，与其他节点不同。捐赠者和加入者必须使用同一种方式。
  look: my_print_defaults --mysqld | grep sst.method

# One cluster of three

- code: galera.two-clusters
  when: { galera.clusterStatus: Primary, galera.stateUuid: { not: { same: true } } }
  message:
    en: >-
      MariaDB on {{node}} is Primary in a separate cluster (uuid {{galera.stateUuid}}, size {{galera.clusterSize}}),
      because it was bootstrapped as well. Both clusters accept writes, and neither will ever receive the writes of the
      other.
    zh-CN: >-
      {{node}} 是 Primary，却属于另一个集群（uuid {{galera.stateUuid}}，大小 {{galera.clusterSize}}）：它也被引导过。两个集群都在接受写入，谁也永远看不到对方的数据。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"'

- code: galera.quorum-lost
  unspecific: true
  on: each
  when: { galera.clusterStatus: non-Primary }
  message:
    en: >-
      No node is in a primary component: none can be sure that it has the majority, so all of them refuse queries.
      Repair the network connections first. Tell a node to continue (pc.bootstrap) only if the other nodes are
      permanently lost. Never do that on more than one node.
    zh-CN: >-
      没有任何节点属于主组件：没有节点能确定自己达到多数，所以全都拒绝服务。先修复连接。只有其余节点确实永远回不来了，才可以让一个节点继续（pc.bootstrap），而且只能是一个。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"'

- code: galera.no-way
  unspecific: true
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.silentAt: { not: [] } }
  message:
    en: >-
      Galera on {{node}} gets no answer from {{galera.silentAt}} on port 4567, not even a refusal. Either that machine
      is off, or something drops the packets. This node's component has {{galera.clusterSize}} of 3 members and is
      {{galera.clusterStatus}}.
    zh-CN: >-
      {{node}} 在 4567 端口上得不到 {{galera.silentAt}} 的任何回应，连拒绝都没有。要么那台机器没有开机，要么数据包被丢弃了。本节点所在的组件有 3 个成员中的 {{galera.clusterSize}} 个，状态为 {{galera.clusterStatus}}。
  look: nft list ruleset | grep -n drop; nc -v -z -w 2 controller1 4567

- code: galera.minority
  unspecific: true
  when: { galera.clusterStatus: non-Primary }
  message:
    en: >-
      MariaDB on {{node}} is alone or in a minority (size {{galera.clusterSize}}), so it correctly refuses queries:
      «WSREP has not yet prepared node for application use». It rejoins by itself as soon as it can reach the other
      nodes.
    zh-CN: >-
      {{node}} 落单或处于少数派（大小 {{galera.clusterSize}}），因而拒绝服务，这正是它该做的：“WSREP has not yet prepared node for application use”。重新连上其他节点后，它会自己回来。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"; ss -tn ''( sport = :4567 or dport = :4567 )'''

- code: galera.not-joined
  fallback: true
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.openAt: { not: [] } }
  message:
    en: >-
      Galera on {{node}} has no connection to {{galera.openAt}}, although port 4567 is open there. That node was
      bootstrapped as a separate cluster, is still looking for the cluster, or has a different list of addresses.
    zh-CN: >-
      {{node}} 与 {{galera.openAt}} 没有连接，虽然那里的 4567 端口开着。那个节点可能被引导成了另一个集群，也可能仍在寻找集群，或者用的是别的地址列表。
  look: 'ss -tnp ''( sport = :4567 or dport = :4567 )'''

# A member that does not serve

- code: galera.desynced
  when: { galera.desynced: true }
  message:
    en: >-
      MariaDB on {{node}} was desynchronised by hand (wsrep_desync is ON), as is done before a backup. It falls behind
      the other nodes, and HAProxy will send no clients to it.
    zh-CN: >-
      有人手动让 {{node}} 脱离了同步（wsrep_desync 为 ON），做备份时会这样做。它会越落越远，HAProxy 也不会再把客户端交给它。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_desync''"'

- code: galera.read-only
  when: { galera.readOnly: true }
  message:
    en: >-
      MariaDB on {{node}} accepts no writes from clients (read_only is ON). It still applies the writes of the other
      nodes, so it looks healthy until clients are sent to it.
    zh-CN: >-
      {{node}} 不接受客户端写入（read_only 为 ON）。它会应用其他节点的写入，所以在客户端被引到它之前，看起来一切健康。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''read_only''"'

# The networks and the names

- code: galera.provider-options-replaced
  when: { galera.groupBound: everywhere, galera.lostProviderOptions: { includes: gmcast.listen_addr } }
  message:
    en: >-
      Port 4567 on {{node}} is open on every network, although the configuration sets gmcast.listen_addr.
      wsrep_provider_options is set several times ({{galera.providerOptionsAt}}), and the last value completely replaces
      the earlier ones. These options are lost: {{galera.lostProviderOptions}}.
    zh-CN: >-
      {{node}} 的 4567 端口在所有网络上开放，虽然文件里写了 gmcast.listen_addr：wsrep_provider_options 出现了几次（{{galera.providerOptionsAt}}），最后一次会整个取代前面的。因此丢掉的有：{{galera.lostProviderOptions}}。
  look: grep -rn provider_options /etc/mysql

- code: galera.group-exposed
  when: { galera.groupBound: everywhere }
  message:
    en: >-
      Port 4567 on {{node}} is open on every network ({{galera.groupListeners}}), which is the default without
      gmcast.listen_addr. This port requires no password. Any machine that reaches it and knows the name of the cluster
      can join, and receives the whole database.
    zh-CN: >-
      {{node}} 的 4567 端口在所有网络上开放（{{galera.groupListeners}}），没有设置 gmcast.listen_addr 时默认如此。它不需要密码：能连上它并知道集群名的人就可以加入，并收到整个数据库。
  look: 'ss -Hltnp ''sport = :4567'''

- code: galera.node-address-elsewhere
  when: { galera.nodeNetwork: { not: cluster } }
  message:
    en: >-
      Galera on {{node}} announces the address {{galera.nodeAddress}} to the other nodes, but this lab asks for its
      address on the cluster network. State transfers are sent to the announced address.
    zh-CN: >-
      {{node}} 告诉其他节点自己的地址是 {{galera.nodeAddress}}，而本实验要求使用它在集群网络上的地址。状态传输会发往它所告知的地址。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_node_address''"'

- code: galera.same-name
  when: { galera.nodeName: { not: { distinct: true } } }
  message:
    en: >-
      The node name on {{node}} is «{{galera.nodeName}}», and another node has the same name. So the logs do not show
      which of them is meant.
    zh-CN: >-
      {{node}} 的节点名是“{{galera.nodeName}}”，与另一个节点相同。这样从日志里就分不清指的是哪个节点。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_node_name''"'

# Accounts

- code: galera.health-account-missing
  when: { galera.accounts: { not: { includes: clustercheck@localhost } } }
  message:
    en: >-
      The account clustercheck@localhost does not exist on {{node}}. An account with a different host part, such as '%',
      is a different account. If you created the account on a server before that server joined the cluster, the account
      is lost, because the cluster's data replaces the joiner's data.
    zh-CN: >-
      {{node}} 上没有 clustercheck@localhost 这个账户。主机部分不同（例如 '%'），就是另一个账户。而在服务器加入之前建的账户已经没了：加入者的数据会被集群的数据替换。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''

- code: galera.service-account-local
  when: { galera.accounts: { includes: openstack@localhost } }
  message:
    en: >-
      On {{node}}, the account for the services is openstack@localhost. It works only on the same machine, over the
      socket, so services on other controllers cannot log in.
    zh-CN: >-
      {{node}} 上服务所用的账户是 openstack@localhost：只能在本机经套接字使用，从其他控制节点都用不了。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''

- code: galera.service-password
  when: { galera.serviceHash: { not: { oneOf: ['{{dbPasswordHash}}', not-comparable] } } }
  message:
    en: >-
      The password of the account openstack@'%' differs from the one in the lesson, so every service gets "Access
      denied". If you run `ALTER USER … IDENTIFIED BY` on one controller, the password changes on all of them.
    zh-CN: >-
      账户 openstack@'%' 的密码与讲义中的不同，所有服务都会得到“Access denied”。在任意一个控制节点上执行 `ALTER USER … IDENTIFIED BY`，即可在所有节点上生效。
  look: mariadb -h controller1 -u openstack -p -e 'SELECT 1'

- code: galera.service-account-missing
  when: { galera.accounts: { not: { includes: 'openstack@%' } } }
  message:
    en: >-
      The account openstack@'%' does not exist on {{node}}; the existing accounts are {{galera.accounts}}. The services
      log in with this account from any controller. An account with a different user name or host part is a different
      account.
    zh-CN: >-
      {{node}} 上没有 openstack@'%' 这个账户；现有：{{galera.accounts}}。服务要从任何控制节点用这个账户登录。用户名或主机部分不同，就是另一个账户。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''

# The health check on port 9200

- code: galera.health-check-cannot-ask
  when:
    clustercheck.status: 503
    clustercheck.stateless: true
    galera.localState: Synced
    galera.accounts: { includes: clustercheck@localhost }
  # The check's script hides the error, so its login is repeated as the user of its unit.
  run: |
    file=$(grep -osPm 1 -- '--defaults(-extra)?-file=\K/[\w./-]+' /usr/local/bin/clustercheck) || file=/etc/clustercheck.cnf
    user=$(systemctl cat clustercheck.service clustercheck@.service 2>/dev/null | sed -n 's/^User=//p' | tail -n 1)
    error=$(runuser -u "${user:=root}" -- timeout 3 mariadb --defaults-file="$file" -e 'do 1' 2>&1) ||
      printf '%s\n' "User=$user" "$(stat -c '%n (%a %U:%G)' "$file" 2>&1)" "$(grep -v ^WARNING <<< "$error" | head -n 1)"
  message:
    en: >-
      The health check on {{node}} cannot log in to the database, so HAProxy treats this healthy database as down. The
      user of its unit, its option file and the error are:
    zh-CN: >-
      {{node}} 上的健康检查无法登录数据库，所以 HAProxy 会把这个健康的数据库当成宕机。运行该服务的用户、它的选项文件和报错依次是：
  look: systemctl cat clustercheck; grep -v password /etc/clustercheck.cnf

- code: galera.health-check-no-account
  when:
    clustercheck.status: 503
    clustercheck.stateless: true
    galera.localState: Synced
    galera.accounts: { not: { includes: clustercheck@localhost } }
  message:
    en: >-
      The health check on {{node}} cannot query the database, because its account, clustercheck@localhost, does not
      exist. HAProxy treats this healthy database as down.
    zh-CN: >-
      {{node}} 上的健康检查无法查询数据库，因为它用的账户 clustercheck@localhost 不存在。HAProxy 会把这个健康的数据库当成宕机。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''
  rank: -1

- code: galera.health-check-stopped
  when: { clustercheck.listening: false, clustercheck.answer: refused }
  explains: [clustercheck.status]
  message:
    en: >-
      Nothing listens on port 9200 of {{node}}; the unit of the health check is {{clustercheck.unit}}. HAProxy therefore
      treats the database there as down, even if it is healthy.
    zh-CN: >-
      {{node}} 的 9200 端口没有程序监听；对应的单元是 {{clustercheck.unit}}。不管那里的数据库多健康，HAProxy 都当它宕机了。
  look: systemctl status {{clustercheck.unit}}

- code: galera.health-check-line-ends
  when:
    clustercheck.answer: { oneOf: [not-http, silent, other-status] }
    clustercheck.interpreter: { includes: '^M' }
  explains: [clustercheck.status]
  message:
    en: >-
      The script of the health check on {{node}} cannot be started, because the file has Windows line endings. The name
      of its interpreter therefore ends in a carriage return, which editors do not show ({{clustercheck.interpreter}}),
      and no program has that name.
    zh-CN: >-
      {{node}} 上的健康检查无法启动脚本：这个文件用的是 Windows 换行符。于是解释器的名称末尾多了一个看不见的回车符（{{clustercheck.interpreter}}），而这样的程序并不存在。
  look: head -n 1 /usr/local/bin/clustercheck | cat -A

- code: galera.health-check-not-http
  unspecific: true
  when: { clustercheck.answer: { oneOf: [not-http, silent, other-status] } }
  explains: [clustercheck.status]
  message:
    en: >-
      Port 9200 of {{node}} accepts connections, but sends no answer that HAProxy understands. Usually the script cannot
      be started: its path is wrong, it is not executable, or its first line does not name an interpreter.
    zh-CN: >-
      {{node}} 的 9200 端口接受连接，但给出的不是 HAProxy 能懂的应答。通常是脚本无法启动：路径写错、没有执行权限、第一行没有解释器。
  look: journalctl -u 'clustercheck*' -n 20 --no-pager

- code: galera.health-check-exposed
  when: { clustercheck.bound: everywhere }
  message:
    en: >-
      The health check on {{node}} listens on every address, but this lab asks for the management address only. Anybody
      who reaches the port can see the state of the database, and each request starts a process.
    zh-CN: >-
      {{node}} 上的健康检查监听所有地址，而本实验要求只监听管理地址。能连上这个端口的人都能看到数据库的状态，而且每个请求都会启动一个进程。
  look: 'ss -Hltnp ''sport = :9200'''

- code: galera.health-check-loopback
  when: { clustercheck.bound: loopback }
  explains: [clustercheck.status]
  message:
    en: >-
      The health check on {{node}} listens only on the loopback address, so HAProxy on the other controllers cannot
      connect to it.
    zh-CN: >-
      {{node}} 上的健康检查只监听回环地址，其他控制节点上的 HAProxy 会被拒绝。
  look: 'ss -Hltnp ''sport = :9200'''

- code: galera.space-in-address
  when: { galera.configuredAddress: { matches: '^gcomm://[^?]*(,\s|\s,)' } }
  explains: [galera.configuredMembers, galera.configuredStrangers, galera.active]
  message:
    en: >-
      wsrep_cluster_address on {{node}} has a space next to a comma. Galera reads the space as part of the address, so
      it cannot use that address.
    zh-CN: >-
      {{node}} 的 wsrep_cluster_address 中逗号旁边有空格。Galera 把空格当作地址的一部分，因此无法使用这个地址。
  look: my_print_defaults --mysqld | grep cluster_address

- code: galera.next-start
  when: { run(galera.starts-at-boot).exitCode: 1 }
  rank: -1
  message:
    en: >-
      MariaDB on {{node}} still runs, but its next start would fail or would lack options. It reads its files only at
      a start, and as the user mysql.
    zh-CN: >-
      {{node}} 上的 MariaDB 还在运行，但下次启动会失败，或者缺少选项。它只在启动时读取文件，而且是以用户 mysql 的身份读取。
  look: ls -l /etc/mysql/mariadb.conf.d; runuser -u mysql -- mariadbd --help --verbose >/dev/null

- code: galera.tables-of-other-engines
  when: { run(galera.settings).exitCode: 1 }
  rank: -1
  message:
    en: >-
      Galera replicates only the rows of InnoDB tables, and an existing table keeps its engine. Dump such a table on
      the node that has its rows, and load it again with ENGINE=InnoDB.
    zh-CN: >-
      Galera 只复制 InnoDB 表的行，而现有的表会保留原来的引擎。请在存有这些行的节点上导出该表，再用 ENGINE=InnoDB 重新导入。
  look: mariadb -e "SELECT table_schema, table_name, engine FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND engine != 'InnoDB'"

- code: galera.health-check-stops-with-database
  when: { run(galera.health-at-boot).exitCode: 1 }
  message:
    en: >-
      On {{node}}, the unit of the health check depends on MariaDB through `Requires=`, `BindsTo=` or `PartOf=`. systemd
      stops the health check with the database, and does not start it again. The load balancer then never takes the
      healthy database back. Remove that dependency.
    zh-CN: >-
      在 {{node}} 上，健康检查的单元通过 `Requires=`、`BindsTo=` 或 `PartOf=` 依赖 MariaDB。systemd 会随数据库一起停止健康检查，却不会再启动它。这样负载均衡器就再也不会启用这个健康的数据库。请去掉这个依赖。
  look: systemctl show mariadb -p RequiredBy,BoundBy,ConsistsOf

- code: galera.durable-until-restart
  when: { run(galera.durable).exitCode: 1, galera.flushAtCommit: 1 }
  rank: -1
  message:
    en: >-
      The running server on {{node}} writes each commit to the disk, but its files say otherwise. The next start takes
      the value from the files.
    zh-CN: >-
      {{node}} 上正在运行的服务器会把每次提交写入磁盘，但文件里不是这样设置的。下次启动会采用文件里的值。
  look: grep -rn 'flush.log.at' /etc/mysql
