# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: running
  task: install
  title:
    en: corosync and Pacemaker are running
    zh-CN: corosync 和 Pacemaker 正在运行
  why:
    en: >-
      corosync only determines the membership; it does not move resources. A controller without Pacemaker has a vote,
      but cannot take over any resource.
    zh-CN: corosync 只确定成员关系，不移动资源。没有 Pacemaker 的控制节点有投票权，却不能接管任何资源。
  tier: foundation
  # Debian's cluster of one is stopped at the end of this task, and the next one starts another.
  notBegun: { corosync.onManagement: [], corosync.onCluster: [] }
  expect:
    corosync.active: true
    corosync.suspended: false
    pacemaker.active: true
    pacemaker.suspended: []
  within: 15s
  points: 2

- id: starts-at-boot
  task: install
  title:
    en: Both start at boot
    zh-CN: corosync 和 Pacemaker 开机自启
  why:
    en: >-
      A controller that was fenced boots again. If corosync and Pacemaker do not start there, the cluster continues
      with two nodes, and loses quorum at the next failure.
    zh-CN: >-
      被隔离的控制节点会重新启动。如果 corosync 和 Pacemaker 没有随之启动，集群就只剩两个节点，再坏一个，票数就不足了。
  tier: foundation
  # `pcs cluster destroy` disables both, and the next task enables them.
  notBegun: { corosync.onManagement: [], corosync.onCluster: [] }
  expect:
    corosync.enabled: true
    pacemaker.enabled: true
    start(corosync).errors: []
    start(pacemaker).errors: []
  points: 1
  earlier: [{ expect: { corosync.enabled: true, pacemaker.enabled: true } }]

- id: node-list
  task: membership
  title:
    en: corosync.conf lists all three controllers with both addresses
    zh-CN: corosync.conf 以两个地址列出全部三个控制节点
  why:
    en: >-
      Debian's file describes a cluster of one node on the loopback address. That cluster always has quorum, so it
      looks healthy, but it protects nothing. If each node has only one address, one broken cable removes a healthy
      controller from the cluster.
    zh-CN: >-
      Debian 自带的文件描述的是一个只在回环地址上、只有一个节点的集群。它永远达到法定票数，看上去正常，却起不到任何保护作用。如果每个节点只写一个地址，断一根网线就能让健康的控制节点脱离集群。
  tier: service
  notBegun: { corosync.onManagement: [], corosync.onCluster: [] }
  expect:
    corosync.wellFormed: true
    corosync.configurationErrors: []
    corosync.onManagement: [controller1, controller2, controller3]
    corosync.onCluster: [controller1, controller2, controller3]
    corosync.misplaced: []
  points: 2

- id: same-configuration
  task: membership
  title:
    en: corosync runs with the same configuration everywhere
    zh-CN: 各处的 corosync 使用相同的配置运行
  why:
    en: >-
      The time-outs, the transport and the list of nodes have to be the same on all controllers. Otherwise they
      disagree on when a node counts as dead. corosync reads its file when it starts, so the running process must have
      loaded the current file. The token time-out also decides how long users wait when a controller fails; more than
      half a minute is too long.
    zh-CN: >-
      超时、传输方式、节点列表：每一项都必须在所有节点上相同，否则它们对节点何时算失联会有不同的看法。corosync 只在启动时读取文件，所以只有文件相同还不够。令牌的超时还决定了节点宕机后用户要等多久：超过半分钟就太长了。
  on: cluster
  tier: cluster
  needs: [running, node-list]
  expect:
    corosync.digest: { same: true }
    corosync.clusterName: '{{pacemakerName}}'
    corosync.notLoaded: []
    # 30 s and 650 ms, which corosync adds for the third node. Clouds ask for as much as that.
    corosync.token: { lte: 30650 }
  within: 5s
  points: 2

