# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: Monitoring warns that the cluster has no spare controller. One of the three machines is up, but would take over nothing.
    zh-CN: 监控告警：集群没有备用的控制节点了。三台机器中有一台开着，却不会接管任何资源。
  command: /usr/share/doc/quorate/nightly-test.sh members
  mistakes: [missing-key, other-key, standby, starts-in-standby]
- complaint:
    en: Nobody can reach the cloud. Its address does not answer.
    zh-CN: 所有人都无法访问云。云的地址没有应答。
  command: /usr/share/doc/quorate/nightly-test.sh address
  mistakes: [wrong-interface]
- complaint:
    en: The storage team reports requests for volumes that are done several times, or not at all.
    zh-CN: 存储团队反映，对卷的请求要么被执行了多次，要么根本没有执行。
  command: /usr/share/doc/quorate/nightly-test.sh volume
  mistakes: [volume-stopped, volume-everywhere, opt-in]
- complaint:
    en: One controller lost its power last night. A part of the cloud stayed away until that controller was back.
    zh-CN: 昨晚有一个控制节点断电。云的一部分功能一直中断，直到那个控制节点恢复。
  command: /usr/share/doc/quorate/nightly-test.sh failover
  mistakes: [tied-address, volume-by-systemctl]
- complaint:
    en: One controller hung last night. The cluster did not switch that controller off, so an operator had to do it.
    zh-CN: 昨晚有一个控制节点卡死。集群没有关闭那个控制节点，只好由运维人员动手。
  command: /usr/share/doc/quorate/nightly-test.sh fencing
  mistakes: [missing-device, host-list-with-domain, fencing-off]
- complaint:
    en: We rebooted one controller for an update. The other two stopped all their resources at once.
    zh-CN: 我们为了更新而重启了一个控制节点。另外两个立刻停止了它们的全部资源。
  command: /usr/share/doc/quorate/nightly-test.sh majority
  mistakes: [five-votes]
- complaint:
    en: A switch cut one controller off last night. That controller kept the VIP until it was fenced, and users got errors from it.
    zh-CN: 昨晚一台交换机故障，使一个控制节点与其他节点断开。那个控制节点直到被隔离之前一直持有 VIP，用户从它那里得到的都是错误。
  command: /usr/share/doc/quorate/nightly-test.sh minority
  mistakes: [quorum-ignored]
- complaint:
    en: Last night, users could not reach the controller with the VIP for an hour. They could reach the other two, but the VIP did not move.
    zh-CN: 昨晚有一个小时，用户无法访问持有 VIP 的控制节点。另外两个控制节点可以访问，但 VIP 没有迁移。
  command: /usr/share/doc/quorate/nightly-test.sh users
  mistakes: [rule-forgotten, weak-reach, one-ping, wrong-ping-host, leftover-move]
- complaint:
    en: An audit has found that an account other than root could pose as a member of the cluster.
    zh-CN: 审计发现，root 之外的账户也能冒充集群的成员。
  command: /usr/share/doc/quorate/nightly-test.sh secrets
  everywhere: [readable-key, key-of-hacluster]
