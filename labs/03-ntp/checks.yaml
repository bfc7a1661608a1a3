# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: container-mode
  task: install
  title:
    en: chronyd does not try to set a container's clock
    zh-CN: chronyd 不去动容器的时钟
  why:
    en: >-
      A container shares its clock with the host, and the kernel does not allow it to set that clock. Without `-x`,
      chronyd treats this as a fatal error and exits. On a machine with its own clock, you must not use `-x`, because
      nothing would correct the clock.
    zh-CN: >-
      容器与实验主机共用一个时钟，内核不允许它设置这个时钟。没有 `-x`，chronyd 会把这一拒绝当作致命错误而退出。在有自己时钟的机器上正好相反：如果带着 `-x`，就没有程序去校正时钟了。
  tier: foundation
  expect: { chrony.clock: { oneOf: [watched, steered] } }
  points: 2

- id: running
  task: install
  title:
    en: chrony is running and answers
    zh-CN: chrony 正在运行并有应答
  why:
    en: >-
      A clock that is not corrected drifts by seconds a day. Nobody notices until tokens are refused, and the
      timestamps in the logs of the three controllers no longer match. The daemon must also answer, because a process
      that hangs corrects nothing.
    zh-CN: 没有校正的时钟每天会漂移几秒，直到令牌被拒绝、三个控制节点的日志对不上，才会有人发现。守护进程还必须有应答，因为卡死的进程不会校正时钟。
  tier: foundation
  needs: [container-mode]
  expect: { chrony.active: true, chrony.answers: true }
  within: 5s
  points: 2

- id: starts-at-boot
  task: install
  title:
    en: chrony starts at boot
    zh-CN: chrony 开机自启
  why:
    en: >-
      After a power cut, the clocks are least accurate, and nobody is there to start chrony by hand. Databases and
      message queues that start with a wrong clock write wrong timestamps.
    zh-CN: 断电之后正是时钟最不准的时候，而那一次启动恰恰无人值守。数据库和消息队列如果在错误的时钟上启动，写下的就是错误的时间。
  tier: foundation
  expect:
    chrony.enabled: true
    start(chrony).errors: []
  points: 1
  earlier: [{ expect: { chrony.enabled: true } }]

- id: synchronised
  task: source
  title:
    en: chronyd follows a source, not its own clock
    zh-CN: chronyd 跟随时间源，而不是自己的时钟
  why:
    en: >-
      With `local`, chronyd reports `Leap status: Normal` even while it follows only its own clock. Look at the
      reference and the stratum instead: the reference must be the address of a source, and the stratum must be below
      10.
    zh-CN: >-
      有了 `local`，chronyd 即使只跟随它自己，也会报告 `Leap status: Normal`。要看的是参考源和层级：层级小于 10，而且参考源有地址。
  tier: service
  needs: [running]
  uses: [time]
  expect:
    chrony.reference: { oneOf: [time-source, controller] }
    chrony.stratum: { lte: 9 }
    chrony.leap: { oneOf: [normal, insert-second, delete-second] }
  # After a power cut chronyd first measures how fast its clock runs. Until it knows, `local` takes over now and then:
  # mostly for 7 to 15 seconds, seldom for more than 30.
  within: 60s
  points: 2

- id: source
  task: source
  title:
    en: The lab host's time source answers and is usable
    zh-CN: 实验主机的时间源有应答，而且可以跟随
  why:
    en: >-
      A controller that gets its time only from the other controllers depends on them. If they fail or lose the
      source, it no longer gets the correct time. So each controller must reach the source itself.
    zh-CN: 只从其他控制节点得到时间的节点，就依赖于它们。它们一旦宕机或失去时间源，这个节点就得不到正确的时间了。所以每个控制节点都必须自己连上时间源。
  tier: service
  needs: [synchronised]
  uses: [time]
  expect: { chrony.sourceState: { oneOf: [selected, combined, not-combined] } }
  within: 30s
  points: 3

- id: no-strangers
  task: source
  title:
    en: No source from outside this site is left
    zh-CN: 没有留下本站点以外的时间源
  why:
    en: >-
      Debian's default pool is meant for machines with Internet access. In this lab its names do not resolve. With
      Internet access, it would be a second source that you do not control, and if two sources contradict each other,
      nobody can tell which is wrong.
    zh-CN: >-
      Debian 的 pool 是给能上互联网的机器用的。在这里它的名称解析不了；在那里它是外来的第二个时间源，而两个互相矛盾的时间源，谁也说不清哪一个是错的。
  tier: service
  needs: [source]
  expect: { chrony.strangers: [] }
  points: 2

- id: serves
  task: serve
  title:
    en: chronyd allows requests from all controllers
    zh-CN: 允许所有控制节点来对时
  why:
    en: >-
      Compute nodes take their time from the controllers. By default, chronyd ignores all requests, so you have to
      allow them.
    zh-CN: 计算节点从控制节点取得时间。chronyd 默认忽略所有请求，所以必须明确允许。
  tier: service
  needs: [running]
  expect: { chrony.allowed: [controller1, controller2, controller3] }
  points: 2

- id: not-open
  task: serve
  title:
    en: chronyd does not allow requests from everybody
    zh-CN: chronyd 没有对所有地址开放
  why:
    en: >-
      The sender address of a UDP packet can be forged. If a time server answers everybody, an attacker can make it
      send its answers to a victim. The server still works normally, so nobody notices.
    zh-CN: UDP 包的发送方可以伪造。来者不拒的时间服务器，会把应答发给攻击者指定的任何人；而它一切正常，所以没有人会注意到。
  tier: service
  needs: [serves]
  expect: { chrony.open: false }
  points: 1