- id: same-key
  task: membership
  title:
    en: All have the same authkey, and only root can read it
    zh-CN: 所有节点的 authkey 相同，且只有 root 能读
  why:
    en: >-
      corosync signs and encrypts each packet with this key. A controller with a different key discards the packets of
      the others, and they discard its packets. Anybody who can read the key can join the cluster and make it switch
      machines off.
    zh-CN: >-
      每个数据包都用这个密钥签名和加密。密钥不同的节点会丢弃其他节点的数据包，其他节点也会丢弃它的。能读到密钥的人，就能加入集群，并命令它关掉机器。
  on: cluster
  tier: cluster
  notBegun: { corosync.keyPresent: false }
  expect:
    corosync.keyHash: { same: true }
    corosync.keyMode: { oneOf: ['400', '600'] }
    corosync.keyOwner: root
  points: 2

- id: encrypted
  task: membership
  title:
    en: Packets are encrypted and signed
    zh-CN: 数据包经过加密和签名
  why:
    en: >-
      The key protects nothing unless a cipher and a hash use it. Without them, anybody on either network can send
      packets that the cluster accepts as genuine.
    zh-CN: 没有加密算法使用的密钥什么也保护不了。不加密的话，两个网络中任何一个网络上的任何人，都能发出集群会相信的数据包。
  tier: service
  needs: [node-list]
  expect: { corosync.encrypted: true }
  points: 1

- id: votes
  task: membership
  title:
    en: Three votes are expected, and two make a quorum
    zh-CN: 预期票数为三，法定票数为二
  why:
    en: >-
      Without votequorum, corosync counts no votes. When the network splits the cluster, each partition may then act
      as if it were the whole cluster.
    zh-CN: 没有 votequorum 就没有人计票；不计票，集群被切开之后，每一部分都可能把自己当成全部。
  tier: service
  needs: [same-configuration]
  expect:
    corosync.votequorum: true
    corosync.expectedVotes: 3
    corosync.expectsFewerVotes: false
    corosync.quorum: 2
  within: 20s
  points: 2

- id: members
  task: membership
  title:
    en: Each controller sees all three as members, and has quorum
    zh-CN: 每个控制节点都看到三个成员，并达到法定票数
  why:
    en: >-
      Each controller has its own view of the membership. If two controllers see each other and the third sees only
      itself, there are two clusters, even if all three have the same files.
    zh-CN: 成员关系是每个节点各自看到的。两个互相看得见、第三个只看见自己，那就是两个集群，而三个节点上的文件仍然可以完全相同。
  tier: cluster
  needs: [votes, same-key]
  expect:
    corosync.members: [controller1, controller2, controller3]
    corosync.quorate: true
  within: 30s
  points: 2

- id: links
  task: lose-votes
  title:
    en: Both links reach all three controllers
    zh-CN: 两条链路都能连到全部三个控制节点
  why:
    en: >-
      When one link is down, the cluster works as before, and nobody notices. But there is no redundancy left: if the
      other link fails too, the controller is cut off.
    zh-CN: 断了一条链路，集群照常工作，没有人会发觉。但冗余已经没有了：另一条链路再断，这个控制节点就会失联。
  tier: cluster
  needs: [members]
  expect:
    corosync.managementLink: [controller1, controller2, controller3]
    corosync.clusterLink: [controller1, controller2, controller3]
  within: 20s
  points: 2

- id: online
  task: lose-votes
  title:
    en: All three are online and can run resources
    zh-CN: 三个节点都在线，并可以承载资源
  why:
    en: >-
      A controller in standby votes, but runs no resources. In maintenance mode, the cluster does not react to
      failures. Both settings are useful during maintenance work, and dangerous if you forget them afterwards.
    zh-CN: >-
      待机（standby）的节点有投票权，但不运行资源。在维护模式下，集群不对故障作出反应。这两项设置在维护期间有用，事后忘了改回来就很危险。
  tier: cluster
  needs: [members]
  # Some twenty seconds after quorum there is a coordinator.
  underWay: { pacemaker.active: true, pacemaker.hasCoordinator: false }
  expect:
    pacemaker.online: [controller1, controller2, controller3]
    pacemaker.strangers: []
    pacemaker.hasCoordinator: true
    pacemaker.standby: []
    pacemaker.maintenance: []
    pacemaker.maintenanceMode: false
  within: 60s
  points: 2

