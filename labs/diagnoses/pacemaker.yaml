# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed Pacemaker checks.

# Not running, or not at the next boot

- code: pacemaker.stopped
  when: { pacemaker.active: false, pacemaker.activeState: inactive, corosync.active: true }
  rank: -2
  message:
    en: >-
      Pacemaker on {{node}} is stopped while corosync runs, so this controller votes but runs no resources. Pacemaker
      did not fail: it was either stopped through systemd or never started.
    zh-CN: >-
      {{node}} 上的 Pacemaker 是停止状态，而 corosync 在运行：这个节点有投票权，却什么都不承载。它并没有出错，是有人让 systemd 停掉了它，或者从未启动。
  look: systemctl status pacemaker

- code: pacemaker.not-enabled
  when: { pacemaker.enabled: false }
  message:
    en: >-
      Pacemaker on {{node}} is {{pacemaker.enabledState}}. It will not start at the next boot, for example after this
      controller has been fenced.
    zh-CN: >-
      {{node}} 上的 Pacemaker 是 {{pacemaker.enabledState}} 状态：下次开机时（例如这个节点被隔离之后）它不会启动。
  look: systemctl is-enabled corosync pacemaker

# Membership, and controllers that may run resources

- code: pacemaker.no-quorum
  when: { pacemaker.answers: true, pacemaker.quorate: false, pacemaker.hasCoordinator: true }
  explains: [pacemaker.online, pacemaker.started, vip.answers, vip.holds, haproxy.active]
  message:
    en: >-
      Pacemaker on {{node}} is in a partition without quorum, so no-quorum-policy={{pacemaker.noQuorumPolicy}} applies;
      with the default policy, the partition stops its resources. This is not a fault of Pacemaker. Find out why the
      other votes are missing.
    zh-CN: >-
      {{node}} 所在的分区票数不足，所以按 no-quorum-policy={{pacemaker.noQuorumPolicy}} 处理；在默认策略下，这个分区会停掉自己的资源。这不是 Pacemaker 的故障，要查的是为什么缺了其他节点的票。
  look: corosync-quorumtool -s

- code: pacemaker.phantom-node
  when: { pacemaker.strangers: { not: [] } }
  explains: [pacemaker.started, pacemaker.fenceReady, pacemaker.fenceFailed]
  message:
    en: >-
      The cluster has a node that is not one of the three controllers: {{pacemaker.strangers}}. If no such machine
      exists, the entry was added by hand or is left from an older cluster, such as Debian's cluster of one. Pacemaker
      never hears from that node, and starts no resource until it has fenced that node. If corosync.conf has the
      node, remove it there and run `corosync-cfgtool -R`. Then run `crm_node --force --remove` with its name on any
      controller.
    zh-CN: >-
      集群里有一个不属于三个控制节点的节点：{{pacemaker.strangers}}。如果没有这台机器，那就是有人手工写进去的，或者是旧集群（例如 Debian 自带的单节点集群）留下的。集群永远收不到它的消息，要先把它关掉，在那之前什么都不启动。在任意一个控制节点上执行 `crm_node --force --remove` 加上它的名称，就能去掉它；如果 corosync.conf 里也有它，要先从那里删掉，并执行 `corosync-cfgtool -R`。
  look: crm_node --list; crm_mon -1

- code: pacemaker.starts-in-standby
  when: { pacemaker.startState: standby, pacemaker.standby: { not: [] } }
  message:
    en: >-
      /etc/default/pacemaker on {{node}} sets `PCMK_node_start_state=standby`, so Pacemaker puts this controller in
      standby each time it starts. As long as this line is there, bringing the controller online helps only until the
      next start.
    zh-CN: >-
      {{node}} 上的 /etc/default/pacemaker 里有 `PCMK_node_start_state=standby`：Pacemaker 每次在那里启动，都会把这个节点设为待机，哪怕有人刚刚取消过。只要这一行还在，取消待机就只管到下次启动。
  look: grep -n PCMK_node_start_state /etc/default/pacemaker

