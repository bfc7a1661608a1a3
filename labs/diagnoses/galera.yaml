# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed Galera checks. Ranks: from 100 on, the server does not run or does not answer; from 70, the
# nodes are no single cluster; below, a running node has wrong settings.

# Asked, and no answer

- code: galera.root-login
  when: { galera.active: true, galera.answer: access-denied }
  message:
    en: >-
      MariaDB runs on {{node}} but refuses root over the socket, so nothing more can be said about it from here. Debian
      lets root in by `unix_socket`: if root was given a password instead, that holds on all nodes, because accounts are
      replicated. Debian's own maintenance scripts are locked out as well.
    zh-CN: >-
      {{node}} 上的 MariaDB 在运行，却拒绝 root 经套接字登录，所以从这里看不到更多情况。Debian 用 `unix_socket` 方式让 root 登录；如果有人改成了密码，那么所有节点上都改了，因为账户也会被复制。Debian 自己的维护脚本同样被挡在门外。
  look: 'sudo mariadb -e ''SELECT CURRENT_USER()'''
  rank: 140

- code: galera.too-many-connections
  when: { galera.active: true, galera.answer: too-many-connections }
  message:
    en: >-
      MariaDB on {{node}} has no connection left, not even the one that it keeps for root. Usually the pools of all
      services together are larger than max_connections (151 by default); sometimes a service loses its connections and
      opens new ones.
    zh-CN: >-
      {{node}} 上的 MariaDB 已经没有空余连接，连留给 root 的那一个也没有。通常是所有服务的连接池加起来超过了 max_connections（默认 151）；有时是某个服务丢失连接后不断新建。
  look: 'ss -Htn state established ''( sport = :3306 )'' | awk ''{ print $4 }'' | cut -d: -f1 | sort | uniq -c'
  rank: 140

- code: galera.frozen
  when: { galera.suspended: true, galera.answer: { not: answered } }
  message:
    en: >-
      The server process on {{node}} is frozen (state T): a signal stopped it. systemd still says active, and the kernel
      goes on accepting connections, so every client waits for its time-out. The other nodes drop it from the cluster
      after some seconds.
    zh-CN: >-
      {{node}} 上的服务器进程被冻结（状态 T）：有信号让它暂停了。systemd 仍显示 active，内核也照样接受连接，所以每个客户端都要等到超时。其他节点几秒后会把它移出集群。
  look: ps -o pid,stat,args -C mariadbd
  rank: 145

- code: galera.silent
  when: { galera.active: true, galera.suspended: false, galera.answer: silent }
  message:
    en: >-
      The server on {{node}} accepts connections and does not answer within a second. It is overloaded, waits for a disk
      that is full or slow, or is held up by flow control.
    zh-CN: >-
      {{node}} 上的服务器接受了连接，却在一秒内没有应答。它可能负载过重，在等待写满或很慢的磁盘，或者被流控拖住。
  look: top -b -n 1 | head -n 15; df -h /var/lib/mysql
  rank: 100

- code: galera.client-options
  when: { galera.active: true, galera.answer: client-options }
  message:
    en: >-
      The client on {{node}} stops before it connects, at an option that it does not know. Most likely settings of the
      server stand in a group that clients read, such as `[client]` or `[client-server]`.
    zh-CN: >-
      {{node}} 上的客户端还没有连接就退出了，因为遇到了不认识的选项。多半是服务器的设置写进了客户端也会读的小节，例如 `[client]` 或 `[client-server]`。
  look: 'mariadb -e ''SELECT 1''; grep -rn -E ''^\[|wsrep'' /etc/mysql'
  rank: 140

# Not running, or not at the next boot

- code: galera.masked
  when: { galera.active: false, galera.enabledState: { matches: ^masked } }
  message:
    en: >-
      mariadb.service is masked on {{node}}: systemd refuses to start it until it is unmasked.
    zh-CN: >-
      {{node}} 上的 mariadb.service 已被屏蔽（masked）：解除屏蔽之前，systemd 拒绝启动它。
  look: systemctl is-enabled mariadb
  rank: 150

- code: galera.stopped
  when: { galera.active: false, galera.activeState: inactive, galera.running: false }
  message:
    en: >-
      MariaDB on {{node}} is stopped: systemd was told to stop it, or never to start it. It did not fail. When it is
      started it asks the others for what it has missed.
    zh-CN: >-
      {{node}} 上的 MariaDB 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。启动之后，它会向其他节点要回缺的部分。
  look: systemctl status mariadb
  rank: 110

- code: galera.started-by-hand
  when: { galera.activeState: { oneOf: [inactive, failed] }, galera.startedByHand: true }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      A server runs on {{node}} that systemd did not start: it will not be restarted when it dies, and it keeps the
      unit's own server from the data.
    zh-CN: >-
      {{node}} 上有一个不是由 systemd 启动的服务器：它出错退出后不会被拉起，还会占着数据，让单元自己的服务器无法启动。
  look: ps -o pid,ppid,lstart,args -C mariadbd
  rank: 137