- id: fence-devices
  task: fencing
  title:
    en: Each controller has a fence device that switches off the right machine
    zh-CN: 每个控制节点都有隔离设备，并且指向正确的机器
  why:
    en: >-
      A device that points to the wrong machine is worse than no device. The cluster switches off a healthy
      controller, is told that fencing succeeded, and starts resources that are still running on the faulty
      controller.
    zh-CN: >-
      指向另一台机器的设备比没有设备更糟：集群关掉了一个健康的节点，得到“成功”的答复，然后去启动那个其实还在运行的节点的资源。
  tier: service
  needs: [online]
  notBegun: { pacemaker.fenceDevices: [], pacemaker.services: [] }
  expect:
    pacemaker.fenceable: [controller1, controller2, controller3]
    pacemaker.fenceMistargeted: []
    pacemaker.fenceUnrestricted: []
    pacemaker.fenceOverrides: []
    agents.missingFenceAgents: []
  within: 10s
  points: 2
  earlier:
    - expect:
        pacemaker.fenceable: [controller1, controller2, controller3]
        pacemaker.fenceMistargeted: []
        pacemaker.fenceUnrestricted: []

- id: fencing-enabled
  task: fencing
  title:
    en: Fencing is switched on
    zh-CN: 已启用隔离
  why:
    en: >-
      Without fencing, the cluster has to assume that a silent controller is dead. If that controller is only cut off
      or hangs, two controllers may write at the same time.
    zh-CN: 没有隔离，集群只能假定失联的节点已经停了。如果它只是断了网或者卡死，就可能有两个节点同时在写。
  tier: service
  needs: [online]
  expect: { pacemaker.fencing: true }
  within: 10s
  points: 1

- id: fence-ready
  task: fencing
  title:
    en: All fence devices work
    zh-CN: 所有隔离设备都可用
  why:
    en: >-
      If a device cannot log in to its BMC, you notice that only when the cluster needs to fence. The failed node then
      stays UNCLEAN, and its resources stay down until a person intervenes.
    zh-CN: 登录不上 BMC 的设备，要到需要隔离时才会被发现。那时故障节点一直是 UNCLEAN，它的资源一直停着，直到有人干预。
  tier: cluster
  needs: [fence-devices, fencing-enabled]
  uses: [bmc]
  finds:
    en: the devices that would fence a failed controller
    zh-CN: 会用来隔离故障节点的设备
  run: { file: scripts/fencing.sh }
  expect:
    pacemaker.fenceReady: [controller1, controller2, controller3]
    pacemaker.fenceFailed: []
    run.exitCode: 0
  within: 60s
  points: 2
  earlier:
    - expect: { pacemaker.fenceReady: [controller1, controller2, controller3], pacemaker.fenceFailed: [] }
    - run: { file: scripts/fencing-earlier.sh }
      expect: { pacemaker.fenceReady: [controller1, controller2, controller3], pacemaker.fenceFailed: [], run.exitCode: 0 }

- id: properties
  task: properties
  title:
    en: The history is limited, and the recheck interval is short enough
    zh-CN: 历史记录有上限，复查间隔足够短
  why:
    en: >-
      Pacemaker saves its decisions and their inputs in files. After an incident, these files are the only evidence.
      By default, it keeps all files with errors, until the disk is full. Any limit prevents that; the numbers in the
      lesson come from the HA guide. Some rules that depend on dates are evaluated only at the recheck interval, so
      this interval should be no longer than its default.
    zh-CN: >-
      Pacemaker 把它做了什么决定、为什么，都保存在文件里：出事之后，这些是唯一的证据。默认值会保留所有出错的记录，直到写满磁盘。任何上限都能避免这一点，讲义里的数来自指南。某些与日期有关的规则要等到复查间隔才生效，所以它不应长于默认值。
  tier: service
  needs: [online]
  notBegun:
    pacemaker.warnSeriesMax: 5000
    pacemaker.inputSeriesMax: 4000
    pacemaker.errorSeriesMax: -1
    pacemaker.recheckInterval: 900
    pacemaker.services: []
  expect:
    pacemaker.warnSeriesMax: { gte: 1 }
    pacemaker.inputSeriesMax: { gte: 1 }
    pacemaker.errorSeriesMax: { gte: 1 }
    pacemaker.recheckInterval: { lte: 900 }
  within: 10s
  points: 1