- code: pacemaker.standby
  when: { pacemaker.standby: { not: [] } }
  message:
    en: >-
      {{pacemaker.standby}} is in standby: it votes, but runs no resources. Somebody set this state, and it remains even
      after a reboot.
    zh-CN: '{{pacemaker.standby}} 处于待机（standby）状态：有投票权，但不承载任何资源。这是有人设置的，重启之后集群仍然记得。'
  look: crm_mon -1

- code: pacemaker.maintenance-mode
  when: { pacemaker.maintenanceMode: true }
  message:
    en: >-
      The cluster is in maintenance mode. It starts nothing, stops nothing and monitors nothing, whatever happens.
    zh-CN: 集群处于维护模式。无论发生什么，它都不启动、不停止、也不监视任何资源。
  look: crm_mon -1

# Fencing

# It comes after the causes that say why a controller has not come back.
- code: pacemaker.fenced
  on: anywhere
  when: { fencing.target: { matches: . }, pacemaker.offline: { not: [] } }
  explains: [pacemaker.active, pacemaker.online]
  rank: -1
  message:
    en: >-
      {{fencing.target}} was fenced at {{fencing.time}}, at the request of {{fencing.client}} on {{fencing.origin}}. As
      the reason, Pacemaker has logged: {{fencing.reason}}. If {{fencing.target}} has kept running, its fence device has
      reported success without switching it off, and Pacemaker there has ended itself.
    zh-CN: >-
      {{fencing.target}} 在 {{fencing.time}} 被隔离，发出请求的是 {{fencing.origin}} 上的 {{fencing.client}}。Pacemaker 记录的原因是：{{fencing.reason}}。如果 {{fencing.target}} 一直在运行，说明隔离设备没有关掉它却报告了成功，那里的 Pacemaker 因此自行退出了。
  look: stonith_admin --history {{fencing.target}}; journalctl -u pacemaker | grep -i fenc | tail

- code: pacemaker.no-fence-device
  when: { pacemaker.fencing: true, pacemaker.fenceDevices: [] }
  explains: [pacemaker.fenceable, pacemaker.fenceReady, pacemaker.started, vip.answers, vip.holds]
  message:
    en: >-
      The cluster has no fence device, although fencing is on, which is the default. In this state, Pacemaker starts no
      resource at all. crm_verify reports «Resource start-up disabled since no STONITH resources have been defined».
    zh-CN: >-
      隔离是打开的（这是默认值），却没有任何隔离设备。在这种状态下 Pacemaker 不会启动任何资源。crm_verify 会说：“Resource start-up disabled since no STONITH resources have been defined”。
  look: crm_verify -L -V

- code: pacemaker.opt-in
  when: { pacemaker.symmetric: false }
  explains: [pacemaker.started, pacemaker.fenceReady, pacemaker.reaching]
  message:
    en: >-
      symmetric-cluster is false, so each resource may run only on the nodes that a location constraint explicitly
      allows. This includes the fence devices. A resource without such a constraint stays stopped, and no error is
      reported.
    zh-CN: >-
      symmetric-cluster 是 false。这时每个资源（包括隔离设备）只能在位置约束明确允许的节点上运行，没有约束允许就停着，而且不会报错。
  look: crm configure show type:property type:location

- code: pacemaker.fencing-off
  when: { pacemaker.fencing: false }
  message:
    en: >-
      Fencing is off: stonith-enabled (fencing-enabled since Pacemaker 3.0.2) is false. When a controller stops
      answering, the others assume that it is dead («Blind faith: not fencing unseen nodes»). If it is only cut off, two
      controllers hold the same address and use the same data.
    zh-CN: >-
      隔离是关闭的：stonith-enabled（从 Pacemaker 3.0.2 起叫 fencing-enabled）是 false。有节点失联时，其他节点不加确认就当它已经停了（`Blind faith: not fencing unseen nodes`）。如果它只是断了网，就会有两个节点持有同一个地址、使用同一份数据。
  look: crm configure show type:property