- code: galera.disk-full
  when: { galera.active: false, galera.problems: { includes: disk-full } }
  message:
    en: >-
      The disk of {{node}} is full: the server could not write its files. The gcache, a state transfer that ended half
      way, and old logs are the usual eaters.
    zh-CN: >-
      {{node}} 的磁盘已满，服务器无法写文件。常见的占用者有 gcache、中途结束的状态传输，以及旧日志。
  look: df -h /var/lib/mysql; du -xsh /var/lib/mysql/* | sort -h | tail
  rank: 138

- code: galera.unknown-option
  when: { galera.unknownOptions: { not: [] } }
  explains:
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
      The files of the server on {{node}} have an option that MariaDB does not know: {{galera.unknownOptions}}. One
      misspelt name is enough: what it was to set is not set, and the server refuses its next start.
    zh-CN: >-
      {{node}} 上服务器的配置文件里有 MariaDB 不认识的选项：{{galera.unknownOptions}}。只要有一个名称写错，想设置的就没有设置上，而且服务器下次会拒绝启动。
  look: mariadbd --help --verbose 2>&1 >/dev/null | grep unknown
  rank: 136

- code: galera.provider-options
  when: { galera.active: false, galera.problems: { includes: provider-options } }
  message:
    en: >-
      The provider on {{node}} does not accept a part of wsrep_provider_options. The log names that part. If it begins with
      a quotation mark, the marks belong to the value: MariaDB removes them only if nothing follows the second one, not
      even a semicolon.
    zh-CN: >-
      {{node}} 上的提供者库不接受 wsrep_provider_options 中的某一部分，日志里写着是哪一部分。如果它以引号开头，说明引号成了值的一部分：只有第二个引号后面什么都没有（连分号也没有）时，MariaDB 才会去掉引号。
  look: my_print_defaults --mysqld | grep provider; journalctl -u mariadb -n 30 --no-pager | grep ERROR
  rank: 135

- code: galera.data-denied
  when: { galera.active: false, galera.problems: { includes: data-denied } }
  message:
    en: >-
      The server on {{node}} may not open a file that it needs. It runs as the user mysql, and files or folders that
      root has made, copied or restored belong to root.
    zh-CN: >-
      {{node}} 上的服务器无权打开它需要的某个文件。它以 mysql 用户运行，而 root 创建、复制或恢复的文件和目录归 root 所有。
  look: ls -ld /var/lib/mysql; find /var/lib/mysql ! -user mysql | head
  rank: 138

- code: galera.start-timed-out
  when: { galera.active: false, galera.problems: { includes: start-timed-out } }
  message:
    en: >-
      systemd ended the server on {{node}} because its start took too long. A node that receives a large database, or
      applies a long log, needs more time than TimeoutStartSec of its unit gives, and then begins anew each time.
    zh-CN: >-
      {{node}} 上的服务器启动时间太长，被 systemd 结束了。接收大型数据库或应用很长的日志时，所需时间会超过单元里的 TimeoutStartSec，于是每次都从头再来。
  look: systemctl show mariadb -p TimeoutStartUSec; journalctl -u mariadb -n 50 --no-pager | grep 'timed out'
  rank: 137

- code: galera.provider-missing
  when: { galera.active: false, galera.problems: { includes: provider-missing } }
  message:
    en: >-
      The server on {{node}} could not load {{galera.configuredProvider}}: there is no such file, or it belongs to
      another version. Guides for other distributions name other paths.
    zh-CN: >-
      {{node}} 上的服务器无法加载 {{galera.configuredProvider}}：没有这个文件，或者版本不匹配。其他发行版的指南写的是别的路径。
  look: 'dpkg -L galera-4 | grep ''\.so'''
  rank: 135

- code: galera.binlog-format
  when: { galera.active: false, galera.problems: { includes: binlog-format } }
  message:
    en: >-
      The server on {{node}} refuses to start: Galera carries rows, and binlog_format is not ROW. Statements could have
      different results on different nodes.
    zh-CN: >-
      {{node}} 上的服务器拒绝启动：Galera 传送的是行，而 binlog_format 不是 ROW。同一条语句在不同节点上可能有不同的结果。
  look: my_print_defaults --mysqld | grep binlog
  rank: 135

- code: galera.unsafe-bootstrap
  when: { galera.active: false, galera.problems: { includes: unsafe-bootstrap } }
  message:
    en: >-
      Galera on {{node}} refused to begin a cluster (safe_to_bootstrap: {{galera.safeToBootstrap}}, seqno:
      {{galera.savedPosition}}): it was not the last node to stop, so others may have changes that it does not have. If
      any node serves, this one has to join it. If none does, compare grastate.dat on all three first.
    zh-CN: >-
      {{node}} 上的 Galera 拒绝开始一个集群（safe_to_bootstrap：{{galera.safeToBootstrap}}，seqno：{{galera.savedPosition}}）：它不是最后停止的节点，其他节点可能有它没有的改动。只要有任何节点在服务，它就应该去加入；如果一个都没有，先比较三个节点上的 grastate.dat。
  look: cat /var/lib/mysql/grastate.dat
  rank: 134

- code: galera.copied-configuration
  when: { galera.active: false, galera.configuredAs: { not: [] } }
  message:
    en: >-
      The files on {{node}} give the name or an address of {{galera.configuredAs}} as this node's own: they were copied
      as they are. The server cannot listen on an address that its machine does not have, and a state transfer that is
      sent there never arrives here.
    zh-CN: >-
      {{node}} 上的文件把 {{galera.configuredAs}} 的名称或地址当成了自己的：文件是原样复制过来的。服务器不能监听本机没有的地址，而发往那个地址的状态传输永远到不了这里。
  look: 'my_print_defaults --mysqld | grep -E ''address|name'''
  rank: 133

- code: galera.address-not-own
  when:
    galera.active: false
    galera.problems: { includes: address-not-own }
    galera.configuredAs: []
  message:
    en: >-
      The server on {{node}} was told to listen on an address that the machine does not have. The log names it: it is in
      bind-address, wsrep_node_address or gmcast.listen_addr.
    zh-CN: >-
      {{node}} 上的服务器被要求监听一个本机没有的地址。日志里写着是哪一个：它出自 bind-address、wsrep_node_address 或 gmcast.listen_addr。
  look: 'my_print_defaults --mysqld | grep -E ''address|listen''; ip -4 -brief address'
  rank: 132

- code: galera.socket-took-port
  when: { galera.active: false, galera.socketEnabled: true, galera.problems: { includes: port-in-use } }
  message:
    en: >-
      The server on {{node}} found port 3306 taken, by systemd itself: `mariadb.socket` is enabled, so systemd listens
      from boot on and starts the server at the first connection. But before a Galera node starts, a first server
      process has to tell where its data had stopped; that process needs the port itself, and fails. The cause is the
      port, not the data.
    zh-CN: >-
      {{node}} 上的服务器发现 3306 端口已被占用，占用者就是 systemd：`mariadb.socket` 设为了开机自启，于是 systemd 从开机起就在监听，有人来连接时才启动服务器。可是 Galera 节点启动之前，要先运行一个服务器进程，查出数据停在什么位置；它要自己监听这个端口，于是失败。原因在端口，不在数据。
  look: systemctl status mariadb.socket; journalctl -u mariadb -n 30 --no-pager | grep ERROR
  rank: 132

- code: galera.port-taken
  when: { galera.active: false, galera.portHolder: { matches: . } }
  message:
    en: >-
      Another program on {{node}}, {{galera.portHolder}}, listens on port 3306 where the server would. Two programs
      cannot share an address and port.
    zh-CN: >-
      {{node}} 上的另一个程序 {{galera.portHolder}} 在服务器要用的地方占着 3306 端口。两个程序不能共用同一个地址和端口。
  look: 'ss -Hltnp ''sport = :3306'''
  rank: 131

- code: galera.data-locked
  when: { galera.active: false, galera.problems: { includes: data-locked } }
  message:
    en: Another server process on {{node}} holds the data, so this one cannot start.
    zh-CN: '{{node}} 上另有一个服务器进程占着数据，所以这一个无法启动。'
  look: ps -o pid,ppid,lstart,args -C mariadbd
  rank: 131

- code: galera.inconsistent
  when: { galera.active: false, galera.problems: { includes: inconsistent } }
  message:
    en: >-
      The node on {{node}} left the cluster by itself: a change could not be applied, because its data differs from that
      of the others. Something was written past replication. It needs a full copy.
    zh-CN: >-
      {{node}} 上的节点自己退出了集群：有一处改动无法应用，因为它的数据与其他节点不同。有内容绕过复制写了进来。它需要一次全量同步。
  look: 'journalctl -u mariadb -n 80 --no-pager | grep -E ''ERROR|nconsist'''
  rank: 130

- code: galera.transfer-tool-missing
  when: { galera.active: false, galera.transferLacks: { not: [] } }
  message:
    en: >-
      {{node}} cannot take or give a state by {{galera.configuredMethod}}: it lacks {{galera.transferLacks}}. A node
      that needs a full copy does not get in like this.
    zh-CN: >-
      {{node}} 无法用 {{galera.configuredMethod}} 接收或发送状态：缺少 {{galera.transferLacks}}。需要全量同步的节点这样进不来。
  look: 'journalctl -u mariadb -n 60 --no-pager | grep -E ''SST|ERROR'''
  rank: 129

- code: galera.donor-may-not-read
  on: anywhere
  when: { galera.donorError: { matches: Permission denied } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} was to give a full copy of its database to another node and could not read all of it:
      «{{galera.donorError}}». The copy is made as the user mysql. A file in the data directory that belongs to somebody
      else, such as a backup of root or `lost+found`, ends it.
    zh-CN: >-
      {{node}} 要把数据库全量同步给另一个节点，却有内容读不了：“{{galera.donorError}}”。复制是以 mysql 用户进行的。数据目录里如果有属于别人的东西，例如 root 的备份或 `lost+found`，复制就会中止。
  look: find /var/lib/mysql ! -user mysql
  rank: 130

- code: galera.donor-has-no-way
  on: anywhere
  when: { galera.donorError: { matches: 'failed to connect|[Tt]imed out|refused|unreachable' } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} was to give a full copy of its database to another node and could not connect to it: «{{galera.donorError}}».
      The copy goes to port 4444 of the node that joins. A packet filter that lets only port 4567 through makes a member
      that never gets its data.
    zh-CN: >-
      {{node}} 要把数据库全量同步给另一个节点，却连不上它：“{{galera.donorError}}”。全量同步发往加入者的 4444 端口。如果包过滤器只放行 4567 端口，节点能成为成员，却永远收不到数据。
  look: nft list ruleset | grep -n -E 'drop|reject'; nc -v -z -w 2 controller1 4444
  rank: 130

- code: galera.donor-failed
  on: anywhere
  when: { galera.donorError: { matches: '^(?!.*(?:Permission denied|failed to connect|[Tt]imed out|refused|unreachable))' } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} was to give a full copy of its database to another node and failed: «{{galera.donorError}}».
    zh-CN: >-
      {{node}} 要把数据库全量同步给另一个节点，但失败了：“{{galera.donorError}}”。
  look: journalctl -u mariadb -n 200 --no-pager | grep -E 'rsync|SST'
  rank: 129

- code: galera.transfer-port-taken
  when: { galera.active: false, galera.problems: { includes: transfer-port-taken } }
  message:
    en: >-
      {{node}} is to receive a full copy, and the program that waits for it on port 4444 ends at once. Usually another one
      has that port already: an rsync or socat that was left over from an earlier transfer.
    zh-CN: >-
      {{node}} 要接收全量同步，但在 4444 端口等待数据的程序刚启动就退出了。通常是端口已被占用：上一次传输遗留下来的 rsync 或 socat 还在运行。
  look: "ss -Hltnp 'sport = :4444'"
  rank: 131

- code: galera.transfer-credentials
  when:
    galera.active: false
    galera.configuredMethod: mariabackup
    galera.transferLacks: []
    galera.problems: { includes: state-transfer-failed }
  message:
    en: >-
      The state transfer to {{node}} failed, and it is one that logs in: wsrep_sst_auth has to name an account that
      exists and has the right password. It is read on the donor, so the reason stands in the log of another controller.
    zh-CN: >-
      到 {{node}} 的状态传输失败了，而这种方式需要登录：wsrep_sst_auth 必须写着一个存在的账户和正确的密码。它是在捐赠者上读取的，所以原因写在另一个控制节点的日志里。
  look: 'journalctl -u mariadb -n 100 --no-pager | grep -E ''SST|mariabackup|Access denied'''
  rank: 128

- code: galera.state-transfer-failed
  when:
    galera.active: false
    galera.problems: { includes: state-transfer-failed }
    galera.transferLacks: []
    galera.configuredAs: []
  message:
    en: >-
      The state transfer to {{node}} failed. It goes to wsrep_node_address ({{galera.configuredNodeAddress}}) on the
      ports 4444 and 4568. A firewall, a wrong address, a full disk, or a trouble on the donor: read both logs.
    zh-CN: >-
      到 {{node}} 的状态传输失败了。它发往 wsrep_node_address（{{galera.configuredNodeAddress}}）的 4444 和 4568 端口。可能是防火墙、错误的地址、磁盘已满，或者捐赠者那边出了问题：两边的日志都要看。
  look: 'journalctl -u mariadb -n 100 --no-pager | grep -E ''SST|IST|transfer'''
  rank: 127

- code: galera.nobody-bootstrapped
  on: each
  when:
    galera.active: false
    galera.answer: no-socket
    galera.activeState: { oneOf: [activating, failed] }
    galera.problems: { not: { includes: port-in-use } }
  message:
    en: >-
      None of the three is running, and each of them was started to join: there is nothing to join (this one:
      {{galera.activeState}}, seqno {{galera.savedPosition}}, safe_to_bootstrap {{galera.safeToBootstrap}}). One has to
      begin, and it must be the one with the latest changes: the one with safe_to_bootstrap, or else the highest seqno.
    zh-CN: >-
      三个节点都没有在运行，而且都是以加入者的身份启动的，却没有可以加入的对象（本节点：{{galera.activeState}}，seqno {{galera.savedPosition}}，safe_to_bootstrap {{galera.safeToBootstrap}}）。必须有一个先开始，而且必须是改动最新的那个：safe_to_bootstrap 为真的，否则就是 seqno 最大的。
  look: cat /var/lib/mysql/grastate.dat
  rank: 126

- code: galera.all-crashed
  on: each
  when: { galera.active: false, galera.savedPosition: -1, galera.safeToBootstrap: false, galera.savedView: false }
  message:
    en: >-
      All three stopped without an orderly end, and none remembers who its fellows were: seqno is -1 everywhere and
      gvwstate.dat is gone. The positions have to be recovered and compared before one of them may begin.
    zh-CN: >-
      三个节点都不是正常停止的，也没有一个记得有哪些成员：所有 seqno 都是 -1，gvwstate.dat 也不在了。必须先恢复并比较各自的位置，才能决定由谁开始。
  look: galera_recovery
  rank: 127

- code: galera.waits-for-members
  when:
    galera.activeState: activating
    galera.savedView: true
    galera.transfer: none
    galera.silentAt: { not: [] }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} remembers the members of the last primary component (gvwstate.dat) and waits for all of them, but
      {{galera.silentAt}} does not answer. After a power loss the cluster comes back by itself only when every one of
      them is there.
    zh-CN: >-
      {{node}} 记得上一个主组件的成员（gvwstate.dat），正在等它们到齐，而 {{galera.silentAt}} 没有回应。断电之后，只有所有成员都到了，集群才会自己恢复。
  look: cat /var/lib/mysql/gvwstate.dat
  rank: 123

- code: galera.other-name
  when: { galera.active: false, galera.configuredName: { not: { same: true } } }
  message:
    en: >-
      {{node}} looks for a cluster called «{{galera.configuredName}}», and the others have another name. They turn it
      away; their logs say so («my group … peer group»), its own only says that no primary view was found.
    zh-CN: >-
      {{node}} 在找名为“{{galera.configuredName}}”的集群，而其他节点用的是另一个名称，因此拒绝了它。这一点写在其他节点的日志里（“my group … peer group”），它自己的日志只说没有找到主视图。
  look: my_print_defaults --mysqld | grep cluster.name
  rank: 125

- code: galera.encryption-differs
  when: { galera.active: false, galera.problems: { includes: encryption-differs } }
  message:
    en: >-
      {{node}} speaks TLS on port 4567 and the other nodes do not («wrong version number»), so they never understand each
      other. All members have to agree: either each has socket.ssl_key and socket.ssl_cert in wsrep_provider_options, or
      none has.
    zh-CN: >-
      {{node}} 在 4567 端口上使用 TLS，而其他节点不使用（“wrong version number”），所以双方无法通信。所有成员必须一致：wsrep_provider_options 里的 socket.ssl_key 和 socket.ssl_cert 要么都写，要么都不写。
  look: my_print_defaults --mysqld | grep -o 'socket.ssl[^;]*'
  rank: 126

- code: galera.address-strangers
  when: { galera.active: false, galera.configuredStrangers: { not: [] } }
  message:
    en: >-
      wsrep_cluster_address on {{node}} names {{galera.configuredStrangers}}, which is none of the controllers. The
      server knocks there until its time is over, and then gives up.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 写着 {{galera.configuredStrangers}}，它不是任何一个控制节点。服务器会一直尝试连接它，直到超时放弃。
  look: my_print_defaults --mysqld | grep cluster.address
  rank: 124

- code: galera.address-on-management
  when:
    galera.active: false
    galera.problems: { includes: no-primary-view }
    galera.configuredAddress: { matches: '(controller[123]|\.0\.1[123])(:[0-9]+)?(,|$)' }
  message:
    en: >-
      wsrep_cluster_address on {{node}} is {{galera.configuredAddress}}: names of controllers, or addresses on the
      management network. There nobody listens on port 4567, because the members of this cluster meet on the cluster
      network.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 是 {{galera.configuredAddress}}：写的是控制节点的名称，或者管理网络上的地址。那里没有程序监听 4567 端口，因为这个集群的成员在集群网络上会合。
  look: my_print_defaults --mysqld | grep cluster.address; getent hosts controller1
  rank: 124

- code: galera.transfer-stuck
  when: { galera.activeState: activating, galera.transfer: receiving, galera.transferStuck: true }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} waits for a full copy of the database, and nothing arrives: nobody is connected to its port 4444. It is a
      member already, because port 4567 is open. Usually a packet filter drops the other port, or wsrep_node_address leads
      elsewhere.
    zh-CN: >-
      {{node}} 在等待全量同步，却什么也没有收到：没有谁连接到它的 4444 端口。它已经是成员，因为 4567 端口是通的。通常是包过滤器丢弃了发往 4444 端口的数据包，或者 wsrep_node_address 指向了别处。
  look: "ss -Htna '( sport = :4444 )'; nft list ruleset | grep -n drop"
  rank: 123

- code: galera.joining
  when: { galera.activeState: activating, galera.transfer: receiving, galera.transferStuck: false }
  explains: [galera.active, galera.answer]
  message:
    en: '{{node}} is receiving a full copy of the database. It serves when that is complete; a large database takes its time.'
    zh-CN: '{{node}} 正在做全量同步，完成之后才会提供服务。数据库大的时候，这需要时间。'
  look: journalctl -u mariadb -f
  rank: 122

- code: galera.two-histories
  on: anywhere
  when: { galera.savedUuid: { not: { same: true } }, galera.hasHistory: { same: true } }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      More than one cluster was begun. The data on {{node}} belongs to another one than the data elsewhere (uuid
      {{galera.savedUuid}} in grastate.dat), and a node that starts finds two that do not fit together. Decide whose data
      counts, and let only that node serve. Any other node that is started then gives up its own data and joins.
    zh-CN: >-
      不止一个节点引导过集群。{{node}} 上的数据与别处的数据属于不同的集群（grastate.dat 中的 uuid 为 {{galera.savedUuid}}），启动的节点会遇到两个无法合并的集群。先决定以谁的数据为准，只让那个节点提供服务；之后启动的其他节点会放弃自己的数据并加入。
  look: grep uuid /var/lib/mysql/grastate.dat
  rank: 120

- code: galera.no-primary-found
  when: { galera.active: false, galera.problems: { includes: no-primary-view } }
  message:
    en: >-
      {{node}} found no primary component to join and gave up. Refused by: {{galera.refusedBy}}; no answer from:
      {{galera.silentAt}}; open: {{galera.openAt}}. Either nobody serves, or the address leads elsewhere, or port 4567
      is blocked.
    zh-CN: >-
      {{node}} 没有找到可以加入的主组件，于是放弃了。拒绝连接的：{{galera.refusedBy}}；没有回应的：{{galera.silentAt}}；端口开着的：{{galera.openAt}}。要么没有节点在提供服务，要么地址指向了别处，要么 4567 端口被拦住了。
  look: my_print_defaults --mysqld | grep cluster; nc -z -v -w 2 controller1 4567
  rank: 115

- code: galera.looking
  fallback: true
  when: { galera.activeState: activating, galera.transfer: none }
  explains: [galera.active, galera.answer]
  message:
    en: >-
      {{node}} is starting: it looks for the others, for half a minute at most. Connected to: {{galera.connectedTo}};
      refused by: {{galera.refusedBy}}; no answer from: {{galera.silentAt}}.
    zh-CN: >-
      {{node}} 正在启动：它在寻找其他节点，最多半分钟。已连接：{{galera.connectedTo}}；被拒绝：{{galera.refusedBy}}；没有回应：{{galera.silentAt}}。
  look: journalctl -u mariadb -f
  rank: 105

- code: galera.fails-to-start
  fallback: true
  when: { galera.active: false, galera.activeState: failed }
  message:
    en: >-
      MariaDB on {{node}} ended by itself, and systemd gave up (restarts so far: {{galera.restarts}}). The first line
      with ERROR after the last start says why.
    zh-CN: >-
      {{node}} 上的 MariaDB 自己退出了，systemd 已经放弃（已重启 {{galera.restarts}} 次）。最后一次启动之后，第一条 ERROR 说明了原因。
  look: 'journalctl -u mariadb -n 60 --no-pager | grep -E ''ERROR|Starting'''
  rank: 101

- code: galera.not-enabled
  when: { galera.enabled: false }
  message:
    en: >-
      MariaDB on {{node}} is {{galera.enabledState}}: whatever runs now, after the next boot of this controller it will
      not, and the others wait for it if all three lost power.
    zh-CN: >-
      {{node}} 上的 MariaDB 是 {{galera.enabledState}} 状态：不管现在是否在运行，这个控制节点下次开机后它都不会运行；如果三个节点都断过电，其他节点还会等着它。
  look: systemctl is-enabled mariadb
  rank: 60

- code: galera.socket-enabled
  when: { galera.socketEnabled: true }
  message:
    en: >-
      On {{node}}, `mariadb.socket` is enabled. Nothing shows of it before a boot: then systemd itself listens on port
      3306, and a Galera node does not start while another holds its port. The package 10.11.18 of Debian 12 enables it
      by itself, and 10.11.19 does not undo that.
    zh-CN: >-
      {{node}} 上的 `mariadb.socket` 设为了开机自启。重启之前看不出任何异样；开机之后，systemd 就自己监听 3306 端口，而端口被占着，Galera 节点无法启动。这不一定是谁打开的：Debian 12 的 10.11.18 软件包会启用它，而 10.11.19 不会改回来。
  look: systemctl is-enabled mariadb.socket; systemctl cat mariadb.socket
  rank: 59

# Address for clients

- code: galera.bind-overridden
  when: { galera.bindOverridden: true, galera.bound: { not: management } }
  message:
    en: >-
      On {{node}} the management address is configured and then overridden: bind-address occurs several times
      ({{galera.bindAddresses}}), and the last one counts. Debian reads `conf.d` before `mariadb.conf.d`, and there
      `50-server.cnf` says 127.0.0.1.
    zh-CN: >-
      {{node}} 上配置了管理地址，随后又被覆盖：bind-address 出现了几次（{{galera.bindAddresses}}），以最后一个为准。Debian 先读 `conf.d`，再读 `mariadb.conf.d`，而那里的 `50-server.cnf` 写的是 127.0.0.1。
  look: grep -rn bind-address /etc/mysql
  rank: 65

- code: galera.bind-not-restarted
  when: { galera.configuredBound: management, galera.bound: { oneOf: [loopback, everywhere, cluster, elsewhere] } }
  message:
    en: >-
      On {{node}} the files name the management address, and the running server listens on {{galera.listeners}}: it is
      older than the change.
    zh-CN: >-
      {{node}} 上的文件写着管理地址，而正在运行的服务器监听的是 {{galera.listeners}}：它比修改更早启动。
  look: ps -o lstart,args -C mariadbd
  rank: 63

- code: galera.loopback-only
  when: { galera.bound: loopback, galera.configuredBound: loopback, galera.bindOverridden: false }
  message:
    en: >-
      MariaDB on {{node}} listens on the loopback address only, Debian's default. The cluster works, because replication
      has its own port, but no service on another controller gets in, nor does HAProxy.
    zh-CN: >-
      {{node}} 上的 MariaDB 只监听回环地址，这是 Debian 的默认值。集群照常工作，因为复制用的是另一个端口；但其他控制节点上的服务进不来，HAProxy 也进不来。
  look: 'ss -Hltnp ''sport = :3306'''
  rank: 61

- code: galera.exposed
  when: { galera.bound: everywhere }
  message:
    en: >-
      MariaDB on {{node}} listens on every address of the machine. That includes the virtual address as soon as it is
      here, and HAProxy, which has to listen on port 3306 there, will not start.
    zh-CN: >-
      {{node}} 上的 MariaDB 监听本机的所有地址，其中包括虚拟 IP：一旦虚拟 IP 到了这里，需要在其 3306 端口监听的 HAProxy 就无法启动。
  look: 'ss -Hltnp ''sport = :3306'''
  rank: 61

- code: galera.clients-on-cluster-network
  when: { galera.bound: cluster }
  message:
    en: >-
      MariaDB on {{node}} serves clients on {{galera.listeners}}: that includes the cluster network. The names of the
      controllers lead to the management network, and so do the services.
    zh-CN: >-
      {{node}} 上的 MariaDB 在 {{galera.listeners}} 上为客户端服务，其中有集群网络。控制节点的名称解析到管理网络，服务也从那里来。
  look: ip -4 -brief address
  rank: 61

- code: galera.clients-elsewhere
  when: { galera.bound: elsewhere }
  message:
    en: MariaDB on {{node}} listens on {{galera.listeners}}, which is neither of this controller's two addresses.
    zh-CN: '{{node}} 上的 MariaDB 监听 {{galera.listeners}}，这不是本节点两个地址中的任何一个。'
  look: ip -4 -brief address
  rank: 60

- code: galera.no-network
  when: { galera.answer: answered, galera.bound: nothing }
  message:
    en: MariaDB on {{node}} does not listen on port 3306 at all; it has another port, or skip-networking is set.
    zh-CN: '{{node}} 上的 MariaDB 根本没有监听 3306 端口：可能换了端口，或者设置了 skip-networking。'
  look: 'my_print_defaults --mysqld | grep -E ''port|networking'''
  rank: 60

# Replication off

- code: galera.file-writable-by-all
  when: { galera.writableFiles: { not: [] } }
  explains:
    - galera.active
    - galera.answer
    - galera.bound
    - galera.wsrepOn
    - galera.providerLoaded
    - galera.configuredName
    - galera.configuredMembers
    - galera.configuredMethod
    - galera.binlogFormat
    - galera.autoIncrementLockMode
    - galera.flushAtCommit
  message:
    en: >-
      Everybody on {{node}} may write to {{galera.writableFiles}}. MariaDB leaves out such a file as a whole, with no more
      than a warning, and starts without what it says.
    zh-CN: >-
      {{node}} 上的所有用户都可以写 {{galera.writableFiles}}。MariaDB 会跳过这样的整个文件，只给出一条警告，然后不带其中的设置启动。
  look: ls -l /etc/mysql/*/; my_print_defaults --mysqld 2>&1 | grep ignored
  rank: 80