# It has no points, so that the lab keeps the total with which classes have begun it.
- id: defaults
  task: properties
  title:
    en: Resources stay where they run, and move after repeated failures
    zh-CN: 资源留在原处运行，反复失败后才迁移
  why:
    en: >-
      Each move causes an outage. But without `migration-threshold`, a broken resource is restarted on the same node
      for ever.
    zh-CN: 每次迁移都会造成中断。但如果没有阈值，出故障的资源会一直在同一个节点上重启。
  tier: service
  needs: [online]
  notBegun: { pacemaker.stickiness: 0, pacemaker.services: [] }
  expect: { pacemaker.stickiness: { gte: 1 }, pacemaker.migrationThreshold: { gte: 1 } }
  within: 10s
  points: 0

- id: load-threshold
  task: properties
  title:
    en: The load of the lab host does not slow Pacemaker down
    zh-CN: 实验主机的负载不会拖慢 Pacemaker
  why:
    en: >-
      Pacemaker runs fewer actions in parallel when the load is high. In a container, it sees the load of the whole
      host. For that reason, a failover that normally takes 12 s took 46 s in a test.
    zh-CN: 负载高的时候，Pacemaker 会减少同时进行的动作。在容器里它看到的是整台主机的负载，有一次因此把 12 秒的故障切换拖成了 46 秒。
  tier: service
  needs: [online]
  notBegun: { pacemaker.loadThreshold: 80, pacemaker.services: [] }
  expect: { pacemaker.loadThreshold: { gte: 500 } }
  within: 10s
  points: 1

- id: minority-policy
  task: minority
  title:
    en: A controller without quorum stops its resources
    zh-CN: 票数不足的一方停止自己的资源
  why:
    en: >-
      With `ignore` or `freeze`, a controller that is cut off keeps its address and its services while the others
      start them too. Each of these resources then runs twice.
    zh-CN: 如果是 `ignore` 或 `freeze`，被切断的节点会保留地址和服务，而另一边也会启动它们：什么都有两份。
  tier: service
  needs: [online]
  expect: { pacemaker.noQuorumPolicy: { oneOf: [stop, demote, fence, suicide] } }
  within: 10s
  points: 1

- id: vip
  task: first-resource
  title:
    en: The virtual address is a resource, and it runs
    zh-CN: 虚拟 IP 是一个资源，并且正在运行
  why:
    en: >-
      Users know only one address. As a resource, it runs on one controller at a time. When that controller fails, the
      cluster starts the address on another one within seconds.
    zh-CN: >-
      用户只知道一个地址。作为资源，它同一时刻只在一个控制节点上运行；那个节点宕机后，集群会在几秒钟内在另一个节点上启动它。
  tier: cluster
  needs: [online]
  notBegun: { pacemaker.services: [] }
  expect:
    pacemaker.agents: { includes: 'vip ocf:heartbeat:IPaddr2' }
    pacemaker.parameters: { includes: 'vip ip={{vip}}' }
    pacemaker.started: { includes: vip }
    pacemaker.failedStarts: { not: { includes: vip } }
    pacemaker.addressesBeside: []
    pacemaker.addressesAstray: []
    agents.missingResourceAgents: []
  within: 60s
  points: 2
  earlier:
    - before: 0.7.1
      expect:
        pacemaker.agents: { includes: 'vip ocf:heartbeat:IPaddr2' }
        pacemaker.parameters: { includes: 'vip ip={{vip}}' }
        pacemaker.started: { includes: vip }
        pacemaker.addressesBeside: []
        pacemaker.addressesAstray: []
    - expect:
        pacemaker.agents: { includes: 'vip ocf:heartbeat:IPaddr2' }
        pacemaker.parameters: { includes: 'vip ip={{vip}}' }
        pacemaker.started: { includes: vip }
        pacemaker.failedStarts: { not: { includes: vip } }
        pacemaker.addressesBeside: []
        pacemaker.addressesAstray: []

