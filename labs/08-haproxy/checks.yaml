# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: configuration-valid
  task: balance
  title:
    en: HAProxy accepts its configuration
    zh-CN: HAProxy 接受自己的配置文件
  why:
    en: >-
      A running HAProxy does not notice that its file is broken, because it keeps the configuration that it has
      loaded. The error shows only at the next start, for example after the controller was fenced.
    zh-CN: 正在运行的 HAProxy 不会发现文件已经写坏，它继续使用先前读到的内容。等到下一次启动，也就是控制节点刚被隔离重启的时候，问题才会暴露。
  tier: foundation
  expect: { haproxy.configuration: valid }
  points: 1

- id: one-writer
  task: balance
  title:
    en: One database gets all clients, the others stand by
    zh-CN: 所有客户端只用一个数据库，其余待命
  why:
    en: >-
      Galera checks a transaction for conflicts with other nodes only at the commit. If clients on two nodes change
      the same row, one of them gets `Deadlock found` after it has done all its work. In a test with two clients on
      two nodes, 46 % of the transactions failed in this way. With both clients on one node, none did.
    zh-CN: >-
      Galera 在提交时才把一个事务与其他节点上的事务相比对。客户端分散在三个节点上，就会有两个同时改同一行，其中一个干完了活才被告知 `Deadlock found`。在两个节点同时写入的测试中，46% 的事务这样结束；在同一个节点上则一个也没有。
  tier: service
  needs: [configuration-valid]
  expect:
    haproxy.writers: 1
    haproxy.nextWriters: { lte: 1 }
    haproxy.reserves: { gte: 2 }
    haproxy.databaseStrangers: []
  within: 5s
  points: 2

- id: same-writer
  task: balance
  title:
    en: All controllers prefer the same database
    zh-CN: 所有控制节点首选同一个数据库
  why:
    en: >-
      Only the HAProxy on the holder of the VIP gets clients. If another HAProxy prefers a different database, the
      writer changes whenever the VIP moves there. Connections that are still open keep writing to the old database,
      so there are two writers again.
    zh-CN: >-
      只有持有虚拟 IP 的那个 HAProxy 会有客户端。如果另一个 HAProxy 首选的是别的数据库，那么虚拟 IP 每移动一次，写节点也跟着换；仍留在旧地方的连接还在那里写入，于是又成了两个写节点。
  on: cluster
  tier: cluster
  needs: [one-writer]
  expect: { haproxy.preferred: { same: true } }
  within: 5s
  points: 1

- id: asks-galera
  task: balance
  title:
    en: HAProxy uses the health check, not only the port
    zh-CN: HAProxy 询问健康检查，而不是只看端口
  why:
    en: >-
      A TCP check finds port 3306 open even on a node that rejects every statement, so HAProxy sends all clients
      there. Only the HTTP health check reports whether the node may be used.
    zh-CN: >-
      TCP 检查会发现 3306 端口开着，哪怕那个节点拒绝每一条语句，于是 HAProxy 把所有客户端都送过去。只有 HTTP 健康检查才能说明节点是否可用。
  tier: service
  needs: [one-writer]
  expect: { haproxy.healthCheck: http, haproxy.healthCheckPort: 9200, haproxy.uncheckedServers: [] }
  points: 2

- id: starts-anywhere
  task: balance
  title:
    en: HAProxy can start on a controller without the VIP
    zh-CN: 没有虚拟 IP 的控制节点也能启动 HAProxy
  why:
    en: >-
      At any time, two controllers do not have the VIP. If HAProxy may not bind an address that the machine does not
      have, it starts only on the holder, and the VIP cannot move to any other controller. A setting made with `sysctl
      -w` is lost when the controller reboots, for example after fencing.
    zh-CN: >-
      任何时候都有两个控制节点没有虚拟 IP。如果不允许进程绑定不属于本机的地址，HAProxy 就只能在持有者上启动，虚拟 IP 也就无处可去。用 `sysctl -w` 做的设置，在隔离之后的那次重启中就没有了。
  tier: service
  expect: { haproxy.bindsWithoutVip: true }
  points: 1

