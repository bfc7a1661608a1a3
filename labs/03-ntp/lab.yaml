# yaml-language-server: $schema=../../docs/schemas/lab.json
id: ntp
title:
  en: 'Time: three clocks that agree'
  zh-CN: 时间：三个一致的时钟
summary:
  en: >-
    Let three controllers follow one time source, agree among themselves when it is gone, and find out why a daemon that
    says "Normal" may be following nobody but itself.
  zh-CN: 让三个控制节点跟随同一个时间源，在它消失时彼此仍然一致，并弄清楚为什么一个自称 `Normal` 的守护进程，可能只是在跟随它自己。
minutes: 50
points: 38

tasks:
  - id: install
    title:
      en: Install chrony, and let it run in a container
      zh-CN: 安装 chrony，并让它在容器里运行起来
    hints:
      - en: >-
          A unit that failed has said why before it died. Running, enabled and failed are three different answers to
          three different questions.
        zh-CN: 失败的单元在退出之前已经说明了原因。“正在运行”“开机自启”“已失败”，是对三个不同问题的三个不同回答。
      - en: >-
          `systemctl status chrony` and `journalctl -u chrony -n 20` on the controller that is red.
          `systemd-detect-virt` says what kind of machine this is, and `systemctl show chrony -p
          ExecStart,EnvironmentFiles` where the options of chronyd come from.
        zh-CN: >-
          在变红的控制节点上看 `systemctl status chrony` 和 `journalctl -u chrony -n 20`。`systemd-detect-virt` 说明这是哪一种机器，`systemctl show chrony -p ExecStart,EnvironmentFiles` 说明 chronyd 的选项从哪里来。
      - en: >-
          A container has no clock of its own: it reads the host's, and only the host may set it. chronyd has an option
          that makes it measure and serve time without touching the clock. An option counts only where the unit reads
          it.
        zh-CN: >-
          容器没有自己的时钟：它读的是实验主机的时钟，也只有实验主机可以设置它。chronyd 有一个选项，让它只测量和提供时间，而不去动时钟。选项只有写在单元会读取的地方才算数。

  - id: source
    title:
      en: Follow the lab host's time source
      zh-CN: 跟随实验主机的时间源
    hints:
      - en: >-
          "Normal" is not the question. The question is whom the clock follows, and whether that somebody has answered
          lately.
        zh-CN: 问题不在于是不是 `Normal`，而在于时钟跟随谁，以及那个对象最近有没有应答。
      - en: >-
          `chronyc -N sources -a` shows all sources with their state and their reach, `chronyc tracking` the reference
          and the stratum, and `chronyc ntpdata` the port at which each is asked. Then compare with
          `chronyd -p | grep -E '^(server|pool|peer)'`.
        zh-CN: >-
          `chronyc -N sources -a` 显示所有时间源及其状态和 reach，`chronyc tracking` 显示参考源和层级，`chronyc ntpdata` 显示询问每个时间源所用的端口。再与 `chronyd -p | grep -E '^(server|pool|peer)'` 对照。
      - en: >-
          A reach of 0 means that not one of the last eight questions was answered: a wrong address, another port, a
          packet filter, or nobody there. If the file is right and the list is not, the daemon is older than the file.
        zh-CN: >-
          reach 为 0 表示最近八次询问一次都没有得到应答：地址不对、端口不对、被防火墙拦下，或者那里根本没有程序。如果文件对而列表不对，那就是守护进程比文件旧。

  - id: serve
    title:
      en: Serve the management network
      zh-CN: 为管理网络提供时间
    hints:
      - en: >-
          Without being told, chronyd is a client: it asks and does not answer. Who should be answered, and who should
          not?
        zh-CN: 如果不加说明，chronyd 只是客户端：它会问，但不会答。应该回答谁，不应该回答谁？
      - en: >-
          `chronyc accheck {{controller1}}` asks the daemon whether that address may ask. `ss -Hlun 'sport = :123'`
          shows whether it listens, and `nft list ruleset` what is thrown away before it gets there.
        zh-CN: >-
          `chronyc accheck {{controller1}}` 问守护进程这个地址能不能来询问。`ss -Hlun 'sport = :123'` 显示它有没有监听，`nft list ruleset` 显示什么东西在到达之前就被丢弃了。
      - en: >-
          `allow` takes a subnet. Without one it lets in the whole world, and the wrong one lets in nobody whom you
          meant.
        zh-CN: '`allow` 后面要写网段。不写就是对全世界开放，写错了就是你想让进来的都进不来。'

  - id: peers
    title:
      en: Agree among yourselves when the source is gone
      zh-CN: 时间源消失时彼此仍然一致
    hints:
      - en: >-
          Three clocks that are wrong by the same amount do little harm to a cluster. Three clocks that are wrong by
          different amounts do.
        zh-CN: 三个时钟错得一样多，对集群几乎没有害处；错得各不相同，才有害处。
      - en: >-
          `chronyc -N sources -a` on each controller: are the other two there, and what is their reach? Then
          `chronyd -p | grep -E '^(server|local)'`.
        zh-CN: >-
          在每个控制节点上看 `chronyc -N sources -a`：另外两个在不在，它们的 reach 是多少？再看 `chronyd -p | grep -E '^(server|local)'`。
      - en: >-
          A controller asks those that it has a line for, and is answered where it is allowed. `local` lets a server
          without a source give out its own time, and one
          option of it makes sure that of several such servers only one leads. Its stratum must be worse than that of
          any real source.
        zh-CN: >-
          控制节点只询问自己配置里写了的服务器，而且要对方允许才有应答。`local` 让没有时间源的服务器给出自己的时间，它有一个选项，能保证几台这样的服务器中只有一台领头。它的层级必须比任何真正的时间源都差。