- code: pacemaker.fence-mistargeted
  when: { pacemaker.fenceMistargeted: { not: [] } }
  message:
    en: >-
      A fence device controls a different machine than the one that it is meant to fence (device and machine):
      {{pacemaker.fenceMistargeted}}. The device starts and reports success, because it reaches a working BMC. But
      fencing would switch off a healthy machine and leave the faulty one running.
    zh-CN: >-
      有隔离设备指向的不是它所对应的机器（设备和实际指向的机器）：{{pacemaker.fenceMistargeted}}。它能启动，也会报告成功，因为它连到的那个 BMC 是好的。结果健康的机器被关掉，故障的那台继续运行。
  look: crm configure show type:primitive

- code: pacemaker.fence-target-fixed
  when: { pacemaker.fenceOverrides: { not: [] } }
  explains: [run(power.outlets).lines]
  rank: 1
  message:
    en: >-
      A parameter of a fence device overrides its host map or host list: {{pacemaker.fenceOverrides}}. Whichever
      controller has failed, the agent then switches the same machine, or none. Delete this parameter from a device for
      several machines, such as a power strip. A BMC needs a device of its own for each controller.
    zh-CN: >-
      隔离设备的一个参数覆盖了它的主机映射或主机列表：{{pacemaker.fenceOverrides}}。这样，无论哪个控制节点出故障，隔离代理操作的都是同一台机器，或者哪台都不操作。如果设备管理多台机器（例如电源插排），请删除这个参数。使用 BMC 时，每个控制节点都需要自己的设备。
  look: crm configure show type:primitive

- code: pacemaker.fence-agent-missing
  when: { agents.missingFenceAgents: { not: [] } }
  explains: [pacemaker.fenceReady]
  rank: 1
  message:
    en: >-
      {{node}} has no fence agent {{agents.missingFenceAgents}}, so it cannot fence another controller. Install the
      agent's package there, or correct the agent's name in the device.
    zh-CN: >-
      {{node}} 上没有隔离代理 {{agents.missingFenceAgents}}，所以它无法隔离其他控制节点。请在该节点上安装代理的软件包，或者改正设备里的代理名称。
  look: ls /usr/sbin/fence_*

- code: pacemaker.fence-unrestricted
  when: { pacemaker.fenceUnrestricted: { not: [] } }
  message:
    en: >-
      The fence device {{pacemaker.fenceUnrestricted}} does not specify which node it is for. A Redfish device accepts a
      request to fence any node, so the cluster may use it for any controller, but the device always switches off the
      same machine.
    zh-CN: >-
      隔离设备 {{pacemaker.fenceUnrestricted}} 没有指明对应哪个节点。Redfish 设备会接受隔离任何节点的请求，于是集群可能用它去隔离任何节点，而被关掉的永远是同一台机器。
  look: crm configure show type:primitive

- code: pacemaker.fence-device-missing
  when:
    pacemaker.fenceDevices: { not: [] }
    pacemaker.fenceUnrestricted: []
    pacemaker.fenceable: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      Not every controller has a fence device (controllers with one: {{pacemaker.fenceable}}). If a controller without a
      device stops answering, the cluster cannot switch it off. Its resources stay unavailable until somebody confirms
      by hand that it is down.
    zh-CN: >-
      只有 {{pacemaker.fenceable}} 有隔离设备。其余的节点失联时，没有办法关掉它；在有人手工确认它已停机之前，它的资源就一直停着。
  look: crm configure show type:primitive
  rank: -1

- code: pacemaker.fence-device-failed
  unspecific: true
  when:
    pacemaker.fenceable: [controller1, controller2, controller3]
    pacemaker.fenceReady: { not: [controller1, controller2, controller3] }
    pacemaker.maintenanceMode: false
    pacemaker.symmetric: true
  message:
    en: >-
      Not all fence devices are running (controllers with a running device: {{pacemaker.fenceReady}}; failed operations:
      {{pacemaker.failures}}). A device starts only if it can reach its BMC and log in. Check the address, the port, the
      user, the password and `ssl_insecure`.
    zh-CN: >-
      有隔离设备没有运行（设备在运行的控制节点：{{pacemaker.fenceReady}}；失败的操作：{{pacemaker.failures}}）。设备要连得上 BMC 并且登录成功，才会启动。请检查地址、端口、用户、密码和 `ssl_insecure`。
  look: crm_mon -1rf; journalctl -u pacemaker | grep fence_redfish | tail

# Settings