- id: listening
  task: balance
  title:
    en: HAProxy runs on every controller and listens at the VIP
    zh-CN: 每个控制节点上都运行 HAProxy，并在虚拟 IP 上监听
  why:
    en: >-
      The VIP can move within seconds because HAProxy is already running on the new holder. The VIP cannot move to a
      controller on which HAProxy is not running.
    zh-CN: 虚拟 IP 能在几秒内移动，是因为其他一切都已就绪。没有运行 HAProxy 的控制节点，虚拟 IP 就不能去。
  tier: service
  needs: [configuration-valid, starts-anywhere]
  expect:
    haproxy.active: true
    haproxy.listensAtVip: true
    haproxy.boundTwice: []
    pacemaker.failedStarts: { not: { includes: haproxy } }
  # With Keepalived, Pacemaker need not be installed.
  orExpect: { haproxy.active: true, haproxy.listensAtVip: true, haproxy.boundTwice: [], haproxy.clusterControlled: false }
  within: 15s
  points: 1
  earlier:
    - { before: 0.7.1, expect: { haproxy.active: true, haproxy.listensAtVip: true, haproxy.boundTwice: [] } }

- id: client-connections
  task: balance
  title:
    en: Connections stay open while their database is up, and close when it fails
    zh-CN: 数据库正常时连接不断，数据库出故障时立即切断
  why:
    en: >-
      Services keep idle connections to the database in a pool. If HAProxy closes them after a minute, the next query
      fails with `MySQL server has gone away`. And if HAProxy does not close the connections to a database that it has
      marked as down, the services keep waiting for that database, or keep writing to it.
    zh-CN: >-
      服务会在连接池里保留空闲的数据库连接。如果 HAProxy 一分钟后就切断它们，服务要到下一次查询时才发现（`MySQL server has gone away`）。反过来，HAProxy 已经放弃了一个数据库，却不切断连到那里的连接，服务就会继续等它，甚至继续往里写。
  tier: service
  needs: [listening]
  expect:
    haproxy.databaseMode: tcp
    haproxy.idleTimeout: { gte: 1800 }
    haproxy.connectTimeout: { gte: 0.1 }
    haproxy.connectionLimit: { gte: 500 }
    haproxy.cutsWhenDown: true
    haproxy.strayClients: []
    haproxy.oldProcess: false
  within: 10s
  points: 1

- id: databases-up
  task: balance
  title:
    en: Every HAProxy finds all three databases healthy
    zh-CN: 每个 HAProxy 都看到三个数据库是健康的
  why:
    en: >-
      Each HAProxy runs its own health checks. If one HAProxy cannot reach a server, because of a packet filter or a
      wrong address, that server is unavailable as soon as the VIP moves to that controller.
    zh-CN: >-
      每个 HAProxy 都独立做健康检查。如果其中一个因为防火墙或地址写错而连不上某个数据库，等虚拟 IP 漂移到这个节点，那个数据库就用不上了。
  tier: cluster
  needs: [listening, asks-galera]
  expect:
    clustercheck.status: 200
    haproxy.socket: answered
    haproxy.backendState: UP
    haproxy.downServers: []
    haproxy.flapping: []
    haproxy.tinyTimes: []
  within: 20s
  points: 1

- id: one-starter
  task: follow
  title:
    en: Exactly one program starts HAProxy
    zh-CN: 只有一个程序负责启动 HAProxy
  why:
    en: >-
      A service that Pacemaker manages must not be enabled in systemd. Otherwise it starts at boot before Pacemaker
      has decided anything, and Pacemaker finds a running resource that it did not start. If neither systemd nor
      Pacemaker starts the service, the service stays down after a boot.
    zh-CN: >-
      由 Pacemaker 运行的服务，不能再在 systemd 里设为开机自启：否则开机时它会抢在 Pacemaker 做任何决定之前启动，Pacemaker 会发现一个不是自己启动的资源。而没有人负责启动的，就不会回来。
  tier: service
  needs: [listening]
  expect:
    haproxy.startedBy: { oneOf: [pacemaker, systemd] }
    start(haproxy).errors: []
  points: 1
  earlier: [{ expect: { haproxy.startedBy: { oneOf: [pacemaker, systemd] } } }]

- id: follows
  task: follow
  title:
    en: The VIP goes only where HAProxy runs
    zh-CN: 虚拟 IP 只去 HAProxy 运行的地方
  why:
    en: >-
      Without a constraint, Pacemaker keeps the VIP where it is, even if HAProxy has failed there. The address then
      answers pings but refuses every client, and the cluster reports no problem.
    zh-CN: 没有规则，Pacemaker 就会让虚拟 IP 待在原处，不管那里的 HAProxy 怎么样：地址能 ping 通，却拒绝所有客户端，而集群觉得一切正常。
  tier: cluster
  needs: [listening]
  expect: { vip.followsHaproxy: true }
  points: 2