- id: monitored
  task: first-resource
  title:
    en: Every resource has a monitor
    zh-CN: 每个资源都有监视
  why:
    en: >-
      Without a monitor operation, Pacemaker starts a resource, assumes that it keeps running, and never checks it
      again.
    zh-CN: 没有 monitor 操作，Pacemaker 启动资源之后就相信它在运行，再也不会去看。
  tier: service
  needs: [vip]
  expect: { pacemaker.unmonitored: [] }
  within: 10s
  points: 1

- id: no-leftovers
  task: first-resource
  title:
    en: Each resource can move to another controller, and no constraint is left over from a move
    zh-CN: 每个资源都能迁移到别的控制节点，也没有迁移遗留的约束
  why:
    en: >-
      `crm resource move` works by adding a location rule, and the rule stays. Months later, the rule still moves the
      address back to one controller after each failure, or keeps the address away from the only controller that is
      left.
    zh-CN: >-
      `crm resource move` 的做法是写下一条规则，而规则会留下来。几个月后，每次故障恢复地址都会跑回某个节点，或者就是不肯去仅剩的那个节点。
  tier: service
  needs: [online]
  finds:
    en: what Pacemaker would do after a failure
    zh-CN: 故障之后 Pacemaker 会怎么做
  run: { file: scripts/failover.sh }
  expect:
    pacemaker.leftoverConstraints: []
    run.exitCode: 0
  within: 10s
  points: 1
  earlier:
    - expect: { pacemaker.leftoverConstraints: [] }
    - run: { file: scripts/failover-earlier.sh }
      expect: { pacemaker.leftoverConstraints: [], run.exitCode: 0 }

- id: reach
  task: reach
  title:
    en: Each controller reports that it reaches the users' network
    zh-CN: 每个控制节点都报告能连通用户所在的网络
  why:
    en: >-
      The members can communicate over either network. If the holder loses the users' network, the address is still
      started and its monitor succeeds. No user can reach it, but the cluster sees no problem.
    zh-CN: >-
      成员经由任何一个网络都能保持联系。如果一个控制节点失去了用户所在的网络，它上面的地址照样是已启动、监视正常，却没有用户连得上，而集群认为一切正常。
  tier: service
  needs: [online]
  notBegun: { pacemaker.pinged: [], pacemaker.placedByReach: [] }
  expect: { pacemaker.reaching: [controller1, controller2, controller3] }
  within: 60s
  points: 2

- id: follows-users
  task: reach
  title:
    en: A location rule of the address uses the ping result
    zh-CN: 虚拟 IP 的位置规则使用 ping 的结果
  why:
    en: >-
      The result of the pings is only an attribute of each controller. It has no effect until a location rule for the
      address uses it.
    zh-CN: ping 的结果只是每个控制节点的一个属性。在地址有一条写明它的规则之前，它什么也决定不了。
  tier: cluster
  needs: [vip]
  notBegun: { pacemaker.pinged: [] }
  expect: { pacemaker.placedByReach: { includes: vip } }
  within: 10s
  points: 1

- id: ping-wins
  task: reach
  title:
    en: The ping result counts more than the stickiness
    zh-CN: ping 结果的分数高于粘性
  why:
    en: Pacemaker adds up the scores of each controller. The address moves only if another controller has a higher sum.
    zh-CN: Pacemaker 把每个控制节点的分数相加。只有别的控制节点总分更高时，地址才会迁移。
  tier: cluster
  needs: [reach, follows-users]
  expect: { pacemaker.tooSticky: [] }
  within: 30s
  points: 0