- code: galera.configuration-error
  when: { galera.configurationError: { matches: . } }
  explains:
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
      A configuration file on {{node}} has an error: «{{galera.configurationError}}». The rest of that file is left out,
      and the server starts with what it has read, without a word.
    zh-CN: >-
      {{node}} 上的一个配置文件有错：“{{galera.configurationError}}”。这个文件剩下的部分会被跳过，服务器带着已读到的内容启动，什么也不说。
  look: my_print_defaults --mysqld
  rank: 79

- code: galera.wrong-group
  when: { galera.wsrepOn: false, galera.ignoredGroups: { not: [] } }
  message:
    en: >-
      On {{node}}, settings of the cluster stand in {{galera.ignoredGroups}}, and no server reads that group. It starts
      without them, as an ordinary server, and says nothing.
    zh-CN: >-
      {{node}} 上，集群的设置写在 {{galera.ignoredGroups}} 里，而服务器不读这个小节。它会不带这些设置启动，成为一台普通的服务器，什么也不说。
  look: 'my_print_defaults --mysqld | grep wsrep; grep -rn -E ''^\[|wsrep_on'' /etc/mysql'
  rank: 78

- code: galera.file-not-read
  when: { galera.wsrepOn: false, galera.ignoredFiles: { not: [] } }
  message:
    en: >-
      On {{node}}, settings of the cluster stand in {{galera.ignoredFiles}}, and nobody reads that file: only files that
      end in `.cnf`, in the folders that /etc/mysql/my.cnf names, are read.
    zh-CN: >-
      {{node}} 上，集群的设置写在 {{galera.ignoredFiles}} 里，而没有人读这个文件：只有以 `.cnf` 结尾、且位于 /etc/mysql/my.cnf 所列目录里的文件才会被读取。
  look: my_print_defaults --mysqld | grep wsrep; grep -n include /etc/mysql/my.cnf
  rank: 77