- id: one-holder
  task: keepalived
  title:
    en: Exactly one controller has the VIP, and HAProxy listens there
    zh-CN: 恰好一个控制节点持有虚拟 IP，并且那里有 HAProxy
  why:
    en: >-
      If no controller has the VIP, no client can connect. If two have it, each client reaches the one that is in its
      neighbour (ARP) table, and the two HAProxy processes may send writes to different parts of a split cluster.
    zh-CN: 没有节点持有，客户端谁也连不上；两个节点同时持有，客户端连到哪一个，要看邻居表记住了谁，而两个 HAProxy 可能正在向分裂集群的两半分别写入。
  on: exactly-one
  tier: cluster
  needs: [listening]
  expect: { vip.holds: true, haproxy.listensAtVip: true }
  within: 30s
  points: 2

- id: answers
  task: follow
  title:
    en: From every controller, a database answers at the VIP
    zh-CN: 从每个控制节点连接虚拟 IP，都有数据库应答
  why:
    en: >-
      HAProxy accepts a connection before it has found a server for it, so an open port proves nothing. Only MariaDB's
      greeting shows that the connection has reached a database.
    zh-CN: HAProxy 在找到服务器之前就会接受连接，所以端口开着什么也证明不了。只有收到 MariaDB 的握手包，才说明后面有数据库。
  tier: cluster
  needs: [one-holder]
  expect: { vip.answers: true }
  within: 20s
  points: 2

- id: statistics
  task: statistics
  title:
    en: The statistics page is on the management address and needs a password
    zh-CN: 统计页面在管理地址上，并且需要密码
  why:
    en: >-
      The page shows which servers are up, since when, and why a check failed, so it is the first place to look during
      an outage. It also reveals internal details of your cloud, so it must not be open to everybody.
    zh-CN: 它显示哪些服务器正常、从什么时候开始、为什么不正常，是首先要看的地方。它也会把云的内部结构展示给外人，所以不能谁都能看。
  tier: service
  needs: [listening]
  expect: { haproxy.statisticsBound: management, haproxy.statisticsProtected: true }
  within: 5s
  points: 1

- id: api-answers
  task: api
  title:
    en: The API answers on every controller, and starts at boot
    zh-CN: API 在每个控制节点上应答，并且开机自启
  why:
    en: >-
      HAProxy can use only API servers that are running. Each API server listens on the management address only,
      because HAProxy uses the same port on the VIP.
    zh-CN: HAProxy 只能在还在运行的服务器中选择。API 只监听管理地址：虚拟 IP 的同一个端口属于 HAProxy。
  tier: service
  expect: { api.status: 200, api.bound: management, api.enabled: true }
  within: 5s
  points: 1

- id: api-on-three
  task: api
  title:
    en: HAProxy uses all three API servers, and checks each of them
    zh-CN: HAProxy 把请求送往三台 API，并逐台检查
  why:
    en: >-
      An API keeps no state between requests, so all three servers can work at once. Losing one costs a third of the
      capacity, and needs no failover. Without a health check, a dead server would still get a third of the requests.
    zh-CN: >-
      API 在两次请求之间什么也不记，所以三台可以同时工作；少了一台，只少三分之一的能力，不需要切换。如果没有检查，宕机的那一台还会继续分到它的三分之一。
  tier: service
  needs: [configuration-valid, api-answers]
  expect:
    haproxy.deadEnds: []
    haproxy.apiControllers: [controller1, controller2, controller3]
    haproxy.apiStrangers: []
    haproxy.apiHealthCheck: http
    haproxy.apiChecksDatabase: false
    haproxy.apiUncheckedServers: []
  points: 2

- id: api-at-vip
  task: api
  title:
    en: Every HAProxy finds the three APIs healthy, and the VIP answers
    zh-CN: 每个 HAProxy 都看到三台 API 健康，虚拟 IP 有应答
  why:
    en: >-
      The file may be right although the running HAProxy has not loaded it. A server may answer on its own controller
      but be unreachable from another one. So this check queries the running HAProxy, and then sends a request to the
      VIP, as a client would.
    zh-CN: >-
      文件也许写对了，进程却没有读过；服务器也许在本节点有应答，别的节点却够不到。所以要问正在运行的 HAProxy，再像客户端那样去问虚拟 IP。
  tier: cluster
  needs: [api-answers, api-on-three, one-holder]
  expect:
    haproxy.apiUpServers: [controller1, controller2, controller3]
    haproxy.apiDownServers: []
    api.vipStatus: 200
  within: 20s
  points: 1

