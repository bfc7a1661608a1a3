# yaml-language-server: $schema=../../docs/schemas/lab.json
id: pacemaker
title:
  en: 'Pacemaker and Corosync: who is alive, and who may act'
  zh-CN: Pacemaker 与 Corosync：谁活着，谁有权行动
summary:
  en: >-
    Join three controllers into one cluster over two networks, let a majority decide, and make sure that a controller
    that stops responding is switched off. Then give the cluster an address and a service that may exist only once, and
    see which faults cause them to run twice.
  zh-CN: >-
    用两个网络把三个控制节点组成一个集群，由多数派做主，并用隔离关掉失联的节点。然后交给它一个地址和一个只能有一份的服务，再看看什么情况下会变成两份。
minutes: 160
tools: [crmsh]
points: 55

tasks:
  - id: install
    title:
      en: Install the cluster stack
      zh-CN: 安装集群软件
    hints:
      - en: >-
          The cluster needs two services: corosync determines which nodes are members, and Pacemaker decides what runs
          where. Pacemaker needs corosync, but corosync does not need Pacemaker. For systemd, starting a service now and
          starting it at every boot are two different commands.
        zh-CN: >-
          集群需要两个服务：corosync 确定哪些节点是成员，Pacemaker 决定什么在哪里运行。Pacemaker 依赖 corosync，反过来则不然。对 systemd 来说，现在启动服务和每次开机时启动服务是两条不同的命令。
      - en: >-
          For the gap, read the section "Unit File Commands" of `systemctl --help`. On a controller where a check fails,
          run `systemctl status corosync pacemaker`: `Active:` shows the current state, and `Loaded:` shows whether the
          service starts at boot. If corosync failed, `journalctl -u corosync -n 20` names the line or the file that it
          rejected.
        zh-CN: >-
          空缺处的子命令在 `systemctl --help` 的 `Unit File Commands` 一节里。在检查失败的控制节点上执行 `systemctl status corosync pacemaker`：`Active:` 是当前状态，`Loaded:` 说明是否开机自启。如果 corosync 启动失败，`journalctl -u corosync -n 20` 会指出它不接受的那一行或那个文件。
      - en: >-
          Pacemaker cannot run without corosync, so look at corosync first. It needs the configuration that you write in
          the next task. Both services also have to be enabled: a controller boots after it was fenced, and nobody is
          there to start them by hand.
        zh-CN: >-
          没有 corosync，Pacemaker 就无法运行，所以先看 corosync。它需要你在下一个任务里写的配置。两个服务还都要开机自启：节点被隔离之后会重启，那时无人值守。

  - id: membership
    title:
      en: One membership of three, over two links
      zh-CN: 经由两条链路组成三个成员的集群
    hints:
      - en: >-
          A controller is a member if its packets reach the others and they can decrypt them. So each controller needs
          both addresses of every node, and the same key. Link 1 uses the cluster network, and the `quorum` section
          names the service that counts the votes.
        zh-CN: >-
          一个控制节点的数据包能到达其他节点并被解密，它才是成员。所以每个节点都需要所有节点的两个地址，以及同一个密钥。链路 1 使用集群网络；`quorum` 段写的是负责计票的服务。
      - en: >-
          For the gaps, run `ip -4 -brief address` on controller3, and read the first example in `man votequorum`.
          `corosync-cfgtool -s` shows which nodes each link reaches, and `corosync-quorumtool -s` shows the votes.
          Compare `sha256sum /etc/corosync/corosync.conf /etc/corosync/authkey` on all three controllers, and read the
          end of `/var/log/corosync/corosync.log`.
        zh-CN: >-
          要填空缺，请在 controller3 上执行 `ip -4 -brief address`，并看 `man votequorum` 的第一个示例。`corosync-cfgtool -s` 显示每条链路以及它能连到谁，`corosync-quorumtool -s` 显示票数。在三个节点上比较 `sha256sum /etc/corosync/corosync.conf /etc/corosync/authkey`，再看看 `/var/log/corosync/corosync.log` 的末尾。
      - en: >-
          The file is the same on all three controllers and lists all three, and the key is generated only once.
          corosync reads the file and the key when it starts, so restart corosync after a change. If a controller has
          the same file and key and still sees only itself, a packet filter drops its packets. Look at
          `nft list ruleset`; the rule may be left from your own test.
        zh-CN: >-
          三个节点上的文件完全相同，也包括自己那一项；密钥只生成一次。两者都在启动时读取，所以进程可能比文件旧。如果文件和密钥都相同，它却仍然是孤立的，那就是有什么在丢弃节点之间的数据包（看 `nft list ruleset`），也许正是你自己在前面的任务里留下的。

  - id: lose-votes
    title:
      en: Cut a cable, then take votes away
      zh-CN: 先断一条链路，再失去票数
    hints:
      - en: >-
          Votes belong to controllers, not to links: a controller's vote counts as long as one of its links works.
          controller1 alone has one vote, and that has to be more than half of the expected votes. To rejoin the
          cluster, a controller has to start two services: one provides its vote, and the other runs its resources.
        zh-CN: >-
          票属于控制节点，不属于链路：只要还有一条链路可用，它的票就算数。controller1 自己只有一票，这一票必须超过预期票数的一半。重新加入的节点既需要负责投票的服务，也需要负责运行资源的服务。
      - en: >-
          `corosync-quorumtool -s` shows the votes present (`Total votes`) and the votes needed (`Quorum`).
          `corosync-cfgtool -s` shows which nodes each link reaches, and `crm_mon -1` shows which nodes are online, in
          standby or in maintenance. `nft list tables` on controller3 shows whether your filter is still there.
          `systemctl list-units --all 'coro*' 'pace*'` shows which services are still stopped on a controller.
        zh-CN: >-
          `corosync-quorumtool -s` 显示现有票数（`Total votes`）和法定票数（`Quorum`）。`corosync-cfgtool -s` 显示每条链路能连到哪些节点，`crm_mon -1` 显示哪些节点在线、待机（standby）或处于维护状态。在 controller3 上执行 `nft list tables`，看你的过滤规则是否还在。`systemctl list-units --all 'coro*' 'pace*'` 显示一个节点上还有哪些服务没有启动。
      - en: >-
          If two controllers both fail to reach the third on one link, look for the fault on the third controller: a
          filter may drop corosync's packets, or an interface may have lost its address. If a controller is missing on
          both links, corosync is probably not running there. A node in standby stays in standby until somebody sets it
          online again.
        zh-CN: >-
          链路有两端。如果其他节点在同一条链路上都缺同一个控制节点，就到那个节点上找原因：丢弃 corosync 数据包的过滤规则，或者没有了地址的网卡。如果两条链路上都没有它，问题就不在网线：要启动的是那里的 corosync。待机的节点是人设置的，也只能由人改回来。

  - id: fencing
    title:
      en: Fence controllers that fall silent
      zh-CN: 用隔离（fencing）关掉失联的节点
    hints:
      - en: >-
          Each fence device is for one machine, and connects to the BMC of that machine. Its configuration names the
          machine twice: as the node that the device is for, and in the path that it requests from the BMC. In the loop,
          the variable `$c` holds the name of the controller.
        zh-CN: >-
          每个隔离设备对应一台机器，并连接那台机器的 BMC。配置里两次指明这台机器：一次是设备所针对的节点，一次是在向 BMC 请求的路径里。在循环中，变量 `$c` 就是控制节点的名称。
      - en: >-
          The option `--systems-uri` of `fence_redfish` is the parameter `systems_uri` of the device. Test a path with
          `fence_redfish` and the action `status`. `crm_mon -1rf` shows whether the devices are started and what has
          failed. `crm configure show type:primitive` (or `pcs stonith config`) shows their parameters.
        zh-CN: >-
          `fence_redfish` 的选项 `--systems-uri` 就是设备的参数 `systems_uri`。可以用 `fence_redfish` 和动作 `status` 测试一个路径。`crm_mon -1rf` 显示设备是否已启动、什么失败了。`crm configure show type:primitive`（或 `pcs stonith config`）显示设备的参数。
      - en: >-
          A device starts only if it can log in to its BMC. For that, the address, the port, the user and the password
          must be right, and the agent must accept the certificate. A started device may still switch off the wrong
          machine, or none. Compare the parameters of the three devices: they should differ only in the number of the
          controller.
        zh-CN: >-
          设备能登录 BMC 才会启动：地址、端口、用户和密码都要正确，隔离代理还要接受 BMC 的证书。已启动的设备仍可能关错机器，或者根本不关机。请比较三个设备的参数：它们应当只有控制节点的编号不同。

  - id: properties
    title:
      en: Set the cluster's properties
      zh-CN: 设置集群属性
    hints:
      - en: >-
          Properties belong to the cluster and not to a controller. They are set once, on any controller. The names of
          the three limits follow one pattern. The load threshold is a percentage, in which 100% means a load of 1 for
          each core.
        zh-CN: >-
          属性属于集群，而不属于某个节点。在任意一个节点上设置一次即可。三个上限的名称遵循同一种格式。负载阈值是百分数，100% 表示每个核的负载为 1。
      - en: >-
          `crm configure show type:property` (or `pcs property config`) shows the properties that are set. All others
          have their defaults, which `crm_attribute --list-options=cluster` explains. Search its output for `series` and
          for `load-threshold`. On Debian 12, search `man pacemaker-schedulerd` and `man pacemaker-controld` instead.
        zh-CN: >-
          `crm configure show type:property`（或 `pcs property config`）显示已设置的属性。其余属性取默认值，`crm_attribute --list-options=cluster` 会解释它们。请在输出里搜索 `series` 和 `load-threshold`。在 Debian 12 上，改为在 `man pacemaker-schedulerd` 和 `man pacemaker-controld` 里搜索。
      - en: >-
          Compare each property with the lesson, including its unit. If a property is missing, crmsh may have rejected
          it. The reason is printed above `CIB did not pass schema validation`.
        zh-CN: >-
          把每个属性与讲义逐项比较，注意单位。如果缺了哪一个，可能是 crmsh 拒绝了它：原因写在 `CIB did not pass schema validation` 的上面几行。

  - id: minority
    title:
      en: See what a minority does
      zh-CN: 看看少数派会做什么
    hints:
      - en: >-
          A controller cannot tell whether it is cut off or the others are dead. For each policy, work out who has the
          address if the others are still running. At the end, also restore the protection that you switched off at the
          beginning of this task.
        zh-CN: >-
          控制节点分不清是自己被切断了，还是其他节点宕机了。对每种策略都想一想：如果其他节点仍在运行，地址由谁持有？最后，还要恢复你在这个任务开头关掉的那项保护。
      - en: >-
          `crm configure show type:property` (or `pcs property config`) shows the two properties that you changed, with
          their current values. The column "holders" of the lesson's table shows which policies are safe. `crm_mon -1`
          shows only what one side believes; the witness `/root/holders` shows which machines really have the address.
        zh-CN: >-
          `crm configure show type:property`（或 `pcs property config`）显示你改过的两个属性及其当前值。讲义表格的“持有者”一列说明哪些策略是安全的。`crm_mon -1` 只显示一方的看法；见证者 `/root/holders` 显示哪些机器实际持有地址。
      - en: >-
          A policy is right if the minority stops its resources. Your last test may have left another policy set, a
          filter in place (`nft list tables` on controller3), or fencing switched off. The clean-up step of this task
          restores both properties.
        zh-CN: >-
          少数派会停掉自己的资源，策略才是对的。前面的尝试可能留下了别的策略、过滤规则（在 controller3 上看 `nft list tables`），或者没有重新打开隔离。这个任务最后的清理步骤会恢复这两个属性。

  - id: first-resource
    title:
      en: Give the cluster its first resource
      zh-CN: 把第一个资源交给集群
    hints:
      - en: >-
          You define the resource and its parameters, and the cluster decides where it runs. This agent needs the
          address and the length of its netmask. Each move that you force by hand leaves a location rule, which you have
          to remove with a separate command.
        zh-CN: >-
          你定义资源及其参数，集群决定它在哪里运行。这个资源代理需要地址和掩码长度。每次手动强制移动都会留下一条位置规则，要用另一条命令删除。
      - en: >-
          `crm ra info ocf:heartbeat:IPaddr2` (or `pcs resource describe IPaddr2`) lists the parameters. `crm_mon -1rf`
          shows stopped resources, their fail counts, and the agent's error messages under "Failed Resource Actions".
          `crm configure show` (or `pcs config`) shows the constraints; those that begin with `cli-` come from a move.
          In `crm resource help`, look for a command that removes such a constraint.
        zh-CN: >-
          `crm ra info ocf:heartbeat:IPaddr2`（或 `pcs resource describe IPaddr2`）列出参数。`crm_mon -1rf` 显示停止的资源和失败次数，`Failed Resource Actions` 下面是资源代理的报错。`crm configure show`（或 `pcs config`）显示约束，其中以 `cli-` 开头的来自移动命令。请在 `crm resource help` 里找删除这种约束的命令。
      - en: >-
          The agent finds the interface from the address and its netmask, so do not name an interface: the name may be
          wrong on another controller. After a failed start, the cluster does not try again on that controller until the
          failure has expired or you have cleared it with `crm resource cleanup` (or `pcs resource cleanup`). The rule
          from a move stays until you remove it.
        zh-CN: >-
          资源代理会根据地址和掩码自己找到网卡，所以不要指定网卡：这个名称在另一个节点上可能不对。启动失败之后，要等失败记录过期，或者你用 `crm resource cleanup`（或 `pcs resource cleanup`）清除它，集群才会在该节点上再试。移动留下的规则会一直保留，直到你删除它。

  - id: reach
    title:
      en: Let the address follow the users
      zh-CN: 让地址跟着用户走
    hints:
      - en: >-
          The cluster knows whether a controller is a member, but not whether users can reach it. Each controller has to
          measure that and record the result in an attribute. A location rule then has to turn the attribute into a
          score that is higher than the stickiness.
        zh-CN: >-
          集群知道一个控制节点是不是成员，却不知道用户能否连上它。每个节点都要测量这一点，并把结果记在属性里。再由位置规则把属性变成分数，这个分数要高于粘性。
      - en: >-
          In `crm ra info ocf:pacemaker:ping`, look for the number by which the count of answering hosts is multiplied.
          `crm_mon -1A` shows the name of the attribute and its value on each controller, with "Connectivity is lost"
          where it is 0. Your rule needs that name twice: as the score, and in the condition. `crm configure show` (or
          `pcs config`) shows the ping resource and the rule.
        zh-CN: >-
          在 `crm ra info ocf:pacemaker:ping` 里找与应答主机数相乘的那个参数。`crm_mon -1A` 显示属性的名称和它在每个节点上的值，值为 0 的会注明 `Connectivity is lost`。你的规则要两次用到这个名称：一次作为分数，一次在条件里。`crm configure show`（或 `pcs config`）显示 ping 资源和规则。
      - en: >-
          Three things must be true: the ping resource runs on every controller (as a clone), it pings a host that
          answers, and the location rule of the address names the attribute that the ping resource writes. In addition,
          a controller that reaches the host must get more points than the stickiness gives to the current holder.
        zh-CN: >-
          要满足三点：ping 资源在所有节点上运行（克隆），它 ping 的主机会应答，地址的位置规则写的正是 ping 资源写入的那个属性。此外，能连到那台主机的节点所得的分数，必须高于粘性给当前持有者的分数。

  - id: once
    title:
      en: A service that may exist only once
      zh-CN: 只能有一份的服务
    hints:
      - en: >-
          Any systemd unit can be a resource of the class `systemd`. The unit needs only a section `[Service]` with the
          command to run. The cluster starts it on one controller, and nothing else may start it, because the cluster
          does not look for other copies.
        zh-CN: >-
          任何 systemd 单元都可以成为 `systemd` 类的资源。这个单元只需要一个 `[Service]` 段，写明要运行的命令。集群会在一个节点上启动它；不能再由别的途径启动，因为集群不会去找其他副本。
      - en: >-
          `systemctl cat lab-volume` shows whether a controller has the unit. `crm configure show vip` (or `pcs resource
          config vip`) shows a resource with a monitor, which you can use as a model. `crm_mon -1` shows where the
          cluster runs the service, and `systemctl is-active lab-volume` on each controller shows where it really runs.
          Both should name the same single controller.
        zh-CN: >-
          `systemctl cat lab-volume` 显示节点上有没有这个单元。`crm configure show vip`（或 `pcs resource config vip`）显示一个带监视的资源，可以照着写。`crm_mon -1` 显示集群在哪里运行这个服务；在每个控制节点上执行 `systemctl is-active lab-volume`，则显示它实际在哪里运行。两个答案应当是同一个节点。
      - en: >-
          The cluster may choose any controller, so the unit has to exist on all of them, and must not be enabled on
          any. If a copy runs that the cluster did not start, stop it yourself, or make the cluster check every
          controller. The commands below follow the order of the lesson: the unit, the resource, the two tests and the
          repair. The last two blocks are for pcs.
        zh-CN: >-
          集群可能选中任何一个节点，所以每个节点都要有这个单元，而且都不能开机自启。如果有一份不是集群启动的，请自己停掉它，或者让集群检查所有节点。下面的命令按讲义的顺序排列：单元、资源、两项测试和修复。最后两段用于 pcs。