- code: galera.wsrep-not-restarted
  when: { galera.wsrepOn: false, galera.configuredOn: true }
  message:
    en: On {{node}} the files switch replication on, but the running server is older than that.
    zh-CN: '{{node}} 上的文件已经打开了复制，但正在运行的服务器在那之前就启动了。'
  look: ps -o lstart,args -C mariadbd
  rank: 76

- code: galera.wsrep-off
  when: { galera.wsrepOn: false, galera.configuredOn: false, galera.ignoredGroups: [], galera.ignoredFiles: [] }
  message:
    en: >-
      Replication is off on {{node}}: wsrep_on is OFF or missing (that is the default). The server works, and is alone
      with its data.
    zh-CN: >-
      {{node}} 上的复制是关闭的：wsrep_on 为 OFF，或者没有写（默认就是关闭）。服务器能用，只是独自守着自己的数据。
  look: my_print_defaults --mysqld | grep wsrep
  rank: 75

- code: galera.no-provider
  when: { galera.wsrepOn: true, galera.providerLoaded: false }
  message:
    en: wsrep_on is ON on {{node}}, but no provider is loaded ({{galera.configuredProvider}}).
    zh-CN: '{{node}} 上 wsrep_on 为 ON，但没有加载提供者库（{{galera.configuredProvider}}）。'
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_provider''"'
  rank: 70

