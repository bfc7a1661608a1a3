# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed checks of HAProxy, the VIP and the statistics page.

# The file

- code: haproxy.configuration-invalid
  when: { haproxy.configuration: invalid }
  explains: [haproxy.upServers]
  message:
    en: >-
      HAProxy's configuration file on {{node}} is invalid: {{haproxy.complaint}}. If HAProxy is running, it still uses
      the configuration that it read earlier. Its next start will fail.
    zh-CN: >-
      {{node}} 上 HAProxy 的配置文件无效：{{haproxy.complaint}}。如果 HAProxy 还在运行，用的是先前读到的配置；下一次启动就会失败。
  look: haproxy -c -V -f /etc/haproxy/haproxy.cfg

- code: haproxy.not-reloaded
  when: { haproxy.fileChanged: true, haproxy.configuration: valid, haproxy.active: true, haproxy.listensAtVip: false }
  message:
    en: >-
      HAProxy on {{node}} has not been reloaded since its configuration file was changed, so it still uses the old
      configuration.
    zh-CN: >-
      {{node}} 上的 HAProxy 在配置文件改动之后还没有重新加载，所以用的仍是旧配置。
  look: systemctl status haproxy

- code: haproxy.many-writers
  when: { haproxy.writers: { gte: 2 } }
  message:
    en: >-
      HAProxy on {{node}} spreads clients over {{haproxy.writers}} databases ({{haproxy.preferred}};
      {{haproxy.databaseBalance}}), but this lab asks for one writer, with the word `backup` on the other servers.
      Galera accepts writes on all nodes, but detects only at the commit that two nodes have changed the same row. One
      client then gets «Deadlock found when trying to get lock».
    zh-CN: >-
      {{node}} 上的 HAProxy 把客户端分散到 {{haproxy.writers}} 个数据库（{{haproxy.preferred}}；{{haproxy.databaseBalance}}），而本实验要求只有一个写节点，其他服务器都带 `backup`。Galera 的各个节点都接受写入，但直到提交时才发现有两个节点改了同一行。这时其中一个客户端会得到 `Deadlock found when trying to get lock`。
  look: 'grep -n ''server '' /etc/haproxy/haproxy.cfg'

- code: haproxy.writers-not-loaded
  when: { haproxy.writers: { gte: 2 }, haproxy.activeServers: 1, haproxy.fileChanged: true }
  message:
    en: >-
      HAProxy on {{node}} has not been reloaded since its configuration file was changed. The file has one active
      database, but the running HAProxy still spreads clients over {{haproxy.writers}} databases.
    zh-CN: >-
      {{node}} 上的 HAProxy 在配置文件改动之后还没有重新加载。文件里只有一个主用数据库，但正在运行的 HAProxy 仍把客户端分散到 {{haproxy.writers}} 个数据库。
  look: 'echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,20,21'

- code: haproxy.many-next-writers
  when: { haproxy.writers: 1, haproxy.nextWriters: { gte: 2 } }
  message:
    en: >-
      HAProxy on {{node}} has one writer now. But when that database fails, HAProxy spreads the clients over
      {{haproxy.nextWriters}} backup servers, because of `option allbackups`. Without this option, it uses only the first
      backup server.
    zh-CN: >-
      {{node}} 上的 HAProxy 现在只有一个写节点。但由于设置了 `option allbackups`，这个数据库故障后，HAProxy 会把客户端分散到 {{haproxy.nextWriters}} 台备用服务器上。没有这个选项时，它只使用第一台备用服务器。
  look: grep -n allbackups /etc/haproxy/haproxy.cfg

- code: haproxy.too-few-backups
  fallback: true
  when: { haproxy.writers: 1, haproxy.reserves: { lte: 1 } }
  message:
    en: >-
      HAProxy on {{node}} has only these database servers: {{haproxy.databaseServers}}. It never uses a database that is
      not in this list, even if all others have failed.
    zh-CN: >-
      {{node}} 上的 HAProxy 只知道 {{haproxy.databaseServers}}。不在列表里的控制节点，它的数据库永远不会被用到，不管其他的宕机了多少。
  look: 'grep -n ''server '' /etc/haproxy/haproxy.cfg'

- code: haproxy.writer-differs
  on: cluster
  when: { haproxy.preferred: { distinct: true } }
  message:
    en: >-
      HAProxy on {{node}} prefers the database of {{haproxy.preferred}}, but the other controllers prefer a different
      one. So the writer changes when the VIP moves, while old connections keep writing to the previous database.
    zh-CN: >-
      {{node}} 上的 HAProxy 首选 {{haproxy.preferred}} 的数据库，其他节点首选的是另一个。虚拟 IP 一移动，写节点就跟着换，而旧连接还在原处写入。
  look: 'grep -n ''server '' /etc/haproxy/haproxy.cfg'