checks:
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
    expect: { corosync.enabled: true, pacemaker.enabled: true }
    points: 1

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
    within: 10s
    points: 2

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
    expect:
      pacemaker.fenceReady: [controller1, controller2, controller3]
      pacemaker.fenceFailed: []
    within: 60s
    points: 2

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
      pacemaker.addressesBeside: []
      pacemaker.addressesAstray: []
    within: 60s
    points: 2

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
      en: No constraint is left over from a move
      zh-CN: 没有 move 命令留下的约束
    why:
      en: >-
        `crm resource move` works by adding a location rule, and the rule stays. Months later, the rule still moves the
        address back to one controller after each failure, or keeps the address away from the only controller that is
        left.
      zh-CN: >-
        `crm resource move` 的做法是写下一条规则，而规则会留下来。几个月后，每次故障恢复地址都会跑回某个节点，或者就是不肯去仅剩的那个节点。
    tier: service
    needs: [online]
    expect: { pacemaker.leftoverConstraints: [] }
    within: 10s
    points: 1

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
      en: The volume service is a resource, and it runs
      zh-CN: 卷服务是一个资源，并且正在运行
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
      pacemaker.disabled: { not: { includes: volume } }
    within: 60s
    points: 1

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
    tier: behaviour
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
    tier: behaviour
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
      en: A controller that is cut off is switched off, and comes back
      zh-CN: 被切断的控制节点会被关掉，然后自己回来
    why:
      en: >-
        The other controllers cannot tell whether a silent controller is dead. They switch it off to be certain, and
        only then take over its address.
      zh-CN: 其他节点看不出它是不是宕机了。于是先把它关掉，确保它真的停了，然后才接管它的地址。
    tier: behaviour
    needs: [fence-ready, vip]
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
    points: 3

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
    tier: behaviour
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