# Trouble at the next start

- code: galera.empty-address
  when: { galera.configuredMembers: [], galera.configuredAddress: { matches: '^gcomm://(?:\?|$)' } }
  message:
    en: >-
      wsrep_cluster_address on {{node}} is empty (`gcomm://`). Now it does no harm. At its next start the node will not
      look for the others: it makes a cluster of its own, or refuses to start.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 是空的（`gcomm://`）。眼下没有妨碍；但下次启动时，这个节点不会去找其他成员，而是另立一个集群，或者拒绝启动。
  look: my_print_defaults --mysqld | grep cluster
  rank: 58

- code: galera.strangers
  when: { galera.configuredStrangers: { not: [] }, galera.configuredMembers: { not: [] } }
  message:
    en: >-
      wsrep_cluster_address on {{node}} also names {{galera.configuredStrangers}}, which is none of the controllers.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 里还有 {{galera.configuredStrangers}}，它不是任何一个控制节点。
  look: my_print_defaults --mysqld | grep cluster
  rank: 56

- code: galera.members-missing
  when:
    galera.configuredMembers: { not: [controller1, controller2, controller3] }
    galera.configuredAddress: { matches: '^gcomm://[^?]' }
  message:
    en: >-
      wsrep_cluster_address on {{node}} leads to {{galera.configuredMembers}} only. At its next start the node finds the
      cluster only if just that one is up.
    zh-CN: >-
      {{node}} 上的 wsrep_cluster_address 只指向 {{galera.configuredMembers}}。下次启动时，只有恰好它在运行，这个节点才能找到集群。
  look: my_print_defaults --mysqld | grep cluster
  rank: 54

- code: galera.not-the-name
  when: { galera.active: true, galera.configuredName: { not: '{{galeraName}}' } }
  message:
    en: The cluster in the files of {{node}} is called «{{galera.configuredName}}»; this lab's is called {{galeraName}}.
    zh-CN: '{{node}} 的文件里，集群名为“{{galera.configuredName}}”；本实验的集群名是 {{galeraName}}。'
  look: my_print_defaults --mysqld | grep cluster
  rank: 52

- code: galera.other-engine
  when: { galera.defaultEngine: { not: InnoDB } }
  message:
    en: >-
      New tables on {{node}} are made with the engine {{galera.defaultEngine}}. Galera replicates InnoDB only: the table
      appears on all nodes, its rows on this one.
    zh-CN: >-
      {{node}} 上新建的表使用 {{galera.defaultEngine}} 引擎。Galera 只复制 InnoDB：表会出现在所有节点上，行却只在这一个节点上。
  look: 'mariadb -e "SELECT @@default_storage_engine"'
  rank: 50

- code: galera.numbers-locked
  when: { galera.autoIncrementLockMode: { not: 2 } }
  message:
    en: >-
      innodb_autoinc_lock_mode on {{node}} is {{galera.autoIncrementLockMode}}. Only 2 draws numbers without locking the
      table; otherwise writers of several nodes end up in deadlocks.
    zh-CN: >-
      {{node}} 上的 innodb_autoinc_lock_mode 是 {{galera.autoIncrementLockMode}}。只有 2 在分配自增 ID 时不锁表；否则多个节点同时写入会陷入死锁。
  look: 'mariadb -e "SELECT @@innodb_autoinc_lock_mode"'
  rank: 50