- code: haproxy.unchecked
  when: { haproxy.healthCheck: none }
  message:
    en: >-
      In HAProxy on {{node}}, no database server has the word `check`. HAProxy runs no health checks, so it keeps
      sending clients to a database that has failed.
    zh-CN: >-
      {{node}} 上没有一台服务器带 `check`：不管数据库是否正常，HAProxy 都照样把客户端送过去。
  look: 'grep -n -E ''option|server'' /etc/haproxy/haproxy.cfg'

- code: haproxy.some-unchecked
  when: { haproxy.uncheckedServers: { not: [] }, haproxy.healthCheck: { not: none } }
  message:
    en: >-
      In HAProxy on {{node}}, the word `check` is missing for {{haproxy.uncheckedServers}}. HAProxy always treats a
      server without `check` as up, even after it has failed.
    zh-CN: >-
      {{node}} 上的 {{haproxy.uncheckedServers}} 没有 `check`：这台服务器永远被当作正常。
  look: 'grep -n ''server '' /etc/haproxy/haproxy.cfg'

- code: haproxy.tcp-check
  when: { haproxy.healthCheck: tcp }
  message:
    en: >-
      HAProxy on {{node}} checks only whether port {{haproxy.healthCheckPort}} is open. The port stays open on a donor
      and on a node that is cut off from the cluster, so HAProxy marks such a node as UP, and its clients can get «WSREP
      has not yet prepared node». MariaDB also counts each of these checks as a failed connection, and may block
      HAProxy's host.
    zh-CN: >-
      {{node}} 上的 HAProxy 只检查 {{haproxy.healthCheckPort}} 端口是否开着。捐赠者和与集群失联的节点，端口照样开着，所以 HAProxy 会把它标记为 UP，而客户端可能得到 `WSREP has not yet prepared node`。此外，MariaDB 会对这种空连接计数，可能封禁 HAProxy 所在的主机。
  look: 'grep -n -E ''option|check'' /etc/haproxy/haproxy.cfg'

- code: haproxy.mysql-check
  when: { haproxy.healthCheck: mysql }
  message:
    en: >-
      HAProxy on {{node}} checks a database by logging in to it (`option mysql-check`), but this lab asks for the HTTP
      health check. A login also succeeds on a node that is cut off from the cluster, so it does not show the state of
      Galera.
    zh-CN: >-
      {{node}} 上的 HAProxy 用登录的方式检查数据库（`option mysql-check`），而本实验要求使用 HTTP 健康检查。与集群失联的节点也能登录，所以登录说明不了 Galera 的状态。
  look: 'grep -n -E ''option|check'' /etc/haproxy/haproxy.cfg'

- code: haproxy.check-port
  when: { haproxy.healthCheck: http, haproxy.healthCheckPort: { not: 9200 } }
  message:
    en: >-
      HAProxy on {{node}} sends its HTTP checks to port {{haproxy.healthCheckPort}}, but the health check listens on
      port 9200.
    zh-CN: >-
      {{node}} 上的 HAProxy 把 HTTP 检查发往 {{haproxy.healthCheckPort}} 端口，那里没有健康检查；健康检查在 9200 端口上应答。
  look: 'grep -n -E ''option|check'' /etc/haproxy/haproxy.cfg'

# Connections of clients

- code: haproxy.http-mode
  when: { haproxy.databaseMode: http }
  message:
    en: >-
      In HAProxy on {{node}}, the section for the database uses `mode http`. HAProxy waits for an HTTP request while the
      client waits for the database's greeting, until the client gets «400 Bad request». Debian's `defaults` section
      sets `mode http`, so the section for the database needs its own `mode tcp`.
    zh-CN: >-
      {{node}} 上，数据库的 `listen` 段用的是 `mode http`：HAProxy 在等 HTTP 请求，客户端在等数据库的握手包，最后客户端得到的是 `400 Bad request`。Debian 的 `defaults` 里写的是 `mode http`，数据库的这一段要另写 `mode tcp`。
  look: 'grep -n -E ''^[a-z]|mode '' /etc/haproxy/haproxy.cfg'

- code: haproxy.idle-cut
  when: { haproxy.idleTimeout: { lte: 1799 }, haproxy.idleForever: false }
  message:
    en: >-
      HAProxy on {{node}} closes a database connection that has been idle for {{haproxy.idleTimeout}} s; this lab asks
      for at least 30 minutes. Services keep idle connections in a pool and renew them after an hour, so 90 minutes is a
      good value for the database's `timeout client` and `timeout server`. A number without a unit means milliseconds.
    zh-CN: >-
      {{node}} 上的 HAProxy 会切断空闲了 {{haproxy.idleTimeout}} 秒的数据库连接，本实验要求至少 30 分钟。服务把空闲连接留在连接池里，每过一小时才更换，所以数据库的 `timeout client` 和 `timeout server` 适合设为 90 分钟。不带单位的数字是毫秒。
  look: 'grep -n -E ''^[a-z]|timeout '' /etc/haproxy/haproxy.cfg'