quiz:
  - id: majority
    kind: choice
    question:
      en: A fourth controller would cost little. Why does a cluster usually have three controllers, and not four?
      zh-CN: 既然再加一台花不了多少钱，为什么是三个控制节点而不是四个？
    choices:
      - text:
          en: Four nodes take longer to agree
          zh-CN: 四个节点达成一致更慢
        explain:
          en: >-
            The token has to pass through one more machine, and its time-out grows by 650 ms. That is too little to
            matter.
          zh-CN: 令牌只是多转一台机器，超时也只长 650 毫秒。没有人会为此少要一台机器。
      - text:
          en: A majority of four is three, so four nodes tolerate no more failures than three
          zh-CN: 四个里要三个才算多数，所以四个能承受的损失并不比三个多
        correct: true
        explain:
          en: >-
            Three nodes survive one failure, four also survive one, and five survive two. Four nodes can also be split
            into two equal halves.
          zh-CN: 三个能失去一个，四个也只能失去一个，五个才能失去两个。而且四个还可能被切成相等的两半。
      - text:
          en: corosync cannot have an even number of nodes
          zh-CN: corosync 不支持偶数个节点
        explain:
          en: >-
            corosync can have an even number of nodes, and it has settings that resolve a tie (auto_tie_breaker, a
            quorum device). A tie is possible only in a cluster with an even number of nodes.
          zh-CN: 支持，而且有专门应付平局的设置（auto_tie_breaker、仲裁设备）。正因为是偶数，才需要它们。
    points: 1

  - id: votes-left
    kind: number
    question:
      en: >-
        A larger cluster has {{apiWorkers}} nodes with one vote each, and uses none of the options of votequorum. How
        many nodes can fail at the same time without the cluster losing quorum?
      zh-CN: 一个更大的集群有 {{apiWorkers}} 个节点，每个一票，没有使用 votequorum 的任何选项。最多同时失去几个，剩下的仍达到法定票数？
    answer: ceil(apiWorkers / 2) - 1
    explain:
      en: More than half of the nodes have to remain, that is, floor(n / 2) + 1 of n. All others may fail.
      zh-CN: 必须留下超过一半，即 n 个中的 floor(n / 2) + 1 个，其余的可以失去。
    misconceptions:
      - answer: ceil(apiWorkers / 2)
        explain:
          en: >-
            That is one too many. Only half of the nodes or fewer are then left, and half is not a majority. The other
            half may still be running, and could claim quorum for the same reason.
          zh-CN: 多了一个：这样只剩一半或更少，而一半不是多数。另一半也许还在运行，也这样认为。
      - answer: apiWorkers - 1
        explain:
          en: >-
            The last node cannot know whether the others are dead or only unreachable. (With last_man_standing, a
            cluster can shrink one node at a time, but not all at once, and not to one node.)
          zh-CN: >-
            最后剩下的一个无法知道其他节点是宕机了还是只是连不上。（用 last_man_standing，集群可以一步步缩小，但不能一下子缩小，也不能只剩一个。）
    points: 1

  - id: token-time
    kind: number
    question:
      en: >-
        In the same cluster of {{apiWorkers}} nodes, corosync.conf says `token: 3000`. How many milliseconds does
        corosync wait for the token before it declares the token lost?
      zh-CN: >-
        同样是这个 {{apiWorkers}} 个节点的集群，corosync.conf 里写着 `token: 3000`。多少毫秒收不到令牌，corosync 就认为它丢失了？
    answer: 3000 + 650 * (apiWorkers - 2)
    explain:
      en: >-
        corosync adds 650 ms to the value in the file for each node above two. `corosync-cmapctl` shows the result as
        runtime.config.totem.token, which is 3650 in your cluster of three.
      zh-CN: >-
        在文件里的值之上，超过两个节点之后每个节点再加 650 毫秒。`corosync-cmapctl` 里的 runtime.config.totem.token 就是结果：你的三节点集群是 3650。
    misconceptions:
      - answer: 3000
        explain:
          en: >-
            That is the value in the file, which a cluster of two nodes would use. A ring with more nodes gets more
            time.
          zh-CN: 这是文件里的值，两个节点时用的就是它。环上的节点多了，时间也要多给一些。
      - answer: 3000 + 650 * apiWorkers
        explain:
          en: The 3000 ms already cover the first two nodes.
          zh-CN: 前两个节点已经包含在 3000 毫秒里了。
      - answer: 3000 * apiWorkers
        explain:
          en: The time-out applies to a whole round of the token, and not to each node.
          zh-CN: 这个超时针对令牌传递的整整一圈，而不是每个节点。
    points: 1

  - id: second-cable
    kind: choice
    question:
      en: >-
        In March, the switch of the cluster network fails. Your monitoring watches only the output of `crm_mon`. In May,
        the switch of the management network reboots, and all three controllers lose quorum. What did the cluster do
        between March and May?
      zh-CN: >-
        三月，集群网络的交换机坏了。你的监控系统只看 `crm_mon` 的输出。五月，管理网络的交换机重启，三个控制节点的票数都不足了。三月到五月之间，集群是什么状态？
    choices:
      - text:
          en: It ran with fewer votes, because a node with one link counts less
          zh-CN: 以较少的票数运行，因为只剩一条链路的节点票数会减少
        explain:
          en: Votes belong to nodes and not to links. The cluster had three votes until May.
          zh-CN: 票属于节点，不属于链路。直到五月，集群都有三票。
      - text:
          en: It ran normally on one link, and your monitoring could not see the fault
          zh-CN: 靠一条链路正常运行，而你的监控系统看不到这个故障
        correct: true
        explain:
          en: >-
            corosync used the remaining link, so `crm_mon` showed three nodes online. The second failure then cut the
            last link. A check of `corosync-cfgtool -s` would have warned you in March.
          zh-CN: >-
            corosync 使用剩下的那条链路，所以 `crm_mon` 显示三个节点都在线。第二次故障切断的是最后一条链路。如果监控检查 `corosync-cfgtool -s`，三月就能发现。
      - text:
          en: It fenced each controller once, and they rejoined with one link
          zh-CN: 把每个控制节点各隔离了一次，它们再用一条链路重新加入
        explain:
          en: >-
            The cluster fences a node that it cannot reach on any link. All nodes were reachable over the management
            network.
          zh-CN: 节点在所有链路上都失联，集群才会隔离它。所有节点经由管理网络仍然连得上。
    points: 1

  - id: others-load
    kind: choice
    question:
      en: >-
        A test cluster runs in three containers on a shared build server, with Pacemaker's default properties. The
        containers are idle, but failovers take four times as long while the nightly builds run. What is the most likely
        reason?
      zh-CN: >-
        一个测试集群运行在共用构建服务器上的三个容器里，Pacemaker 的属性都是默认值。容器本身很空闲，但每晚构建期间，故障切换的时间是平时的四倍。最可能的原因是什么？
    choices:
      - text:
          en: Pacemaker counts the load of the builds as its own, and runs its actions one after another
          zh-CN: Pacemaker 把构建的负载当成了自己的，于是逐个执行动作
        correct: true
        explain:
          en: >-
            A container sees the load average of the whole host. Above `load-threshold`, Pacemaker runs fewer actions in
            parallel. Raise the threshold in such containers, but not on real controllers.
          zh-CN: >-
            容器看到的是整台主机的负载。负载超过 `load-threshold`，Pacemaker 就会减少同时执行的动作。在这样的容器里应当调高阈值，在真实的控制节点上则不要。
      - text:
          en: corosync lengthens its token time-out automatically when the load is high
          zh-CN: 负载高时，corosync 会自动延长令牌超时
        explain:
          en: >-
            The token time-out depends only on the configuration and the number of nodes. It is Pacemaker that reacts to
            the load, which it reads from /proc/loadavg.
          zh-CN: 令牌超时只取决于配置和节点数。对负载作出反应的是 Pacemaker，它从 /proc/loadavg 读取负载。
      - text:
          en: Pacemaker first moves some of the build processes to a less busy node
          zh-CN: Pacemaker 要先把一部分构建进程移到较空闲的节点
        explain:
          en: >-
            Pacemaker moves only its own resources, and by default not because of load. It knows nothing about the
            builds.
          zh-CN: Pacemaker 只移动自己的资源，默认也不会因为负载而移动。它不知道有这些构建进程。
    points: 1

  - id: holders
    kind: number
    question:
      en: >-
        A cluster of five nodes has `no-quorum-policy=freeze` and no fencing. A network fault splits it into three
        partitions: the holder of the address alone, a second node alone, and the other three together. How many nodes
        have the address a minute later?
      zh-CN: >-
        一个五节点集群使用 `no-quorum-policy=freeze`，没有隔离。网络故障把它分成三个分区：地址的持有者单独一个，另一个节点单独一个，其余三个在一起。一分钟后，有几个节点持有这个地址？
    answer: 2
    explain:
      en: >-
        The old holder keeps the address. The partition of three has quorum and starts it as well. The other single node
        has no quorum, so it starts nothing.
      zh-CN: 原持有者保留地址。三个节点的分区达到法定票数，也会启动它。另一个单独的节点票数不足，不会启动任何资源。
    misconceptions:
      - answer: 1
        explain:
          en: >-
            `crm_mon` shows one holder in each of two partitions, but they are different nodes. The old holder keeps the
            address, and the majority cannot stop it without fencing.
          zh-CN: >-
            在其中两个分区里，`crm_mon` 各显示一个持有者，但不是同一个节点。原持有者保留地址，而没有隔离，多数派无法让它停下。
      - answer: 3
        explain:
          en: >-
            With `freeze`, a partition without quorum keeps what it has, but starts nothing new. The second single node
            did not have the address.
          zh-CN: 使用 `freeze` 时，票数不足的分区保留已有的资源，但不启动新的。另一个单独的节点本来就没有这个地址。
      - answer: 0
        explain:
          en: >-
            `freeze` does not stop a running resource, and three of five nodes still have quorum.
          zh-CN: >-
            `freeze` 不会停止正在运行的资源，而且五个节点中的三个仍达到法定票数。
    points: 1

  - id: careful-policy
    kind: choice
    question:
      en: >-
        controller1 is in one room, and the other two controllers are in a second room. A colleague wants
        `no-quorum-policy=freeze`, so that controller1 keeps a service running if the second room loses power. The
        service writes to shared storage. What is the best answer?
      zh-CN: >-
        controller1 在一个机房，另外两个控制节点在第二个机房。同事想用 `no-quorum-policy=freeze`，好让第二个机房断电时 controller1 上的服务继续运行。这个服务会写共享存储。最恰当的回答是哪一个？
    choices:
      - text:
          en: >-
            If only the cable between the rooms breaks, controller1 also keeps the service running, and the service may
            run in both rooms
          zh-CN: 如果只是机房之间的网线断了，controller1 同样会继续运行该服务，于是服务可能在两个机房同时运行
        correct: true
        explain:
          en: >-
            To controller1, a power failure in the other room and a broken cable look the same, so one policy has to be
            safe in both cases. An outage ends, but two writers can damage data permanently.
          zh-CN: >-
            在 controller1 看来，对方机房断电和网线断开是一样的，所以策略必须在两种情况下都安全。中断总会结束，两边同时写入却可能永久损坏数据。
      - text:
          en: That is safe, because a frozen service does not write
          zh-CN: 这样是安全的，因为被冻结的服务不会写入
        explain:
          en: >-
            The service continues to run and to write. `freeze` only stops the cluster from starting or moving resources
            in that partition.
          zh-CN: 服务照常运行，照常写入。`freeze` 只是不让集群在该分区里启动或移动资源。
      - text:
          en: >-
            Keep `stop`: it rules out two copies, so the cluster needs no fencing
          zh-CN: 保持 `stop`：它能杜绝同时运行两份，所以集群不需要隔离
        explain:
          en: >-
            Without fencing, `stop` left two holders for about a second in a test: the majority took the address after
            10.6 s, and the old holder released it after 11.6 s. A controller that hangs releases nothing at all.
          zh-CN: 没有隔离时它也有过，约一秒：另一边 10.6 秒接管，被切断的 11.6 秒才放弃。而卡死的节点连放弃都做不到。
      - text:
          en: That is safe as long as fencing is configured
          zh-CN: 只要配置了隔离，这样就是安全的
        explain:
          en: >-
            If fencing works, the majority switches controller1 off, whatever its policy. But the broken cable may also
            cut the path to its BMC. If somebody then confirms the fencing by hand, only the policy prevents a second
            copy.
          zh-CN: >-
            隔离可用时，多数派会关掉 controller1，用什么策略都一样。但断掉的网线可能同时切断通往其 BMC 的路径。如果这时有人手动确认隔离成功，就只有策略能防止出现第二份。
    points: 1

  - id: why-fence
    kind: choice
    question:
      en: >-
        A team wants to replace fencing with a delay: when a node is lost, the majority waits five minutes and then
        takes over. They argue that `no-quorum-policy=stop` has stopped the resources of the lost node by then. What is
        wrong with this plan?
      zh-CN: >-
        一个团队想用延时代替隔离：节点失联后，多数派等五分钟再接管。他们的理由是，到那时 `no-quorum-policy=stop` 早已停掉失联节点上的资源。这个方案有什么问题？
    choices:
      - text:
          en: A virtual machine that is paused for ten minutes stops nothing, and continues to write afterwards
          zh-CN: 被暂停十分钟的虚拟机什么也不会停止，恢复后还会继续写入
        correct: true
        explain:
          en: >-
            The policy works only if Pacemaker on the lost node is running. A node can hang for longer than any delay.
            The others can be certain of its state only when it is switched off.
          zh-CN: >-
            失联节点上的 Pacemaker 还在运行，策略才起作用。节点卡死的时间可能超过任何延时。只有它已经关机，其他节点才能确定它的状态。
      - text:
          en: The majority needs the memory and the disks of the lost node, and only fencing frees them
          zh-CN: 多数派需要失联节点的内存和磁盘，只有隔离才能释放它们
        explain:
          en: >-
            The other nodes run the resources with their own memory and disks. They only need to be certain that the old
            copies have stopped.
          zh-CN: 其他节点用自己的内存和磁盘运行资源。它们只需要确定原来的那一份已经停止。
      - text:
          en: A lost node cannot rejoin the cluster without a reboot
          zh-CN: 失联的节点不重启就无法重新加入集群
        explain:
          en: >-
            It can rejoin as soon as it is reachable again. A reboot often repairs a node, but that is not the purpose
            of fencing; some sites leave a fenced node off.
          zh-CN: 网络一恢复，它就能重新加入。重启往往能修好节点，但这不是隔离的目的；有些站点会让被隔离的节点一直关着。
    points: 1

  - id: crossed
    kind: choice
    question:
      en: >-
        controller2 hangs. The fencing history then reports a successful reboot of controller2. But controller2 has an
        uptime of 40 days, and controller3 has just booted. All fence devices are started. What happened?
      zh-CN: >-
        controller2 卡死了。随后隔离历史显示 controller2 已成功重启。可是 controller2 已连续运行 40 天，controller3 却刚刚开机。所有隔离设备都已启动。发生了什么？
    choices:
      - text:
          en: Pacemaker found two different names in the device and refused to use it; controller3 crashed by chance
          zh-CN: Pacemaker 发现设备里的两个名称不同，拒绝使用它；controller3 只是碰巧崩溃了
        explain:
          en: >-
            To Pacemaker, `systems_uri` is a parameter of the agent like any other, so it compares no names. A refusal
            would also not be recorded as a success.
          zh-CN: >-
            对 Pacemaker 来说，`systems_uri` 只是隔离代理的一个普通参数，它不会比较名称。而且拒绝执行也不会被记为成功。
      - text:
          en: controller2 was rebooted correctly, and the cluster rebooted controller3 as a precaution
          zh-CN: controller2 已正确重启，集群为保险起见又重启了 controller3
        explain:
          en: The uptime shows that controller2 was not rebooted. The cluster fences only nodes that have failed.
          zh-CN: 运行时间表明 controller2 没有重启。集群只隔离出故障的节点。
      - text:
          en: >-
            The device for controller2 has the `systems_uri` of controller3, and resources of controller2 may now run
            twice
          zh-CN: controller2 的设备写的是 controller3 的 `systems_uri`，controller2 的资源现在可能运行着两份
        correct: true
        explain:
          en: >-
            `pcmk_host_list` selected the device, and `systems_uri` selected the machine. The cluster believes that
            controller2 is off, and takes over its resources. A monitor shows only that a BMC answers, not which machine
            it controls.
          zh-CN: >-
            `pcmk_host_list` 决定用哪个设备，`systems_uri` 决定关哪台机器。集群以为 controller2 已经关机，于是接管它的资源。监视只说明有一个 BMC 应答，不说明它控制哪台机器。
      - text:
          en: The device rebooted the wrong machine, but the cluster will notice that and fence controller2 again
          zh-CN: 设备重启了错误的机器，但集群会发现这一点，并再次隔离 controller2
        explain:
          en: >-
            The cluster cannot reach controller2, which was the reason for the fencing. So the cluster relies on the
            answer of the agent, and the agent reported success.
          zh-CN: 它看不见 controller2，正因如此才要隔离。除了隔离代理的答复，它一无所知。
    points: 1

  - id: hang
    kind: choice
    question:
      en: >-
        corosync and Pacemaker hang on the holder of the address, but its kernel keeps running. Fencing is on, but the
        BMC of the holder is unreachable for ten minutes. Which controllers have the address during these ten minutes?
      zh-CN: >-
        地址的持有者上，corosync 和 Pacemaker 卡死了，内核仍在运行。隔离已启用，但持有者的 BMC 有十分钟连不上。这十分钟里，哪些控制节点持有这个地址？
    choices:
      - text:
          en: None, because the address disappears when Pacemaker stops running
          zh-CN: 一个也没有，因为 Pacemaker 不再运行，地址就消失了
        explain:
          en: Pacemaker only told the kernel to add the address. The kernel keeps it until a program removes it.
          zh-CN: Pacemaker 只是让内核添加这个地址。在有程序删除它之前，内核会一直保留它。
      - text:
          en: The old holder, and also another controller as soon as the first attempt to fence has failed
          zh-CN: 原持有者；第一次隔离失败之后，还有另一个控制节点
        explain:
          en: >-
            A failed attempt does not allow a takeover. The cluster tries again and waits. There would be two holders
            only without fencing.
          zh-CN: 隔离失败并不允许接管。集群会重试并继续等待。只有没有隔离时，才会有两个持有者。
      - text:
          en: Only the old holder
          zh-CN: 只有原持有者
        correct: true
        explain:
          en: >-
            The kernel keeps the address, and the others take over nothing until fencing has succeeded. Fencing
            guarantees that the old holder is off before the takeover; the disadvantage is that the takeover has to
            wait.
          zh-CN: 内核保留着地址，而隔离成功之前，其他节点什么也不接管。隔离保证的就是这个先后顺序，代价是接管必须等待。
    points: 1

  - id: content
    kind: choice
    question:
      en: >-
        Your cluster has the ping clone and its location rule, and pings the router. A new firewall rule on the holder
        drops all TCP connections from users, but lets pings and corosync through. The address does not move. Why not?
      zh-CN: >-
        你的集群有 ping 克隆和相应的位置规则，ping 的是路由器。持有者上新加的一条防火墙规则丢弃了用户的所有 TCP 连接，但放行 ping 和 corosync。地址没有漂移，为什么？
    choices:
      - text:
          en: The stickiness is too high
          zh-CN: 因为粘性（stickiness）设得太高
        explain:
          en: >-
            All three controllers have the same ping score, so no other controller is better. A lower stickiness would
            not give the cluster a reason to move the address.
          zh-CN: 三个节点的 ping 分数相同，没有哪个节点更合适。调低粘性也不会让集群有理由移动地址。
      - text:
          en: Every test that the cluster runs still succeeds
          zh-CN: 集群执行的每一项检测仍然成功
        correct: true
        explain:
          en: >-
            The holder is a member, has the address and reaches the router. The cluster reacts only to what it measures,
            and nothing measures TCP connections from users.
          zh-CN: >-
            持有者是成员，拥有地址，也连得到路由器。集群只对它测量的内容作出反应，而没有任何检测涉及用户的 TCP 连接。
      - text:
          en: The cluster has lost quorum and may not move anything
          zh-CN: 集群票数不足，不能移动任何资源
        explain:
          en: The packets of corosync still pass, so the cluster has three votes.
          zh-CN: corosync 的数据包仍能通过，所以集群有三票。
      - text:
          en: The monitor of the address has to fail three times first
          zh-CN: 要等地址的监视先失败三次
        explain:
          en: The monitor does not fail at all. It checks only whether the kernel has the address.
          zh-CN: 监视根本不会失败。它只检查内核是否拥有这个地址。
    points: 1

  - id: second-instance
    kind: choice
    question:
      en: >-
        Pacemaker runs cinder-volume on controller1. At night, a package upgrade on controller2 starts the unit there,
        too. Nothing is rebooted. What does Pacemaker do during the next days?
      zh-CN: >-
        Pacemaker 在 controller1 上运行着 cinder-volume。夜里，controller2 上的软件包升级把那里的这个单元也启动了。没有任何机器重启。接下来几天，Pacemaker 会怎么做？
    choices:
      - text:
          en: It stops the second copy at the next run of the monitor
          zh-CN: 在下一次监视时停掉第二个
        explain:
          en: The monitor runs only where Pacemaker started the resource. It does not run on controller2.
          zh-CN: 它只在自己启动资源的地方监视。controller2 上它什么都不看。
      - text:
          en: It fences controller2
          zh-CN: 隔离 controller2
        explain:
          en: controller2 is a healthy member, and the cluster knows of no failure there.
          zh-CN: controller2 是正常的成员，没有任何迹象告诉集群它有问题。
      - text:
          en: Nothing; both copies keep running until something makes Pacemaker check controller2
          zh-CN: 什么也不做；两份一直运行，直到有什么让它检查 controller2
        correct: true
        explain:
          en: >-
            Pacemaker checks controller2 after you refresh the resource, or when Pacemaker restarts there. It then stops
            both copies and starts one. Until then, both work on the same volumes. So after an upgrade, check that no
            package has started or enabled a service that the cluster manages.
          zh-CN: >-
            执行 refresh，或者 controller2 上的 Pacemaker 重启之后，它才会探测 controller2，然后停掉两份，再启动一份。在那之前，两个进程在处理同样的卷。所以升级之后，要检查软件包有没有启动集群管理的服务，或把它设为开机自启。
      - text:
          en: It accepts controller2 as the new location, and stops the copy on controller1
          zh-CN: 把 controller2 当成新的位置，停掉 controller1 上的
        explain:
          en: Pacemaker does not know about the second copy. Starting a unit with systemd does not move a resource.
          zh-CN: 它并不知道。要移动资源，得告诉集群，而不是用 systemctl。
    points: 1