- code: pacemaker.quorum-ignored
  when: { pacemaker.noQuorumPolicy: { oneOf: [ignore, freeze] } }
  message:
    en: >-
      no-quorum-policy is `{{pacemaker.noQuorumPolicy}}`, but this lab asks for a policy under which a minority gives up
      its resources. With the current policy, a controller that is cut off keeps its address and its services, while the
      majority starts them as well. In a test without fencing, two controllers then held the same address.
    zh-CN: >-
      no-quorum-policy 是 `{{pacemaker.noQuorumPolicy}}`，而本实验要求少数派放弃自己的资源。在现在的策略下，断网的节点会保留地址和服务，而多数派也会启动它们。在关闭隔离的实测中，结果是两个节点持有同一个地址。
  look: crm configure show type:property

- code: pacemaker.load-threshold
  when: { pacemaker.loadThreshold: { lte: 499 } }
  message:
    en: >-
      load-threshold is {{pacemaker.loadThreshold}} %, but this lab asks for at least 500 %. Above the threshold,
      Pacemaker slows down until it runs only one action at a time («High CPU load detected» in its log). In a
      container, it treats the load of the whole lab host as its own.
    zh-CN: >-
      load-threshold 是 {{pacemaker.loadThreshold}}%，而本实验要求至少 500%。负载超过阈值，Pacemaker 就会放慢，直到一次只执行一个操作（日志里是 `High CPU load detected`）。在容器里，它会把整台实验主机的负载当成自己的。
  look: cat /proc/loadavg; grep 'CPU load' /var/log/pacemaker/pacemaker.log | tail -n 3

- code: pacemaker.default-history
  when: { pacemaker.errorSeriesMax: { lte: -1 } }
  message:
    en: >-
      pe-error-series-max is {{pacemaker.errorSeriesMax}}, which is the default and means no limit; this lab asks for a
      limit. Without one, Pacemaker keeps a file for every transition that had errors, and these files can fill the disk
      during an incident.
    zh-CN: >-
      pe-error-series-max 是 {{pacemaker.errorSeriesMax}}，也就是默认值，表示没有上限；本实验要求设置上限。没有上限，Pacemaker 会为每一份带错误的转换（transition）保留一个文件，出故障时这些文件可能写满磁盘。
  look: crm configure show type:property

# Resources

- code: pacemaker.address-beside
  when: { pacemaker.addressesBeside: { not: [] } }
  message:
    en: >-
      A network card on {{node}} has an address that the cluster runs on another controller:
      {{pacemaker.addressesBeside}}. The address was added by hand or in the network configuration. Two machines now
      answer at one address, and the cluster does not know about the second one.
    zh-CN: >-
      {{node}} 上有一个由集群在别的节点上运行的地址：{{pacemaker.addressesBeside}}。有人手工把它加到了网卡上，或者写进了网络配置。现在两台机器都在应答同一个地址，而集群看不到第二台。
  look: ip -4 -brief address; crm_mon -1

- code: pacemaker.address-astray
  when: { pacemaker.addressesAstray: { not: [] } }
  message:
    en: >-
      On {{node}}, the cluster has put an address on a network card that belongs to a different network:
      {{pacemaker.addressesAstray}}. Pacemaker reports the address as started, but no client can reach it. If you leave
      out the parameter `nic`, the agent finds the right card.
    zh-CN: >-
      集群把地址配在了 {{node}} 的这块网卡上：{{pacemaker.addressesAstray}}，而这块网卡属于另一个网络。Pacemaker 显示它已启动，却没有人连得上。不写参数 `nic`，资源代理就会自己找到正确的网卡。
  look: crm configure show vip; ip -4 -brief address

- code: pacemaker.address-without-interface
  when:
    pacemaker.lastFailure: { matches: '\[findif\] failed|[Uu]nable to find nic|netmask mismatch' }
    pacemaker.started: { not: { includes: vip } }
  message:
    en: >-
      The resource agent finds no network interface for the address: «{{pacemaker.lastFailure}}». The address is outside
      the networks of this machine, the netmask is wrong, or `nic` names an interface that does not exist here. The
      cluster tries again only after the failure has expired or has been cleared, and fails again unless you have
      removed the cause.
    zh-CN: >-
      虚拟 IP 的资源代理找不到可用的网卡：“{{pacemaker.lastFailure}}”。可能是地址不在本机的网络里、掩码不对，或者写了一个这里没有的 `nic`。失败记录过期或被清除之后，集群才会再试；原因不除，还会失败。
  look: crm configure show vip; ip -4 -brief address

