# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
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
        en: Four nodes survive no more failures than three
        zh-CN: 四个节点能承受的故障不比三个多
      correct: true
      explain:
        en: >-
          Three nodes survive one failure, four also survive one, and five survive two. Four nodes can also be split
          into two equal halves.
        zh-CN: 三个能失去一个，四个也只能失去一个，五个才能失去两个。而且四个还可能被切成相等的两半。
    - text:
        en: corosync cannot form a cluster with an even number of nodes
        zh-CN: corosync 不能用偶数个节点组成集群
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
        en: It ran normally, because one link is enough, and nobody saw the fault
        zh-CN: 正常运行，因为一条链路就够了，没有人发现故障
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
        en: Pacemaker sees the load of the builds, and runs one action at a time
        zh-CN: Pacemaker 把构建的负载当成自己的，改为逐个执行动作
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
        en: That is unsafe, because a broken cable can leave a copy in each room
        zh-CN: 这样不安全，因为网线一断，两边可能各运行一份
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
        en: A virtual machine that is paused for longer stops nothing, and then writes again
        zh-CN: 暂停更久的虚拟机什么也不会停止，恢复后继续写入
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
        en: The device has the `systems_uri` of controller3, and resources of controller2 may run twice
        zh-CN: 设备写的是 controller3 的 `systems_uri`，controller2 的资源可能运行着两份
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
        en: None of the three
        zh-CN: 一个也没有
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
        zh-CN: 粘性（stickiness）设得太高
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

- id: predict-arp
  task: first-resource
  kind: choice
  question:
    en: >-
      controller1 has the VIP in its neighbour table, with the MAC address of controller3. Pacemaker moves the VIP to
      controller2. controller1 sends nothing to the VIP. What does its table say two seconds later?
    zh-CN: controller1 的邻居表里有虚拟 IP，对应 controller3 的 MAC 地址。Pacemaker 把虚拟 IP 移到了 controller2，controller1 没有向虚拟 IP 发送任何数据。两秒后，它的邻居表里是什么？
  choices:
    - text:
        en: The old MAC address, because controller1 has not asked again
        zh-CN: 还是旧的 MAC 地址，因为 controller1 没有再问过
      explain:
        en: That would be so without the announcement. Clients would then lose packets until their entries expire.
        zh-CN: 没有通告时才会这样。那时客户端的数据包会一直丢失，直到表项过期。
    - text:
        en: The old MAC address, because it moves together with the VIP
        zh-CN: 还是旧的 MAC 地址，因为它随虚拟 IP 一起漂移
      explain:
        en: The agent adds the VIP to a network card of the new holder, and that card keeps its own MAC address.
        zh-CN: 资源代理只是把虚拟 IP 加到新持有者的网卡上，这块网卡的 MAC 地址不变。
    - text:
        en: The MAC address of controller2, because the move was announced
        zh-CN: controller2 的 MAC 地址，因为这次漂移有通告
      correct: true
      explain:
        en: The agent sends a gratuitous ARP to the whole network, and each machine that has an entry updates it.
        zh-CN: 资源代理向整个网络发送免费 ARP，已有这条表项的机器都会更新它。
    - text:
        en: Nothing, because Pacemaker deletes the entry on all controllers
        zh-CN: 什么也没有，因为 Pacemaker 删除了所有控制节点上的这条表项
      explain:
        en: >-
          Pacemaker does not know its clients, and most of them are not controllers. They learn of a move only through
          ARP.
        zh-CN: Pacemaker 不知道有哪些客户端，而且大多数客户端并不是控制节点。它们只能通过 ARP 得知地址漂移了。
  points: 0

- id: predict-votes
  task: lose-votes
  kind: choice
  question:
    en: >-
      You stop corosync cleanly on controller3, and then on controller2. A Galera node would go on alone. Does
      controller1 keep quorum?
    zh-CN: 你先后在 controller3 和 controller2 上正常停止 corosync。换成 Galera，剩下的节点会继续工作。controller1 还能达到法定票数吗？
  choices:
    - text:
        en: Yes, because both have said that they leave
        zh-CN: 能，因为两个节点都声明了要离开
      explain:
        en: Unlike Galera, corosync still expects the vote of a node that has left cleanly.
        zh-CN: 与 Galera 不同，正常离开的节点仍然算在 corosync 的预期票数里。
    - text:
        en: No, it loses quorum at the second stop
        zh-CN: 不能，第二个节点停止时票数不足
      correct: true
      explain:
        en: Three votes are still expected. Two are a majority, and one is not.
        zh-CN: 预期票数仍是三票。两票是多数，一票不是。
    - text:
        en: No, it loses quorum at the first stop
        zh-CN: 不能，第一个节点停止时就票数不足
      explain:
        en: Two of three votes are a majority.
        zh-CN: 三票中的两票就是多数。
  points: 0

