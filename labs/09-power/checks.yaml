# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: agent
  task: cut
  title:
    en: Each controller has the agent for the power strip
    zh-CN: 每个控制节点都有电源插排的隔离代理
  why:
    en: Any controller may be the one that has to fence.
    zh-CN: 任何一个控制节点都可能需要执行隔离。
  tier: foundation
  expect: { file(/usr/sbin/fence_eps).exists: true }
  notBegun: { file(/usr/sbin/fence_eps).exists: false }
  points: 1

- id: online
  task: cut
  title:
    en: All three controllers are online, and the VIP runs
    zh-CN: 三个控制节点都在线，虚拟 IP 正在运行
  why:
    en: After a confirmed fencing, nobody switches the controller on for you.
    zh-CN: 手动确认隔离之后，没有谁会替你给那个控制节点通电。
  tier: cluster
  needs: [agent]
  expect:
    pacemaker.online: [controller1, controller2, controller3]
    pacemaker.standby: []
    pacemaker.started: { includes: vip }
    pacemaker.addressesAstray: []
  within: 90s
  points: 1

- id: bmc-reached
  task: confirm
  title:
    en: Each controller reaches the BMCs
    zh-CN: 每个控制节点都能连上 BMC
  why:
    en: A second level hides a broken first level, until the day on which both fail.
    zh-CN: 第二级会掩盖第一级的故障，直到有一天两级都失效。
  tier: service
  needs: [agent]
  uses: [bmc]
  expect: { 'connect({{labHost}}:{{bmcPort}}).open': true }
  points: 1

- id: outlets
  task: strip
  title:
    en: A fence device knows the outlet of each controller
    zh-CN: 隔离设备知道每个控制节点的插座
  why:
    en: The strip reports success for any outlet. With a wrong number, the cluster switches off a healthy controller.
    zh-CN: 无论哪个插座，插排都会报告成功。编号写错，集群就会关掉一个健康的控制节点。
  tier: service
  needs: [online]
  on: [controller1]
  finds:
    en: the outlets that the cluster would switch
    zh-CN: 集群会操作的插座
  run: { file: scripts/outlets.sh }
  expect:
    run.lines: ['controller1: 01', 'controller2: 02', 'controller3: 03']
    pacemaker.fenceOverrides: []
  notBegun: &no-device
    command(cibadmin --query --scope resources | grep -c 'type="fence_eps').number: 0
  points: 2

- id: strip-works
  task: strip
  title:
    en: The device can log in to the power strip
    zh-CN: 该设备能够登录电源插排
  why:
    en: The second level is rarely used. Only its monitor tells you in time that it is broken.
    zh-CN: 第二级很少用到。只有它的监视操作能及时告诉你它坏了。
  tier: cluster
  needs: [outlets]
  uses: [strip]
  on: [controller1]
  finds:
    en: the state of the device
    zh-CN: 设备的状态
  run: |
    crm_mon -1 --inactive | grep -oP 'fence_eps\):\s+\K\w+' | sort -u
    ! cibadmin --query --xpath '//primitive[@type="fence_eps"][not(operations/op[@name="monitor"])]' &>/dev/null || echo 'no monitor'
  expect: { run.lines: [Started] }
  within: 30s
  points: 1

- id: levels
  task: levels
  title:
    en: Each controller is fenced through its BMC, or else through the strip
    zh-CN: 每个控制节点先通过 BMC 隔离，不成功再通过插排
  why:
    en: The BMC knows the state of its machine. The strip only knows an outlet, so it comes second.
    zh-CN: BMC 知道机器的状态，插排只知道插座的状态，所以插排排在第二。
  tier: service
  needs: [outlets]
  on: [controller1]
  finds:
    en: the fencing levels
    zh-CN: 隔离级别
  run: { file: scripts/levels.sh }
  expect: { run.lines: ['controller1: BMC, then strip', 'controller2: BMC, then strip', 'controller3: BMC, then strip'] }
  notBegun: { run.lines: ['controller1: no levels', 'controller2: no levels', 'controller3: no levels'] }
  points: 2

