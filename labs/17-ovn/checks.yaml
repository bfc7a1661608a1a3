# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: running
  task: install
  title:
    en: Both databases and ovn-northd are running
    zh-CN: 两个数据库和 ovn-northd 都在运行
  why:
    en: The unit ovn-central only starts these three. It stays active when one of them stops.
    zh-CN: ovn-central 这个单元只负责启动这三个服务。其中某个停止后，它仍然显示为活动状态。
  tier: foundation
  expect:
    unit(ovn-ovsdb-server-nb).active: true
    unit(ovn-ovsdb-server-sb).active: true
    unit(ovn-northd).active: true
  notBegun: { package(ovn-central).installed: false }
  within: 10s
  points: 1

- id: starts-at-boot
  task: install
  title:
    en: OVN starts at boot
    zh-CN: OVN 开机自启
  why:
    en: A Raft cluster comes back by itself after a power cut, but only if its servers start.
    zh-CN: Raft 集群在断电后能自行恢复，前提是它的服务器会启动。
  tier: foundation
  needs: [running]
  expect: { unit(ovn-central).enabled: true }
  points: 1

- id: clustered
  task: cluster
  title:
    en: Both databases are members of a cluster
    zh-CN: 两个数据库都是集群成员
  why:
    en: The northbound and the southbound database are two separate clusters. Each has its own members and its own leader.
    zh-CN: 北向数据库和南向数据库是两个独立的集群，各有自己的成员和 leader。
  tier: cluster
  needs: [running]
  finds:
    en: the state of each database
    zh-CN: 每个数据库的状态
  run: { file: scripts/states.sh }
  expect: { run.lines: ['OVN_Northbound: cluster member', 'OVN_Southbound: cluster member'] }
  notBegun: { run.lines: ['OVN_Northbound: standalone', 'OVN_Southbound: standalone'] }
  within: 20s
  points: 2