checks:
  - id: container-mode
    task: install
    title:
      en: chronyd leaves the clock of a container alone
      zh-CN: chronyd 不去动容器的时钟
    why:
      en: >-
        A container shares its clock with the host, and the kernel refuses it to set that clock. Without `-x` chronyd
        takes the refusal for a fatal error and ends. On a machine with a clock of its own it is the other way round:
        there, with `-x`, nobody would correct the clock.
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
        A clock that nobody watches drifts by seconds a day, and nobody notices until tokens are refused and logs of
        three controllers no longer fit together. A process that hangs is as good as none.
      zh-CN: >-
        没有校正的时钟每天会漂移几秒，直到令牌被拒绝、三个控制节点的日志对不上，才会有人发现。卡死的进程等于没有进程。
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
        After a power cut the clocks are at their worst, and that is the very boot at which nobody types. Databases and
        message queues that start on wrong clocks write wrong times.
      zh-CN: 断电之后正是时钟最不准的时候，而那一次启动恰恰无人值守。数据库和消息队列如果在错误的时钟上启动，写下的就是错误的时间。
    tier: foundation
    expect: { chrony.enabled: true }
    points: 1

  - id: synchronised
    task: source
    title:
      en: The clock follows a source, and not itself
      zh-CN: 时钟跟随一个时间源，而不是它自己
    why:
      en: >-
        With `local`, chronyd reports `Leap status: Normal` even while it follows nobody but itself. Look at the
        reference and the stratum instead: the reference has an address, and the stratum is below 10.
      zh-CN: >-
        有了 `local`，chronyd 即使只跟随它自己，也会报告 `Leap status: Normal`。要看的是参考源和层级：层级小于 10，而且参考源有地址。
    tier: service
    needs: [running]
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
      en: The lab host's time source answers, and is good enough to be followed
      zh-CN: 实验主机的时间源有应答，而且可以跟随
    why:
      en: >-
        A controller that has the time only from the other controllers is right today. When the others lose the source,
        nobody is left who knows better: each controller has to reach the source by itself.
      zh-CN: 只从其他控制节点得到时间的节点，今天是对的。等其他节点失去时间源，就没有谁知道正确的时间了：每个控制节点都必须自己连上时间源。
    tier: service
    needs: [synchronised]
    expect: { chrony.sourceState: { oneOf: [selected, combined, not-combined] } }
    within: 30s
    points: 3

  - id: no-strangers
    task: source
    title:
      en: No source is left that does not belong here
      zh-CN: 没有留下不该出现的时间源
    why:
      en: >-
        Debian's pool belongs to a machine that is on the Internet. Here its names lead nowhere; there it would be a
        second opinion from strangers, and of two sources that contradict each other nobody can tell which is wrong.
      zh-CN: >-
        Debian 的 pool 是给能上互联网的机器用的。在这里它的名称解析不了；在那里它是外来的第二个时间源，而两个互相矛盾的时间源，谁也说不清哪一个是错的。
    tier: service
    needs: [source]
    expect: { chrony.strangers: [] }
    points: 2

  - id: serves
    task: serve
    title:
      en: All controllers may ask this one for the time
      zh-CN: 允许所有控制节点来对时
    why:
      en: >-
        Compute nodes take their time from the controllers, and they cannot if chronyd ignores their questions, as it
        does unless it is told otherwise.
      zh-CN: 计算节点从控制节点取得时间。如果 chronyd 不回应它们的询问，它们就取不到；而 chronyd 在没有说明的情况下正是如此。
    tier: service
    needs: [running]
    expect: { chrony.allowed: [controller1, controller2, controller3] }
    points: 2

  - id: not-open
    task: serve
    title:
      en: Strangers may not
      zh-CN: 不向管理网络以外的机器提供时间
    why:
      en: >-
        The sender of a UDP packet can be forged. A time server that answers everybody sends its answers to whomever an
        attacker names, and it works so well that nobody notices.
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
        Allowed is what the daemon says; answered is what a client sees. Between the two are packet filters, links and
        servers that have no time to give.
      zh-CN: “允许”是守护进程说的，“有应答”才是客户端看到的。两者之间还有防火墙、链路，以及自己也没有时间的服务器。
    tier: cluster
    needs: [synchronised, serves]
    expect: { chrony.servedBy: [controller1, controller2, controller3] }
    within: 10s
    points: 2

  - id: peers
    task: peers
    title:
      en: Every controller asks the other two
      zh-CN: 每个控制节点都询问另外两个
    why:
      en: >-
        When the source is gone, the controllers have only each other. A controller that does not ask the others drifts
        away from them.
      zh-CN: 时间源消失之后，控制节点只剩下彼此。不去询问其他节点的那一个，会独自漂走。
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
        Servers that have no time give none, and two that have none do not help each other. `local … orphan`
        makes one of them lead until the source is back. At a stratum as good as that of a real source it would be taken
        for one.
      zh-CN: >-
        自己没有时间的服务器不会给出时间，两台都没有时间，也帮不了对方。`local … orphan` 让其中一个领头，直到时间源恢复。如果它的层级和真正的时间源一样好，就会被当成真正的时间源。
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
      en: Cut off from the source, the three still agree
      zh-CN: 与时间源断开之后，三个节点仍然一致
    why:
      en: >-
        A site that boots without its time source has three clocks and nobody to ask. One of them has to lead, and the
        other two have to follow it: for replication and quorum, equal is worth more than right.
      zh-CN: 如果整个机房在没有时间源的情况下启动，就有三个时钟，而没有人可问。必须有一个领头，另外两个跟随：对复制和仲裁来说，一致比准确更重要。
    tier: behaviour
    needs: [source, peers, orphan, answers]
    points: 4
    experiment:
      - says:
          en: The time source is cut off from all controllers, and chronyd starts anew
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