- id: api-goes-on
  task: api
  title:
    en: When one API server stops, the others answer its requests
    zh-CN: 一台 API 停止后，它的请求由其他的应答
  why:
    en: >-
      This is the difference between a stateless service and a database. No server has to take over, because the
      stopped server had no state that the others lack.
    zh-CN: 这就是无状态服务与数据库的差别：不需要接管，因为停止的那台服务器没有别的服务器所缺的状态。
  tier: experiment
  disturbs: [haproxy]
  needs: [api-at-vip]
  points: 2
  experiment:
    - says:
        en: The API of controller2 is stopped
        zh-CN: controller2 的 API 被停止
      on: [controller2]
      run: |
        process=$(ss -Hltnp 'src {{controller2}} and sport = :8774' | sed -nE 's/.*pid=([0-9]+),.*/\1/p' | head -n 1)
        [ -n "$process" ] || { echo 'nothing listens on port 8774 of the management address'; exit 1; }
        unit=$(ps -o unit= -p "$process")
        echo "$unit" > /run/quorate-api && sync /run && systemctl stop "$unit"
      undo: |
        [ ! -s /run/quorate-api ] || systemctl start "$(cat /run/quorate-api)" || exit 1
        curl -sS --max-time 3 -o /dev/null http://{{controller2}}:8774/healthcheck && rm -f /run/quorate-api
    - says:
        en: Twenty requests in a row are answered at the VIP
        zh-CN: 虚拟 IP 接连应答二十个请求
      on: [controller1, controller3]
      run: |
        for n in $(seq 20); do
          curl -sSf --max-time 2 -o /dev/null http://{{vip}}:8774/healthcheck || { echo "request $n was not answered"; exit 1; }
        done
      within: 10s

- id: row-through-vip
  task: lose-database
  title:
    en: A row written at the VIP is on every controller
    zh-CN: 经虚拟 IP 写入的一行，在每个控制节点上都有
  why:
    en: >-
      This tests all parts together, in the way that a service uses them: it logs in through the VIP and writes a row.
    zh-CN: 像服务那样，用一个账户、写一行数据，把所有部分串起来用一遍。
  tier: experiment
  disturbs: []
  needs: [answers, databases-up]
  points: 1
  experiment:
    - says:
        en: Every controller writes a row through the VIP
        zh-CN: 每个控制节点都经虚拟 IP 写入一行
      run: |
        timeout 10 mariadb --connect-timeout=3 -h {{vip}} -u openstack -p'{{dbPassword}}' openstack -e "
          create table if not exists quorate_experiment (name varchar(20) primary key) engine=InnoDB;
          replace into quorate_experiment values ('$(hostname)')" 2>&1
      within: 15s
      undo: |
        mariadb -e 'drop table if exists openstack.quorate_experiment'
    - says:
        en: All three rows are on each controller
        zh-CN: 三行数据在每个控制节点上都有
      run: |
        rows=$(mariadb -NBe 'select count(*) from openstack.quorate_experiment') || exit 1
        echo "$rows rows of 3"; [ "$rows" = 3 ]
      within: 5s

- id: avoids-unsynced
  task: lose-database
  title:
    en: No client is sent to a database that is not Synced
    zh-CN: 不会把客户端送往未同步的数据库
  why:
    en: >-
      A node that sends its data to another node, or that was desynchronised for a backup, falls behind: it does not
      yet have the latest writes. It is running and its port is open, but no client should be sent to it.
    zh-CN: 正在把数据传给别人的节点，或被摘下来做备份的节点，会落在后面：别人写入的内容那里还没有。它在运行，端口也开着，但不应当再把客户端送过去。
  tier: experiment
  disturbs: [galera]
  needs: [row-through-vip]
  points: 2
  experiment:
    - says:
        en: The same database answers at the VIP for a while
        zh-CN: 一段时间内，虚拟 IP 上应答的是同一个数据库
      on: [controller1]
      run: |
        ask() { timeout 10 mariadb --connect-timeout=3 -h {{vip}} -u openstack -p'{{dbPassword}}' -NBe 'select @@hostname' 2>&1; }
        for name in controller1 controller2 controller3; do
          curl -sf --max-time 3 -o /dev/null "http://$name:9200/" || { echo "the database of $name is not well"; exit 1; }
        done
        first=$(ask) && sleep 8 && ask && [ "$(ask)" = "$first" ]
      within: 60s
      keep: writer
    - says:
        en: The active database is desynchronised from the cluster
        zh-CN: 让主用数据库与集群脱离同步
      on: { kept: writer }
      run: mariadb -e 'set global wsrep_desync = on'
      undo: |
        mariadb -e 'set global wsrep_desync = off' || exit 1
        state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'" | cut -f 2)
        echo "the database is $state"; [ "$state" = Synced ]
    - says:
        en: New connections go to a database that is Synced, within 15 s
        zh-CN: 15 秒内，新的连接被送往已同步的数据库
      on: { others: writer }
      run: |
        now=$(timeout 5 mariadb --connect-timeout=2 -h {{vip}} -u openstack -p'{{dbPassword}}' -NBe 'select @@hostname' 2>&1) ||
          { echo "$now"; exit 1; }
        echo "$now answers"; [ "$now" != "$writer" ]
      within: 15s

