# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed chrony checks. Ranks: from 100 on, the daemon does not run; then, it does not follow its
# source; then, symptoms of that.

# Not running, or not at the next boot

- code: chrony.clock-forbidden
  when: { chrony.clock: forbidden, chrony.optionIgnored: false }
  message:
    en: >-
      The clock of a container is the host's, and the kernel refuses it to set that clock (`adjtimex … Operation not
      permitted`). On {{node}}, chronyd was started without `-x`, takes the refusal for a fatal error, and ends. The unit
      is failed; nothing is broken.
    zh-CN: >-
      容器的时钟就是实验主机的时钟，内核不允许容器设置它（`adjtimex … Operation not permitted`）。{{node}} 上的 chronyd 启动时没有带 `-x`，把这一拒绝当作致命错误而退出。单元显示失败，但并没有什么坏掉。
  look: journalctl -u chrony -n 20 --no-pager
  rank: 130

- code: chrony.option-ignored
  when: { chrony.clock: forbidden, chrony.optionIgnored: true }
  message:
    en: >-
      On {{node}}, `-x` is written where it does not count: chronyd is started with `{{chrony.options}}`. The unit takes
      its options from `DAEMON_OPTS`, and what /etc/default/chrony says about it overrides the environment of the unit.
      Without `-x` chronyd may not run in a container.
    zh-CN: >-
      {{node}} 上的 `-x` 写在了不起作用的地方：chronyd 启动时的选项是 `{{chrony.options}}`。单元从 `DAEMON_OPTS` 取得选项，而 /etc/default/chrony 里的值会覆盖单元环境里的值。没有 `-x`，chronyd 在容器里无法运行。
  look: systemctl show chrony -p Environment,EnvironmentFiles,ExecStart
  rank: 131

- code: chrony.clock-neglected
  when: { chrony.clock: neglected }
  message:
    en: >-
      {{node}} is no container: it has a clock of its own, and chronyd runs with `-x`, which makes it leave that clock
      alone. It knows how wrong the clock is, and corrects nothing.
    zh-CN: >-
      {{node}} 不是容器，它有自己的时钟，而 chronyd 带着 `-x` 运行，不会去动这个时钟。它知道时钟错了多少，却不校正。
  look: ps -C chronyd -o args
  rank: 130

- code: chrony.configuration-broken
  when: { chrony.active: false, chrony.configurationError: { matches: . } }
  message:
    en: >-
      chronyd on {{node}} does not understand its files and refuses to start: "{{chrony.configurationError}}". One
      misspelt word is enough.
    zh-CN: >-
      {{node}} 上的 chronyd 读不懂自己的配置文件，拒绝启动：“{{chrony.configurationError}}”。写错一个词就够了。
  look: chronyd -p
  rank: 120

- code: chrony.configuration-will-break
  when: { chrony.active: true, chrony.configurationError: { matches: . } }
  message:
    en: >-
      chronyd on {{node}} still runs, but its files were changed since, and it would not start with them any more:
      "{{chrony.configurationError}}". It will stay away after the next restart.
    zh-CN: >-
      {{node}} 上的 chronyd 还在运行，但配置文件后来改过，用现在的内容已经无法启动：“{{chrony.configurationError}}”。下一次重启之后它就起不来了。
  look: chronyd -p
  rank: 105

- code: chrony.masked
  when: { chrony.active: false, chrony.enabledState: { matches: ^masked } }
  message:
    en: >-
      chrony.service is masked on {{node}}: systemd refuses to start it until it is unmasked.
    zh-CN: >-
      {{node}} 上的 chrony.service 已被屏蔽（masked）：解除屏蔽之前，systemd 拒绝启动它。
  look: systemctl is-enabled chrony
  rank: 150

- code: chrony.stopped
  when: { chrony.active: false, chrony.activeState: inactive, chrony.running: false }
  message:
    en: >-
      chrony on {{node}} is stopped: systemd was told to stop it, or never to start it. It did not fail.
    zh-CN: >-
      {{node}} 上的 chrony 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。
  look: systemctl status chrony
  rank: 110

- code: chrony.fails-to-start
  when:
    chrony.active: false
    chrony.activeState: { oneOf: [failed, activating] }
    chrony.clock: { oneOf: [watched, steered, neglected] }
    chrony.running: false
  message:
    en: >-
      chronyd on {{node}} ends right after its start. Its last words: {{chrony.lastError}}.
    zh-CN: >-
      {{node}} 上的 chronyd 一启动就退出。它最后的话：{{chrony.lastError}}。
  look: journalctl -u chrony -n 20 --no-pager
  rank: 108

- code: chrony.not-started-again
  when:
    chrony.active: false
    chrony.activeState: failed
    chrony.clock: watched
    chrony.running: false
    chrony.lastError: { matches: adjtimex }
  message:
    en: >-
      chronyd on {{node}} was started without `-x` the last time, and ended. By now `-x` is written where the unit reads
      it, and nothing has started chronyd since.
    zh-CN: >-
      {{node}} 上的 chronyd 上一次启动时没有带 `-x`，因而退出了。现在 `-x` 已经写在单元会读取的地方，但此后没有再启动过 chronyd。
  look: systemctl status chrony --no-pager
  rank: 109

- code: chrony.started-by-hand
  when: { chrony.active: false, chrony.startedByHand: true }
  message:
    en: >-
      A chronyd runs on {{node}}, but systemd did not start it: it does not follow the unit, and it will be gone after
      the next boot.
    zh-CN: >-
      {{node}} 上有一个 chronyd 在运行，但不是 systemd 启动的：它不受单元管理，下次开机也不会再有。
  look: systemctl status chrony
  rank: 116

- code: chrony.frozen
  when: { chrony.answers: false, chrony.suspended: true }
  message:
    en: >-
      chronyd on {{node}} is stopped by a signal. systemd still counts it as running, but it asks nobody and answers
      nobody.
    zh-CN: >-
      {{node}} 上的 chronyd 被信号暂停了。systemd 仍把它算作正在运行，但它既不询问，也不应答。
  look: ps -C chronyd -o pid,stat,args
  rank: 115

- code: chrony.hangs
  when: { chrony.active: true, chrony.answers: false, chrony.suspended: false }
  message:
    en: >-
      chronyd on {{node}} runs, but it does not answer chronyc within a second.
    zh-CN: >-
      {{node}} 上的 chronyd 在运行，但一秒之内没有应答 chronyc。
  look: chronyc tracking
  rank: 100

- code: chrony.not-enabled
  when: { chrony.enabled: false }
  message:
    en: >-
      chrony on {{node}} is {{chrony.enabledState}}: whatever runs now, after the next boot of this controller it will
      not.
    zh-CN: >-
      {{node}} 上的 chrony 是 {{chrony.enabledState}} 状态：不管现在是否在运行，这个控制节点下次开机后它都不会运行。
  look: systemctl is-enabled chrony
  rank: 100

# Why the time source is not followed

- code: chrony.not-restarted
  when:
    chrony.restartNeeded: true
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
    chrony.fileServers: { includes: '{{labHost}}:{{timePort}}' }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      On {{node}}, a file of chrony was changed after chronyd had started. chronyd reads chrony.conf, conf.d and its
      options when it starts, so what runs is not what is written: its sources are {{chrony.sources}}.
    zh-CN: >-
      {{node}} 上的 chrony 配置文件在 chronyd 启动之后又改过。chronyd 只在启动时读取 chrony.conf、conf.d 和选项，所以正在运行的不是写下来的：它的时间源是 {{chrony.sources}}。
  look: systemctl show chrony -p ActiveEnterTimestamp; ls -l --time-style=full-iso /etc/chrony/chrony.conf
  rank: 90

- code: chrony.sources-misnamed
  when: { chrony.misnamedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      On {{node}}, {{chrony.misnamedSources}} has sources, and chronyd does not read it: in that folder it takes only files
      whose name ends in `.sources`. It says nothing about the others.
    zh-CN: >-
      {{node}} 上的 {{chrony.misnamedSources}} 里写了时间源，chronyd 却不读它：在这个目录里，它只读取名称以 `.sources` 结尾的文件，对其他文件不作任何提示。
  look: ls -l /etc/chrony/sources.d
  rank: 84

- code: chrony.sources-unfinished
  when: { chrony.unfinishedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      On {{node}}, the last line of {{chrony.unfinishedSources}} has no end: the file stops behind its last word. In this
      folder chronyd drops such a line without a word. Programs that write files, and some editors, leave the line end out.
    zh-CN: >-
      {{node}} 上的 {{chrony.unfinishedSources}} 最后一行没有换行符，文件在最后一个词之后就结束了。在这个目录里，chronyd 会悄悄丢掉这样的行。用程序写文件，或者用某些编辑器，就会漏掉这个换行符。
  look: tail -c 20 /etc/chrony/sources.d/*.sources | od -c
  rank: 84

- code: chrony.sources-locked
  when: { chrony.lockedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      On {{node}}, chronyd may not read {{chrony.lockedSources}}. It reads its sources as the user `_chrony`, not as root,
      and says nothing about a file that is closed to it.
    zh-CN: >-
      {{node}} 上的 chronyd 没有权限读取 {{chrony.lockedSources}}。它读取时间源时的身份是用户 `_chrony`，而不是 root；遇到读不了的文件，它不作任何提示。
  look: ls -l /etc/chrony/sources.d
  rank: 84

- code: chrony.source-rejected
  when: { chrony.rejected: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      On {{node}}, chronyd leaves out a source that it does not understand: "{{chrony.rejected}}". One word or option that
      this version does not know is enough. In chrony.conf it would not start; in this folder it skips the line, and its log
      says nothing.
    zh-CN: >-
      {{node}} 上的 chronyd 跳过了一个它读不懂的时间源：“{{chrony.rejected}}”。只要有一个词或选项是这个版本不认识的就够了。写在 chrony.conf 里，它会拒绝启动；写在这个目录里，它只跳过这一行，日志里也不会提到。
  look: chronyd -p -f /etc/chrony/sources.d/*.sources
  rank: 83

- code: chrony.pool-only
  when:
    chrony.sourceState: not-asked
    chrony.strangers: { not: [] }
    chrony.sources: { includes: 2.debian.pool.ntp.org }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} asks Debian's pool ({{chrony.strangers}}) and not the lab host. The lab has no name server and
      no way to the Internet: these names lead nowhere, and chronyd goes on trying without a word.
    zh-CN: >-
      {{node}} 上的 chronyd 询问的是 Debian 的 pool（{{chrony.strangers}}），而不是实验主机。实验环境没有 DNS 服务器，也不通互联网：这些名称解析不了，chronyd 只会不声不响地一直尝试。
  look: chronyc -N sources -a
  rank: 80

- code: chrony.other-server
  when:
    chrony.sourceState: not-asked
    chrony.sources: { not: { includes: 2.debian.pool.ntp.org } }
    chrony.fileServers: { not: { includes: '{{labHost}}:{{timePort}}' } }
    chrony.misnamedSources: []
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source, {{labHost}}, is not among the sources of {{node}}: {{chrony.sources}}. An address at
      which nobody serves time raises no error; its reach just stays 0. Nor does a name that nobody knows, and
      `address:port` in one word is such a name.
    zh-CN: >-
      {{node}} 的时间源里没有实验主机 {{labHost}}：{{chrony.sources}}。如果某个地址上没有程序提供时间，chronyd 不会报错，只是它的 reach 一直是 0。名称无法解析也不会报错，而连写成一个词的“地址:端口”就会被当成这样的名称。
  look: chronyc -N sources -a
  rank: 78

- code: chrony.other-port
  when: { chrony.sourcePort: { not: '{{timePort}}' }, chrony.sourceState: { not: not-asked } }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      {{node}} asks the lab host at port {{chrony.sourcePort}}. Its time source listens on {{timePort}}, as a service
      that runs without root has to; 123 is what chronyd takes where no `port` is written.
    zh-CN: >-
      {{node}} 询问实验主机时用的是端口 {{chrony.sourcePort}}。它的时间源监听的是 {{timePort}}，因为不以 root 运行的服务只能用高端口；没有写 `port` 时，chronyd 使用 123。
  look: chronyc ntpdata {{labHost}} | head -n 3
  rank: 78

- code: chrony.source-dropped
  when:
    chrony.sourceState: unreachable
    chrony.sourcePort: '{{timePort}}'
    chrony.timeSource: { oneOf: [silent, refused] }
    host.firewallDrops: { not: [] }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      {{node}} asks the right time source and hears nothing from it, and its own packet filter throws packets away:
      {{host.firewallDrops}}. chronyd cannot tell a question that was dropped from a server that is off.
    zh-CN: >-
      {{node}} 询问的时间源没有错，却收不到任何应答，而它自己的防火墙在丢弃数据包：{{host.firewallDrops}}。对 chronyd 来说，询问被丢弃和服务器关机没有区别。
  look: nft list ruleset
  rank: 76

- code: chrony.source-silent
  when:
    chrony.sourceState: unreachable
    chrony.sourcePort: '{{timePort}}'
    chrony.timeSource: { oneOf: [silent, refused] }
    host.firewallDrops: []
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      {{node}} asks the right address and port, and the lab host's time source does not answer, not even when it is asked
      directly. The source itself is off, or something between drops the packets.
    zh-CN: >-
      {{node}} 询问的地址和端口都对，但实验主机的时间源没有应答，直接去问也一样。要么时间源本身停了，要么中间有什么在丢弃数据包。
  look: chronyc -N sources
  rank: 75

- code: chrony.source-unsynchronised
  when: { chrony.timeSource: unsynchronised }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source answers {{node}} that it has no time to give. A server that is not synchronised itself
      is not followed.
    zh-CN: >-
      实验主机的时间源对 {{node}} 的应答是：它没有可靠的时间。自身没有同步的服务器，不会被跟随。
  look: chronyc ntpdata {{labHost}}
  rank: 75

- code: chrony.source-offline
  when: { chrony.sourceState: unreachable, chrony.sourcePort: '{{timePort}}', chrony.timeSource: answers }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source answers {{node}} when it is asked directly, and yet chronyd has heard nothing from it.
      Either chronyd has only just begun to ask, or the source was switched off in it (`offline`).
    zh-CN: >-
      直接询问时，实验主机的时间源会应答 {{node}}，chronyd 却什么也没收到。要么 chronyd 刚刚开始询问，要么这个时间源在 chronyd 里被关掉了（`offline`）。
  look: chronyc activity
  rank: 60

- code: chrony.source-settling
  when: { chrony.sourceState: unusable, chrony.timeSource: answers }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source answers {{node}} (reach {{chrony.sourceReach}}), but chronyd does not use it yet: it has
      too few answers, or they took too unsteadily long, to tell how wrong the clock is. That ends by itself, the sooner
      the more often it asks.
    zh-CN: >-
      实验主机的时间源对 {{node}} 有应答（reach {{chrony.sourceReach}}），但 chronyd 还没有使用它：应答太少，或者往返时间忽长忽短，还不足以判断时钟错了多少。过一会儿自然会好；询问得越勤，好得越快。
  look: chronyc sourcestats
  rank: 55

- code: chrony.falseticker
  when: { chrony.sourceState: falseticker }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} holds the lab host's time source for wrong (`x`), because the other sources agree against it:
      {{chrony.sources}}. A majority of sources wins, not the right one.
    zh-CN: >-
      {{node}} 上的 chronyd 认定实验主机的时间源有误（`x`），因为其他时间源一致地与它不同：{{chrony.sources}}。获胜的是多数，而不是正确的那一个。
  look: chronyc -N sources -v
  rank: 70

# Symptoms while no source is followed

- code: chrony.speed-unknown
  when: { chrony.reference: own-clock, chrony.sourceState: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      {{node}} has chosen its source, and still measures how fast its own clock runs (`Skew`). Until it knows, `local`
      makes it follow that clock now and then. That ends by itself, mostly within a quarter of a minute after a start.
    zh-CN: >-
      {{node}} 已经选定了时间源，但还在测量自己的时钟走得多快（`Skew`）。在测出来之前，`local` 会让它时而跟随自己的时钟。这会自行结束，通常在启动后十几秒之内。
  look: chronyc tracking
  rank: 41
  fallback: true

- code: chrony.own-clock
  when:
    chrony.reference: own-clock
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      {{node}} follows its own clock (reference 7F7F0101, stratum {{chrony.stratum}}), because no source is usable and
      `local` tells it to go on all the same. That is why `Leap status` still says Normal: it is no proof of anything.
    zh-CN: >-
      {{node}} 跟随的是自己的时钟（参考源 7F7F0101，层级 {{chrony.stratum}}）：没有可用的时间源，而 `local` 让它照样继续。所以 `Leap status` 仍是 Normal，它什么也证明不了。
  look: chronyc tracking
  rank: 40

- code: chrony.follows-orphan
  when: { chrony.reference: controller, chrony.stratum: { gte: 10 } }
  message:
    en: >-
      {{node}} follows another controller ({{chrony.referenceAddress}}) that has no source itself and leads the others by
      its own clock. They agree, and none of them knows whether the time is right.
    zh-CN: >-
      {{node}} 跟随另一个控制节点（{{chrony.referenceAddress}}），而那个节点自己也没有时间源，只是用自己的时钟领头。它们彼此一致，但都不知道时间对不对。
  look: chronyc tracking
  rank: 38

- code: chrony.unsynchronised
  when: { chrony.reference: none }
  message:
    en: >-
      chronyd on {{node}} follows nobody: none of its sources has given it a time that it may use. Sources: {{chrony.sources}}.
    zh-CN: >-
      {{node}} 上的 chronyd 没有跟随任何对象：没有一个时间源给过它可用的时间。时间源：{{chrony.sources}}。
  look: chronyc -N sources -a
  rank: 35

- code: chrony.follows-controllers
  when:
    chrony.reference: controller
    chrony.stratum: { lte: 9 }
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      {{node}} has the time from another controller ({{chrony.referenceAddress}}) and not from the source. The time is
      right as long as that controller's is.
    zh-CN: >-
      {{node}} 的时间来自另一个控制节点（{{chrony.referenceAddress}}），而不是时间源。只要那个节点的时间是对的，它就是对的。
  look: chronyc tracking
  rank: 30

# Sources that do not belong here

- code: chrony.pool-left
  when:
    chrony.strangers: { not: [] }
    chrony.sourceState: { oneOf: [selected, combined, not-combined] }
  message:
    en: >-
      Besides the lab host, {{node}} also has {{chrony.strangers}} among its sources: Debian's own line was left in a
      file of chrony.
    zh-CN: >-
      除了实验主机，{{node}} 的时间源里还有 {{chrony.strangers}}：Debian 自带的那一行还留在 chrony 的文件里。
  look: grep -rn -E '^(pool|server|peer)' /etc/chrony
  rank: 50

# Peers

- code: chrony.peer-misspelt
  when: { chrony.misspelt: { not: [] }, chrony.partnersMissing: { not: [] } }
  message:
    en: >-
      {{node}} looks for {{chrony.misspelt}}, a name that nobody knows, and does not ask {{chrony.partnersMissing}}. chronyd
      goes on trying to resolve the name and reports nothing.
    zh-CN: >-
      {{node}} 在找 {{chrony.misspelt}}，这个名称没有人认识，同时没有询问 {{chrony.partnersMissing}}。chronyd 会一直尝试解析这个名称，什么也不报告。
  look: chronyc -N sources -a
  rank: 60

- code: chrony.peers-absent
  when: { chrony.partnersMissing: { not: [] }, chrony.misspelt: [] }
  message:
    en: >-
      {{node}} does not ask {{chrony.partnersMissing}}: they are not among its sources. Two that ask each other do not
      include a third.
    zh-CN: >-
      {{node}} 没有询问 {{chrony.partnersMissing}}：时间源里没有它们。两个节点互相询问，并不包括第三个。
  look: chronyc -N sources -a
  rank: 50

- code: chrony.peers-silent
  when: { chrony.partnersSilent: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      {{node}} asks {{chrony.partnersSilent}} and has not had an answer to any of the last eight questions (reach 0).
    zh-CN: >-
      {{node}} 在询问 {{chrony.partnersSilent}}，但最近八次都没有得到应答（reach 为 0）。
  look: chronyc -N sources
  rank: 45

- code: chrony.files-not-read
  when: { chrony.restartNeeded: true, chrony.sourceState: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      On {{node}}, a file of chrony was changed after chronyd had started. It reads them when it starts: until then,
      nobody knows what is in effect.
    zh-CN: >-
      {{node}} 上的 chrony 文件在 chronyd 启动之后又改过。它只在启动时读取；在那之前，谁也不知道生效的是什么。
  look: systemctl show chrony -p ActiveEnterTimestamp; ls -l --time-style=full-iso /etc/chrony/chrony.conf
  rank: 48

- code: chrony.no-local
  when: { chrony.local: absent }
  message:
    en: >-
      {{node}} has no directive `local`: without a source it has no time to give, and cannot lead the others.
    zh-CN: >-
      {{node}} 没有 `local` 指令：没有时间源时，它给不出时间，也不能为其他节点领头。
  look: chronyd -p | grep -E '^(local|server|peer)'
  rank: 52

- code: chrony.not-orphan
  when: { chrony.local: alone }
  message:
    en: >-
      On {{node}}, `local` stands without `orphan`: without a source, this controller leads itself, and each of the others
      does the same. Each of the three is then sure of its own time.
    zh-CN: >-
      {{node}} 上的 `local` 没有带 `orphan`：没有时间源时，这个节点以自己的时钟为准，其他节点也是这样。于是三个节点都确信自己的时间。
  look: chronyd -p | grep -E '^(local|server|peer)'
  rank: 52

- code: chrony.local-too-good
  when: { chrony.localStratum: { lte: 7 } }
  message:
    en: >-
      On {{node}}, `local` has stratum {{chrony.localStratum}}. A clock that nobody vouches for then looks as good as a
      real source, or better, and others may follow it although the source is there.
    zh-CN: >-
      {{node}} 上 `local` 的层级是 {{chrony.localStratum}}。这样一来，一个没有人担保的时钟看上去和真正的时间源一样好，甚至更好；即使时间源就在那里，别的机器也可能跟随它。
  look: chronyd -p | grep '^local'
  rank: 51

# Serving

- code: chrony.serves-nobody
  when: { chrony.allowed: [], chrony.fileAllows: [], chrony.answers: true }
  message:
    en: >-
      chronyd on {{node}} serves nobody: there is no `allow` in its files. Without it chronyd is a client, and questions
      of others are not even refused, they are ignored.
    zh-CN: >-
      {{node}} 上的 chronyd 不为任何人提供时间：文件里没有 `allow`。没有它，chronyd 只是客户端；对别人的询问，它不会拒绝，而是根本不回应。
  look: chronyc accheck {{controller1}}
  rank: 60

- code: chrony.settings-misnamed
  when: { chrony.misnamedSettings: { not: [] } }
  explains: [chrony.allowed, chrony.local, chrony.localStratum]
  message:
    en: >-
      On {{node}}, {{chrony.misnamedSettings}} has settings, and chronyd does not read it: in that folder it takes only
      files whose name ends in `.conf`. It says nothing about the others.
    zh-CN: >-
      {{node}} 上的 {{chrony.misnamedSettings}} 里写了设置，chronyd 却不读它：在这个目录里，它只读取名称以 `.conf` 结尾的文件，对其他文件不作任何提示。
  look: ls -l /etc/chrony/conf.d
  rank: 66

- code: chrony.denied
  when:
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileDenials: { not: [] }
    chrony.restartNeeded: false
  message:
    en: >-
      {{node}} has an `allow` for the controllers, and `{{chrony.fileDenials}}` takes it back. Between subnets of the same
      size the later line counts, a smaller subnet counts more than a larger one, and `deny all` removes every `allow`
      that stands before it. Without any `deny`, chronyd already serves only those that are allowed.
    zh-CN: >-
      {{node}} 上有允许控制节点的 `allow`，但 `{{chrony.fileDenials}}` 又把它收回了。网段大小相同时，后写的一行有效；小网段优先于大网段；`deny all` 则会取消写在它前面的所有 `allow`。其实不写 `deny`，chronyd 也只为允许的对象提供时间。
  look: chronyd -p | grep -E '^(allow|deny)'
  rank: 64

- code: chrony.serves-other-network
  when:
    chrony.fileDenials: []
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileAllows: { not: [] }
    chrony.restartNeeded: false
  message:
    en: >-
      chronyd on {{node}} allows {{chrony.fileAllows}}, and of the controllers' management addresses only these are in it:
      {{chrony.allowed}}. The management network is {{prefix}}.0.0/24.
    zh-CN: >-
      {{node}} 上的 chronyd 允许 {{chrony.fileAllows}}，控制节点的管理地址中只有这些在内：{{chrony.allowed}}。管理网络是 {{prefix}}.0.0/24。
  look: chronyd -p | grep -E '^(allow|deny)'
  rank: 60

- code: chrony.allow-not-read
  when:
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileAllows: { not: [] }
    chrony.restartNeeded: true
  message:
    en: >-
      The files on {{node}} allow {{chrony.fileAllows}}, but chronyd was started before they were changed, and has not
      read them.
    zh-CN: >-
      {{node}} 的文件里允许 {{chrony.fileAllows}}，但 chronyd 是在文件改动之前启动的，还没有读到。
  look: chronyc accheck {{controller1}}
  rank: 61

- code: chrony.open
  when: { chrony.open: true }
  message:
    en: >-
      chronyd on {{node}} answers everybody: `allow` is written without a subnet. With a forged sender address, its
      answers go to a machine that never asked.
    zh-CN: >-
      {{node}} 上的 chronyd 来者不拒：`allow` 后面没有写网段。只要伪造发送方，它的应答就会发给从来没有询问过的人。
  look: chronyd -p | grep -E '^(allow|deny)'
  rank: 50

- code: chrony.answers-dropped
  when:
    chrony.allowed: [controller1, controller2, controller3]
    chrony.servedBy: { not: [controller1, controller2, controller3] }
    host.firewallDrops: { not: [] }
  message:
    en: >-
      The packet filter on {{node}} throws packets away: {{host.firewallDrops}}. chronyd would answer, but the questions
      never reach it, or its answers never leave. NTP is UDP, port 123.
    zh-CN: >-
      {{node}} 上的防火墙在丢弃数据包：{{host.firewallDrops}}。chronyd 愿意应答，但询问到不了它那里，或者应答发不出去。NTP 用的是 UDP 123 端口。
  look: nft list ruleset
  rank: 70

- code: chrony.others-silent
  when: { chrony.silent: { not: [] }, chrony.allowed: [controller1, controller2, controller3] }
  explains: [chrony.servedBy]
  message:
    en: >-
      {{node}} asks {{chrony.silent}} for the time and gets no answer at all: the server may not answer it, or a packet
      filter drops the question.
    zh-CN: >-
      {{node}} 向 {{chrony.silent}} 询问时间，完全没有应答：要么对方不允许它询问，因而不回应，要么数据包在路上被丢弃了。
  look: chronyc -N sources
  rank: 40

- code: chrony.others-refuse
  when: { chrony.refusedBy: { not: [] } }
  explains: [chrony.servedBy]
  message:
    en: >-
      {{node}} asks {{chrony.refusedBy}} for the time, and nobody listens there on UDP port 123: chronyd is not running
      on it, or `port` or `bindaddress` in its files says otherwise. `port 0` turns the server off, in spite of `allow`.
    zh-CN: >-
      {{node}} 向 {{chrony.refusedBy}} 询问时间，而那里没有程序监听 UDP 123 端口：chronyd 没有运行，或者配置里的 `port`、`bindaddress` 另有指定。即使写了 `allow`，`port 0` 也会关闭服务端。
  look: ss -Hlunp 'sport = :123'
  rank: 40

- code: chrony.others-unsynchronised
  when: { chrony.unsynchronised: { not: [] } }
  explains: [chrony.servedBy]
  message:
    en: >-
      {{chrony.unsynchronised}} answers {{node}} that it has no time to give: it runs, may be asked, and follows nobody.
    zh-CN: >-
      {{chrony.unsynchronised}} 对 {{node}} 的应答是：没有可靠的时间。它在运行，也允许询问，但没有跟随任何对象。
  look: chronyc tracking
  rank: 40