quiz:
  - id: tokens
    kind: number
    question:
      en: >-
        The clock of controller2 is {{clockAhead}} seconds ahead of the others. Keystone on controller1 issues a token
        for 3600 seconds. For how many seconds does controller2 accept it?
      zh-CN: >-
        controller2 的时钟比其他节点快 {{clockAhead}} 秒。controller1 上的 Keystone 签发了一个有效期 3600 秒的令牌。controller2 会接受它多少秒？
    answer: 3600 - clockAhead
    explain:
      en: >-
        The token carries a time at which it ends, and on controller2 that time comes earlier. Towards the end of the
        hour every third call fails, and nobody can repeat it.
      zh-CN: >-
        令牌里写的是一个到期时刻，而在 controller2 上这个时刻来得更早。快到一小时的时候，每三次调用就有一次失败，而且谁也没法稳定重现。
    misconceptions:
      - answer: 3600
        explain:
          en: >-
            That would be so if the token said "one hour from now on". It says when it ends, by the clock of the machine
            that issued it.
          zh-CN: 如果令牌写的是“从现在起一小时”，才会是这样。它写的是到期的时刻，按签发者的时钟。
      - answer: 3600 + clockAhead
        explain:
          en: That would be a clock that is late. One that is ahead reaches the end sooner.
          zh-CN: 时钟慢了才会这样。快的时钟会更早到达终点。
      - answer: 0
        explain:
          en: Only a clock that is ahead by the whole life of the token makes it expire at birth.
          zh-CN: 只有快了整整一个有效期，令牌才会一生成就过期。
    points: 1

  - id: drift
    kind: number
    question:
      en: >-
        Two controllers that nobody corrects drift apart by {{clockDrift}} parts in a million. How many milliseconds are
        that in a day?
      zh-CN: 两个没有人校正的控制节点，彼此以百万分之 {{clockDrift}} 的速度漂开。一天相差多少毫秒？
    answer: 86.4 * clockDrift
    tolerance: 25
    explain:
      en: >-
        A day has 86400 seconds, and a millionth of it is 86.4 milliseconds. Even ten parts in a million are 26 seconds
        in a month.
      zh-CN: 一天有 86400 秒，它的百万分之一是 86.4 毫秒。即使只有百万分之十，一个月也有 26 秒。
    misconceptions:
      - answer: clockDrift
        explain:
          en: That is the drift of a thousand seconds, which is about a quarter of an hour.
          zh-CN: 这是一千秒（大约一刻钟）的漂移。
      - answer: 3.6 * clockDrift
        explain:
          en: That is the drift of an hour.
          zh-CN: 这是一小时的漂移。
    points: 1

  - id: certificate
    kind: choice
    question:
      en: >-
        A new certificate is installed on all controllers. Clients on one of them report "certificate is not yet valid",
        those on the others are content. Where do you look first?
      zh-CN: 所有控制节点都装了一张新证书。其中一个节点上的客户端报告 `certificate is not yet valid`，其他节点上的都正常。你先看哪里？
    choices:
      - text:
          en: At the certificate; it was made for a wrong period
          zh-CN: 看证书，它的有效期签错了
        explain:
          en: The others use the same one and are content. You made one yourself that was right and was refused.
          zh-CN: 其他节点用的是同一张，都正常。你自己就做过一张没有问题却被拒绝的证书。
      - text:
          en: At the clock of the controller that complains; it is late
          zh-CN: 看报错的那个控制节点的时钟，它慢了
        correct: true
        explain:
          en: >-
            The machine that checks a certificate uses its own clock. Run `chronyc tracking` there: look at reference
            and stratum.
          zh-CN: 是否有效，由查看的一方按自己的时钟判断。到那里看 `chronyc tracking` 的参考源和层级。
      - text:
          en: At the clock of the controller that complains; it is ahead
          zh-CN: 看报错的那个控制节点的时钟，它快了
        explain:
          en: A clock that is ahead says "expired", and says it of old certificates, not of new ones.
          zh-CN: 时钟快了会说“已过期”，而且说的是旧证书，不是新证书。
      - text:
          en: At the network; the certificate was not sent completely
          zh-CN: 看网络，证书没有传完整
        explain:
          en: Then it could not be read at all. The answer "not yet" means that it was read up to the date.
          zh-CN: 那样就根本读不出来。能说出“尚未生效”，就已经读到日期了。
    points: 1

  - id: container
    kind: choice
    question:
      en: >-
        On all three controllers of this lab, `chronyc tracking` shows a `System time` that is some 0.00002 seconds off.
        What does that prove?
      zh-CN: >-
        在本实验环境的三个控制节点上，`chronyc tracking` 里的 `System time` 都只偏了 0.00002 秒左右。这证明了什么？
    choices:
      - text:
          en: That chronyd has corrected the three clocks to 20 microseconds
          zh-CN: 证明 chronyd 把三个时钟校正到了 20 微秒左右
        explain:
          en: >-
            chronyd runs with `-x` here and has corrected nothing. You tried to set the clock yourself and were refused.
          zh-CN: 这里的 chronyd 带着 `-x` 运行，什么也没有校正。你自己试过设置时钟，也被拒绝了。
      - text:
          en: >-
            Nothing about the clocks, which are one and the same. That there is a measurement at all proves that the
            source was asked and has answered
          zh-CN: 关于时钟，什么也没证明，它们本来就是同一个。能有测量结果，只证明问过时间源，而且它应答了
        correct: true
        explain:
          en: >-
            That is why the checks of this lab ask for the reference, the stratum and the reach, and never for the
            offset.
          zh-CN: 所以本实验的检查看的是参考源、层级和 reach，从不看偏差。
      - text:
          en: That the lab host has an excellent clock
          zh-CN: 证明实验主机的时钟非常好
        explain:
          en: >-
            It compares the lab host's clock with the lab host's clock. It could be an hour off, and the number would be
            the same.
          zh-CN: 它是拿实验主机的时钟与实验主机的时钟比较。哪怕那个时钟偏了一小时，这个数字也不会变。
      - text:
          en: Nothing at all; in a container, chronyd makes the numbers up
          zh-CN: 什么也没证明；容器里的 chronyd 会编造数字
        explain:
          en: >-
            The packets and their times are real. They measure the network and the load of the lab host, just no
            difference of clocks.
          zh-CN: 数据包和它们的时间都是真的。测出来的是网络和实验主机的负载，只是没有时钟之间的差别。
    points: 1

  - id: normal
    kind: choice
    question:
      en: >-
        `chronyc tracking` on controller2 says `Reference ID : 7F7F0101 ()`, `Stratum : 10`, `Leap status : Normal`.
        What do you know?
      zh-CN: >-
        controller2 上的 `chronyc tracking` 显示 `Reference ID : 7F7F0101 ()`、`Stratum : 10`、`Leap status : Normal`。由此你知道什么？
    choices:
      - text:
          en: All is well; the leap status would say otherwise
          zh-CN: 一切正常；否则闰秒状态会另有说明
        explain:
          en: The leap status says whether chronyd gives out time, not where it has it from. With `local` it always does.
          zh-CN: 闰秒状态说的是 chronyd 是否给出时间，而不是时间从哪里来。有了 `local`，它总会给出时间。
      - text:
          en: It follows its own clock, because no source is usable
          zh-CN: 没有可用的时间源，它跟随的是自己的时钟
        correct: true
        explain:
          en: 7F7F0101 is 127.127.1.1, the name of one's own clock, and 10 is the stratum of the directive `local`.
          zh-CN: 7F7F0101 就是 127.127.1.1，代表自己的时钟；10 是 `local` 指令的层级。
      - text:
          en: It is ten milliseconds off
          zh-CN: 它偏差了十毫秒
        explain:
          en: The stratum counts the steps from a reference clock. It says nothing about milliseconds.
          zh-CN: 层级数的是离参考时钟有几级，与毫秒无关。
    points: 1

  - id: reach
    kind: number
    question:
      en: A source has the reach 17. How many of the last eight questions did it answer?
      zh-CN: 某个时间源的 reach 是 17。最近八次询问中，它应答了几次？
    answer: 4
    explain:
      en: The reach is octal. 17 is 1111 in binary, one digit for each of the last questions, the latest on the right.
      zh-CN: reach 是八进制。17 的二进制是 1111，每一位代表最近的一次询问，最右边是最新的一次。
    misconceptions:
      - answer: 17
        explain:
          en: It remembers eight questions only. Their answers are bits, and the bits are written in octal.
          zh-CN: 它只记住最近八次。每次的结果是一个二进制位，再写成八进制。
      - answer: 2
        explain:
          en: That would be decimal 17, which is 10001 in binary. The reach is octal.
          zh-CN: 那是把 17 当成十进制，二进制是 10001。reach 是八进制。
    points: 1

  - id: silence
    kind: number
    question:
      en: A source is asked every 16 seconds and has the reach 377. After how many seconds of silence is the reach 0?
      zh-CN: 某个时间源每 16 秒被询问一次，reach 为 377。它停止应答多少秒之后，reach 变为 0？
    answer: 128
    tolerance: 16
    explain:
      en: Eight questions have to stay without an answer, one every 16 seconds.
      zh-CN: 要有八次询问得不到应答，每 16 秒一次。
    misconceptions:
      - answer: 16
        explain:
          en: After one silence the reach is 376, and the source is still used.
          zh-CN: 一次没有应答，reach 是 376，时间源仍在使用。
      - answer: 377
        explain:
          en: The reach is no number of seconds. It is eight bits, one for each question, written in octal.
          zh-CN: reach 不是秒数，而是八个二进制位，每次询问一位，写成八进制。
    points: 1

  - id: orphan
    kind: choice
    question:
      en: The source has died and all three controllers have booted since. Which of them leads?
      zh-CN: 时间源坏了，三个控制节点又都重新启动过。由哪一个领头？
    choices:
      - text:
          en: Each its own; a vote has to be held first
          zh-CN: 各管各的，要先投票
        explain:
          en: That is so without `orphan`. There is no vote in NTP; there is a rule that everybody can apply alone.
          zh-CN: 没有 `orphan` 才会这样。NTP 里没有投票，只有一条每台机器自己就能应用的规则。
      - text:
          en: The one with the smallest reference identifier, which is the lowest address
          zh-CN: 参考标识最小的那一个，也就是地址最小的那一个
        correct: true
        explain:
          en: >-
            Everybody compares the same numbers and comes to the same leader, {{controller1}} if it is up. The clock
            need not be the best one; it only has to be one.
          zh-CN: 每个节点比较同样的数字，得出同样的结论：只要 {{controller1}} 在线，就由它领头。这个时钟不必最准，只要是同一个。
      - text:
          en: Nobody; they stop serving time
          zh-CN: 没有，它们都不再提供时间
        explain:
          en: That is so without `local`. Then their clients have three servers and no time.
          zh-CN: 没有 `local` 才会这样。那时客户端有三台服务器，却得不到时间。
    points: 1

  - id: chain
    kind: number
    question:
      en: >-
        You let controller2 and controller3 ask nobody but each other and controller1, as with the guide's one head. Which stratum did
        `chronyc tracking` show on controller2?
      zh-CN: 你让 controller2 和 controller3 只询问其他控制节点，就像指南的单点对时那样。controller2 上的 `chronyc tracking` 显示的层级是多少？
    answer: 7
    explain:
      en: The lab host says 5, controller1 has 6, and controller2 is one step farther.
      zh-CN: 实验主机自称 5，controller1 是 6，controller2 再远一级。
    misconceptions:
      - answer: 6
        explain:
          en: controller1, a client of the lab host, has that stratum. Was the source offline on controller2?
          zh-CN: 这是自己去问实验主机的节点的层级，例如 controller1。controller2 上的时间源设为 offline 了吗？
      - answer: 11
        explain:
          en: >-
            That is what follows a leader without a source: the second of the two experiments, with the source cut off
            from everybody.
          zh-CN: 这是跟随没有时间源的领头者时的层级：那是第二次尝试，所有节点都连不上时间源。
      - answer: 5
        explain:
          en: That is the stratum of the lab host itself. Its clients are one step farther.
          zh-CN: 这是实验主机自己的层级。询问它的总要再远一级。
    points: 1

  - id: head
    kind: choice
    question:
      en: >-
        In such a chain, only controller1 asks the time source. The time on all three is right. Why does this lab want
        each controller to ask the source by itself all the same?
      zh-CN: 在这样的链条里，只有 controller1 询问时间源，三个节点的时间都是对的。为什么本实验仍然要求每个控制节点都自己去问时间源？
    choices:
      - text:
          en: Because a stratum of 7 is too inexact for a database
          zh-CN: 因为层级 7 对数据库来说不够精确
        explain:
          en: The stratum counts steps. On a local network, one more step costs some millionths of a second.
          zh-CN: 层级数的是级数。在局域网里，多一级只差百万分之几秒。
      - text:
          en: >-
            Because with controller1 the others would lose the source, too, although the source is well
          zh-CN: 因为 controller1 一没，其他节点也就失去了时间源，尽管时间源好好的
        correct: true
        explain:
          en: >-
            A single point of failure, made by configuration alone. It shows on the day on which controller1 is away,
            and that is the day for which there are three.
          zh-CN: 这是纯粹由配置造成的单点故障。它要到 controller1 不在的那一天才显现，而准备三个控制节点，为的正是那一天。
      - text:
          en: Because other controllers may only be asked when the source is gone
          zh-CN: 因为只有时间源消失时才能询问其他控制节点
        explain:
          en: >-
            Another controller is a source like any other. It is not preferred here because the lab host is nearer to a clock and
            marked with `prefer`.
          zh-CN: 其他控制节点也是普通的时间源，随时可以使用。这里没有选它们，是因为实验主机离时钟更近，而且标了 `prefer`。
      - text:
          en: Because the source wants to know all of its clients
          zh-CN: 因为时间源要知道自己的所有客户端
        explain:
          en: A server of NTP keeps no list of clients; each question is answered by itself.
          zh-CN: NTP 服务器不保存客户端名单，每次询问都单独应答。
    points: 1

  - id: contradiction
    kind: choice
    question:
      en: >-
        A site has two time sources. Since this morning they differ by 40 seconds. Which one do the controllers follow?
      zh-CN: 某个站点有两个时间源。从今天早上起，两者相差 40 秒。控制节点会跟随哪一个？
    choices:
      - text:
          en: The one with the lower stratum, which is the better one
          zh-CN: 层级较小的那一个，它更好
        explain:
          en: >-
            The stratum is what a server says of itself. One that has been wrong since this morning still says what it
            said yesterday.
          zh-CN: 层级是服务器自己说的。从今天早上起就错了的服务器，说的还是昨天那个数字。
      - text:
          en: The mean of the two
          zh-CN: 取两者的平均
        explain:
          en: >-
            chrony combines sources that agree within what they state as their error. These do not, and the mean would
            be wrong for certain.
          zh-CN: 只有在各自声明的误差范围内一致的时间源，chrony 才会合并。这两个不一致，而取平均肯定是错的。
      - text:
          en: Nobody can tell which is right; of two, there is no majority. It takes three to outvote one
          zh-CN: 谁也说不清哪个对；两个之中没有多数。要有三个，才能否决一个
        correct: true
        explain:
          en: >-
            It is the same count as with the controllers themselves: two of three are a majority, one of two is none.
            With four sources this still holds while one of them is away.
          zh-CN: 和控制节点自身的道理一样：三个里的两个是多数，两个里的一个不是。有四个时间源，其中一个不在时仍能如此。
      - text:
          en: The one that answered first
          zh-CN: 先应答的那一个
        explain:
          en: A quick answer is a better measurement of a clock, and no proof that the clock is right.
          zh-CN: 应答快，测量会更准，但并不能证明那个时钟是对的。
    points: 1

  - id: forged
    kind: choice
    question:
      en: A colleague writes `allow` without a subnet, because "the time is no secret". What is the best reply?
      zh-CN: 同事写了不带网段的 `allow`，理由是“时间又不是秘密”。最恰当的回答是哪一个？
    choices:
      - text:
          en: Right, there is nothing to be stolen
          zh-CN: 对，没有什么可偷的
        explain:
          en: >-
            Nothing is stolen from this server. But it sends answers to the sender's address, which can be forged.
          zh-CN: 这台服务器确实没有什么可偷的。但它会把应答发给数据包里写的发送方，而发送方是可以伪造的。
      - text:
          en: Then strangers could set the clocks of the controllers
          zh-CN: 那样外部的机器就能设置控制节点的时钟
        explain:
          en: >-
            `allow` is about answering. A controller follows the sources of its own `server` lines.
          zh-CN: '`allow` 管的是回答谁。控制节点跟随谁，只由它自己的 `server` 行决定。'
      - text:
          en: >-
            A UDP server that answers everybody also answers the victim of somebody else's attack; serve those whom you
            mean
          zh-CN: 来者不拒的 UDP 服务器，也会把应答发给别人攻击的受害者；只为你想服务的对象服务
        correct: true
        explain:
          en: >-
            It works so well for the controllers that nobody would notice. That is why a check of its own asks for it.
          zh-CN: 对控制节点来说一切正常，所以没有人会注意到。因此专门有一项检查来问这件事。
      - text:
          en: Without a subnet, `allow` lets in nobody
          zh-CN: 不带网段的 `allow` 谁也不放行
        explain:
          en: It is the other way round. With no `allow` at all it is nobody, and with a bare one it is everybody.
          zh-CN: 正好相反。完全没有 `allow` 才是谁也不放行，光秃秃的一个 `allow` 是对所有人放行。
    points: 1