- id: volume
  task: once
  title:
    en: The volume service is a running resource, and each controller has its unit
    zh-CN: 卷服务是一个正在运行的资源，每个控制节点都有它的单元
  why:
    en: >-
      A service that may run only once has no second copy that could continue its work. So the cluster has to notice
      when it fails, and start it on another controller.
    zh-CN: 只能运行一份的服务，没有另一份可以接着工作。所以必须由集群发现它的故障，并在另一个控制节点上启动它。
  tier: cluster
  needs: [online]
  notBegun:
    pacemaker.resources: { not: { includes: volume } }
    host.runningServices: { not: { includes: lab-volume } }
  expect:
    pacemaker.agents: { includes: 'volume systemd:lab-volume' }
    pacemaker.started: { includes: volume }
    pacemaker.failedStarts: { not: { includes: lab-volume } }
    pacemaker.disabled: { not: { includes: volume } }
    agents.missingUnits: []
  within: 60s
  points: 1
  earlier:
    - before: 0.7.1
      expect:
        pacemaker.agents: { includes: 'volume systemd:lab-volume' }
        pacemaker.started: { includes: volume }
        pacemaker.disabled: { not: { includes: volume } }
    - expect:
        pacemaker.agents: { includes: 'volume systemd:lab-volume' }
        pacemaker.started: { includes: volume }
        pacemaker.failedStarts: { not: { includes: lab-volume } }
        pacemaker.disabled: { not: { includes: volume } }

- id: one-only
  task: once
  title:
    en: The volume service runs on one controller only
    zh-CN: 卷服务只在一个控制节点上运行
  why:
    en: >-
      Two copies would work on the same volumes without knowing of each other. The cluster monitors only the copy that
      it has started, so it does not see a second copy.
    zh-CN: 两个进程会在互不知情的情况下处理同样的卷。集群没有在那里启动过，就不会去看，所以看不到第二个。
  on: exactly-one
  tier: cluster
  needs: [volume]
  expect: { host.runningServices: { includes: lab-volume } }
  within: 15s
  points: 1

- id: lost-vote
  task: lose-votes
  title:
    en: The cluster keeps quorum when one vote is lost
    zh-CN: 少了一票，仍达到法定票数
  why:
    en: >-
      You have three controllers so that one of them can fail. Only one may fail: if the cluster loses a second vote,
      it loses quorum.
    zh-CN: 使用三个控制节点，就是为了允许其中一个出故障。也只允许一个：再少一票，票数就不足了。
  tier: experiment
  disturbs: [pacemaker]
  needs: [online, vip]
  experiment:
    - says:
        en: controller3 leaves the cluster cleanly
        zh-CN: controller3 有序地离开集群
      on: [controller3]
      run: timeout 60 systemctl stop pacemaker corosync
      undo: |
        systemctl start corosync pacemaker
        crm_mon -1 | grep -q 'Online: \[ controller1 controller2 controller3 \]' &&
          crm_resource --locate --resource vip 2>&1 | grep -q 'running on'
    - says:
        en: The other two have two of three votes, and keep quorum
        zh-CN: 另外两个节点有三票中的两票，仍达到法定票数
      on: [controller1, controller2]
      run: |
        state=$(corosync-quorumtool -s | awk -F ': *' '/^Quorate|^Expected votes|^Total votes/ {printf "%s=%s ", $1, $2}')
        echo "$state"
        [ "$state" = 'Quorate=Yes Expected votes=3 Total votes=2 ' ]
      within: 15s
    - says:
        en: The virtual address is held by one of the two
        zh-CN: 虚拟 IP 由其中一个节点持有
      on: [controller1]
      run: |
        place=$(crm_resource --locate --resource vip 2>&1)
        echo "$place"
        case "$place" in *'running on: controller1'* | *'running on: controller2'*) ;; *) exit 1 ;; esac
      within: 30s
  points: 1

