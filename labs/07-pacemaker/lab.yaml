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
minutes: 205
tools: [crmsh]
points: 55

tasks:
  - id: install
    buildMinutes: 20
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
    startsServices: true
    endsSitting: true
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
    demonstration: true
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
    buildMinutes: 15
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
    buildMinutes: 10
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
    demonstration: true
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
          shows only what one side believes; `ip -4 -brief address` shows whether a machine really has the address.
        zh-CN: >-
          `crm configure show type:property`（或 `pcs property config`）显示你改过的两个属性及其当前值。讲义表格的“持有者”一列说明哪些策略是安全的。`crm_mon -1` 只显示一方的看法；`ip -4 -brief address` 显示一台机器是否实际持有地址。
      - en: >-
          A policy is right if the minority stops its resources. Your last test may have left another policy set, or
          fencing switched off. The clean-up step of this task restores both properties.
        zh-CN: >-
          少数派会停掉自己的资源，策略才是对的。前面的尝试可能留下了别的策略，或者没有重新打开隔离。这个任务最后的清理步骤会恢复这两个属性。

  - id: first-resource
    buildMinutes: 5
    endsSitting: true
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
    buildMinutes: 15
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
    buildMinutes: 10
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
          repair.
        zh-CN: >-
          集群可能选中任何一个节点，所以每个节点都要有这个单元，而且都不能开机自启。如果有一份不是集群启动的，请自己停掉它，或者让集群检查所有节点。下面的命令按讲义的顺序排列：单元、资源、两项测试和修复。

routes:
  - name: pcs
    title:
      en: pcs instead of crmsh and hand-written files, different names for links and devices, and another policy
      zh-CN: 用 pcs 代替 crmsh 和手写的文件，设备换了名称，并采用另一种策略
