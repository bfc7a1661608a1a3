# yaml-language-server: $schema=../../docs/schemas/lab.json
id: lab-tour
title:
  en: 'The controllers: three machines, two networks and snapshots'
  zh-CN: 实验环境：三台机器、两个网络与快照
summary:
  en: >-
    Get to know the three controllers, measure the latency between them, and give the cloud's address a name. Then break
    a machine on purpose, and roll all three back.
  zh-CN: 熟悉三个控制节点，测量它们之间的延迟，给云的入口地址起一个名称，然后故意弄坏一台机器，再回滚整个实验环境。
minutes: 80
points: 23

tasks:
  - id: machines
    title:
      en: Show which controller you are on
      zh-CN: 三台机器，我在哪一台上？
    hints:
      - en: >-
          The shells of the three controllers look alike. Which settings are the same on all three machines, and which
          differ?
        zh-CN: 三个 shell 看上去一模一样。哪些东西在三台机器上相同，哪些是每台机器自己的？
      - en: >-
          On the controller where the check fails, compare the output of `cat /etc/motd` with that of `hostname` and
          `ip -4 -br address`.
        zh-CN: 在变红的控制节点上，把 `cat /etc/motd` 的内容与 `hostname` 和 `ip -4 -br address` 在那里显示的对照一下。
      - en: >-
          A file that contains a machine's own name or address is wrong on every other machine, so do not copy it. Write
          it on each controller, or generate it there from the output of commands such as `hostname`.
        zh-CN: 写有本机名称或地址的文件，到了别的机器上就是错的，所以不要复制。要在每个控制节点上分别写，或者在各节点上用 `hostname` 等命令的输出来生成。

  - id: latency
    title:
      en: Measure the latency between the controllers
      zh-CN: 测量控制节点之间的延迟
    hints:
      - en: >-
          A controller reaches each of the other two over two networks. So each controller has four paths, and has to
          measure them itself.
        zh-CN: 一个控制节点到另外两个节点各有两条路，一共四条；每个节点只能测量自己的这四条。
      - en: >-
          `grep -E '^(PING|rtt|[0-9]+ packets)' /root/baseline.txt` shows which addresses were pinged, and which of them
          answered. If an address does not answer at all, run `ip -br link`, `ip -4 -br address` and `nft list ruleset`
          on both machines.
        zh-CN: '`grep -E ''^(PING|rtt|[0-9]+ packets)'' /root/baseline.txt` 显示 ping 过哪些地址、哪些有应答。如果某个地址完全没有应答，就在两端看 `ip -br link`、`ip -4 -br address` 和 `nft list ruleset`。'
      - en: >-
          Host names resolve only to management addresses, so use IP addresses for the cluster network. The file has an
          `rtt` line only for an address that answered. A file copied from another controller does not measure the paths
          from this one.
        zh-CN: 名称只解析到管理地址，集群网络要直接写 IP 地址。文件里只有应答过的地址才有 `rtt` 那一行。从别的节点复制来的文件，测的不是从本节点出发的路径。

  - id: names
    title:
      en: Set host names for the controllers and the VIP
      zh-CN: 为控制节点和虚拟 IP 设置主机名
    hints:
      - en: This lab has no DNS server. Each controller can resolve only the names in its own hosts file.
        zh-CN: 这里没有 DNS 服务器。每个控制节点只认识自己文件里的名称。
      - en: >-
          `getent ahostsv4 api controller1 controller2 controller3` resolves the names in the same way as a program
          does. Then read `/etc/hosts` line by line on the controller where the check fails.
        zh-CN: '`getent ahostsv4 api controller1 controller2 controller3` 用与程序相同的方式解析名称。然后在检查失败的节点上逐行看 `/etc/hosts`。'
      - en: >-
          Each line has an address and the names that resolve to it. A name that is on two lines resolves to both
          addresses. `>>` appends to a file, and `>` overwrites it. The VIP does not belong to any one controller, so do
          not use a controller's address instead.
        zh-CN: >-
          每一行是一个地址和指向它的名称；一个名称出现在两行里，就会得到两个地址。`>>` 是追加，`>` 是覆盖整个文件。虚拟 IP 不属于任何控制节点，所以任何控制节点的地址都代替不了它。

  - id: rollback
    title:
      en: Break a machine, and roll all three back
      zh-CN: 弄坏一台机器，再回滚整个实验环境
    hints:
      - en: >-
          A rollback undoes every change since the snapshot. That includes the damage, but also the files that you
          wrote.
        zh-CN: 回滚会撤销快照之后的所有改动：既包括你弄坏的东西，也包括你写的文件。
      - en: >-
          `quorate snapshot list` lists the snapshots and when they were saved. To find remaining damage, look at
          `ip -br link`, `nft list ruleset`, `hostname`, and the file with your latest measurements.
        zh-CN: >-
          `quorate snapshot list` 显示有哪些快照、各是什么时候保存的。可能还坏着的东西，要看 `ip -br link`、`nft list ruleset`、`hostname`，以及你最后一次测量的文件。
      - en: >-
          The steps are: save a snapshot, break something, examine the damage, roll back, and measure. To show that
          everything works again, measure after the rollback, on each controller.
        zh-CN: 顺序是：保存、弄坏、观察、退回、测量。要证明一切恢复正常，就必须在回滚之后、在每个控制节点上重新测量。

routes:
  - name: by-name
    title:
      en: >-
        A login message generated on each machine, latency measured by host name, and a fully qualified domain name in
        addition to the short name
      zh-CN: 用机器自己报告的内容生成登录提示，按名称测量，短名称写在完整名称旁边
