# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: threshold
  task: failures
  title:
    en: The volume service moves at its second failure, and failures expire after {{failureMinutes}} minutes
    zh-CN: 卷服务第二次失败时迁走，失败记录在 {{failureMinutes}} 分钟后过期
  why:
    en: A restart cures a crash. A second failure soon afterwards points to the controller.
    zh-CN: 偶然崩溃，重启就能解决；不久后再次失败，问题多半出在控制节点上。
  tier: service
  on: [controller1]
  finds:
    en: the meta attributes of volume
    zh-CN: volume 的元属性
  run: |
    get() { crm_resource --resource volume --meta --get-parameter "$1" 2>/dev/null; }
    echo "migration-threshold $(get migration-threshold)"
    time=$(get failure-timeout)
    case $time in *m | *min) time=$((${time%m*} * 60)) ;; *) time=${time%s*} ;; esac
    echo "failure-timeout $(awk "BEGIN { print ${time//[!0-9]/} / 60 }") min"
  expect: { run.lines: [migration-threshold 2, 'failure-timeout {{failureMinutes}} min'] }
  notBegun: { run.lines: [migration-threshold 3, failure-timeout 2 min] }
  points: 2

- id: running
  task: failures
  title:
    en: The address and the volume service are running
    zh-CN: 地址和卷服务都在运行
  why:
    en: A resource that has failed too often on every controller stays stopped, although the cluster is healthy.
    zh-CN: 在每个控制节点上都失败太多次的资源会一直停着，哪怕集群本身是健康的。
  tier: cluster
  needs: [threshold]
  on: &two [controller1, controller2]
  finds:
    en: the resources that are not running
    zh-CN: 没有在运行的资源
  run: &stopped |
    crm_mon -1 >/dev/null || exit
    for name in vip volume; do crm_resource --locate --resource $name 2>&1 | grep -q 'running on' || echo $name; done
  expect: { run.lines: [], agents.missingUnits: [], agents.missingResourceAgents: [], agents.missingFenceAgents: [] }
  within: 60s
  points: 1
  earlier: [{ run: *stopped, expect: { run.lines: [] } }]

- id: no-leftovers
  task: failures
  title:
    en: No fail count and no ban keeps a resource from a controller
    zh-CN: 没有失败计数或禁令阻止资源使用某个控制节点
  why:
    en: With two controllers, one forgotten ban means that there is nowhere to fail over to.
    zh-CN: 只有两个控制节点时，一条被遗忘的禁令就意味着无处可以切换。
  tier: cluster
  needs: [running]
  on: [controller1]
  finds:
    en: fail counts and bans
    zh-CN: 失败计数和禁令
  run: |
    crm_mon -1 --failcounts | grep -oE '(vip|volume): .*fail-count=[0-9A-Z]+'
    cibadmin --query --scope constraints | grep -oE 'id="cli-(ban|prefer)-[^"]*"' | grep -v -e '-rule' -e '-expr' | cut -d '"' -f 2
  expect: { run.lines: [] }
  points: 1

- id: together
  task: group
  title:
    en: The address starts before the volume service, and moves with it
    zh-CN: 地址先于卷服务启动，并随它一起迁移
  why:
    en: Otherwise clients reach an address at which the service does not run. The check asks crm_simulate.
    zh-CN: 否则客户端连上的地址上并没有这个服务。本检查使用 crm_simulate 来判断。
  tier: cluster
  needs: [no-leftovers]
  on: [controller1]
  finds:
    en: the places after a simulated move
    zh-CN: 模拟迁移之后资源所在的位置
  run: { file: scripts/follows.sh }
  expect: { run.lines: [together] }
  notBegun: { 'command(cibadmin --query | grep -cE "<(group|rsc_colocation) ").number': 0 }
  within: 20s
  points: 2

- id: moves
  task: group
  title:
    en: The first failure restarts the service, and the second moves it with its address
    zh-CN: 第一次失败时原地重启服务，第二次失败时连同地址一起迁走
  why:
    en: Only a monitor notices a failure. Without one, the cluster shows a dead service as started.
    zh-CN: 只有监视操作才能发现失败。没有它，已经停止的服务在集群里仍显示为已启动。
  tier: experiment
  needs: [together]
  points: 2
  experiment:
    - says:
        en: The controller of the volume service is found
        zh-CN: 找出卷服务所在的控制节点
      on: [controller1]
      run: timeout 60 crm_resource --wait && crm_resource --locate --quiet --resource volume | grep .
      keep: holder
      undo: crm_resource --cleanup --resource volume && timeout 60 crm_resource --wait
    - &kill
      says:
        en: The service is killed there
        zh-CN: 在该节点上杀掉服务
      on: { kept: holder }
      run: timeout 60 crm_resource --wait && systemctl kill --signal=KILL lab-volume
    - says:
        en: The cluster notices that, and starts it again on the same controller
        zh-CN: 集群发现了失败，并在同一个控制节点上重新启动它
      on: { kept: holder }
      run: |
        crm_mon -1 --failcounts | grep -q 'volume: .*fail-count=1 ' || { echo 'no failure is counted. Does volume have a monitor?'; exit 1; }
        systemctl is-active lab-volume
      within: 60s
    - *kill
    - says:
        en: Service and address run on another controller
        zh-CN: 服务和地址都运行在另一个控制节点上
      on: [controller1]
      run: |
        place() { crm_resource --locate --quiet --resource "$1" 2>/dev/null; }
        volume=$(place volume) vip=$(place vip)
        echo "volume: ${volume:-stopped}, vip: ${vip:-stopped}"
        [ -n "$volume" ] && [ "$volume" != "$holder" ] && [ "$volume" = "$vip" ]
      within: 60s

- id: two-members
  task: two
  title:
    en: Corosync and Pacemaker know only controller1 and controller2
    zh-CN: Corosync 和 Pacemaker 都只知道 controller1 和 controller2
  why:
    en: A node that is only stopped still counts for quorum, and the cluster may fence it.
    zh-CN: 只是停止了的节点仍然计入法定票数，集群还可能隔离它。
  tier: cluster
  on: *two
  finds:
    en: the nodes that each system knows
    zh-CN: 各系统知道的节点
  run: |
    echo "Corosync: $(corosync-cmapctl nodelist.node | sed -n 's/^[^ ]*\.name (str) = //p' | sort | xargs)"
    echo "Pacemaker: $(cibadmin --query --scope nodes | grep -oP 'uname="\K[^"]*' | sort | xargs)"
  expect: { run.lines: ['Corosync: controller1 controller2', 'Pacemaker: controller1 controller2'] }
  notBegun:
    run.lines: ['Corosync: controller1 controller2 controller3', 'Pacemaker: controller1 controller2 controller3']
  within: 10s
  points: 1

- id: third-stays-out
  task: two
  title:
    en: controller3 does not start the cluster stack at boot
    zh-CN: controller3 开机时不会启动集群软件
  why:
    en: It still has the old configuration and the key, and would keep trying to join.
    zh-CN: 它还留着旧的配置和密钥，会不断尝试加入集群。
  tier: service
  needs: [two-members]
  on: [controller3]
  expect:
    unit(corosync).active: false
    unit(corosync).enabled: false
    unit(pacemaker).enabled: false
  points: 1

- id: one-is-enough
  task: two
  title:
    en: One of the two controllers keeps quorum, through two_node or a witness
    zh-CN: 借助 two_node 或见证节点，两个控制节点中剩一个也能达到法定票数
  why:
    en: One of two is no majority. Without either, two controllers fail twice as often as one.
    zh-CN: 两个中剩一个不构成多数。两种办法都不用的话，两个控制节点的故障频率是单个节点的两倍。
  tier: cluster
  needs: [two-members]
  on: *two
  finds:
    en: the flags of corosync-quorumtool
    zh-CN: corosync-quorumtool 显示的标志
  run: corosync-quorumtool -s | sed -n 's/^Flags. *//p'
  expect: { run.output: { matches: '2Node.*WaitForAll|Qdevice' } }
  within: 10s
  points: 2

- id: fence-delay
  task: race
  title:
    en: A delay of at least 5 s lets controller1, or the controller of the service, win a fence race, or a witness prevents it
    zh-CN: 至少 5 秒的延迟让 controller1 或运行服务的控制节点赢得隔离竞争，或者由见证节点避免竞争
  why:
    en: If both controllers fence at the same moment, both can end up switched off.
    zh-CN: 如果两个控制节点同时发起隔离，两个都可能被关机。
  tier: service
  needs: [two-members]
  on: [controller1]
  finds:
    en: the delays of fencing
    zh-CN: 隔离的延迟
  run: { file: scripts/fence-delay.sh }
  expect: { run.lines: [the race is decided] }
  # The command is the script of third-vote, so older submissions have its output, too.
  orExpect:
    run.lines: &no-delay ['controller1 is fenced after 0 s, controller2 after 0 s']
    "command(corosync-quorumtool -s | grep -E '^(Expected votes|Total votes|Quorum):' | tr -s ' ').lines":
      ['Expected votes: 3', 'Total votes: 3', 'Quorum: 2']
  notBegun: { run.lines: *no-delay }
  points: 2

- id: split
  task: race
  title:
    en: When the two are cut apart, exactly one is fenced, and comes back
    zh-CN: 两个节点之间断开时，恰好有一个被隔离，之后重新加入
  why:
    en: If neither is fenced, both may run the service. If both are, nobody does.
    zh-CN: 如果都没被隔离，两边可能同时运行服务；如果都被隔离，就没有谁在运行了。
  tier: experiment
  needs: [one-is-enough, fence-delay, together]
  uses: [bmc]
  points: 3
  experiment:
    - &online
      says:
        en: Both controllers are online, and the service runs
        zh-CN: 两个控制节点都在线，服务正在运行
      on: *two
      run: crm_mon -1 | grep 'Online. \[ controller1 controller2 \]' && crm_resource --locate --resource volume | grep 'running on'
      within: 120s
      undo: |
        nft delete table inet quorate 2>/dev/null
        systemctl start corosync pacemaker
        crm_mon -1 | grep -q 'Online. \[ controller1 controller2 \]' && timeout 60 crm_resource --wait
    - says:
        en: controller3 can switch both on again
        zh-CN: controller3 能够把两个节点重新开机
      on: [controller3]
      run: { file: scripts/switch-on.sh }
      undo: { file: scripts/switch-on.sh }
    - says:
        en: Corosync's packets between the two are dropped
        zh-CN: 丢弃两个节点之间的 Corosync 数据包
      on: *two
      run: { file: scripts/cut.sh }
    - says:
        en: One fences the other, and runs the service
        zh-CN: 一个节点隔离了另一个，并运行着服务
      on: *two
      run: { file: scripts/race-ended.sh }
      within: 120s
    - says:
        en: The network is repaired
        zh-CN: 修复网络
      on: *two
      run: nft delete table inet quorate 2>/dev/null && hostname; true
      keep: winner
    - says:
        en: One of the two has never been switched off
        zh-CN: 两个节点中有一个始终没有被关机
      on: [controller3]
      run: '[ -n "${winner:-}" ] || { echo "each has fenced the other. Make the delay longer"; exit 1; }'
    - says:
        en: Both controllers are online again
        zh-CN: 两个控制节点重新上线
      on: *two
      run: crm_mon -1 | grep 'Online. \[ controller1 controller2 \]'
      within: 120s

- id: qnetd
  task: witness
  title:
    en: corosync-qnetd runs on controller3, and starts at boot
    zh-CN: corosync-qnetd 在 controller3 上运行，并且开机自启
  why:
    en: Without it there is no third vote, and the cluster survives the loss of neither controller.
    zh-CN: 没有它就没有第三票，任何一个控制节点故障，集群都经不起。
  tier: foundation
  needs: [two-members]
  on: [controller3]
  expect: { unit(corosync-qnetd).active: true, unit(corosync-qnetd).enabled: true }
  notBegun: { package(corosync-qnetd).installed: false }
  within: 5s
  points: 1

- id: qdevice
  task: witness
  title:
    en: corosync-qdevice runs on both controllers, and starts at boot
    zh-CN: corosync-qdevice 在两个控制节点上运行，并且开机自启
  why:
    en: Each controller asks for the witness's vote through its own daemon.
    zh-CN: 每个控制节点都通过自己的守护进程向见证节点请求投票。
  tier: service
  needs: [qnetd]
  on: *two
  expect: { unit(corosync-qdevice).active: true, unit(corosync-qdevice).enabled: true }
  within: 10s
  points: 1

- id: third-vote
  task: witness
  title:
    en: Both controllers count three of three votes
    zh-CN: 两个控制节点都统计到三票中的三票
  why:
    en: With the witness, a real majority replaces the exception that two_node makes.
    zh-CN: 有了见证节点，真正的多数就取代了 two_node 的特例。
  tier: cluster
  needs: [qdevice]
  on: *two
  finds:
    en: the votes
    zh-CN: 票数
  run: corosync-quorumtool -s | grep -E '^(Expected votes|Total votes|Quorum):' | tr -s ' '
  expect: { run.lines: ['Expected votes: 3', 'Total votes: 3', 'Quorum: 2'] }
  promises: [three-votes]
  within: 30s
  points: 2

- id: arbitrator
  task: arbitrator
  title:
    en: controller3 runs garbd in place of MariaDB, also after a boot
    zh-CN: controller3 运行 garbd 而不是 MariaDB，开机之后也是如此
  why:
    en: Both use port 4567, so only the one that starts first can run.
    zh-CN: 两者都使用 4567 端口，所以只有先启动的那个能运行。
  tier: service
  on: [controller3]
  expect:
    unit(garb).active: true
    unit(garb).enabled: true
    unit(mariadb).active: false
    unit(mariadb).enabled: false
  notBegun: { package(galera-arbitrator-4).installed: false }
  within: 10s
  points: 1

- id: three-members
  task: arbitrator
  title:
    en: Galera's primary component has three members
    zh-CN: Galera 的主组件有三个成员
  why:
    en: Two databases and the arbitrator are three votes, so either database may fail.
    zh-CN: 两个数据库加上仲裁器共三票，所以任何一个数据库都可以故障。
  tier: cluster
  needs: [arbitrator]
  on: *two
  finds:
    en: size and status of the Galera cluster
    zh-CN: Galera 集群的规模和状态
  run: mariadb -NBe "show status like 'wsrep_cluster_s%'" | grep -E 'size|status' | cut -f 2 | xargs
  expect: { run.lines: [3 Primary] }
  within: 30s
  points: 2

- id: remembers
  task: arbitrator
  title:
    en: garbd stores its place in the cluster on disk
    zh-CN: garbd 把自己在集群中的身份保存在磁盘上
  why:
    en: After a power cut, the databases wait for every member of the last primary component, also for the arbitrator.
    zh-CN: 断电之后，数据库会等待上一个主组件的每一个成员，仲裁器也不例外。
  tier: service
  needs: [three-members]
  on: [controller3]
  finds:
    en: the state file of garbd
    zh-CN: garbd 的状态文件
  run: |
    pid=$(pgrep -xo garbd) || exit
    folder=$(tr '\0' '\n' < "/proc/$pid/cmdline" | grep -A 1 -xE -e '-w|--workdir' | tail -n 1)
    folder=$(realpath "${folder:-/proc/$pid/cwd}")
    case $(stat --file-system --format %T "$folder") in tmpfs) echo "$folder is not on disk"; exit ;; esac
    if [ -s "$folder/gvwstate.dat" ]; then echo stored; else echo "no gvwstate.dat in $folder"; fi
  expect: { run.lines: [stored] }
  points: 1

- id: database-lost
  task: arbitrator
  title:
    en: When one database hangs, the other one accepts writes, and each machine survives a reboot
    zh-CN: 一个数据库卡死时，另一个仍接受写入；每台机器重启之后都能恢复
  why:
    en: >-
      The arbitrator has to reach both databases, or it is lost together with one of them. Then each of the three
      machines reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      仲裁器必须能连上两个数据库，否则它会随着其中一个一起失联。随后三台机器各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [three-members]
  points: 2
  experiment:
    - &whole
      says:
        en: Galera has three members, and both databases are Synced
        zh-CN: Galera 有三个成员，两个数据库都处于 Synced 状态
      on: *two
      run: &is-whole |
        state=$(timeout 5 mariadb -NBe "show status like 'wsrep_cluster_size'; show status like 'wsrep_local_state_comment'" | cut -f 2 | xargs)
        echo "$state"; [ "$state" = '3 Synced' ]
      within: 90s
      undo: *is-whole
    - says:
        en: MariaDB hangs on controller1
        zh-CN: controller1 上的 MariaDB 卡死
      on: [controller1]
      run: systemctl kill --signal=STOP mariadb
      undo: systemctl kill --signal=CONT mariadb || systemctl start mariadb
    - says:
        en: controller2 and the arbitrator are a majority, and a write succeeds
        zh-CN: controller2 和仲裁器构成多数，写入成功
      on: [controller2]
      run: timeout 10 mariadb -e 'drop database if exists quorate_no_such_database'
      within: 45s
    - says:
        en: MariaDB continues on controller1
        zh-CN: controller1 上的 MariaDB 恢复运行
      on: [controller1]
      run: systemctl kill --signal=CONT mariadb
  promises: [two-databases]
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 3 }]