mistakes:
  - { name: no-option, on: [controller2], fails: [container-mode], diagnosis: chrony.clock-forbidden }
  - { name: option-in-environment, on: [controller3], fails: [container-mode], diagnosis: chrony.option-ignored }
  - { name: not-started-again, on: [controller1], fails: [running], diagnosis: chrony.not-started-again }
  - { name: misspelt-directive, on: [controller1], fails: [running], diagnosis: chrony.configuration-broken }
  - { name: stopped, on: [controller3], fails: [running], diagnosis: chrony.stopped }
  - { name: masked, on: [controller2], fails: [running, starts-at-boot], diagnosis: chrony.masked }
  - { name: frozen, on: [controller2], fails: [running], diagnosis: chrony.frozen }
  - { name: not-at-boot, on: [controller1], fails: [starts-at-boot], diagnosis: chrony.not-enabled }
  - name: default-port
    on: [controller1, controller2, controller3]
    fails: [synchronised]
    diagnosis: chrony.other-port
  - name: pool-only
    on: [controller1, controller2, controller3]
    fails: [synchronised]
    diagnosis: chrony.pool-only
  - name: source-dropped
    on: [controller1, controller2, controller3]
    fails: [synchronised]
    diagnosis: chrony.source-dropped
    alone: true
  - { name: wrong-address, on: [controller3], fails: [source], diagnosis: chrony.other-server }
  - { name: file-suffix, on: [controller2], fails: [source], diagnosis: chrony.sources-misnamed }
  - { name: unfinished-line, on: [controller1], fails: [source], diagnosis: chrony.sources-unfinished }
  - { name: unknown-option, on: [controller3], fails: [source], diagnosis: chrony.source-rejected }
  - { name: not-restarted, on: [controller2], fails: [source, orphan], diagnosis: chrony.not-restarted }
  - { name: pool-left, on: [controller1], fails: [no-strangers], diagnosis: chrony.pool-left }
  - { name: no-peers, on: [controller3], fails: [peers], diagnosis: chrony.peers-absent }
  - { name: misspelt-peer, on: [controller2], fails: [peers], diagnosis: chrony.peer-misspelt }
  - { name: no-orphan, on: [controller1], fails: [orphan], diagnosis: chrony.not-orphan }
  - { name: serves-nobody, on: [controller2], fails: [serves], diagnosis: chrony.serves-nobody }
  - { name: denied-again, on: [controller1], fails: [serves], diagnosis: chrony.denied }
  - { name: other-network, on: [controller3], fails: [serves], diagnosis: chrony.serves-other-network }
  - name: open-to-all
    on: [controller1, controller2, controller3]
    fails: [not-open]
    diagnosis: chrony.open
  - { name: answers-dropped, on: [controller3], fails: [answers], diagnosis: chrony.answers-dropped, alone: true }
  - { name: not-selectable, on: [controller1, controller2, controller3], fails: [agree] }

routes:
  - name: drop-in
    title:
      en: A drop-in of the unit, files in sources.d and conf.d, and `peer` by address
      zh-CN: 用单元的附加配置文件，以及 sources.d 和 conf.d 里的文件，控制节点之间用 `peer`，写地址