- code: haproxy.idle-forever
  when: { haproxy.idleTimeout: 0, haproxy.idleForever: true }
  message:
    en: >-
      HAProxy on {{node}} never closes an idle database connection, because `timeout client` and `timeout server` are 0
      or missing. The connections of clients that have crashed then accumulate until no new client can connect.
    zh-CN: >-
      {{node}} 上的 HAProxy 从不放弃空闲的数据库连接：`timeout client` 和 `timeout server` 是 0，或者没有写。客户端突然宕机后留下的连接会越积越多，直到别的客户端再也连不上。
  look: 'grep -n -E ''^[a-z]|timeout '' /etc/haproxy/haproxy.cfg'

- code: haproxy.connect-timeout
  when: { haproxy.connectTimeout: { lte: 0.0999 } }
  message:
    en: >-
      `timeout connect` on {{node}} is {{haproxy.connectTimeout}} s. If it is 0 or missing, a client waits for minutes
      when the machine of a database is down. If it is only a few milliseconds, HAProxy gives up on a database that is
      only busy.
    zh-CN: >-
      {{node}} 上的 `timeout connect` 是 {{haproxy.connectTimeout}} 秒。如果是 0 或没有写，数据库所在的机器宕机时，客户端要等上几分钟；如果只有几毫秒，数据库稍微一忙，HAProxy 就放弃了。
  look: 'grep -n -E ''^[a-z]|timeout '' /etc/haproxy/haproxy.cfg'

- code: haproxy.few-connections
  when: { haproxy.connectionLimit: { lte: 499 } }
  message:
    en: >-
      HAProxy on {{node}} allows only {{haproxy.connectionLimit}} database connections at a time; this lab asks for at
      least 500. The pools of OpenStack's services need several hundred connections, and any client above the limit has
      to wait. The limit is the smallest `maxconn` among those of `global`, the section and the server.
    zh-CN: >-
      {{node}} 上的 HAProxy 同时只允许 {{haproxy.connectionLimit}} 个数据库连接，本实验要求至少 500 个。OpenStack 各服务的连接池加起来要用几百个连接，超出上限的客户端只能等待。起作用的是最小的那个 `maxconn`：`global` 里的、这一段里的，或服务器那一行的。
  look: 'grep -n -E ''^[a-z]|maxconn'' /etc/haproxy/haproxy.cfg'

- code: haproxy.sessions-stay
  when: { haproxy.cutsWhenDown: false }
  message:
    en: >-
      In HAProxy on {{node}}, a database server lacks `on-marked-down shutdown-sessions`, so its connections stay open
      when it is marked as down. Its clients then wait for a dead machine until TCP notices the failure, or keep writing
      to a node that has left the cluster.
    zh-CN: >-
      {{node}} 上的 HAProxy 里，有数据库服务器没有写 `on-marked-down shutdown-sessions`，所以它被标记为 DOWN 之后，已有的连接仍然保持。客户端要么一直等着宕机的机器，直到 TCP 自己发现，要么继续往已经脱离集群的节点里写。
  look: 'grep -n -E ''default-server|server '' /etc/haproxy/haproxy.cfg'

- code: haproxy.stray-clients
  when: { haproxy.strayClients: { not: [] } }
  message:
    en: >-
      HAProxy on {{node}} sends new clients to the database of {{haproxy.serving}}, but older clients are still
      connected to {{haproxy.strayClients}}, so more than one database gets writes. Either a HAProxy process from before
      the last reload still holds these connections, or they were opened while the preferred database was down.
    zh-CN: >-
      {{node}} 上的 HAProxy 把新的客户端送往 {{haproxy.serving}} 的数据库，但较早的客户端仍连着 {{haproxy.strayClients}} 的数据库：两边都有写入。要么它们还在重新加载之前的旧进程里，要么它们是在首选数据库中断时过去的。
  look: ps -C haproxy -o pid,lstart,args; ss -Htnp dport = :3306 | grep haproxy

# Running and listening

- code: haproxy.suspended
  when: { haproxy.suspended: true }
  explains: [haproxy.active, haproxy.socket, haproxy.backendState, haproxy.downServers, vip.answers]
  message:
    en: >-
      HAProxy on {{node}} was suspended by a signal. The kernel still accepts connections for it, but they get no
      answer. systemd reports HAProxy as active, and Pacemaker relies on systemd, so Pacemaker takes no action.
    zh-CN: >-
      {{node}} 上的 HAProxy 被信号暂停了。内核仍替它接受连接，却没有人应答。systemd 认为它是 active；Pacemaker 问的是 systemd，所以什么也不做。
  look: ps -o pid,stat,args -C haproxy

- code: haproxy.port-taken
  when: { haproxy.active: false, haproxy.portHolder: { matches: . } }
  message:
    en: >-
      HAProxy on {{node}} cannot bind port 3306 of the VIP («Address already in use»), because {{haproxy.portHolder}}
      listens on that port on every address. A database behind HAProxy has to listen only on its own address.
    zh-CN: >-
      {{node}} 上的 HAProxy 无法绑定虚拟 IP 的 3306 端口（`Address already in use`），因为 {{haproxy.portHolder}} 在所有地址上监听这个端口。HAProxy 后面的数据库只应监听自己的地址。
  look: 'ss -Hltnp ''sport = :3306'''