- id: power-fails
  task: levels
  title:
    en: The VIP moves when its controller loses its power together with its BMC
    zh-CN: 控制节点连同 BMC 一起断电时，虚拟 IP 会漂移
  why:
    en: A real BMC has the same power supply as its machine.
    zh-CN: 真实的 BMC 与它的机器使用同一个电源。
  tier: experiment
  needs: [levels, strip-works, bmc-reached]
  uses: [strip]
  points: 3
  experiment:
    - &online
      says:
        en: All three controllers are online
        zh-CN: 三个控制节点都在线
      run: crm_mon -1 | grep 'Online. \[ controller1 controller2 controller3 \]' && timeout 30 crm_resource --wait
      within: 120s
      undo: |
        systemctl start corosync pacemaker
        crm_mon -1 | grep -q 'Online. \[ controller1 controller2 controller3 \]' || exit 1
        [ "$HOSTNAME" != controller1 ] || { crm_resource --cleanup && stonith_admin --cleanup --history '*' && timeout 60 crm_resource --wait; }
    - &holder
      says:
        en: One controller holds the VIP
        zh-CN: 一个控制节点持有虚拟 IP
      run: '[ -z "$(ip address show to {{vip}})" ] || hostname'
      keep: holder
    - says:
        en: Another controller is chosen to cut the power
        zh-CN: 选出另一个控制节点来切断电源
      internal: true
      on: { others: holder }
      run: hostname
      keep: other
    - says:
        en: The controller with the VIP and its BMC lose their power
        zh-CN: 持有虚拟 IP 的控制节点及其 BMC 断电
      on: { kept: other }
      run: curl -sSf -m 10 -u admin:{{bmcPassword}} "http://{{labHost}}:{{stripPort}}/hidden.htm?P0${holder#controller}=0" || exit 3
      undo: curl -sSf -m 10 -u admin:{{bmcPassword}} "http://{{labHost}}:{{stripPort}}/hidden.htm?P0${holder#controller}=1"
    - &moved
      says:
        en: Another controller takes the VIP within 90 s
        zh-CN: 90 秒之内，另一个控制节点接管虚拟 IP
      on: { others: holder }
      run: |
        crm_resource --locate --resource vip 2>/dev/null | grep -v "$holder" | grep 'running on' ||
          { echo "$holder has not been fenced. Look at: stonith_admin --history $holder --verbose"; exit 1; }
      within: 90s

- id: hangs
  task: levels
  title:
    en: A controller that hangs is restarted through the strip while no BMC answers
    zh-CN: BMC 都没有响应时，卡死的控制节点通过插排重启
  why:
    en: Only this shows that the strip really cuts the power of the right machine.
    zh-CN: 只有这样才能证明插排确实切断了正确那台机器的电源。
  tier: experiment
  needs: [levels, strip-works, bmc-reached]
  uses: [strip]
  points: 2
  experiment:
    - *online
    - *holder
    - says:
        en: No controller reaches the BMCs
        zh-CN: 所有控制节点都连不上 BMC
      run: |
        nft 'table inet quorate { chain out { type filter hook output priority -10; tcp dport {{bmcPort}} reject with tcp reset; }; }' || exit 3
      undo: nft delete table inet quorate 2>/dev/null; true
    - says:
        en: Corosync hangs on the controller with the VIP
        zh-CN: 持有虚拟 IP 的控制节点上，Corosync 卡死
      on: { kept: holder }
      run: touch /run/quorate-not-fenced && pkill -STOP -x corosync
      undo: rm -f /run/quorate-not-fenced; pkill -CONT -x corosync; true
    - *moved
    - says:
        en: The controller that hung has lost its power, and has booted
        zh-CN: 卡死的控制节点已被断电，并重新启动
      on: { kept: holder }
      run: |
        [ ! -e /run/quorate-not-fenced ] || { echo 'the device has reported success, but this controller still runs, with the VIP'; exit 1; }
      within: 30s
