# yaml-language-server: $schema=../../docs/schemas/lab.json
id: ovn
title:
  en: 'OVN: two databases that agree by Raft'
  zh-CN: OVN：用 Raft 达成一致的两个数据库
summary:
  en: >-
    Cluster the databases of OpenStack's network. Lose the leader while a client writes, lose the majority, replace a
    member, and choose the election timer.
  zh-CN: 把 OpenStack 网络的数据库组成集群。在客户端写入时失去 leader，失去多数，替换成员，并选择选举定时器。
minutes: 70
standalone: true
packages: [ovn-central]
files: [/etc/default/ovn-central, /etc/ovn/*.conf]
needsExperiments: true
points: 29

tasks:
  - id: install
    title:
      en: Install OVN's central services
      zh-CN: 安装 OVN 的中心服务
    hints:
      - en: One package has both databases and ovn-northd. Every controller needs it.
        zh-CN: 两个数据库和 ovn-northd 都在同一个软件包里，每个控制节点都需要它。
      - en: "`systemctl list-units --all 'ovn-*'` shows the four units. Their logs are in `/var/log/ovn`."
        zh-CN: "`systemctl list-units --all 'ovn-*'` 显示四个单元，它们的日志在 `/var/log/ovn` 下。"
      - en: Install `ovn-central`, and start any of its units that is stopped.
        zh-CN: 安装 `ovn-central`，并启动其中已停止的单元。
  - id: cluster
    title:
      en: Form two clusters
      zh-CN: 组成两个集群
    hints:
      - en: Exactly one server creates a cluster. Each other server needs the address of a member.
        zh-CN: 只能由一个服务器创建集群，其他服务器都需要某个成员的地址。
      - en: >-
          Compare `Cluster ID`, `Status` and `Address` in `cluster/status` on all three. The options for the cluster
          count only while a server has no clustered file.
        zh-CN: 比较三个节点上 `cluster/status` 里的 `Cluster ID`、`Status` 和 `Address`。集群相关的选项只在服务器还没有集群格式的文件时才起作用。
      - en: >-
          Leave the remote address empty on controller1. On the others, it is controller1's address on the cluster
          network. If a server has started with a wrong address, follow the last page of the lesson.
        zh-CN: controller1 上的远端地址留空，其他节点上填 controller1 在集群网络上的地址。如果某个服务器已经带着错误的地址启动过，请按讲义的最后一页操作。
  - id: clients
    title:
      en: Let clients find the leader
      zh-CN: 让客户端找到 leader
    hints:
      - en: A client gets all three addresses, and tries them until it reaches the leader.
        zh-CN: 客户端拿到全部三个地址，逐个尝试，直到连上 leader。
      - en: '`pgrep -a ovn-northd` shows the options that it runs with. `ss -ltnp | grep ovsdb` shows the ports.'
        zh-CN: '`pgrep -a ovn-northd` 显示它运行时的选项，`ss -ltnp | grep ovsdb` 显示端口。'
      - en: Write both lists into `/etc/ovn/ovn-northd-db-params.conf` on each controller, and restart `ovn-northd`.
        zh-CN: 在每个控制节点上把两个列表写入 `/etc/ovn/ovn-northd-db-params.conf`，然后重启 `ovn-northd`。
  - id: lose-leader
    title:
      en: Lose the leader while a client writes
      zh-CN: 在客户端写入时失去 leader
    hints:
      - en: The two followers have to elect a leader between themselves.
        zh-CN: 两个 follower 必须在它们之间选出新的 leader。
      - en: In `Connections` of `cluster/status`, a connection in brackets is not established.
        zh-CN: 在 `cluster/status` 的 `Connections` 里，带括号的连接表示尚未建立。
      - en: Let every stopped process continue, start every unit again, and remove packet filters between the controllers.
        zh-CN: 让所有暂停的进程继续运行，重新启动所有单元，并删除控制节点之间的包过滤规则。
  - id: lose-majority
    title:
      en: Lose the majority
      zh-CN: 失去多数
    hints:
      - en: Raft counts all servers in its list, also those that were stopped in order.
        zh-CN: Raft 会计算列表里的所有服务器，正常停止的也不例外。
      - en: Read `Status`, `Role` and `Servers` in `cluster/status` on the last server.
        zh-CN: 在最后一个服务器上查看 `cluster/status` 里的 `Status`、`Role` 和 `Servers`。
      - en: Start any second server. Do not remove a file, and do not create a new cluster.
        zh-CN: 启动任意第二个服务器即可。不要删除文件，也不要新建集群。
  - id: replace
    title:
      en: Replace a member
      zh-CN: 替换一个成员
    hints:
      - en: A server without its file is a new server, even at the same address. What do its options tell it to do?
        zh-CN: 丢了文件的服务器就是一个新的服务器，即使地址没变。它的选项会让它做什么？
      - en: Read about `cluster/kick` in `man ovsdb-server`, and look at the remote addresses on controller1.
        zh-CN: 阅读 `man ovsdb-server` 里的 `cluster/kick`，再看看 controller1 上的远端地址。
      - en: Kick the old server from both clusters. Then give controller1 the Raft address of controller2, and start it.
        zh-CN: 从两个集群里踢出旧的服务器，再把 controller2 的 Raft 地址配置给 controller1，然后启动它。
  - id: timer
    title:
      en: Choose the election timer
      zh-CN: 选择选举定时器
    hints:
      - en: The timer is part of the replicated state of each cluster, and no option of a running server.
        zh-CN: 定时器属于各集群所复制的状态，而不是运行中的服务器的选项。
      - en: Read about `cluster/change-election-timer` in `man ovsdb-server`, and read its error messages.
        zh-CN: 阅读 `man ovsdb-server` 里的 `cluster/change-election-timer`，并留意它的错误信息。
      - en: On the leader of each database, double the timer until one more step reaches the goal.
        zh-CN: 在每个数据库的 leader 上把定时器逐次翻倍，直到再走一步就能达到目标值。

live:
  - { title: { en: Northbound, zh-CN: 北向数据库 }, run: { file: scripts/role.sh }, args: [nb, OVN_Northbound] }
  - { title: { en: Southbound, zh-CN: 南向数据库 }, run: { file: scripts/role.sh }, args: [sb, OVN_Southbound] }

routes:
  - name: by-tool
    title:
      en: Clusters that are made with ovsdb-tool, and client ports that stand in the databases
      zh-CN: 用 ovsdb-tool 创建集群，并把客户端端口写在数据库里