- id: minority-stops
  task: minority
  title:
    en: The last of the three controllers stops its resources
    zh-CN: 三个节点中剩下的最后一个会停止资源
  why:
    en: >-
      A single controller cannot know whether the other two are dead or only unreachable. It has to assume that they
      continue without it.
    zh-CN: 三个里的一个无法知道另外两个是宕机了还是只是连不上。它必须假定那两个没有它也在继续工作。
  tier: experiment
  disturbs: [pacemaker]
  needs: [online, vip]
  experiment:
    - says:
        en: One controller holds the virtual address
        zh-CN: 有一个控制节点持有虚拟 IP
      run: |
        place=$(crm_resource --locate --resource vip 2>&1)
        echo "$place" >&2
        # While it moves, the cluster names one that does not have it yet.
        held=$(ip -o -4 address | grep ' {{vip}}/')
        case "$place" in
          *"running on: $(hostname)"*) [ -n "$held" ] && hostname ;;
          *'running on: controller'*) [ -z "$held" ] ;;
          *) exit 1 ;;
        esac
      within: 60s
      keep: holder
    - says:
        en: The other two controllers leave the cluster, so two of three votes are lost
        zh-CN: 另外两个节点离开集群，带走了三票中的两票
      on: { others: holder }
      run: timeout 60 systemctl stop pacemaker corosync
      undo: |
        systemctl start corosync pacemaker
        crm_mon -1 | grep -q 'Online: \[ controller1 controller2 controller3 \]' &&
          crm_resource --locate --resource vip 2>&1 | grep -q 'running on'
    - says:
        en: The remaining controller has no quorum, and releases the address
        zh-CN: 剩下的那个票数不足，放弃了地址
      on: { kept: holder }
      run: |
        quorate=$(corosync-quorumtool -s | sed -n 's/^Quorate: *//p')
        held=$(ip -o -4 address | grep -c ' {{vip}}/' || true)
        echo "Quorate: $quorate, addresses held: $held"
        [ "$quorate" = No ] && [ "$held" = 0 ]
      within: 40s
  points: 2

