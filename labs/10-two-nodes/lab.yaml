# yaml-language-server: $schema=../../docs/schemas/lab.json
id: two-nodes
title:
  en: 'Two nodes: failing resources, a fence race and a witness'
  zh-CN: 双节点：失败的资源、隔离竞争和见证节点
summary:
  en: >-
    Decide what Pacemaker does when a resource fails. Then shrink the cluster to two controllers, see them race to fence
    each other, and make the third machine a witness.
  zh-CN: 决定资源失败时 Pacemaker 怎么做。然后把集群缩小到两个控制节点，观察它们争相隔离对方，再把第三台机器变成见证节点。
minutes: 70
standalone: true
needs: [galera, pacemaker]
packages: [corosync-qdevice, corosync-qnetd, galera-arbitrator-4]
tools: [crmsh]
files: [/var/lib/pacemaker/cib/cib.xml, /etc/corosync/corosync.conf, /etc/default/garb]
needsExperiments: true
points: 31

tasks:
  - id: failures
    title:
      en: Let a resource fail
      zh-CN: 让一个资源失败
    hints:
      - en: The cluster counts failures for each resource on each node. Two meta attributes say what follows from the count.
        zh-CN: 集群按资源、按节点统计失败次数。两个元属性决定这个计数会带来什么后果。
      - en: '`crm_mon -1 --failcounts` shows the counts, and `crm configure show volume` the attributes.'
        zh-CN: '`crm_mon -1 --failcounts` 显示计数，`crm configure show volume` 显示属性。'
      - en: Set `migration-threshold` and `failure-timeout` as meta attributes, the time with its unit. Then clean up.
        zh-CN: 把 `migration-threshold` 和 `failure-timeout` 设为元属性，时间要带单位。然后清理失败记录。
  - id: group
    title:
      en: Move service and address together
      zh-CN: 让服务和地址一起迁移
    hints:
      - en: The members of a group run on one node, and start in the order in which they stand.
        zh-CN: 资源组的成员运行在同一个节点上，并按书写顺序启动。
      - en: Read `crm configure help group`. `crm_simulate -sL` shows the score of each resource on each node.
        zh-CN: 阅读 `crm configure help group`。`crm_simulate -sL` 显示每个资源在每个节点上的分数。
      - en: Make a group of the address and the service, with the address first.
        zh-CN: 把地址和服务组成一个资源组，地址放在前面。
  - id: two
    title:
      en: Shrink the cluster to two controllers
      zh-CN: 把集群缩小到两个控制节点
    hints:
      - en: Corosync and Pacemaker each have a list of nodes. And one of two votes is no majority.
        zh-CN: Corosync 和 Pacemaker 各有一份节点列表。另外，两票中的一票不构成多数。
      - en: '`corosync-quorumtool -s` shows votes and flags. `man votequorum` has the option for two nodes.'
        zh-CN: '`corosync-quorumtool -s` 显示票数和标志。`man votequorum` 里有适用于两个节点的选项。'
      - en: Remove controller3 from both lists, set `two_node` in the file of both controllers, and reload Corosync.
        zh-CN: 从两份列表里删除 controller3，在两个控制节点的文件里设置 `two_node`，再重新加载 Corosync。
  - id: race
    title:
      en: Decide the fence race
      zh-CN: 决定隔离竞争的胜负
    hints:
      - en: A controller wins if the attempt to switch it off comes late.
        zh-CN: 只要对方关掉它的动作来得晚，这个控制节点就会获胜。
      - en: Read about `pcmk_delay_base` in `man pacemaker-fenced`. Which machine does `fence-controller1` switch off?
        zh-CN: 阅读 `man pacemaker-fenced` 里的 `pcmk_delay_base`。`fence-controller1` 关掉的是哪台机器？
      - en: Give the delay to the device that fences the winner, and only to that one.
        zh-CN: 只给用来隔离胜者的那个设备加上延迟。
  - id: witness
    title:
      en: Give Corosync a witness
      zh-CN: 给 Corosync 一个见证节点
    hints:
      - en: The witness runs a server, and each controller a client. They trust each other through certificates.
        zh-CN: 见证节点运行服务端，每个控制节点运行客户端，双方通过证书互相信任。
      - en: '`corosync-qdevice-tool -s` shows the client, and `corosync-qnetd-tool -l` on controller3 the server.'
        zh-CN: '`corosync-qdevice-tool -s` 显示客户端的状态，controller3 上的 `corosync-qnetd-tool -l` 显示服务端的状态。'
      - en: Replace `two_node` with a section `device` on both controllers, reload Corosync, and start `corosync-qdevice`.
        zh-CN: 在两个控制节点上用 `device` 段替换 `two_node`，重新加载 Corosync，再启动 `corosync-qdevice`。
  - id: arbitrator
    title:
      en: Give Galera an arbitrator
      zh-CN: 给 Galera 一个仲裁器
    hints:
      - en: garbd joins like a database. It needs the name of the cluster, members to ask, and a folder for its state.
        zh-CN: garbd 像数据库一样加入集群。它需要集群的名称、可以联系的成员，以及一个保存状态的目录。
      - en: Read `/etc/default/garb`, `systemctl cat garb` and `journalctl -u garb`. Which user runs it?
        zh-CN: 阅读 `/etc/default/garb`、`systemctl cat garb` 和 `journalctl -u garb`。它以哪个用户运行？
      - en: Set `GALERA_NODES`, `GALERA_GROUP` and `WORK_DIR`, and let systemd create that folder with `StateDirectory`.
        zh-CN: 设置 `GALERA_NODES`、`GALERA_GROUP` 和 `WORK_DIR`，并用 `StateDirectory` 让 systemd 创建该目录。

live:
  - { title: { en: QDevice, zh-CN: QDevice }, run: { file: scripts/quorum-device.sh } }
  - { title: { en: garbd, zh-CN: garbd }, run: '[ ! -x /usr/bin/garbd ] || systemctl is-active garb' }

routes:
  - name: priority
    title:
      en: Constraints in place of a group, a delay by priority, and a witness without TLS
      zh-CN: 用约束代替资源组，按优先级延迟，见证节点不使用 TLS