- code: galera.not-rows
  when: { galera.active: true, galera.binlogFormat: { not: ROW } }
  message:
    en: binlog_format on {{node}} is {{galera.binlogFormat}}; with anything but ROW the server will refuse its next start.
    zh-CN: '{{node}} 上的 binlog_format 是 {{galera.binlogFormat}}；只要不是 ROW，服务器下次就会拒绝启动。'
  look: 'mariadb -e "SELECT @@global.binlog_format"'
  rank: 50

- code: galera.not-durable
  when: { galera.flushAtCommit: { not: 1 } }
  message:
    en: >-
      On {{node}} a commit is confirmed before it is on the disk (innodb_flush_log_at_trx_commit is
      {{galera.flushAtCommit}}). If all controllers lose power together, up to a second of confirmed changes is lost.
    zh-CN: >-
      在 {{node}} 上，提交还没有落盘就已确认（innodb_flush_log_at_trx_commit 为 {{galera.flushAtCommit}}）。如果所有控制节点同时断电，最多会丢失一秒钟已确认的改动。
  look: 'mariadb -e "SELECT @@innodb_flush_log_at_trx_commit"'
  rank: 50

- code: galera.transfer-lacks
  when: { galera.active: true, galera.transferLacks: { not: [] } }
  message:
    en: >-
      State transfer on {{node}} is set to {{galera.configuredMethod}}, and {{galera.transferLacks}} is missing there.
      Nobody notices until a node needs a full copy.
    zh-CN: >-
      {{node}} 上的状态传输设为 {{galera.configuredMethod}}，却缺少 {{galera.transferLacks}}。在有节点需要全量同步之前，没有人会发觉。
  look: my_print_defaults --mysqld | grep sst.method; command -v rsync mariabackup socat
  rank: 50

- code: galera.transfer-methods-differ
  when: { galera.configuredMethod: { not: { same: true } } }
  message:
    en: >-
      State transfer on {{node}} is set to {{galera.configuredMethod}}, and to something else on the others. Donor and
      joiner have to speak the same way.
    zh-CN: >-
      {{node}} 上的状态传输设为 {{galera.configuredMethod}}，与其他节点不同。捐赠者和加入者必须使用同一种方式。
  look: my_print_defaults --mysqld | grep sst.method
  rank: 48

- code: galera.transfer-credentials-differ
  when: { galera.transferCredentials: { not: { same: true } } }
  message:
    en: >-
      wsrep_sst_auth on {{node}} differs from the others. The donor uses its own: when this node is asked for a state,
      the transfer fails.
    zh-CN: >-
      {{node}} 上的 wsrep_sst_auth 与其他节点不同。捐赠者用的是自己的设置：轮到这个节点提供状态时，传输就会失败。
  look: my_print_defaults --mysqld | grep -c sst.auth
  rank: 46

# One cluster of three

- code: galera.two-clusters
  when: { galera.clusterStatus: Primary, galera.stateUuid: { not: { same: true } } }
  message:
    en: >-
      {{node}} is Primary and belongs to another cluster (uuid {{galera.stateUuid}}, size {{galera.clusterSize}}): it
      was bootstrapped as well. Both clusters take writes, and neither will ever see those of the other.
    zh-CN: >-
      {{node}} 是 Primary，却属于另一个集群（uuid {{galera.stateUuid}}，大小 {{galera.clusterSize}}）：它也被引导过。两个集群都在接受写入，谁也永远看不到对方的数据。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"'
  rank: 95

- code: galera.conflicting-primaries
  when: { galera.clusterStatus: Disconnected, galera.problems: { includes: conflicting-primaries } }
  message:
    en: >-
      {{node}} left the cluster for good: it had been a primary component of its own while the others were one as well,
      and when the two met, one had to go. That happens only where the quorum is ignored, or after bootstrapping twice.
      Rows that it took alone are not in the cluster.
    zh-CN: >-
      {{node}} 彻底退出了集群：它曾独自成为主组件，而其他节点同时也是主组件；两者相遇时，必须有一个离开。只有忽略法定票数，或者引导过两次，才会这样。它独自接受的写入不在集群里。
  look: 'journalctl -u mariadb -n 100 --no-pager | grep -E ''prims|ERROR'''
  rank: 94

- code: galera.left-the-group
  when: { galera.wsrepOn: true, galera.clusterStatus: Disconnected }
  message:
    en: >-
      The server on {{node}} runs, but its replication has ended: it left the group after an error and does not come back
      without a restart. The log says why.
    zh-CN: >-
      {{node}} 上的服务器在运行，但复制已经终止：它出错后离开了集群，不重启就不会回来。原因写在日志里。
  look: 'journalctl -u mariadb -n 100 --no-pager | grep -E ''ERROR|disconnected'''
  rank: 92

- code: galera.quorum-lost
  on: each
  when: { galera.clusterStatus: non-Primary }
  message:
    en: >-
      No node belongs to a primary component: none can be sure to have the majority, so all refuse. Repair the links
      first. Only where the rest is gone for good may one node be told to go on (pc.bootstrap), and only one.
    zh-CN: >-
      没有任何节点属于主组件：没有节点能确定自己达到多数，所以全都拒绝服务。先修复连接。只有其余节点确实永远回不来了，才可以让一个节点继续（pc.bootstrap），而且只能是一个。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"'
  rank: 93

- code: galera.no-way
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.silentAt: { not: [] } }
  message:
    en: >-
      {{node}} gets no answer from {{galera.silentAt}} on port 4567, not even a refusal: the machine is off, or
      something drops the packets. Its component has {{galera.clusterSize}} of 3 members and is {{galera.clusterStatus}}.
    zh-CN: >-
      {{node}} 在 4567 端口上得不到 {{galera.silentAt}} 的任何回应，连拒绝都没有：机器没有开机，或者有什么丢掉了数据包。它所在的分量有 3 个成员中的 {{galera.clusterSize}} 个，状态为 {{galera.clusterStatus}}。
  look: nft list ruleset | grep -n drop; nc -v -z -w 2 controller1 4567
  rank: 90

- code: galera.minority
  when: { galera.clusterStatus: non-Primary }
  message:
    en: >-
      {{node}} is alone or in a minority (size {{galera.clusterSize}}) and refuses to serve, as it should: «WSREP has
      not yet prepared node for application use». It joins again by itself when it reaches the others.
    zh-CN: >-
      {{node}} 落单或处于少数派（大小 {{galera.clusterSize}}），因而拒绝服务，这正是它该做的：“WSREP has not yet prepared node for application use”。重新连上其他节点后，它会自己回来。
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_cluster%''"; ss -tn ''( sport = :4567 or dport = :4567 )'''
  rank: 85

- code: galera.stranger-knocks
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.problems: { includes: other-cluster-name } }
  message:
    en: >-
      A node that uses another wsrep_cluster_name knocks at {{node}} and is turned away («my group … peer group»).
    zh-CN: >-
      有一个使用不同 wsrep_cluster_name 的节点想加入 {{node}} 所在的集群，被拒绝了（“my group … peer group”）。
  look: 'journalctl -u mariadb -n 20 --no-pager | grep ''peer group'''
  rank: 84

- code: galera.not-joined
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.openAt: { not: [] } }
  message:
    en: >-
      {{node}} has no connection with {{galera.openAt}}, although port 4567 is open there. That node was bootstrapped
      for itself, or is still looking, or has another address list.
    zh-CN: >-
      {{node}} 与 {{galera.openAt}} 没有连接，虽然那里的 4567 端口开着。那个节点可能自己引导了自己，也可能仍在寻找，或者用的是别的地址列表。
  look: 'ss -tnp ''( sport = :4567 or dport = :4567 )'''
  rank: 72