- id: one-cluster
  task: cluster
  title:
    en: All three controllers are in the same two clusters
    zh-CN: 三个控制节点属于相同的两个集群
  why:
    en: A server that has created a cluster of its own also reports "cluster member", and accepts writes.
    zh-CN: 自己另建了集群的服务器同样会报告“cluster member”，也会接受写入。
  tier: cluster
  needs: [clustered]
  on: cluster
  finds:
    en: the cluster ids
    zh-CN: 集群 ID
  run: |
    for pair in nb:OVN_Northbound sb:OVN_Southbound; do
      echo "${pair#*:}: $(ovn-appctl -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/cid "${pair#*:}" | cut -c 1-8)"
    done
  expect: { run.lines: { same: true } }
  points: 2
  earlier:
    - run: |
        for pair in nb:OVN_Northbound sb:OVN_Southbound; do
          echo "${pair#*:}: $(ovn-appctl -T 2 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/cid "${pair#*:}" | cut -c 1-8)"
        done
      expect: { run.lines: { same: true } }

- id: three-servers
  task: cluster
  title:
    en: Each cluster counts exactly three servers
    zh-CN: 每个集群恰好有三个服务器
  why:
    en: Raft also counts a server that no longer exists. With one of those, the majority is three of four.
    zh-CN: 已经不存在的服务器，Raft 也会计算在内。多出这样一个，多数就成了四个中的三个。
  tier: cluster
  needs: [one-cluster]
  finds:
    en: the number of servers
    zh-CN: 服务器的数量
  run: { file: scripts/servers.sh }
  expect: { run.lines: ['OVN_Northbound: 3', 'OVN_Southbound: 3'] }
  within: 10s
  points: 2

- id: cluster-network
  task: cluster
  title:
    en: Raft uses the cluster network, on the ports 6643 and 6644
    zh-CN: Raft 使用集群网络的 6643 和 6644 端口
  why:
    en: Heartbeats that wait behind the traffic of clients cause needless elections.
    zh-CN: 心跳如果排在客户端流量后面，就会引起不必要的选举。
  tier: service
  needs: [one-cluster]
  finds:
    en: the Raft addresses that are not as this lab asks
    zh-CN: 不符合本实验要求的 Raft 地址
  run: { file: scripts/raft-addresses.sh }
  expect: { run.lines: [] }
  points: 1
  earlier:
    - run: |
        for triple in nb:OVN_Northbound:6643 sb:OVN_Southbound:6644; do
          IFS=: read -r db name port <<< "$triple"
          ovn-appctl -T 2 -t "/run/ovn/ovn${db}_db.ctl" cluster/status "$name" | sed -n 's/^Address: //p' |
            grep -vE "^tcp:({{controller1Cluster}}|{{controller2Cluster}}|{{controller3Cluster}}):$port$"
        done
      expect: { run.lines: [] }

- id: client-ports
  task: cluster
  title:
    en: Clients can connect to the ports 6641 and 6642
    zh-CN: 客户端可以连接 6641 和 6642 端口
  why:
    en: Any server can become the leader, so clients have to reach each of them.
    zh-CN: 任何一个服务器都可能成为 leader，所以客户端必须能连上每一个。
  tier: service
  needs: [one-cluster]
  expect:
    port(6641).listening: true
    port(6642).listening: true
    port(6641).bound: { oneOf: [management, everywhere] }
    port(6642).bound: { oneOf: [management, everywhere] }
  within: 10s
  points: 1

- id: northd-addresses
  task: clients
  title:
    en: ovn-northd knows all three servers of both databases
    zh-CN: ovn-northd 知道两个数据库的全部三个服务器
  why:
    en: ovn-northd works only with the leaders. With one address, it stops working when the leader moves.
    zh-CN: ovn-northd 只与 leader 通信。如果只有一个地址，leader 一换，它就无法工作。
  tier: service
  needs: [client-ports]
  finds:
    en: the addresses in the options of the running ovn-northd
    zh-CN: 正在运行的 ovn-northd 的选项里的地址
  run: { file: scripts/northd-addresses.sh }
  expect: { run.lines: ['nb: three controllers at port 6641', 'sb: three controllers at port 6642'] }
  notBegun: { run.output: { matches: 'nb: unix:\S+\ssb: unix:' } }
  points: 2

- id: one-northd
  task: clients
  title:
    en: Exactly one ovn-northd is active
    zh-CN: 恰好有一个 ovn-northd 处于活动状态
  why:
    en: The active one holds a lock in the southbound database. The others wait for that lock.
    zh-CN: 活动的那个持有南向数据库里的一把锁，其余的在等这把锁。
  tier: cluster
  needs: [northd-addresses]
  on: exactly-one
  finds:
    en: the state of ovn-northd
    zh-CN: ovn-northd 的状态
  run: ovn-appctl -t ovn-northd status
  expect: { run.lines: ['Status: active'] }
  within: 30s
  points: 1
  earlier:
    - run: ovn-appctl -T 2 -t ovn-northd status
      expect: { run.lines: ['Status: active'] }

- id: switch
  task: clients
  title:
    en: The switch {{projectName}} is in both databases, on all three controllers
    zh-CN: 交换机 {{projectName}} 存在于三个控制节点的两个数据库中
  why:
    en: This shows the whole path. Raft has copied the switch, and ovn-northd has translated it.
    zh-CN: 这验证了整条路径：Raft 复制了交换机，ovn-northd 也转换了它。
  tier: cluster
  needs: [one-northd]
  finds:
    en: the databases in which a client does not find the switch
    zh-CN: 客户端在其中找不到该交换机的数据库
  run: { file: scripts/read-switch.sh }
  expect: { run.lines: [] }
  within: 15s
  points: 1
  earlier:
    - run: |
        has() { ovsdb-client -t 2 dump "unix:/run/ovn/ovn$1_db.sock" "${@:2}" | grep -qE '(^|name=){{projectName}}\b' || echo "$2"; }
        has nb OVN_Northbound Logical_Switch name
        has sb OVN_Southbound Datapath_Binding external_ids
      expect: { run.lines: [] }

- id: leader-lost
  task: lose-leader
  title:
    en: When the leader hangs, writes go on and none is lost
    zh-CN: leader 卡死时，写入继续进行，且没有丢失
  why:
    en: A write is acknowledged only after two servers have it, so every possible new leader has it.
    zh-CN: 一次写入要有两个服务器保存后才会被确认，所以任何可能当选的新 leader 都有它。
  tier: experiment
  needs: [switch, three-servers]
  points: 3
  experiment:
    - &members
      says:
        en: All servers are members of a cluster that has a leader
        zh-CN: 所有服务器都是有 leader 的集群的成员
      run: { file: scripts/members.sh }
      within: 60s
    - says:
        en: The leader of the northbound database is found
        zh-CN: 找出北向数据库的 leader
      run: |
        ovn-appctl -T 5 -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound | grep -q '^Role: leader' && hostname
        true
      keep: leader
    - says:
        en: A client begins to write
        zh-CN: 一个客户端开始写入
      on: { kept: leader }
      run: { file: scripts/start-writer.sh }
      undo: |
        systemctl stop quorate-ovn-writer 2>/dev/null; rm -f /run/quorate-ovn-*
        ovn-nbctl -t 10 --no-leader-only --if-exists ls-del quorate-test -- --if-exists ls-del quorate-translated
    - says:
        en: All of OVN hangs on that controller
        zh-CN: 该控制节点上的 OVN 全部卡死
      on: { kept: leader }
      run: systemctl kill --signal=STOP ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd && wc -l < /run/quorate-ovn-written
      keep: before
      undo: systemctl kill --signal=CONT ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd || true
    - says:
        en: The other two elect a leader, and acknowledge the client's writes
        zh-CN: 另外两个选出 leader，并确认客户端的写入
      on: { kept: leader }
      run: |
        (($(wc -l < /run/quorate-ovn-written) >= before + 3)) ||
          { echo 'writes are not acknowledged. The other two have to reach each other on the ports 6643 and 6644'; exit 1; }
      within: 60s
    - says:
        en: An ovn-northd on another controller translates changes
        zh-CN: 另一个控制节点上的 ovn-northd 继续转换变更
      on: { kept: leader }
      run: { file: scripts/translates.sh }
      within: 90s
    - says:
        en: The old leader continues
        zh-CN: 原来的 leader 恢复运行
      on: { kept: leader }
      run: systemctl stop quorate-ovn-writer; systemctl kill --signal=CONT ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
    - says:
        en: It catches up, and has every acknowledged write
        zh-CN: 它追上进度，拥有每一次已确认的写入
      on: { kept: leader }
      run: |
        stored=$(ovn-nbctl -t 5 --no-leader-only --db=unix:/run/ovn/ovnnb_db.sock get Logical_Switch quorate-test external_ids) || exit 1
        lost=$(grep -cvxFf <(grep -oE 'n[0-9]+' <<< "$stored") /run/quorate-ovn-written)
        echo "$lost acknowledged writes are missing"; ((lost == 0))
      final: acknowledged writes are missing
      within: 40s

- id: majority-lost
  task: lose-majority
  title:
    en: One server alone refuses writes, and any second one ends the outage
    zh-CN: 只剩一个服务器时拒绝写入，任意第二个回来即可恢复
  why:
    en: A Raft cluster needs a majority of all its servers. It needs no bootstrap, and no particular server.
    zh-CN: Raft 集群需要全部服务器中的多数，但不需要引导，也不依赖某个特定的服务器。
  tier: experiment
  needs: [switch, three-servers]
  points: 2
  experiment:
    - *members
    - says:
        en: OVN stops on controller1 and controller2
        zh-CN: 停止 controller1 和 controller2 上的 OVN
      on: [controller1, controller2]
      run: systemctl stop 'ovn-*'
      undo: &start systemctl reset-failed 'ovn-*'; systemctl start ovn-central ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
    - says:
        en: controller3 reports that it is disconnected, and refuses a write
        zh-CN: controller3 报告已与集群断开，并拒绝写入
      on: [controller3]
      run: |
        ovn-appctl -T 5 -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound | grep '^Status' | tee /dev/stderr | grep -q disconnected &&
          ! ovn-nbctl -t 3 --no-leader-only --db=unix:/run/ovn/ovnnb_db.sock --wait=sb sync
      within: 45s
    - says:
        en: OVN starts on controller2
        zh-CN: 启动 controller2 上的 OVN
      on: [controller2]
      run: *start
    - says:
        en: Writes reach both databases again, without controller1
        zh-CN: 即使没有 controller1，写入也能再次到达两个数据库
      on: [controller3]
      run: |
        ovn-nbctl -t 5 --db=tcp:{{controller2}}:6641,tcp:{{controller3}}:6641 --wait=sb sync ||
          { echo 'the two do not form a majority. They have to reach each other on the ports 6643 and 6644'; exit 1; }
      within: 60s

- id: empty-disk
  task: replace
  title:
    en: With an empty disk, each controller asks to join and creates no new cluster, and it rejoins after a reboot
    zh-CN: 磁盘为空时，每个控制节点都会请求加入，而不是新建集群；重启之后它能重新加入
  why:
    en: >-
      A new cluster has no data, but has a leader. Clients that connect to it see a cloud without networks. Then each
      controller reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      新建的集群没有数据，却有 leader。连上它的客户端看到的是一个没有任何网络的云。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [three-servers, cluster-network]
  points: 3
  experiment:
    - says:
        en: The files of the databases are put aside, and the servers start behind a packet filter
        zh-CN: 把数据库文件移到一旁，在包过滤的隔离下启动服务器
      run: { file: scripts/hide-files.sh }
      undo: { file: scripts/restore-files.sh }
    - says:
        en: Each server waits to join through another controller
        zh-CN: 每个服务器都在等待通过另一个控制节点加入
      run: { file: scripts/asks-to-join.sh }
      within: 15s
    - says:
        en: The files are put back
        zh-CN: 放回文件
      run: { file: scripts/restore-files.sh }
    - *members
  promises: [ovn-members]
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 4 }]

- id: timer
  task: timer
  title:
    en: The election timer of both clusters is {{electionTimer}} ms
    zh-CN: 两个集群的选举定时器都是 {{electionTimer}} 毫秒
  why:
    en: With the default of one second, a leader that is busy for a moment loses its role, and all clients reconnect.
    zh-CN: 使用默认的一秒时，leader 只要忙上片刻就会被取代，所有客户端都得重新连接。
  tier: cluster
  needs: [one-cluster]
  finds:
    en: the election timers, in ms
    zh-CN: 选举定时器（毫秒）
  run: |
    for pair in nb:OVN_Northbound sb:OVN_Southbound; do
      ovn-appctl -T 2 -t "/run/ovn/ovn${pair%:*}_db.ctl" cluster/status "${pair#*:}" | sed -n "s/^Election timer/${pair#*:}/p"
    done
  expect: { run.lines: ['OVN_Northbound: {{electionTimer}}', 'OVN_Southbound: {{electionTimer}}'] }
  notBegun: { run.lines: ['OVN_Northbound: 1000', 'OVN_Southbound: 1000'] }
  within: 10s
  points: 2