- code: haproxy.cannot-bind-vip
  when: { haproxy.active: false, haproxy.takesVip: true, haproxy.bindsWithoutVip: false, haproxy.nonlocalBind: false }
  message:
    en: >-
      HAProxy on {{node}} cannot start, because it has to bind the VIP, which this controller does not hold. The kernel
      refuses to bind an address that the machine does not have («Cannot assign requested address»). `haproxy -c` does
      not detect this problem.
    zh-CN: >-
      {{node}} 上的 HAProxy 无法启动：文件里绑定的是虚拟 IP，虚拟 IP 不在这个节点上，而内核不允许绑定不属于本机的地址（“Cannot assign requested address”）。`haproxy -c` 看不出这个问题。
  look: sysctl net.ipv4.ip_nonlocal_bind; journalctl -u haproxy -n 10 --no-pager

- code: haproxy.nonlocal-not-loaded
  when: { haproxy.bindsWithoutVip: false, haproxy.nonlocalBind: false, haproxy.nonlocalBindAtBoot: true }
  message:
    en: >-
      A file in /etc/sysctl.d on {{node}} sets ip_nonlocal_bind, but the setting is not in effect yet. These files are
      read only at boot, or when you load them with `sysctl`.
    zh-CN: >-
      {{node}} 的 /etc/sysctl.d 下有文件设置了 ip_nonlocal_bind，但这个设置还没有生效。这些文件只在开机时，或者用 `sysctl` 加载时才会读取。
  look: sysctl net.ipv4.ip_nonlocal_bind