- id: fenced
  task: fencing
  title:
    en: A controller that is cut off is switched off and comes back, and each one rejoins after a reboot
    zh-CN: 被切断的控制节点会被关掉，然后自己回来；每个节点重启之后都能重新加入
  why:
    en: >-
      The other controllers cannot tell whether a silent controller is dead. They switch it off to be certain, and only
      then take over its address. Then each controller reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      其他节点看不出它是不是宕机了。于是先把它关掉，确保它真的停了，然后才接管它的地址。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [fence-ready, vip]
  uses: [bmc]
  experiment:
    - says:
        en: One controller holds the virtual address
        zh-CN: 有一个控制节点持有虚拟 IP
      run: |
        place=$(crm_resource --locate --resource vip 2>&1)
        echo "$place" >&2
        # While it moves, the cluster names one that does not have it yet.
        held=$(ip -o -4 address | grep ' {{vip}}/')
        case "$place" in
          *"running on: $(hostname)"*) [ -n "$held" ] && hostname ;;
          *'running on: controller'*) [ -z "$held" ] ;;
          *) exit 1 ;;
        esac
      within: 60s
      keep: holder
    - says:
        en: The boot time of the holder is recorded
        zh-CN: 记录持有者的开机时间
      internal: true
      on: { kept: holder }
      run: stat -c %Y /proc/1
      keep: bootedAt
    - says:
        en: All corosync packets to and from the holder are dropped, on both links
        zh-CN: 两条链路上，它收发的 corosync 数据包全部被丢弃
      on: { kept: holder }
      run: |
        nft -f - <<'NFT'
        table inet quorate {
          chain from { type filter hook input priority -10; udp dport 5405-5412 drop; }
          chain to { type filter hook output priority -10; udp dport 5405-5412 drop; }
        }
        NFT
      undo: |
        nft delete table inet quorate 2>/dev/null
        systemctl start corosync pacemaker
        crm_mon -1 | grep -q 'Online: \[ controller1 controller2 controller3 \]' &&
          crm_resource --locate --resource vip 2>&1 | grep -q 'running on'
    - says:
        en: One of the other two controllers takes over the address
        zh-CN: 另外两个节点之一接管了地址
      on: { others: holder }
      run: |
        held=$(crm_resource --locate --resource vip 2>&1)
        echo "$held"
        case "$held" in *"running on: $holder"* | *'NOT running'*) exit 1 ;; *'running on'*) ;; *) exit 1 ;; esac
      within: 60s
    - says:
        en: The old holder was switched off before that, and has booted again
        zh-CN: 在那之前，被切断的节点已被关掉，现在又重新启动了
      on: { kept: holder }
      run: |
        now=$(stat -c %Y /proc/1)
        echo "booted at $now, before that at $bootedAt"
        [ "$now" -gt "$bootedAt" ]
      within: 60s
    - says:
        en: All three are online again
        zh-CN: 三个节点又都在线了
      on: { others: holder }
      run: |
        online=$(crm_mon -1 | grep 'Online:')
        echo "$online"
        case "$online" in *'[ controller1 controller2 controller3 ]'*) ;; *) exit 1 ;; esac
      within: 90s
  promises: [cluster-members, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  points: 3
  earlier: [{ steps: 6 }]

- id: users-first
  task: reach
  title:
    en: The address leaves a controller that users cannot reach
    zh-CN: 地址会离开用户连不上的控制节点
  why:
    en: >-
      The cluster sees no problem: it has three votes, three nodes are online, and the address is started. But for the
      users, the service is down.
    zh-CN: 在集群看来一切正常：三票、三个在线、地址已启动。在用户看来，服务中断了。
  tier: experiment
  disturbs: [ntp, memcached, galera, rabbitmq, pacemaker]
  needs: [reach, follows-users]
  experiment:
    - says:
        en: One controller holds the virtual address
        zh-CN: 有一个控制节点持有虚拟 IP
      run: |
        place=$(crm_resource --locate --resource vip 2>&1)
        echo "$place" >&2
        # While it moves, the cluster names one that does not have it yet.
        held=$(ip -o -4 address | grep ' {{vip}}/')
        case "$place" in
          *"running on: $(hostname)"*) [ -n "$held" ] && hostname ;;
          *'running on: controller'*) [ -z "$held" ] ;;
          *) exit 1 ;;
        esac
      within: 60s
      keep: holder
    - says:
        en: The management network of the holder is cut; the cluster network still works
        zh-CN: 切断持有者的管理网络；集群网络不受影响
      on: { kept: holder }
      run: |
        nft -f - <<'NFT'
        table inet quorate {
          chain from { type filter hook input priority -10; iif != "lo" ip daddr {{prefix}}.0.0/24 drop; }
        }
        NFT
      undo: |
        nft delete table inet quorate 2>/dev/null
        ! crm_mon -1A | grep -q 'Connectivity is lost'
    - says:
        en: The address moves to another controller, and reaches the lab host from there
        zh-CN: 地址到了另外两个节点之一，并且从那里能到达实验主机
      on: { others: holder }
      run: |
        place=$(crm_resource --locate --resource vip 2>&1)
        echo "$place"
        case "$place" in
          *"running on: $(hostname)"*) ping -q -c 1 -W 2 -I {{vip}} {{labHost}} ;;
          *"running on: $holder"* | *'NOT running'*) exit 1 ;;
          *'running on: controller'*) ;;
          *) exit 1 ;;
        esac
      within: 60s
    - says:
        en: The cluster has lost no member, and has fenced no controller
        zh-CN: 集群没有失去成员，也没有关掉任何节点
      run: |
        online=$(crm_mon -1 | grep 'Online:')
        echo "$online"
        case "$online" in *'[ controller1 controller2 controller3 ]'*) ;; *) exit 1 ;; esac
  points: 2
