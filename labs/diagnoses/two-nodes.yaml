# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: two-nodes.not-meta
  when:
    run(two-nodes.threshold).lines: { not: { includes: migration-threshold 2 } }
    command(crm_resource --resource volume --get-parameter migration-threshold 2>/dev/null).number: { gte: 1 }
  message:
    en: >-
      volume has migration-threshold as a parameter. Parameters go to the agent. The cluster itself reads only meta
      attributes.
    zh-CN: volume 的 migration-threshold 被设成了参数。参数是交给资源代理的，集群自己只读取元属性。
  look: crm configure show volume

- code: two-nodes.fail-count
  when: { run(two-nodes.no-leftovers).output: { includes: fail-count } }
  message:
    en: >-
      A failure is still counted, although the resource runs again. At the threshold, the resource may not use that
      controller until the count expires or you clean it up.
    zh-CN: 资源虽然已经恢复运行，那次失败却仍被计数。达到阈值后，在计数过期或被你清理之前，该资源都不能使用那个控制节点。
  look: crm_mon -1 --failcounts

- code: two-nodes.ban
  when: { run(two-nodes.no-leftovers).output: { includes: cli- } }
  message:
    en: A move or a ban has left a location constraint. It stays until you clear it; cleanup does not remove it.
    zh-CN: move 或 ban 留下了一条位置约束。它会一直存在，直到你用 clear 清除；cleanup 不会删除它。
  look: crm configure show type:location

- code: two-nodes.wrong-way
  when:
    run(two-nodes.together).output: { includes: 'vip: ' }
    command(cibadmin --query | grep -c "<rsc_colocation ").number: { gte: 1 }
  message:
    en: >-
      The colocation does not keep the two together. With a finite score it is only a preference, which stickiness can
      outweigh. Use the score inf, or a group.
    zh-CN: 这条共置约束没能让两者在一起。分数有限时它只是一种偏好，可能被粘性压过。请使用分数 inf，或者使用资源组。
  look: crm_simulate -sL

- code: two-nodes.node-in-cib
  when: { run(two-nodes.two-members).lines: ['Corosync: controller1 controller2', 'Pacemaker: controller1 controller2 controller3'] }
  message:
    en: Corosync has forgotten controller3, but Pacemaker has a list of nodes of its own. crm_node removes a node from it.
    zh-CN: Corosync 已经不再记得 controller3，但 Pacemaker 有自己的节点列表，要用 crm_node 从中移除。
  look: crm configure show type:node

- code: two-nodes.plain-majority
  when: { run(two-nodes.one-is-enough).output: { matches: '^Quorate *$' } }
  message:
    en: >-
      Corosync on {{node}} needs both votes, so the loss of either controller stops everything. If you have changed
      corosync.conf, change it on both controllers, and reload it.
    zh-CN: '{{node}} 上的 Corosync 需要两票都在，所以任何一个控制节点故障都会让一切停止。如果你已经修改了 corosync.conf，请确认两个控制节点都改了，并重新加载。'
  look: corosync-quorumtool -s

- code: two-nodes.same-delay
  when: { run(two-nodes.fence-delay).output: { matches: 'after [1-9][0-9]* s, controller2 after [1-9]' } }
  message:
    en: Both devices wait about as long, so the race only begins later. Delay only the device that fences the winner.
    zh-CN: 两个设备等待的时间差不多，竞争只是推迟了。只给用来隔离胜者的那个设备加延迟。
  look: crm configure show fence-controller1 fence-controller2

- code: two-nodes.other-device
  when: { run(two-nodes.fence-delay).output: { matches: 'after 0 s, controller2 after [1-9]' } }
  message:
    en: The delay protects controller2. A device is named after the controller that it switches off, not the one that uses it.
    zh-CN: 这个延迟保护的是 controller2。设备是按它要关掉的控制节点命名的，而不是按使用它的节点。
  look: crm configure show fence-controller1 fence-controller2

- code: two-nodes.no-arbitrator
  when: { run(two-nodes.three-members).lines: [2 Primary] }
  message:
    en: >-
      One member is missing. If both databases run, it is garbd. It has to reach port 4567 of the databases, and
      GALERA_GROUP in /etc/default/garb has to be the name of the Galera cluster, not that of Corosync's.
    zh-CN: 少了一个成员。如果两个数据库都在运行，少的就是 garbd。它必须能连上数据库的 4567 端口，而且 /etc/default/garb 里的 GALERA_GROUP 必须是 Galera 集群的名称，而不是 Corosync 集群的。
  look: ssh controller3 journalctl -u garb -n 30

- code: two-nodes.no-vote
  when: { run(two-nodes.third-vote).lines: ['Expected votes: 3', 'Total votes: 2', 'Quorum: 2'] }
  message:
    en: >-
      {{node}} expects the witness's vote, and does not get it. The cluster works, but survives no failure. Does
      corosync-qdevice reach port 5403 of controller3, and does it have its certificate?
    zh-CN: '{{node}} 期望得到见证节点的一票，却没有得到。集群还能工作，但经不起任何故障。corosync-qdevice 能连上 controller3 的 5403 端口吗？它有自己的证书吗？'
  look: corosync-qdevice-tool -s

- code: two-nodes.no-state-file
  when: { run(two-nodes.remembers).output: { includes: no gvwstate.dat } }
  message:
    en: >-
      garbd cannot write its state file, so it gets a new id at each start. It needs a folder that belongs to the user
      of its unit, and has to be told to work there.
    zh-CN: garbd 无法写入状态文件，所以每次启动都会得到新的 ID。它需要一个属于其单元所用用户的目录，而且要把该目录指定为它的工作目录。
  look: systemctl cat garb; grep WORK_DIR /etc/default/garb