- id: database-fails-over
  task: lose-database
  title:
    en: When the active database stops, another one takes over
    zh-CN: 主用数据库停止后，由另一个继续服务
  why:
    en: >-
      After several failed checks, HAProxy marks the server as down and sends all clients to the first backup. Your
      values of `inter` and `fall` decide how long that takes. It should take seconds, not a minute.
    zh-CN: HAProxy 在几次检查失败之后放弃一台服务器，把所有人送往第一台备用。这要多久，由你选择的 `inter` 和 `fall` 决定：应当是几秒，而不是一分钟。
  tier: experiment
  disturbs: [galera]
  # The writer is usually the node that founded the cluster, which is the most likely one not to start again.
  runsAfter: [galera.killed-node, galera.minority-stops]
  needs: [avoids-unsynced]
  points: 2
  experiment:
    - says:
        en: The same database answers at the VIP for a while
        zh-CN: 一段时间内，虚拟 IP 上应答的是同一个数据库
      on: [controller1]
      run: |
        ask() { timeout 10 mariadb --connect-timeout=3 -h {{vip}} -u openstack -p'{{dbPassword}}' -NBe 'select @@hostname' 2>&1; }
        for name in controller1 controller2 controller3; do
          curl -sf --max-time 3 -o /dev/null "http://$name:9200/" || { echo "the database of $name is not well"; exit 1; }
        done
        first=$(ask) && sleep 8 && ask && [ "$(ask)" = "$first" ]
      within: 60s
      keep: writer
    - says:
        en: The active database is stopped
        zh-CN: 主用数据库被停止
      on: { kept: writer }
      run: systemctl stop mariadb
      undo: |
        systemctl start mariadb
        state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'" | cut -f 2)
        echo "the database is $state"; [ "$state" = Synced ]
    - says:
        en: Another database accepts a write at the VIP within 15 s
        zh-CN: 15 秒内，虚拟 IP 上由另一个数据库接受写入
      on: { others: writer }
      run: |
        now=$(timeout 5 mariadb --connect-timeout=2 -h {{vip}} -u openstack -p'{{dbPassword}}' openstack -NBe "
          create table if not exists quorate_experiment (name varchar(20) primary key) engine=InnoDB;
          replace into quorate_experiment values ('$(hostname)'); select @@hostname" 2>&1) ||
          { echo "$now"; exit 1; }
        echo "$now has taken it"; [ "$now" != "$writer" ]
      within: 15s
      undo: |
        mariadb -e 'drop table if exists openstack.quorate_experiment'

- id: vip-moves
  task: lose-one
  title:
    en: The VIP leaves a holder that is cut off, two holders never answer at once, and each HAProxy survives a reboot
    zh-CN: 持有者被切断后虚拟 IP 会漂移，从不在两个节点上同时应答；每个 HAProxy 重启节点之后都能恢复
  why:
    en: >-
      This is the purpose of the whole lab. Within half a minute, another controller has to hold the VIP, and a
      database has to answer there. Two controllers must never answer at the VIP at the same time. Then each
      controller reboots once, because some mistakes show only at a boot.
    zh-CN: 这就是做这一切的目的：半分钟之内，地址由别的节点接管，那里有数据库应答；而且任何时刻都没有两个控制节点同时以虚拟 IP 的身份应答。随后每个控制节点都会重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [database-fails-over]
  points: 3
  experiment:
    - says:
        en: One controller holds the VIP
        zh-CN: 一个控制节点持有虚拟 IP
      run: ip -4 -oneline address show | grep -q 'inet {{vip}}/' && hostname || true
      keep: holder
    - says:
        en: Each controller records when it answers at the VIP
        zh-CN: 每个控制节点记录自己何时以虚拟 IP 的身份应答
      internal: true
      run: |
        systemd-run --quiet --collect --unit=quorate-vip bash -c '
          : > /var/tmp/quorate-vip
          while [ $SECONDS -lt 240 ]; do
            if ip -4 -oneline address show | grep -q "inet {{vip}}/" &&
              timeout 1 mariadb --connect-timeout=1 -h {{vip}} -u openstack -p"{{dbPassword}}" -NBe "select 1" >/dev/null 2>&1
            then echo "${EPOCHREALTIME/[.,]/}" >> /var/tmp/quorate-vip; sync /var/tmp/quorate-vip; fi
            sleep 0.2
          done'
      undo: |
        systemctl stop quorate-vip 2>/dev/null; rm -f /var/tmp/quorate-vip; true
    - says:
        en: The holder answers, and records that
        zh-CN: 持有者在应答，并且有记录
      on: { kept: holder }
      run: '[ -s /var/tmp/quorate-vip ]'
      within: 10s
    - says:
        en: The holder is cut off from the other controllers, on both networks
        zh-CN: 在两个网络上都把持有者与其他控制节点切断
      on: { kept: holder }
      run: |
        nft -f - <<'RULES'
        table inet quorate {
          chain input {
            type filter hook input priority -300
            iif lo accept
            ip saddr {{labHost}} accept
            ip saddr { {{prefix}}.0.0/24, {{prefix}}.1.0/24 } drop
          }
          chain output {
            type filter hook output priority -300
            oif lo accept
            ip daddr {{labHost}} accept
            ip daddr { {{prefix}}.0.0/24, {{prefix}}.1.0/24 } drop
          }
        }
        table arp quorate {
          chain input { type filter hook input priority 0; arp saddr ip != {{labHost}} drop; }
          chain output { type filter hook output priority 0; arp daddr ip != {{labHost}} drop; }
        }
        RULES
      undo: |
        nft delete table inet quorate 2>/dev/null; nft delete table arp quorate 2>/dev/null
        state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'" 2>&1 | cut -f 2)
        echo "the database is $state"; [ "$state" = Synced ] || exit 1
        echo 'haproxy does not listen at the VIP'; ss -Hltn 'src {{vip}} and sport = :3306' | grep -q .
    - says:
        en: Within 30 s, the VIP is on another controller and a database accepts a write there
        zh-CN: 30 秒内，虚拟 IP 在另一个控制节点上恢复，那里的数据库又接受写入
      on: { others: holder }
      run: |
        timeout 5 mariadb --connect-timeout=2 -h {{vip}} -u openstack -p'{{dbPassword}}' openstack -NBe "
          create table if not exists quorate_experiment (name varchar(20) primary key) engine=InnoDB;
          replace into quorate_experiment values ('$(hostname)'); select @@hostname" 2>&1
      within: 30s
      undo: |
        mariadb -e 'drop table if exists openstack.quorate_experiment'
    - says:
        en: The controller that was cut off comes back
        zh-CN: 被切断的控制节点回来了
      on: { kept: holder }
      run: |
        nft delete table inet quorate 2>/dev/null; nft delete table arp quorate 2>/dev/null
        [ -e /var/tmp/quorate-vip ]
      within: 90s
    - says:
        en: Two controllers never answered at the VIP at the same time
        zh-CN: 任何时刻都没有两个控制节点同时以虚拟 IP 的身份应答
      final: at the same time
      on: { kept: holder }
      run: |
        notes=$(mktemp -d); trap 'rm -r "$notes"' EXIT
        for name in controller1 controller2 controller3; do
          timeout 20 ssh -n -o BatchMode=yes -o ConnectTimeout=5 "$name" cat /var/tmp/quorate-vip > "$notes/$name" &
        done
        for job in $(jobs -p); do wait "$job" || { echo 'not every controller can be asked for its notes'; exit 3; }; done
        for name in controller1 controller2 controller3; do sed "s/\$/ $name/" "$notes/$name"; done | sort -n | awk '
          $2 != last && ($2 in seen) && $1 - seen[$2] < 2000000 { print last " and " $2 " at the same time"; bad = 1; exit }
          { seen[$2] = $1; last = $2 }
          END { if (bad) exit 1; if (!NR) { print "nobody has answered at all"; exit 1 } }'
      within: 60s
  promises: [balancers, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 7 }]