- code: pacemaker.unit-missing
  when: { agents.missingUnits: { not: [] } }
  explains: [pacemaker.started, pacemaker.failedStarts]
  rank: 1
  message:
    en: >-
      {{node}} has no unit {{agents.missingUnits}} that systemd can start, so Pacemaker cannot move the service there.
      Each controller needs the unit, and it must not be masked. Pacemaker copies its configuration to all nodes, but
      no files.
    zh-CN: >-
      {{node}} 上没有 systemd 能启动的单元 {{agents.missingUnits}}，所以 Pacemaker 无法把服务迁移过去。每个控制节点都需要这个单元，而且不能屏蔽（mask）它。Pacemaker 会把自己的配置复制到所有节点，但不会复制文件。
  look: systemctl list-unit-files --state=masked,bad; ls /etc/systemd/system

- code: pacemaker.resource-agent-missing
  when: { agents.missingResourceAgents: { not: [] } }
  explains: [pacemaker.started, pacemaker.failedStarts]
  rank: 1
  message:
    en: >-
      {{node}} has no resource agent {{agents.missingResourceAgents}}, so Pacemaker cannot move the resource there.
      Install the agent's package there, or correct the agent's name in the resource.
    zh-CN: >-
      {{node}} 上没有资源代理 {{agents.missingResourceAgents}}，所以 Pacemaker 无法把资源迁移过去。请在该节点上安装代理的软件包，或者改正资源里的代理名称。
  look: ls /usr/lib/ocf/resource.d/*

# It comes after the causes that say why a start fails.
- code: pacemaker.failed-start
  when: { pacemaker.failedStarts: { not: [] } }
  rank: -1
  message:
    en: >-
      Pacemaker failed to start {{pacemaker.failedStarts}} on {{node}}, and keeps it away from there while it remembers
      this failure. Remove the cause, and then run `{{pacemaker.cleanupCommand}}`. Pacemaker does not notice a service that you
      start by hand, so that does not allow a failover.
    zh-CN: >-
      Pacemaker 在 {{node}} 上启动 {{pacemaker.failedStarts}} 失败了，只要这条失败记录还在，就不会再在那里启动它。请先排除原因，再运行 `{{pacemaker.cleanupCommand}}`。手工启动的服务 Pacemaker 察觉不到，所以那样做仍然无法故障切换。
  look: crm_mon -1rf

- code: pacemaker.disabled
  when: { pacemaker.disabled: { not: [] } }
  explains: [pacemaker.started]
  message:
    en: >-
      The resource {{pacemaker.disabled}} was stopped on purpose: its target-role is Stopped, so the cluster does not
      start it.
    zh-CN: >-
      资源 {{pacemaker.disabled}} 是被有意停止的：它的 target-role 是 Stopped，所以集群不会启动它。
  look: crm configure show type:primitive

- code: pacemaker.unmonitored
  when: { pacemaker.unmonitored: { not: [] } }
  message:
    en: >-
      The resource {{pacemaker.unmonitored}} has no recurring monitor operation, or its monitor is disabled
      (`enabled=false`). The cluster starts it once and then assumes that it is running, even if it has failed.
    zh-CN: >-
      {{pacemaker.unmonitored}} 没有周期性的 monitor 操作，或者这个操作已被禁用（`enabled=false`）。集群启动它一次之后，即使它出了故障，也认为它还在运行。
  look: crm configure show type:primitive

- code: pacemaker.leftover-constraint
  when: { pacemaker.leftoverConstraints: { not: [] } }
  message:
    en: >-
      A command that moved or banned a resource has left a location constraint behind:
      {{pacemaker.leftoverConstraints}}. The constraint remains until you clear it. At the next failure, the constraint
      decides where the resource goes, or keeps the resource from running anywhere.
    zh-CN: >-
      某个移动或禁止资源的命令留下了规则：{{pacemaker.leftoverConstraints}}。在有人清除之前它一直有效，下次故障时由它决定资源去哪里，或者哪里都不许去。
  look: crm configure show type:location

- code: pacemaker.no-address
  when: { pacemaker.hasCoordinator: true, pacemaker.resources: { not: { includes: vip } } }
  explains: [pacemaker.agents, pacemaker.parameters, pacemaker.started]
  message:
    en: >-
      The cluster has no resource named `vip`. An address that you add to an interface by hand is not a resource, so the
      cluster does not move it.
    zh-CN: >-
      集群里没有名为 `vip` 的资源。手工加到网卡上的地址不是资源，集群不会让它漂移。
  look: crm configure show

# Connection to users, and services that may run only once

- code: pacemaker.reach-no-answer
  when: { pacemaker.reaching: [], pacemaker.unreaching: [controller1, controller2, controller3] }
  message:
    en: >-
      No controller gets an answer from {{pacemaker.pinged}}, which the cluster pings to test each controller's network
      connection. Either that address is wrong, or the firewall of that host drops pings, as that of Windows does.
      `quorate doctor` tests the firewall of the lab host.
    zh-CN: >-
      用来探测连通性的 {{pacemaker.pinged}} 没有应答任何控制节点。要么地址写错了，要么那台主机的防火墙丢弃了 ping（Windows 默认如此）。`quorate doctor` 可以检查实验主机的防火墙。
  look: crm_mon -1A; crm configure show type:primitive

- code: pacemaker.reach-one-sided
  unspecific: true
  when:
    pacemaker.pinged: { not: [] }
    pacemaker.unreaching: []
    pacemaker.reaching: { not: [controller1, controller2, controller3] }
    pacemaker.symmetric: true
  message:
    en: >-
      Not every controller pings {{pacemaker.pinged}}. Controllers with a result: {{pacemaker.reaching}}. A
      resource runs on only one controller, unless it is a clone. If the clone runs on all three, the cluster has lost
      the results during a short split: `attrd_updater --refresh` writes them again.
    zh-CN: >-
      并非每个控制节点都在 ping {{pacemaker.pinged}}。有结果的节点：{{pacemaker.reaching}}。一个资源只在一个节点上运行，除非它是克隆。如果克隆已经在三个节点上运行，那么是集群在短暂分裂时丢失了这些结果：用 `attrd_updater --refresh` 可以重新写入。
  look: crm_mon -1A; crm configure show type:clone

- code: pacemaker.too-sticky
  when: { pacemaker.tooSticky: { not: [] } }
  message:
    en: >-
      {{pacemaker.tooSticky}} stays on a controller that users cannot reach, because the ping score is not higher than
      the stickiness. Lower the stickiness, or raise the score: it comes from the location rule, or from `multiplier` of
      the ping resource.
    zh-CN: >-
      {{pacemaker.tooSticky}} 会留在用户连不上的控制节点上，因为 ping 的分数不高于粘性。请降低粘性，或者提高分数：分数来自位置规则，或者来自 ping 资源的 `multiplier`。
  look: crm_simulate --live-check --show-scores | grep vip

- code: pacemaker.reach-unused
  when: { pacemaker.pinged: { not: [] }, pacemaker.placedByReach: { not: { includes: vip } } }
  message:
    en: >-
      The controllers ping {{pacemaker.pinged}}, but the result has no effect on where `vip` runs. No location rule of
      `vip` uses the attribute that stores the result (`pingd`, unless the ping resource sets a different `name`).
    zh-CN: >-
      控制节点在 ping {{pacemaker.pinged}}，但结果并不影响 `vip` 在哪里运行。`vip` 没有一条位置规则用到记录结果的那个属性（ping 资源没有另设 `name` 时是 `pingd`）。
  look: crm configure show type:location; crm_mon -1A

- code: pacemaker.no-volume
  when: { pacemaker.hasCoordinator: true, pacemaker.resources: { not: { includes: volume } } }
  explains: [pacemaker.agents, pacemaker.started]
  message:
    en: >-
      The cluster has no resource named `volume`. A unit that you start with systemctl is not a resource, so the cluster
      does not move it.
    zh-CN: >-
      集群里没有名为 `volume` 的资源。用 systemctl 启动的单元不是资源，集群不会迁移它。
  look: crm configure show type:primitive

- code: pacemaker.volume-everywhere
  on: each
  when: { host.runningServices: { includes: lab-volume }, pacemaker.runningHere: { includes: volume } }
  message:
    en: >-
      The cluster runs `volume` on every controller, because the resource is a clone. Use a clone only for a service
      that may run on all controllers at the same time.
    zh-CN: >-
      集群在每个控制节点上都运行了 `volume`，因为这个资源是克隆。克隆只用于可以在所有节点上同时运行的服务。
  look: crm configure show type:clone; crm_mon -1

- code: pacemaker.volume-beside
  when: { host.runningServices: { includes: lab-volume }, pacemaker.runningHere: { not: { includes: volume } } }
  message:
    en: >-
      lab-volume runs on {{node}}, but the cluster did not start it there: it was started by hand, or by systemd at
      boot. The cluster monitors only the instances that it has started, so it does not notice this instance.
    zh-CN: >-
      lab-volume 在 {{node}} 上运行，但启动它的不是集群，而是某个人，或者开机时的 systemd。集群只在自己启动过的地方监视，看不到这一个。
  look: systemctl status lab-volume; crm_mon -1

- code: pacemaker.fence-unknown-name
  when: { pacemaker.fenceStrangers: { not: [] } }
  explains: [pacemaker.fenceable, pacemaker.fenceReady]
  message:
    en: >-
      A fence device is configured for {{pacemaker.fenceStrangers}}, but the cluster has no node with such a name. The
      name has to be exactly the one that `crm_mon` shows: Pacemaker does not ask DNS, and a quotation mark inside the
      value is part of the name.
    zh-CN: >-
      隔离设备对应的节点写的是 {{pacemaker.fenceStrangers}}，但集群里没有叫这个名字的节点。名字必须与 `crm_mon` 显示的完全一致：Pacemaker 不查 DNS，参数值里的引号也算名字的一部分。
  look: crm configure show type:primitive | grep pcmk_host

- code: pacemaker.resource-defaults
  when: { pacemaker.answers: true }
  explains: [pacemaker.stickiness, pacemaker.migrationThreshold]
  message:
    en: >-
      The resource defaults in effect are resource-stickiness {{pacemaker.stickiness}} and migration-threshold
      {{pacemaker.migrationThreshold}}; this lab asks for both above 0. If there are several sets of defaults, Pacemaker
      uses the set with the highest score. If their scores are equal, it uses the first set.
    zh-CN: >-
      当前生效的资源默认值是 resource-stickiness {{pacemaker.stickiness}}、migration-threshold {{pacemaker.migrationThreshold}}；本实验要求两者都大于 0。如果有多组默认值，生效的是分数最高的一组；分数相同时是第一组。
  look: cibadmin --query --scope rsc_defaults

- code: pacemaker.no-other-place
  when: { run(pacemaker.no-leftovers).exitCode: 1 }
  rank: -1
  message:
    en: >-
      Pacemaker would leave a resource stopped if {{node}} failed. A constraint, a failed start or a lack of capacity
      excludes the other controllers, or the resource is unmanaged.
    zh-CN: >-
      如果 {{node}} 发生故障，Pacemaker 会让某个资源保持停止。可能是约束、启动失败或容量不足排除了其他控制节点，也可能是该资源不受管理。
  look: crm_simulate --live-check --simulate --show-scores --node-fail {{node}}

- code: pacemaker.no-usable-device
  when: { run(pacemaker.fence-ready).exitCode: 1, pacemaker.fenceReady: [controller1, controller2, controller3] }
  rank: -1
  message:
    en: >-
      The fence devices run, but Pacemaker would use none of them for one of the controllers. If a controller has
      fencing levels, only the devices in those levels count.
    zh-CN: >-
      隔离设备都在运行，但对其中一个控制节点，Pacemaker 不会使用任何设备。如果控制节点配置了隔离级别，就只有这些级别里的设备才算数。
  look: crm configure show type:fencing_topology; stonith_admin --list-registered