- id: predict-freeze
  task: minority
  kind: choice
  question:
    en: >-
      The policy is `freeze`, and fencing is off. The holder of the address is cut off. Who has the address half a
      minute later?
    zh-CN: 策略是 `freeze`，隔离已关闭。地址的持有者被切断。半分钟后，谁持有地址？
  choices:
    - text:
        en: Only the old holder
        zh-CN: 只有原持有者
      explain:
        en: The policy binds only the minority. The majority starts what it misses.
        zh-CN: 策略只约束少数派。多数派会启动它看不到的资源。
    - text:
        en: Only one of the other two
        zh-CN: 只有另外两个节点中的一个
      explain:
        en: With `freeze`, the old holder starts nothing new, but it also stops nothing.
        zh-CN: 使用 `freeze` 时，原持有者不启动新的资源，但也不停止任何资源。
    - text:
        en: The old holder, and one of the other two
        zh-CN: 原持有者，以及另外两个节点中的一个
      correct: true
      explain:
        en: The minority keeps it, and the majority starts it, too.
        zh-CN: 少数派保留着地址，多数派也启动了它。
  points: 0

- id: predict-hang
  task: first-resource
  kind: choice
  question:
    en: Fencing is on, and the holder of the address hangs. Who has the address during the next half minute?
    zh-CN: 隔离已打开。地址的持有者卡死了。接下来的半分钟里，地址在谁手里？
  choices:
    - text:
        en: The old holder, then nobody, then a new holder
        zh-CN: 先是原持有者，然后没有，最后是新持有者
      correct: true
      explain:
        en: The cluster starts the address only after it has switched the old holder off.
        zh-CN: 集群先关掉原持有者，然后才启动地址。
    - text:
        en: The old holder, then two holders, then the new one
        zh-CN: 先是原持有者，然后有两个，最后是新持有者
      explain:
        en: That can happen without fencing. With it, the cluster waits until the old holder is off.
        zh-CN: 没有隔离时可能如此。有了隔离，集群会等到原持有者关机。
    - text:
        en: Always the old holder, because it cannot release the address
        zh-CN: 始终是原持有者，因为它无法释放地址
      explain:
        en: The BMC switches it off, which needs no help from its programs.
        zh-CN: BMC 会关掉它，不需要它上面的程序配合。
  points: 0

- id: predict-second-copy
  task: once
  kind: choice
  question:
    en: >-
      Pacemaker runs a service on one controller. A colleague also starts its unit on another one. What does the cluster
      do?
    zh-CN: Pacemaker 在一个控制节点上运行某个服务。一位同事在另一个节点上也启动了这个单元。集群会怎么做？
  choices:
    - text:
        en: It stops the second copy within ten seconds
        zh-CN: 十秒之内停掉第二份
      explain:
        en: The monitor runs only where the cluster has started the service.
        zh-CN: 监视操作只在集群启动了服务的节点上运行。
    - text:
        en: It fences the second controller
        zh-CN: 隔离第二个节点
      explain:
        en: That controller is a healthy member, and none of its actions has failed.
        zh-CN: 那个节点是健康的成员，也没有任何操作失败。
    - text:
        en: Nothing
        zh-CN: 什么也不做
      correct: true
      explain:
        en: It does not look at the other controllers, so it does not know of the second copy.
        zh-CN: 集群不查看其他节点，所以不知道有第二份。
  points: 0

- id: predict-fence
  task: fencing
  kind: choice
  question:
    en: >-
      controller3 keeps running, but is cut off from the other two. Each side has fence devices for the other side. Who
      is switched off?
    zh-CN: controller3 仍在运行，但与另外两个节点断开了。两边都有针对对方的隔离设备。谁会被关机？
  choices:
    - text:
        en: Nobody, because controller3 is healthy
        zh-CN: 谁也不会，因为 controller3 是健康的
      explain:
        en: The others cannot know that. To them, a cut looks like a hang.
        zh-CN: 其他节点无从知道这一点。在它们看来，断网和卡死是一样的。
    - text:
        en: Only controller3
        zh-CN: 只有 controller3
      correct: true
      explain:
        en: Only the side with quorum may fence.
        zh-CN: 只有达到法定票数的一方可以隔离。
    - text:
        en: The side that is slower to ask the BMC
        zh-CN: 向 BMC 发请求较慢的那一边
      explain:
        en: Such a race needs two sides with quorum. controller3 has one of three votes, so it does not ask.
        zh-CN: 两边都达到法定票数，才会这样竞争。controller3 只有三票中的一票，所以不会发请求。
  points: 0

- id: predict-stop
  task: minority
  kind: choice
  question:
    en: >-
      The policy is `stop`, and fencing is off. The holder of the address is cut off. When do the other two start the
      address?
    zh-CN: 策略是 `stop`，隔离已关闭。地址的持有者被切断。另外两个节点什么时候启动这个地址？
  choices:
    - text:
        en: Never, because they cannot fence the old holder
        zh-CN: 永远不启动，因为它们无法隔离原持有者
      explain:
        en: They would wait if fencing were on and failed. Without fencing, they assume that a silent node is gone.
        zh-CN: 隔离打开却失败时，它们才会等待。没有隔离，它们就假定失联的节点已经停了。
    - text:
        en: When the old holder reports that it has released the address
        zh-CN: 等原持有者报告已经释放地址之后
      explain:
        en: No message crosses the cut, so the other two never learn that.
        zh-CN: 两边之间任何消息都过不去，所以另外两个节点永远得不到这个消息。
    - text:
        en: As soon as they miss the old holder, whatever it does
        zh-CN: 一发觉原持有者失联就启动，不管它在做什么
      correct: true
      explain:
        en: Each side follows its own timer, so both may have the address for a moment.
        zh-CN: 两边各按自己的计时器行动，所以可能有片刻同时持有地址。
  points: 0