- code: galera.member-down
  when: { galera.clusterSize: { oneOf: [1, 2] }, galera.refusedBy: { not: [] } }
  message:
    en: >-
      {{galera.refusedBy}} refuses {{node}} on port 4567: the machine is there, and no Galera listens on its cluster
      address. It is stopped, runs without replication, or listens on another network.
    zh-CN: >-
      {{galera.refusedBy}} 拒绝了 {{node}} 到 4567 端口的连接：机器是通的，但它的集群地址上没有 Galera 在监听。它停了，或者没有开启复制，或者监听在别的网络上。
  look: 'ss -Hltnp ''sport = :4567'''
  rank: 71

# A member that does not serve

- code: galera.desynced
  when: { galera.desynced: true }
  message:
    en: >-
      {{node}} was taken out of step by hand (wsrep_desync is ON), as one does for a backup. It falls behind, and HAProxy
      will keep clients away from it.
    zh-CN: >-
      有人手动让 {{node}} 脱离了同步（wsrep_desync 为 ON），做备份时会这样做。它会越落越远，HAProxy 也不会再把客户端交给它。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_desync''"'
  rank: 69

- code: galera.read-only
  when: { galera.readOnly: true }
  message:
    en: >-
      {{node}} takes no writes from clients (read_only is ON). It applies those of the others, so it looks healthy until
      clients are led to it.
    zh-CN: >-
      {{node}} 不接受客户端写入（read_only 为 ON）。它会应用其他节点的写入，所以在客户端被引到它之前，看起来一切健康。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''read_only''"'
  rank: 68

- code: galera.rejects-queries
  when: { galera.rejectsQueries: true }
  message:
    en: '{{node}} was told to refuse all queries (wsrep_reject_queries).'
    zh-CN: '{{node}} 被设置为拒绝所有查询（wsrep_reject_queries）。'
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_reject_queries''"'
  rank: 68

- code: galera.donor
  when: { galera.localState: Donor/Desynced, galera.desynced: false, galera.transfer: sending }
  message:
    en: >-
      {{node}} is sending its state to a node that joins. With rsync it takes no writes as long as that lasts.
    zh-CN: >-
      {{node}} 正在把自己的状态发给加入的节点。用 rsync 时，在此期间它不接受写入。
  look: ps -o pid,etime,args -C wsrep_sst_rsync
  rank: 67

- code: galera.locked
  when: { galera.localState: Donor/Desynced, galera.desynced: false, galera.transfer: none }
  message:
    en: >-
      {{node}} is out of step although nobody takes a state from it: somebody holds FLUSH TABLES WITH READ LOCK, as a
      backup does. {{galera.receiveQueue}} write sets wait to be applied.
    zh-CN: >-
      没有谁在向 {{node}} 要状态，它却脱离了同步：有人正持有 FLUSH TABLES WITH READ LOCK，备份程序会这样做。有 {{galera.receiveQueue}} 个写集在等待应用。
  look: 'mariadb -e ''SHOW PROCESSLIST'''
  rank: 66

- code: galera.catching-up
  when: { galera.localState: { oneOf: [Joining, Joined] }, galera.clusterStatus: Primary }
  message:
    en: '{{node}} is a member and still catching up ({{galera.receiveQueue}} write sets to go).'
    zh-CN: '{{node}} 已是成员，仍在追赶（还有 {{galera.receiveQueue}} 个写集）。'
  look: 'mariadb -e "SHOW STATUS LIKE ''wsrep_local_%''"'
  rank: 65

# The networks and the names

- code: galera.provider-options-replaced
  when: { galera.groupBound: everywhere, galera.lostProviderOptions: { includes: gmcast.listen_addr } }
  message:
    en: >-
      Port 4567 on {{node}} is open on every network, although gmcast.listen_addr is in the files: wsrep_provider_options
      occurs several times ({{galera.providerOptionsAt}}), and the last one replaces the others whole. Gone are:
      {{galera.lostProviderOptions}}.
    zh-CN: >-
      {{node}} 的 4567 端口在所有网络上开放，虽然文件里写了 gmcast.listen_addr：wsrep_provider_options 出现了几次（{{galera.providerOptionsAt}}），最后一次会整个取代前面的。因此丢掉的有：{{galera.lostProviderOptions}}。
  look: grep -rn provider_options /etc/mysql
  rank: 64

- code: galera.group-exposed
  when: { galera.groupBound: everywhere }
  message:
    en: >-
      Port 4567 on {{node}} is open on every network ({{galera.groupListeners}}), the default without
      gmcast.listen_addr. It asks for no password: who reaches it and knows the cluster's name can join, and receives
      the whole database.
    zh-CN: >-
      {{node}} 的 4567 端口在所有网络上开放（{{galera.groupListeners}}），没有设置 gmcast.listen_addr 时默认如此。它不需要密码：能连上它并知道集群名的人就可以加入，并收到整个数据库。
  look: 'ss -Hltnp ''sport = :4567'''
  rank: 62

- code: galera.group-on-management
  when: { galera.groupNetwork: management }
  message:
    en: >-
      {{node}} replicates over the management network, because wsrep_cluster_address or wsrep_node_address
      ({{galera.nodeAddress}}) leads there. A name such as controller1 does, too.
    zh-CN: >-
      {{node}} 的复制走的是管理网络，因为 wsrep_cluster_address 或 wsrep_node_address（{{galera.nodeAddress}}）指向那里。controller1 这样的名称同样解析到管理网络。
  look: 'ss -tn ''( sport = :4567 or dport = :4567 )'''
  rank: 61

- code: galera.node-address-elsewhere
  when: { galera.nodeNetwork: { not: cluster } }
  message:
    en: >-
      {{node}} tells the others that its address is {{galera.nodeAddress}}, which is not its address on the cluster
      network. State transfers are sent there.
    zh-CN: >-
      {{node}} 告诉其他节点自己的地址是 {{galera.nodeAddress}}，这不是它在集群网络上的地址。状态传输会发往那里。
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_node_address''"'
  rank: 59

- code: galera.same-name
  when: { galera.nodeName: { not: { distinct: true } } }
  message:
    en: '{{node}} calls itself «{{galera.nodeName}}», and so does another node.'
    zh-CN: '{{node}} 自称“{{galera.nodeName}}”，另一个节点也是。'
  look: 'mariadb -e "SHOW VARIABLES LIKE ''wsrep_node_name''"'
  rank: 60

# Accounts

- code: galera.health-account-missing
  when: { galera.accounts: { not: { includes: clustercheck@localhost } } }
  message:
    en: >-
      There is no account clustercheck@localhost on {{node}}. With another host part, such as '%', it is another account.
      And one that was made on a server before it joined is gone: the joiner's data is replaced by that of the cluster.
    zh-CN: >-
      {{node}} 上没有 clustercheck@localhost 这个账户。主机部分不同（例如 '%'），就是另一个账户。而在服务器加入之前建的账户已经没了：加入者的数据会被集群的数据替换。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''
  rank: 50

- code: galera.service-account-local
  when: { galera.accounts: { includes: openstack@localhost } }
  message:
    en: >-
      The services' account on {{node}} is openstack@localhost: it works on the machine itself, over the socket, and
      from no other controller.
    zh-CN: >-
      {{node}} 上服务所用的账户是 openstack@localhost：只能在本机经套接字使用，从其他控制节点都用不了。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''
  rank: 51

- code: galera.service-password
  when: { galera.serviceHash: { not: { oneOf: ['{{dbPasswordHash}}', not-comparable] } } }
  message:
    en: >-
      The account openstack@'%' has another password than the one in the lesson, so every service gets "Access denied".
      `ALTER USER … IDENTIFIED BY` on one controller changes it on all.
    zh-CN: >-
      账户 openstack@'%' 的密码与讲义中的不同，所有服务都会得到“Access denied”。在任意一个控制节点上执行 `ALTER USER … IDENTIFIED BY`，即可在所有节点上生效。
  look: mariadb -h controller1 -u openstack -p -e 'SELECT 1'
  rank: 52