mistakes:
  - { name: stopped-pacemaker, on: [controller3], fails: [running], diagnosis: pacemaker.stopped }
  - { name: missing-key, on: [controller2], fails: [running, same-key], diagnosis: corosync.key-missing }
  - { name: no-names-restarted, on: [controller2], fails: [running, node-list], shows: all nodes must have }
  - { name: node-id-zero, on: [controller2], fails: [running, node-list], shows: requires an explicit nodeid }
  - { name: same-node-id, on: [controller2], fails: [running, node-list], shows: Nodeid 1 appears twice }
  - { name: not-at-boot, on: [controller2], fails: [starts-at-boot], diagnosis: pacemaker.not-enabled }
  - { name: stock-file, on: [controller3], fails: [node-list], diagnosis: corosync.stock }
  - { name: one-network, on: [controller1, controller2, controller3], fails: [node-list], diagnosis: corosync.one-network }
  - { name: wrong-peer, on: [controller3], fails: [node-list], diagnosis: corosync.misplaced-address }
  - name: not-restarted
    on: [controller1, controller2, controller3]
    fails: [same-configuration]
    diagnosis: corosync.not-loaded
  - { name: other-token, on: [controller2], fails: [same-configuration], diagnosis: corosync.configuration-differs }
  - { name: no-names, on: [controller1, controller2, controller3], fails: [node-list], diagnosis: corosync.refuses-file }
  - { name: other-key, on: [controller3], fails: [same-key], diagnosis: corosync.key-differs }
  - { name: readable-key, on: [controller2], fails: [same-key], diagnosis: corosync.key-readable }
  - name: five-votes
    on: [controller1, controller2, controller3]
    fails: [votes]
    diagnosis: corosync.expected-votes
    undo: corosync-cfgtool -R
  - name: fourth-node
    on: [controller1, controller2, controller3]
    fails: [votes]
    diagnosis: corosync.fourth-node
    undo: corosync-cfgtool -R
  - { name: cut-off, on: [controller3], fails: [members], diagnosis: corosync.cut-off }
  - { name: cut-link, on: [controller3], fails: [links], diagnosis: corosync.cluster-link-down, alone: true }
  - { name: standby, on: [controller3], fails: [online], diagnosis: pacemaker.standby }
  - { name: maintenance, on: [controller1], fails: [online], diagnosis: pacemaker.maintenance-mode }
  - name: phantom-node
    on: [controller1]
    fails: [online]
    diagnosis: pacemaker.phantom-node
    undo: crm_node --force --remove node1; stonith_admin --cleanup --history node1
  - { name: starts-in-standby, on: [controller2], fails: [online], diagnosis: pacemaker.starts-in-standby }
  - { name: default-history, on: [controller1], fails: [properties], diagnosis: pacemaker.default-history }
  - { name: quorum-ignored, on: [controller2], fails: [minority-policy], diagnosis: pacemaker.quorum-ignored }
  - { name: default-load, on: [controller1], fails: [load-threshold], diagnosis: pacemaker.load-threshold }
  - { name: crossed-fencing, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-mistargeted }
  - { name: missing-device, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-device-missing }
  - { name: no-host-list, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.fence-unrestricted }
  - { name: fencing-off, on: [controller1], fails: [fencing-enabled], diagnosis: pacemaker.fencing-off }
  - { name: wrong-bmc-password, on: [controller1], fails: [fence-ready], diagnosis: pacemaker.fence-device-failed }
  - { name: opt-in, on: [controller1], fails: [fence-ready, vip, reach, volume], diagnosis: pacemaker.opt-in }
  - name: address-by-hand
    on: [controller1, controller2, controller3]
    fails: [vip]
    diagnosis: pacemaker.address-beside
    undo: |
      crm_resource --locate --resource vip | grep -q "running on: $(hostname)" ||
        ip -4 -oneline address show to {{vip}} | while read -r number card rest; do ip address delete {{vip}}/24 dev "$card"; done
  - { name: other-network, on: [controller1], fails: [vip], diagnosis: pacemaker.address-astray }
  - name: wrong-interface
    on: [controller1]
    fails: [vip]
    diagnosis: pacemaker.address-without-interface
    dependsOnRelease: true
  - { name: no-monitor, on: [controller1], fails: [monitored], diagnosis: pacemaker.unmonitored }
  - { name: leftover-move, on: [controller2], fails: [no-leftovers], diagnosis: pacemaker.leftover-constraint }
  - { name: wrong-ping-host, on: [controller1], fails: [reach], diagnosis: pacemaker.reach-no-answer }
  - { name: one-ping, on: [controller1], fails: [reach], diagnosis: pacemaker.reach-one-sided }
  - { name: rule-forgotten, on: [controller1], fails: [follows-users], diagnosis: pacemaker.reach-unused }
  - { name: volume-stopped, on: [controller1], fails: [volume], diagnosis: pacemaker.disabled }
  - { name: volume-everywhere, on: [controller1], fails: [one-only], diagnosis: pacemaker.volume-everywhere }
  - name: second-volume
    on: [controller1, controller2, controller3]
    fails: [one-only]
    diagnosis: pacemaker.volume-beside
    undo: crm_resource --locate --resource volume | grep -q "$(hostname)" || systemctl stop lab-volume
  - name: no-crypto
    on: [controller1, controller2, controller3]
    fails: [encrypted]
    diagnosis: corosync.unencrypted
    alone: true
  - { name: weak-reach, on: [controller1], fails: [ping-wins, users-first], diagnosis: pacemaker.too-sticky }
  - { name: tied-address, on: [controller1], fails: [fenced, lost-vote] }
  - { name: unmanaged-address, on: [controller1], fails: [lost-vote, minority-stops] }
  - { name: harmless-fencing, on: [controller1], fails: [fenced] }
  - { name: open-brace, on: [controller2], fails: [node-list], diagnosis: corosync.broken-file, alone: true }
  - { name: corosync-not-at-boot, on: [controller1], fails: [starts-at-boot], shows: corosync.service enabled }
  - name: cluster-network-only
    on: [controller1, controller2, controller3]
    fails: [node-list]
    diagnosis: corosync.only-cluster-network
  - { name: two-nodes, on: [controller1, controller2], fails: [node-list], diagnosis: corosync.node-missing }
  - { name: key-of-hacluster, on: [controller3], fails: [same-key], diagnosis: corosync.key-owner }
  - name: long-token
    on: [controller1, controller2, controller3]
    fails: [same-configuration]
    diagnosis: corosync.long-token
    alone: true
    undo: '[ "$(hostname)" != controller1 ] || corosync-cfgtool -R'
  - { name: stopped-corosync, on: [controller3], fails: [running], diagnosis: corosync.stopped }
  - { name: other-resource-name, on: [controller1], fails: [vip], diagnosis: pacemaker.no-address, undo: false }
  - name: no-provider
    on: [controller1, controller2, controller3]
    fails: [votes]
    diagnosis: corosync.no-votequorum
    undo: false
  - { name: no-devices, on: [controller1], fails: [fence-devices], diagnosis: pacemaker.no-fence-device, alone: true }
  - { name: volume-by-systemctl, on: [controller1], fails: [volume], diagnosis: pacemaker.no-volume, undo: false }
  - name: host-list-with-domain
    on: [controller1]
    fails: [fence-devices]
    diagnosis: pacemaker.fence-unknown-name
    alone: true
  - { name: second-defaults, on: [controller1], fails: [defaults], diagnosis: pacemaker.resource-defaults }

routes:
  - name: pcs
    title:
      en: pcs instead of crmsh and hand-written files, different names for links and devices, and another policy
      zh-CN: 用 pcs 代替 crmsh 和手写的文件，设备换了名称，并采用另一种策略