- id: answers
  task: serve
  title:
    en: Every controller gets the time from all three
    zh-CN: 每个控制节点都能从全部三个节点得到时间
  why:
    en: >-
      A client that is allowed does not always get an answer. A packet filter may drop the request, a link may be
      down, or the server may not be synchronised itself. So this check sends real requests.
    zh-CN: 客户端得到允许，不等于一定有应答：防火墙可能丢弃请求，链路可能中断，服务器自己也可能没有同步。所以这项检查会真的发出请求。
  tier: cluster
  needs: [synchronised, serves]
  uses: [time]
  expect: { chrony.servedBy: [controller1, controller2, controller3] }
  within: 10s
  points: 2

- id: peers
  task: peers
  title:
    en: Every controller queries the other two
    zh-CN: 每个控制节点都询问另外两个
  why:
    en: >-
      When the outside source fails, the controllers can synchronise only with each other. The clock of a controller
      that does not query the others drifts away from theirs.
    zh-CN: 外部时间源失效之后，控制节点只能互相同步。不询问其他节点的那一个，时钟会与它们越差越远。
  tier: service
  needs: [running]
  expect: { chrony.partnersMissing: [] }
  points: 3

- id: orphan
  task: peers
  title:
    en: Without a source, one controller leads
    zh-CN: 没有时间源时，由一个控制节点领头
  why:
    en: >-
      A server that is not synchronised does not serve time, so controllers without a source cannot synchronise with
      each other. `local … orphan` makes one of them lead until the source is back. The leader's stratum must be a
      high number, or its clock would be mistaken for a real source.
    zh-CN: 没有同步的服务器不提供时间，所以失去时间源的控制节点无法互相同步。`local … orphan` 让其中一个领头，直到时间源恢复。它的层级数必须足够大，否则会被当成真正的时间源。
  tier: service
  needs: [running]
  expect:
    chrony.local: orphan
    chrony.localStratum: { gte: 8 }
    chrony.restartNeeded: false
  points: 2

- id: agree
  task: peers
  title:
    en: Without the source, the three clocks still agree, and each chronyd survives a reboot
    zh-CN: 与时间源断开之后三个节点仍然一致；节点重启之后每个 chronyd 都能恢复
  why:
    en: >-
      If a site boots while its time source is down, one controller has to lead, and the other two have to follow it.
      For tokens, certificates and logs, it matters more that the clocks agree than that they are correct. Then each
      controller reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      如果整个站点在时间源中断时启动，就必须有一个控制节点领头，另外两个跟随。对令牌、证书和日志来说，时钟一致比准确更重要。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  uses: [time]
  disturbs: [ntp, monitoring]
  needs: [source, peers, orphan, answers]
  points: 4
  experiment:
    - says:
        en: The time source is blocked on all controllers, and chronyd is restarted
        zh-CN: 让所有控制节点都连不上时间源，并重新启动 chronyd
      run: |
        nft -f - <<'RULES' || exit 3
        table inet quorate_time
        delete table inet quorate_time
        table inet quorate_time {
          chain output {
            type filter hook output priority filter; policy accept;
            ip daddr {{labHost}} udp dport {{timePort}} drop
          }
        }
        RULES
        # systemd refuses a sixth start within ten seconds, unless its count is reset.
        systemctl reset-failed chrony; systemctl restart chrony
      undo: |
        nft delete table inet quorate_time 2>/dev/null
        systemctl reset-failed chrony; systemctl restart chrony || exit 1
        timeout 60 bash -c "until chronyc -n -c sources | grep -qE '^\^,[*+-],{{labHost}},'; do sleep 0.5; done"
    - says:
        en: One controller leads, and both others follow it
        zh-CN: 一个控制节点领头，另外两个都跟随它
      run: |
        hex() { printf '%02X%02X%02X%02X' ${1//./ }; }
        case $(hostname) in
          controller1) own=$(hex {{controller1}}) ;;
          controller2) own=$(hex {{controller2}}) ;;
          *) own=$(hex {{controller3}}) ;;
        esac
        management=${own%??}
        cluster=$(hex {{controller1Cluster}})
        cluster=${cluster%??}
        reference=$(chronyc -n -c tracking | cut -d , -f 1)
        [ -n "$reference" ] || exit 3
        if [ "$reference" = 00000000 ]; then echo "$(hostname) follows nobody"; exit 1; fi
        leader=${reference/#$cluster/$management}
        if [ "$reference" = 7F7F0101 ]; then leader=$own; fi
        # Each of the others leads itself, or has the same reference. A controller counts as one by either of its
        # addresses.
        chronyc -n -c ntpdata | awk -F , -v own="$own" -v leader="$leader" -v host="$(hostname)" \
          -v cluster="^$cluster" -v management="$management" '
          function who(id) { sub(cluster, management, id); return id }
          who($2) == own || $3 != 123 { next }
          { others += 1 }
          (who($2) == leader && $16 == "7F7F0101") || (who($2) != leader && who($16) == leader) { agreed += 1; next }
          { print host " is led by " leader ", and " $1 " by " $16 }
          END { exit !(others == 2 && agreed == 2) }'
      within: 60s
    - says:
        en: The time source is reachable again
        zh-CN: 时间源恢复可达
      run: nft delete table inet quorate_time || exit 3
  promises: [time-servers, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 2 }]