- code: galera.service-account-missing
  when: { galera.accounts: { not: { includes: 'openstack@%' } } }
  message:
    en: >-
      There is no account openstack@'%' on {{node}}; there are {{galera.accounts}}. An account of another name, or for
      other places, is another account: the services log in as this one, from any controller.
    zh-CN: "{{node}} 上没有 openstack@'%' 这个账户；现有：{{galera.accounts}}。名称不同，或者限定的来处不同，就是另一个账户；服务要从任何控制节点用这一个登录。"
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''
  rank: 47

- code: galera.database-missing
  when: { galera.databases: { not: { includes: openstack } } }
  message:
    en: There is no database openstack on {{node}} (there are {{galera.databases}}).
    zh-CN: '{{node}} 上没有名为 openstack 的数据库（现有：{{galera.databases}}）。'
  look: 'mariadb -e ''SHOW DATABASES'''
  rank: 49

# Reasons of later trouble

- code: galera.ignores-quorum
  when: { galera.ignoresQuorum: true }
  explains: [galera.clusterSize, galera.clusterStatus]
  message:
    en: >-
      {{node}} ignores the quorum (pc.ignore_quorum or pc.ignore_sb): cut off from the others it goes on taking writes,
      and nobody can put the two histories together again.
    zh-CN: >-
      {{node}} 忽略法定票数（pc.ignore_quorum 或 pc.ignore_sb）：与其他节点断开后，它会继续接受写入，之后谁也无法把两段历史拼回去。
  look: 'mariadb -NBe "SHOW VARIABLES LIKE ''wsrep_provider_options''" | tr '';'' ''\n'' | grep ignore'
  rank: 20

# The health check on port 9200

- code: galera.health-check-cannot-ask
  when:
    clustercheck.status: 503
    clustercheck.stateless: true
    galera.localState: Synced
    galera.accounts: { includes: clustercheck@localhost }
  message:
    en: >-
      The health check on {{node}} says 503 and names no state, although Galera there is Synced: it cannot ask the
      database. Its account exists; so its password is another one, or the user that runs the script (in the lesson it is
      clustercheck) may not read the file with the password. For HAProxy this healthy database is dead.
    zh-CN: >-
      {{node}} 上的健康检查返回 503，而且说不出状态，可是那里的 Galera 是 Synced：它没能问到数据库。账户是有的；那么要么密码不对，要么运行脚本的用户（讲义里是 clustercheck）读不了存放密码的文件。在 HAProxy 看来，这个健康的数据库已经宕机了。
  look: 'ls -l /etc/clustercheck.cnf; mariadb --defaults-file=/etc/clustercheck.cnf -e "show status like ''wsrep_local_state''"'
  rank: 110

- code: galera.health-check-no-account
  when:
    clustercheck.status: 503
    clustercheck.stateless: true
    galera.localState: Synced
    galera.accounts: { not: { includes: clustercheck@localhost } }
  message:
    en: >-
      The health check on {{node}} cannot ask the database, because the account clustercheck@localhost, by which it does,
      is not there. For HAProxy this healthy database is dead.
    zh-CN: >-
      {{node}} 上的健康检查问不到数据库，因为它用的账户 clustercheck@localhost 不存在。在 HAProxy 看来，这个健康的数据库已经宕机了。
  look: 'mariadb -e ''SELECT user, host FROM mysql.user'''
  rank: 49

- code: galera.health-check-no-database
  when: { clustercheck.status: 503, clustercheck.stateless: true, galera.localState: { not: Synced } }
  message:
    en: >-
      The health check on {{node}} says 503 and names no state, and its Galera node is not Synced either: look at
      the database first.
    zh-CN: >-
      {{node}} 上的健康检查返回 503，说不出状态；那里的 Galera 节点也不是 Synced。先去看数据库。
  look: 'mariadb -e "show status like ''wsrep_%''"'
  rank: 105

- code: galera.health-check-database-stopped
  when: { clustercheck.status: 503, galera.activeState: { not: active } }
  message:
    en: >-
      The health check on {{node}} says 503, and it is right: MariaDB does not run there.
    zh-CN: >-
      {{node}} 上的健康检查返回 503，它说得没错：那里的 MariaDB 没有运行。
  look: systemctl status mariadb
  rank: 108

- code: galera.health-check-says-no
  when: { clustercheck.status: 503, clustercheck.stateless: false }
  message:
    en: >-
      The health check on {{node}} works, and says that the database may not be used: {{clustercheck.text}}
    zh-CN: >-
      {{node}} 上的健康检查工作正常，它说这个数据库不能使用：{{clustercheck.text}}
  look: 'mariadb -e "show status like ''wsrep_%''"'
  rank: 100

- code: galera.health-check-stopped
  when: { clustercheck.listening: false, clustercheck.answer: refused }
  explains: [clustercheck.status]
  message:
    en: >-
      Nothing listens on port 9200 of {{node}}; its unit is {{clustercheck.unit}}. HAProxy therefore takes the database
      there for dead, even a healthy one.
    zh-CN: >-
      {{node}} 的 9200 端口没有程序监听；对应的单元是 {{clustercheck.unit}}。不管那里的数据库多健康，HAProxy 都当它宕机了。
  look: systemctl status {{clustercheck.unit}}
  rank: 110

- code: galera.health-check-line-ends
  when:
    clustercheck.answer: { oneOf: [not-http, silent, other-status] }
    clustercheck.interpreter: { includes: '^M' }
  explains: [clustercheck.status]
  message:
    en: >-
      The health check on {{node}} cannot start its script: the file has the line ends of Windows. With them the name of
      its interpreter ends in a carriage return, which no editor shows ({{clustercheck.interpreter}}), and there is no such
      program.
    zh-CN: >-
      {{node}} 上的健康检查无法启动脚本：这个文件用的是 Windows 换行符。于是解释器的名称末尾多了一个看不见的回车符（{{clustercheck.interpreter}}），而这样的程序并不存在。
  look: head -n 1 /usr/local/bin/clustercheck | cat -A
  rank: 106

- code: galera.health-check-not-http
  when: { clustercheck.answer: { oneOf: [not-http, silent, other-status] } }
  explains: [clustercheck.status]
  message:
    en: >-
      Port 9200 of {{node}} takes the connection, but what comes is no answer that HAProxy understands. Usually the
      script cannot be started: a wrong path, not executable, no first line with its interpreter.
    zh-CN: >-
      {{node}} 的 9200 端口接受连接，但给出的不是 HAProxy 能懂的应答。通常是脚本无法启动：路径写错、没有执行权限、第一行没有解释器。
  look: journalctl -u 'clustercheck*' -n 20 --no-pager
  rank: 105

- code: galera.health-check-not-enabled
  when: { clustercheck.listening: true, clustercheck.enabled: false }
  message:
    en: >-
      The health check on {{node}} runs now, but its unit {{clustercheck.unit}} is not enabled: after the next boot
      a load balancer takes this database for dead.
    zh-CN: >-
      {{node}} 上的健康检查现在在运行，但它的单元 {{clustercheck.unit}} 没有设为开机自启：下次启动之后，负载均衡器就会把这个数据库当成宕机。
  look: systemctl is-enabled {{clustercheck.unit}}
  rank: 80

- code: galera.health-check-exposed
  when: { clustercheck.bound: everywhere }
  message:
    en: >-
      The health check on {{node}} listens on every address. It tells anybody about the database, and each question
      starts a process: it belongs on the management address only.
    zh-CN: >-
      {{node}} 上的健康检查监听所有地址。它会把数据库的情况告诉任何人，而且每问一次就启动一个进程：应当只放在管理地址上。
  look: 'ss -Hltnp ''sport = :9200'''
  rank: 70

- code: galera.health-check-loopback
  when: { clustercheck.bound: loopback }
  message:
    en: >-
      The health check on {{node}} listens on the loopback address only, so the HAProxies of the other controllers
      are refused.
    zh-CN: >-
      {{node}} 上的健康检查只监听回环地址，其他控制节点上的 HAProxy 会被拒绝。
  look: 'ss -Hltnp ''sport = :9200'''
  rank: 70