- code: haproxy.nonlocal-until-boot
  when: { haproxy.bindsWithoutVip: false, haproxy.nonlocalBind: true, haproxy.nonlocalBindAtBoot: false }
  message:
    en: >-
      ip_nonlocal_bind is 1 on {{node}} now, but no file sets it at boot. The files that are read at boot are
      /etc/sysctl.d/*.conf; Debian 13 no longer reads /etc/sysctl.conf. After the next boot, the value will be 0 again,
      and HAProxy will not start on a controller without the VIP.
    zh-CN: >-
      {{node}} 上的 ip_nonlocal_bind 现在是 1，但启动时读取的文件都没有设置它。启动时读取的是 /etc/sysctl.d/*.conf；Debian 13 不再读取 /etc/sysctl.conf。下次启动后这个值又会变回 0，没有虚拟 IP 的节点就启动不了 HAProxy。
  look: grep -rs nonlocal /etc/sysctl.d /etc/sysctl.conf

- code: haproxy.nonlocal-off
  when: { haproxy.bindsWithoutVip: false, haproxy.nonlocalBind: false, haproxy.nonlocalBindAtBoot: false }
  message:
    en: >-
      On {{node}}, ip_nonlocal_bind is 0, so a process cannot bind an address that the machine does not have. HAProxy
      can start there only while that controller holds the VIP.
    zh-CN: >-
      {{node}} 不允许进程绑定本机没有的地址（ip_nonlocal_bind 为 0）。只有虚拟 IP 在那里时，HAProxy 才能启动。
  look: sysctl net.ipv4.ip_nonlocal_bind

- code: haproxy.vip-colocation-reversed
  when: { haproxy.active: false, vip.colocation: reversed }
  message:
    en: >-
      Pacemaker keeps HAProxy stopped on {{node}}, because the colocation constraint is reversed. It allows the HAProxy
      clone to run only where the VIP is. The constraint should instead place the VIP where HAProxy runs.
    zh-CN: >-
      Pacemaker 让 {{node}} 上的 HAProxy 保持停止，因为有一条约束写反了：是 HAProxy 跟着虚拟 IP 走，而不是虚拟 IP 跟着 HAProxy。于是克隆资源只能在虚拟 IP 所在处运行。
  look: crm configure show type:colocation

- code: haproxy.not-cloned
  when: { haproxy.active: false, haproxy.clusterControlled: true, vip.balancerCloned: false }
  message:
    en: >-
      HAProxy does not run on {{node}}, because its Pacemaker resource is not a clone and so runs on only one
      controller. This lab asks for a running HAProxy on all three. Otherwise, each time the VIP moves, clients have to
      wait for HAProxy to start.
    zh-CN: >-
      {{node}} 上的 HAProxy 没有运行，因为它的 Pacemaker 资源不是克隆，只在一个控制节点上运行。本实验要求三个节点上都运行 HAProxy。否则虚拟 IP 每次漂移，客户端都得等 HAProxy 启动。
  look: crm configure show; crm_mon -1

- code: haproxy.stopped
  when: { haproxy.active: false, haproxy.activeState: inactive }
  rank: -2
  message:
    en: >-
      HAProxy on {{node}} is stopped. It was either never started, or stopped through systemd or Pacemaker.
    zh-CN: >-
      {{node}} 上的 HAProxy 是停止状态：要么没有人启动它，要么有人让 systemd 或 Pacemaker 停掉了它。
  look: systemctl status haproxy; crm_mon -1

- code: haproxy.not-at-vip
  when: { haproxy.active: true, haproxy.listensAtVip: false, haproxy.fileChanged: false }
  message:
    en: >-
      HAProxy on {{node}} runs, but does not listen on port 3306 of the VIP. It listens on {{haproxy.listeners}}, and
      the section for the database binds {{haproxy.databaseBinds}}.
    zh-CN: >-
      {{node}} 上的 HAProxy 在运行，但没有监听虚拟 IP 的 3306 端口；它监听的是 {{haproxy.listeners}}，文件里给数据库绑定的是 {{haproxy.databaseBinds}}。
  look: ss -Hltnp | grep haproxy

# State of the running HAProxy

- code: haproxy.socket-not-configured
  when: { haproxy.socket: not-configured }
  message:
    en: >-
      HAProxy's configuration on {{node}} has no `stats socket`. Without it, the checks cannot query the running HAProxy
      for the state of its servers.
    zh-CN: >-
      {{node}} 上 HAProxy 的配置里没有 `stats socket`。没有它，检查就无法向正在运行的 HAProxy 查询各服务器的状态。
  look: 'grep -n ''stats socket'' /etc/haproxy/haproxy.cfg'

- code: haproxy.in-maintenance
  when: { haproxy.downServers: { not: [] }, haproxy.maintained: { not: [] } }
  explains: [haproxy.writers, haproxy.reserves]
  message:
    en: >-
      In HAProxy on {{node}}, the database of {{haproxy.maintained}} was taken out of service by hand (MAINT or DRAIN).
      Health checks do not change this state. If the server has the word `disabled` in haproxy.cfg, remove that word.
      Otherwise, enable the server through the admin socket or the statistics page.
    zh-CN: >-
      有人在 {{node}} 的 HAProxy 里把 {{haproxy.maintained}} 的数据库摘了下来（MAINT 或 DRAIN），之后没有放回去。健康检查改变不了这个状态。如果 haproxy.cfg 里这台服务器带有 `disabled`，就删掉这个词；否则通过管理套接字或统计页面重新启用它。
  look: 'echo ''show servers state'' | socat - /run/haproxy/admin.sock; echo ''help'' | socat - /run/haproxy/admin.sock | grep ''server '''

- code: haproxy.name-astray
  when: { haproxy.downServers: { not: [] }, haproxy.misled: { not: [] } }
  message:
    en: >-
      When HAProxy on {{node}} started, the name of a server resolved to an address that no controller has:
      {{haproxy.misled}}. Check /etc/hosts there. If a name has both an IPv6 and an IPv4 address, the IPv6 address is
      used first.
    zh-CN: >-
      {{node}} 上的 HAProxy 启动时解析了服务器的名称，得到的却不是任何控制节点的地址：{{haproxy.misled}}。请看那里的 /etc/hosts；一个名称同时有 IPv6 和 IPv4 地址时，先用 IPv6。
  look: getent ahosts controller1; getent ahosts controller2; getent ahosts controller3

- code: haproxy.check-unreachable
  fallback: true
  when: { haproxy.downServers: { not: [] }, haproxy.failedChecks: { includes: L4TOUT } }
  message:
    en: >-
      HAProxy on {{node}} cannot connect to the health check of {{haproxy.downServers}} (L4TOUT). A packet filter drops
      the packets, the address is wrong, or that machine is down.
    zh-CN: >-
      {{node}} 上的 HAProxy 连不上 {{haproxy.downServers}} 的健康检查（L4TOUT）：数据包被防火墙丢弃，地址写错，或那台机器宕机了。
  look: curl -sS -m 3 'http://controller[1-3]:9200/'; nft list ruleset

- code: haproxy.check-expects-other
  fallback: true
  on: each
  when: { haproxy.downServers: { not: [] }, haproxy.failedChecks: { includes: L7STS }, clustercheck.status: 200 }
  message:
    en: >-
      HAProxy reports a wrong status (L7STS), although all three health checks answer 200. Either `http-check expect`
      requires a different status, or HAProxy sends its request to a different port or path.
    zh-CN: >-
      三个健康检查都返回 200，HAProxy 却仍然认为状态码不对（L7STS）。要么 `http-check expect` 期望的是别的状态码，要么 HAProxy 把请求发到了别的端口或路径。
  look: grep -E 'httpchk|http-check| port ' /etc/haproxy/haproxy.cfg

- code: haproxy.check-says-no
  fallback: true
  when: { haproxy.downServers: { not: [] }, haproxy.failedChecks: { includes: L7STS } }
  message:
    en: >-
      HAProxy on {{node}} marks {{haproxy.downServers}} as down, because the health check there answers with an
      unexpected status (L7STS). The status 503 means that the database is not Synced, or that the health check cannot
      query it.
    zh-CN: >-
      {{node}} 上的 HAProxy 认为 {{haproxy.downServers}} 已宕机，因为那里的健康检查返回了不符合预期的状态码（L7STS）。503 表示数据库未同步，或健康检查无法查询数据库。
  look: curl -sS -m 3 'http://controller[1-3]:9200/'

- code: haproxy.servers-down
  fallback: true
  when: { haproxy.downServers: { not: [] }, haproxy.maintained: [] }
  message:
    en: >-
      HAProxy on {{node}} marks {{haproxy.downServers}} as down. The results of its health checks are:
      {{haproxy.serverStates}}.
    zh-CN: >-
      {{node}} 上的 HAProxy 认为 {{haproxy.downServers}} 已宕机。检查结果：{{haproxy.serverStates}}。
  look: 'echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,37,38'

# Start, and place of the VIP

- code: haproxy.started-twice
  when: { haproxy.startedBy: both }
  message:
    en: >-
      On {{node}}, HAProxy is managed by Pacemaker and is also enabled in systemd. So it starts at boot before the
      cluster has decided where it should run, even on a controller without quorum.
    zh-CN: >-
      {{node}} 上的 HAProxy 既由 Pacemaker 运行，又在 systemd 里设了开机自启。于是在集群做出任何决定之前它就会运行，即使这个节点未达到法定票数。
  look: systemctl is-enabled haproxy

- code: haproxy.no-resource
  when: { vip.followsHaproxy: false, vip.owners: [pacemaker], haproxy.clusterControlled: false }
  message:
    en: >-
      Pacemaker manages the VIP, but HAProxy is not one of its resources. So Pacemaker cannot keep the VIP on a
      controller where HAProxy runs.
    zh-CN: >-
      Pacemaker 管理着虚拟 IP，但 HAProxy 不是它的资源。所以 Pacemaker 无法保证虚拟 IP 所在的节点上有 HAProxy 在运行。
  look: crm configure show

- code: haproxy.vip-not-colocated
  when: { vip.followsHaproxy: false, vip.owners: [pacemaker], vip.colocation: none, haproxy.clusterControlled: true }
  message:
    en: >-
      Pacemaker manages HAProxy and the VIP, but no colocation constraint keeps them together. If HAProxy fails on the
      holder of the VIP, the VIP stays there, and every client is refused.
    zh-CN: >-
      Pacemaker 同时管理 HAProxy 和虚拟 IP，但没有同处约束把它们绑在一起。如果持有虚拟 IP 的节点上 HAProxy 失败了，虚拟 IP 仍会留在那里，所有客户端都会被拒绝。
  look: crm configure show type:colocation

- code: haproxy.vip-colocation-advisory
  when: { vip.followsHaproxy: false, vip.colocation: advisory }
  message:
    en: >-
      The colocation constraint between the VIP and HAProxy has a finite score, so it is only a preference. If another
      score, such as stickiness, is higher, the VIP stays on a controller without HAProxy.
    zh-CN: >-
      虚拟 IP 与 HAProxy 之间的同处约束，分数不是无穷大，所以只是一种偏好。别的分数（例如粘性）更高时，虚拟 IP 就会留在没有 HAProxy 的节点上。
  look: crm configure show type:colocation

- code: haproxy.vip-on-two
  unspecific: true
  on: cluster
  when: { vip.holds: true, vip.network: { same: true } }
  message:
    en: >-
      More than one controller holds the VIP, including {{node}}. This is a split brain: each client reaches whichever
      controller is in its neighbour (ARP) table. It can happen if fencing is off, if two programs manage the address,
      or if somebody ran `ip address add` by hand.
    zh-CN: >-
      不止一个控制节点持有虚拟 IP，{{node}} 是其中之一。客户端连到哪一个，全看邻居表里碰巧记着谁：这就是脑裂。没有隔离、有两个程序同时管理这个地址，或有人手工执行了 `ip address add`，都会这样。
  look: ip -4 -brief address
  rank: -1

- code: haproxy.vip-on-none
  fallback: true
  on: each
  when: { vip.holds: false }
  message:
    en: >-
      No controller holds the VIP, although it is configured. The resource is stopped, is not allowed to run on any
      controller, or has failed on all of them.
    zh-CN: >-
      虚拟 IP 已经配置，却没有任何控制节点持有它。资源可能被停止了、不允许在任何节点上运行，或在所有节点上都失败了。
  look: crm_mon -1 -r

# Answers to clients at the VIP

- code: haproxy.vip-closed
  fallback: true
  when: { vip.answers: false, vip.answer: closed, haproxy.failedChecks: { not: [] } }
  message:
    en: >-
      A connection from {{node}} to the VIP is accepted and then closed without any data. HAProxy is running, but none
      of its databases is up. An open port does not prove that the service works.
    zh-CN: >-
      从 {{node}} 连接虚拟 IP，连接建立后没有任何数据就被关闭：HAProxy 在，但后面没有可用的数据库。端口开着不等于有服务。
  look: 'echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,37,38'

# The statistics page

- code: haproxy.statistics-open
  when: { haproxy.statisticsProtected: false, haproxy.statisticsPort: { gte: 1 } }
  message:
    en: >-
      A statistics page on {{node}} requires no password, so anybody who reaches it can read the state of all servers.
      `stats` lines in `defaults` give every HTTP section such a page.
    zh-CN: >-
      {{node}} 上有一个统计页面不要求密码，任何能访问它的人都能看到所有服务器的状态。写在 `defaults` 里的 `stats` 行会让每个 HTTP 配置段都带上这样的页面。
  look: 'grep -n -A 8 ''stats'' /etc/haproxy/haproxy.cfg'

- code: haproxy.statistics-exposed
  when: { haproxy.statisticsBound: { oneOf: [everywhere, elsewhere] } }
  message:
    en: >-
      The statistics page on {{node}} listens on an address other than the management address; this lab asks for the
      management address only. At the VIP, the page would show a different controller's numbers each time the VIP moves.
      If the page listens on all addresses, it is open to every network.
    zh-CN: >-
      {{node}} 上的统计页面监听了管理地址以外的地址，而本实验要求只监听管理地址。放在虚拟 IP 上，每次漂移后看到的是另一个节点的数字；放在所有地址上，就对每个网络开放了。
  look: ss -Hltnp | grep haproxy

- code: haproxy.no-statistics
  unspecific: true
  when: { haproxy.statisticsBound: nothing, haproxy.active: true }
  message:
    en: >-
      HAProxy on {{node}} serves no statistics page. Either no section has `stats enable`, or HAProxy has not been
      reloaded since you added it.
    zh-CN: >-
      {{node}} 上的 HAProxy 没有提供统计页面：没有哪一段写了 `stats enable`，或写了之后没有重新加载。
  look: 'grep -n ''stats'' /etc/haproxy/haproxy.cfg'

# The API

- code: haproxy.api-not-running
  unspecific: true
  when: { api.listening: false, api.answer: refused }
  explains: [api.status, api.vipStatus, haproxy.apiUpServers]
  message:
    en: >-
      No API listens on port 8774 of {{node}}. Its unit {{api.unit}} exists, and its state is {{api.activeState}}.
    zh-CN: >-
      {{node}} 的 8774 端口上没有 API 监听；它的单元 {{api.unit}} 存在，状态是 {{api.activeState}}。
  look: systemctl status lab-api

- code: haproxy.api-loopback
  when: { api.bound: loopback }
  message:
    en: >-
      The API on {{node}} listens only on the loopback address, so HAProxy on the other controllers cannot connect to
      it. Check whether the controller's own name resolves to 127.0.1.1.
    zh-CN: >-
      {{node}} 上的 API 只监听回环地址，其他控制节点上的 HAProxy 会被拒绝。是不是本机的名称解析成了 127.0.1.1？
  look: 'getent ahostsv4 $(hostname); ss -Hltnp ''sport = :8774'''

- code: haproxy.api-not-on-all
  when:
    haproxy.apiProxy: { matches: '.' }
    haproxy.apiControllers: { not: [controller1, controller2, controller3] }
    haproxy.deadEnds: []
  message:
    en: >-
      HAProxy on {{node}} does not send requests to all three API servers (in use: {{haproxy.apiControllers}}). A server
      gets no requests if it is not listed, or has `backup`, `disabled` or `weight 0`. This lab asks for all three to
      be active, which is possible because the API is stateless.
    zh-CN: >-
      {{node}} 上的 HAProxy 没有把请求送往全部三个 API（正在使用：{{haproxy.apiControllers}}）。没有列出的服务器，以及带 `backup`、`disabled` 或 `weight 0` 的服务器，都收不到请求。API 是无状态的，可以同时工作，本实验要求三台都是主用。
  look: 'grep -n -A 12 ''8774'' /etc/haproxy/haproxy.cfg'

- code: haproxy.api-astray
  when: { haproxy.apiStrangers: { not: [] } }
  message:
    en: >-
      In HAProxy on {{node}}, the server {{haproxy.apiStrangers}} does not point to the API of a controller on port
      8774.
    zh-CN: >-
      {{node}} 上的服务器 {{haproxy.apiStrangers}} 不指向任何控制节点 8774 端口上的 API。
  look: 'grep -n -A 12 ''8774'' /etc/haproxy/haproxy.cfg'
  rank: 1

- code: haproxy.api-unchecked
  when: { haproxy.apiUncheckedServers: { not: [] } }
  message:
    en: >-
      In HAProxy on {{node}}, the word `check` is missing for these API servers: {{haproxy.apiUncheckedServers}}.
      HAProxy does not notice when such a server fails, and keeps sending requests to it.
    zh-CN: >-
      {{node}} 上，API 的服务器 {{haproxy.apiUncheckedServers}} 没有 `check`：其中一台宕机，HAProxy 也不会知道，还会继续把请求分给它。
  look: 'grep -n -A 12 ''8774'' /etc/haproxy/haproxy.cfg'

- code: haproxy.api-open-port
  when: { haproxy.apiHealthCheck: tcp }
  message:
    en: >-
      HAProxy on {{node}} checks only whether the port of an API server is open, but this lab asks for an HTTP check
      (`option httpchk`). The port is open even if the API answers every request with an error.
    zh-CN: >-
      {{node}} 上的 HAProxy 只检查 API 的端口是否开着，而本实验要求使用 HTTP 检查（`option httpchk`）。即使 API 对每个请求都报错，端口也照样开着。
  look: 'grep -n -A 12 ''8774'' /etc/haproxy/haproxy.cfg'

- code: haproxy.api-down
  fallback: true
  when: { haproxy.apiDownServers: { not: [] } }
  message:
    en: >-
      HAProxy on {{node}} marks the API of {{haproxy.apiDownServers}} as down ({{haproxy.apiServerStates}}). `L4CON`
      means that the connection was refused, `L4TOUT` that there was no answer, and `L7STS` that the status was wrong.
      The status 404 means that the API does not know the path in `option httpchk`; 405 or 501 means that it does not
      support the method.
    zh-CN: >-
      {{node}} 上的 HAProxy 认为 {{haproxy.apiDownServers}} 的 API 宕机了（{{haproxy.apiServerStates}}）。被拒绝是 `L4CON`，毫无应答是 `L4TOUT`，状态码不对是 `L7STS`：404 表示 API 不认识 `option httpchk` 的路径，405 或 501 表示不支持它的方法。
  look: 'curl -i --max-time 2 http://$(hostname):8774/healthcheck; nft list ruleset'

- code: haproxy.api-not-loaded
  when:
    haproxy.apiUpServers: []
    haproxy.apiDownServers: []
    haproxy.apiProxy: { matches: '.' }
  message:
    en: >-
      HAProxy on {{node}} has not been reloaded since the section {{haproxy.apiProxy}} was added to its configuration
      file. Whenever this controller holds the VIP, requests to the API will fail.
    zh-CN: >-
      {{node}} 上的配置文件里加了 `listen` 段 {{haproxy.apiProxy}}，但此后 HAProxy 还没有重新加载。只要虚拟 IP 在这个节点上，发往 API 的请求就会失败。
  look: 'echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18'

- code: haproxy.api-not-at-vip
  unspecific: true
  when: { haproxy.apiDownServers: [], api.vipAnswer: { oneOf: [refused, unreachable, silent, not-http] } }
  explains: [api.vipStatus]
  message:
    en: >-
      Requests from {{node}} to port 8774 of the VIP get no HTTP response, although all API servers are up. HAProxy does
      not listen on that port, uses it for something else, or has not been reloaded.
    zh-CN: >-
      API 都正常，但 {{node}} 从虚拟 IP 的 8774 端口得不到 HTTP 应答：HAProxy 没有在那里监听、监听的是别的，或者没有重新加载。
  look: 'ss -Hltnp ''sport = :8774'''

- code: haproxy.bound-twice
  when: { haproxy.boundTwice: { not: [] } }
  explains: [vip.answers, api.vipStatus]
  message:
    en: >-
      In HAProxy on {{node}}, two sections listen on the same address and port: {{haproxy.boundTwice}}. HAProxy accepts
      this without a warning, and the kernel divides the clients between the two sections.
    zh-CN: >-
      {{node}} 上的 HAProxy 里有两个配置段监听同一个地址和端口：{{haproxy.boundTwice}}。HAProxy 不会对此发出警告，内核会把客户端分给这两个配置段。
  look: grep -n -E '^[a-z]|bind ' /etc/haproxy/haproxy.cfg

- code: haproxy.time-without-unit
  when: { haproxy.tinyTimes: { not: [] } }
  explains:
    - haproxy.idleTimeout
    - haproxy.connectTimeout
    - haproxy.downServers
    - haproxy.apiUpServers
    - vip.answers
    - api.vipStatus
  message:
    en: >-
      HAProxy's configuration on {{node}} has a very short time-out or interval: «{{haproxy.tinyTimes}}». HAProxy reads
      a number without a unit as milliseconds, and no server answers that fast every time.
    zh-CN: >-
      {{node}} 上 HAProxy 的配置里有一个极短的时间：“{{haproxy.tinyTimes}}”。HAProxy 把不带单位的数字当作毫秒，没有哪台服务器每次都能这么快应答。
  look: grep -n -E 'timeout|inter ' /etc/haproxy/haproxy.cfg

- code: haproxy.flapping
  fallback: true
  when: { haproxy.flapping: { not: [] } }
  message:
    en: >-
      HAProxy on {{node}} keeps marking servers as DOWN and then UP again (servers, and how often since the last reload:
      {{haproxy.flapping}}). Their health checks fail from time to time, and after each failure HAProxy moves their
      clients to another server.
    zh-CN: >-
      {{node}} 上的 HAProxy 反复把服务器标记为 DOWN 又恢复为 UP：自上次重新加载以来的次数为 {{haproxy.flapping}}。它们的健康检查时好时坏，每次都会迫使客户端切换。
  look: journalctl -u haproxy -n 20 --no-pager
