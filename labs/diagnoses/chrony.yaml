# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed chrony checks.

# Not running, or not at the next boot

- code: chrony.clock-forbidden
  when: { chrony.clock: forbidden, chrony.optionIgnored: false }
  message:
    en: >-
      chronyd on {{node}} was started without `-x` and has exited, so its unit is failed. A container uses the clock of
      its host, and the kernel does not allow it to set that clock (`adjtimex … Operation not permitted`). Without `-x`,
      chronyd treats this as a fatal error; nothing is damaged.
    zh-CN: >-
      {{node}} 上的 chronyd 启动时没有带 `-x`，已经退出，所以单元显示失败。容器用的是实验主机的时钟，内核不允许容器设置这个时钟（`adjtimex … Operation not permitted`）。没有 `-x`，chronyd 会把这当作致命错误；但并没有损坏任何东西。
  look: journalctl -u chrony -n 20 --no-pager

- code: chrony.option-ignored
  when: { chrony.clock: forbidden, chrony.optionIgnored: true }
  message:
    en: >-
      On {{node}}, `-x` is set in a place where it has no effect: chronyd is started with `{{chrony.options}}`. The unit
      takes its options from `DAEMON_OPTS`, and the value in /etc/default/chrony overrides the environment of the unit.
      Without `-x`, chronyd cannot run in a container.
    zh-CN: >-
      {{node}} 上的 `-x` 写在了不起作用的地方：chronyd 启动时的选项是 `{{chrony.options}}`。单元从 `DAEMON_OPTS` 取得选项，而 /etc/default/chrony 里的值会覆盖单元环境里的值。没有 `-x`，chronyd 在容器里无法运行。
  look: systemctl show chrony -p Environment,EnvironmentFiles,ExecStart

- code: chrony.clock-neglected
  when: { chrony.clock: neglected }
  message:
    en: >-
      chronyd on {{node}} runs with `-x`, although the machine is not a container and has its own clock. With `-x`,
      chronyd measures the error of the clock but does not correct it.
    zh-CN: >-
      {{node}} 上的 chronyd 带着 `-x` 运行，但这台机器不是容器，有自己的时钟。带 `-x` 时，chronyd 只测量时钟的误差，不做校正。
  look: ps -C chronyd -o args

- code: chrony.configuration-broken
  when: { chrony.active: false, chrony.configurationError: { matches: . } }
  message:
    en: >-
      chronyd on {{node}} does not start, because it cannot parse its configuration: "{{chrony.configurationError}}". A
      single misspelt word can cause this.
    zh-CN: >-
      {{node}} 上的 chronyd 无法解析配置，所以无法启动：“{{chrony.configurationError}}”。只要写错一个词就会这样。
  look: chronyd -p

- code: chrony.configuration-will-break
  when: { chrony.active: true, chrony.configurationError: { matches: . } }
  explains: [chrony.local]
  message:
    en: >-
      The configuration of chronyd on {{node}} has an error: "{{chrony.configurationError}}". chronyd still runs,
      because it was started before the files were changed. Its next start will fail.
    zh-CN: >-
      {{node}} 上 chronyd 的配置有错：“{{chrony.configurationError}}”。chronyd 是在文件改动之前启动的，所以还在运行。下一次启动就会失败。
  look: chronyd -p

- code: chrony.masked
  when: { chrony.active: false, chrony.enabledState: { matches: ^masked } }
  message:
    en: >-
      chrony.service is masked on {{node}}: systemd refuses to start it until it is unmasked.
    zh-CN: >-
      {{node}} 上的 chrony.service 已被屏蔽（masked）：解除屏蔽之前，systemd 拒绝启动它。
  look: systemctl is-enabled chrony
  rank: 1

- code: chrony.stopped
  when: { chrony.active: false, chrony.activeState: inactive, chrony.running: false }
  message:
    en: >-
      chrony on {{node}} is stopped. It did not fail: it was either stopped through systemd or never started.
    zh-CN: >-
      {{node}} 上的 chrony 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。
  look: systemctl status chrony

- code: chrony.not-started-again
  when:
    chrony.active: false
    chrony.activeState: failed
    chrony.clock: watched
    chrony.running: false
    chrony.lastError: { matches: adjtimex }
  message:
    en: >-
      chronyd on {{node}} has not been started again since you added `-x`. The option is now in the right place, but the
      last start was without it, so chronyd exited.
    zh-CN: >-
      加上 `-x` 之后，{{node}} 上的 chronyd 还没有再启动过。这个选项现在写的位置是对的，但上一次启动时没有带它，所以 chronyd 退出了。
  look: systemctl status chrony --no-pager

- code: chrony.started-by-hand
  when: { chrony.active: false, chrony.startedByHand: true }
  message:
    en: >-
      A chronyd runs on {{node}}, but systemd did not start it. The unit does not control this process, and the process
      will be gone after the next boot.
    zh-CN: >-
      {{node}} 上有一个 chronyd 在运行，但不是 systemd 启动的：它不受单元管理，下次开机也不会再有。
  look: systemctl status chrony

- code: chrony.frozen
  when: { chrony.answers: false, chrony.suspended: true }
  message:
    en: >-
      chronyd on {{node}} was suspended by a signal. systemd still reports it as running, but it neither sends nor
      answers requests.
    zh-CN: >-
      {{node}} 上的 chronyd 被信号暂停了。systemd 仍把它算作正在运行，但它既不询问，也不应答。
  look: ps -C chronyd -o pid,stat,args

# Why the time source is not followed

- code: chrony.not-restarted
  when:
    chrony.restartNeeded: true
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
    chrony.fileServers: { includes: '{{labHost}}:{{timePort}}' }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} has not been restarted since its configuration was changed. It reads chrony.conf, conf.d and
      its options only when it starts, so it still uses these sources: {{chrony.sources}}.
    zh-CN: >-
      {{node}} 上的 chronyd 在配置改动之后还没有重启。它只在启动时读取 chrony.conf、conf.d 和选项，所以用的仍是这些时间源：{{chrony.sources}}。
  look: systemctl show chrony -p ActiveEnterTimestamp; ls -l --time-style=full-iso /etc/chrony/chrony.conf

- code: chrony.sources-misnamed
  when: { chrony.misnamedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      chronyd on {{node}} does not read the sources in {{chrony.misnamedSources}}. In that directory, it reads only
      files whose names end in `.sources`, and skips other files without a warning.
    zh-CN: >-
      {{node}} 上的 {{chrony.misnamedSources}} 里写了时间源，chronyd 却不读它：在这个目录里，它只读取名称以 `.sources` 结尾的文件，对其他文件不作任何提示。
  look: ls -l /etc/chrony/sources.d

- code: chrony.sources-unfinished
  when: { chrony.unfinishedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      On {{node}}, the last line of {{chrony.unfinishedSources}} does not end with a newline. In this directory, chronyd
      skips such a line without a warning. Some editors, and programs that write files, omit the final newline.
    zh-CN: >-
      {{node}} 上的 {{chrony.unfinishedSources}} 最后一行没有换行符，文件在最后一个词之后就结束了。在这个目录里，chronyd 会悄悄丢掉这样的行。用程序写文件，或者用某些编辑器，就会漏掉这个换行符。
  look: tail -c 20 /etc/chrony/sources.d/*.sources | od -c

- code: chrony.sources-locked
  when: { chrony.lockedSources: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      chronyd on {{node}} has no permission to read {{chrony.lockedSources}}. It reads its sources as the user
      `_chrony`, not as root, and skips an unreadable file without a warning.
    zh-CN: >-
      {{node}} 上的 chronyd 没有权限读取 {{chrony.lockedSources}}。它读取时间源时的身份是用户 `_chrony`，而不是 root；遇到读不了的文件，它不作任何提示。
  look: ls -l /etc/chrony/sources.d

- code: chrony.source-rejected
  when: { chrony.rejected: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap, chrony.sourceState, chrony.partnersMissing]
  message:
    en: >-
      chronyd on {{node}} skips a source whose line it cannot parse: "{{chrony.rejected}}". A single word or option that
      this version does not know can cause this. In chrony.conf, such a line would keep chronyd from starting; in this
      directory, it is skipped and nothing is logged.
    zh-CN: >-
      {{node}} 上的 chronyd 跳过了一个无法解析的时间源：“{{chrony.rejected}}”。只要有一个词或选项是这个版本不认识的，就会这样。这样的行写在 chrony.conf 里，chronyd 会拒绝启动；写在这个目录里，则只会被跳过，日志里也不会提到。
  look: chronyd -p -f /etc/chrony/sources.d/*.sources

- code: chrony.pool-only
  when:
    chrony.sourceState: not-asked
    chrony.strangers: { not: [] }
    chrony.sources: { includes: 2.debian.pool.ntp.org }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} uses Debian's pool ({{chrony.strangers}}) instead of the lab host. These names cannot be
      resolved, because the controllers have no DNS server and no access to the Internet. chronyd keeps trying and reports no
      error.
    zh-CN: >-
      {{node}} 上的 chronyd 询问的是 Debian 的 pool（{{chrony.strangers}}），而不是实验主机。实验环境没有 DNS 服务器，也不通互联网：这些名称解析不了，chronyd 只会不声不响地一直尝试。
  look: chronyc -N sources -a

- code: chrony.other-server
  when:
    chrony.sourceState: not-asked
    chrony.sources: { not: { includes: 2.debian.pool.ntp.org } }
    chrony.fileServers: { not: { includes: '{{labHost}}:{{timePort}}' } }
    chrony.misnamedSources: []
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source, {{labHost}}, is not among the sources of {{node}}: {{chrony.sources}}. chronyd reports
      no error for an address without a time server (its `Reach` in `chronyc sources` stays 0), or for a name that
      cannot be resolved. If you write `address:port` as one word, chronyd treats the whole word as a host name, which
      cannot be resolved.
    zh-CN: >-
      {{node}} 的时间源里没有实验主机 {{labHost}}：{{chrony.sources}}。如果某个地址上没有程序提供时间，chronyd 不会报错，只是它的 reach 一直是 0。名称无法解析也不会报错，而连写成一个词的“地址:端口”就会被当成这样的名称。
  look: chronyc -N sources -a

- code: chrony.other-port
  when: { chrony.sourcePort: { not: '{{timePort}}' }, chrony.sourceState: { not: not-asked } }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} queries the lab host on port {{chrony.sourcePort}}, but the time source listens on port
      {{timePort}}, because it does not run as root. If a source has no `port` option, chronyd uses port 123.
    zh-CN: >-
      {{node}} 询问实验主机时用的是端口 {{chrony.sourcePort}}。它的时间源监听的是 {{timePort}}，因为不以 root 运行的服务只能用高端口；没有写 `port` 时，chronyd 使用 123。
  look: chronyc ntpdata {{labHost}} | head -n 3

- code: chrony.source-dropped
  when:
    chrony.sourceState: unreachable
    chrony.sourcePort: '{{timePort}}'
    chrony.timeSource: { oneOf: [silent, refused] }
    host.firewallDrops: { not: [] }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The packet filter on {{node}} drops packets: {{host.firewallDrops}}. chronyd queries the right time source but
      gets no answer. To chronyd, a dropped request looks the same as a server that is off.
    zh-CN: >-
      {{node}} 上的防火墙在丢弃数据包：{{host.firewallDrops}}。chronyd 询问的时间源没有错，却收不到应答。对 chronyd 来说，请求被丢弃和服务器关机没有区别。
  look: nft list ruleset

- code: chrony.source-silent
  unspecific: true
  when:
    chrony.sourceState: unreachable
    chrony.sourcePort: '{{timePort}}'
    chrony.timeSource: { oneOf: [silent, refused] }
    host.firewallDrops: []
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      The lab host's time source does not answer {{node}}, not even a direct query, although the address and the port
      are right. Either the source is not running, or something in the network drops the packets.
    zh-CN: >-
      {{node}} 询问的地址和端口都对，但实验主机的时间源没有应答，直接去问也一样。要么时间源本身停了，要么中间有什么在丢弃数据包。
  look: chronyc -N sources

- code: chrony.source-offline
  unspecific: true
  when: { chrony.sourceState: unreachable, chrony.sourcePort: '{{timePort}}', chrony.timeSource: answers }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} has had no answer from the lab host's time source, although the source answers a direct query.
      Either chronyd has only just started to query it, or the source was set to `offline` in chronyd.
    zh-CN: >-
      直接询问时，实验主机的时间源会应答 {{node}}，chronyd 却什么也没收到。要么 chronyd 刚刚开始询问，要么这个时间源在 chronyd 里被关掉了（`offline`）。
  look: chronyc activity

- code: chrony.falseticker
  when: { chrony.sourceState: falseticker }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} marks the lab host's time source as a falseticker (`x`, a source with a wrong time), because
      the other sources agree on a different time: {{chrony.sources}}. chronyd follows the majority of its sources, even
      if the majority is wrong.
    zh-CN: >-
      {{node}} 上的 chronyd 认定实验主机的时间源有误（`x`），因为其他时间源一致给出了另一个时间：{{chrony.sources}}。chronyd 跟随多数时间源，即使多数是错的。
  look: chronyc -N sources -v

# Symptoms while no source is followed

- code: chrony.own-clock
  unspecific: true
  when:
    chrony.reference: own-clock
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      chronyd on {{node}} follows the machine's own clock (reference 7F7F0101, stratum {{chrony.stratum}}), because no
      source is usable and `local` allows this. `Leap status` still says Normal, but that does not prove that the time
      is right.
    zh-CN: >-
      {{node}} 上的 chronyd 跟随的是本机的时钟（参考源 7F7F0101，层级 {{chrony.stratum}}）：没有可用的时间源，而 `local` 允许这样做。`Leap status` 仍是 Normal，但这不能证明时间是对的。
  look: chronyc tracking

- code: chrony.follows-orphan
  unspecific: true
  when: { chrony.reference: controller, chrony.stratum: { gte: 10 } }
  message:
    en: >-
      chronyd on {{node}} follows another controller ({{chrony.referenceAddress}}), which has no source itself and
      serves the time of its own clock. The controllers agree with each other, but none of them knows whether the time
      is right.
    zh-CN: >-
      {{node}} 跟随另一个控制节点（{{chrony.referenceAddress}}），而那个节点自己也没有时间源，只是用自己的时钟领头。它们彼此一致，但都不知道时间对不对。
  look: chronyc tracking

- code: chrony.follows-controllers
  unspecific: true
  when:
    chrony.reference: controller
    chrony.stratum: { lte: 9 }
    chrony.sourceState: { not: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      chronyd on {{node}} gets the time from another controller ({{chrony.referenceAddress}}). This lab asks for every
      controller to follow the time source directly, so that a wrong clock on one controller does not affect the others.
    zh-CN: >-
      {{node}} 的时间来自另一个控制节点（{{chrony.referenceAddress}}）。本实验要求每个控制节点都直接跟随时间源，这样它的时间就不取决于另一个节点的时间是否正确。
  look: chronyc tracking
  rank: -1

# Sources that do not belong here

- code: chrony.pool-left
  when:
    chrony.strangers: { not: [] }
    chrony.sourceState: { oneOf: [selected, combined, not-combined] }
  message:
    en: >-
      chronyd on {{node}} still has {{chrony.strangers}} among its sources, in addition to the lab host. Debian's
      default line is still in one of chrony's files. This lab allows only the lab host and the controllers as sources.
    zh-CN: >-
      除了实验主机，{{node}} 的时间源里还有 {{chrony.strangers}}：Debian 自带的那一行还留在 chrony 的文件里。本实验要求只使用本站点的时间源。
  look: grep -rn -E '^(pool|server|peer)' /etc/chrony

# Peers

- code: chrony.peer-misspelt
  when: { chrony.misspelt: { not: [] }, chrony.partnersMissing: { not: [] } }
  message:
    en: >-
      chronyd on {{node}} cannot resolve the name {{chrony.misspelt}}, and does not query {{chrony.partnersMissing}}. It
      keeps trying to resolve the name and reports no error.
    zh-CN: >-
      {{node}} 上的 chronyd 无法解析名称 {{chrony.misspelt}}，也没有询问 {{chrony.partnersMissing}}。它会一直尝试解析这个名称，不会报错。
  look: chronyc -N sources -a

- code: chrony.peers-absent
  when: { chrony.partnersMissing: { not: [] }, chrony.misspelt: [] }
  message:
    en: >-
      The sources of chronyd on {{node}} do not include {{chrony.partnersMissing}}. Each controller has to list both of
      the others: if two controllers query only each other, the third one is left out.
    zh-CN: >-
      {{node}} 上 chronyd 的时间源里没有 {{chrony.partnersMissing}}。每个控制节点都要列出另外两个：如果只有两个节点互相询问，第三个就被漏掉了。
  look: chronyc -N sources -a

- code: chrony.peers-silent
  unspecific: true
  when: { chrony.partnersSilent: { not: [] } }
  explains: [chrony.reference, chrony.stratum, chrony.leap]
  message:
    en: >-
      chronyd on {{node}} has had no answer from {{chrony.partnersSilent}} to any of its last eight requests (reach 0).
    zh-CN: >-
      {{node}} 在询问 {{chrony.partnersSilent}}，但最近八次都没有得到应答（reach 为 0）。
  look: chronyc -N sources

- code: chrony.files-not-read
  when: { chrony.restartNeeded: true, chrony.sourceState: { oneOf: [selected, combined, not-combined] } }
  message:
    en: >-
      chronyd on {{node}} has not been restarted since its configuration was changed. It reads its files only when it
      starts, so the settings in effect may differ from those in the files.
    zh-CN: >-
      {{node}} 上的 chronyd 在配置改动之后还没有重启。它只在启动时读取文件，所以实际生效的设置可能与文件不同。
  look: systemctl show chrony -p ActiveEnterTimestamp; ls -l --time-style=full-iso /etc/chrony/chrony.conf

- code: chrony.no-local
  when: { chrony.local: absent }
  message:
    en: >-
      The configuration of chronyd on {{node}} has no `local` directive. If all sources fail, this controller cannot use
      its own clock as a time source, so it cannot become the leader of the others.
    zh-CN: >-
      {{node}} 没有 `local` 指令：所有时间源都失效时，它不能把自己的时钟当作时间源，也就不能为其他节点领头。
  look: chronyd -p | grep -E '^(local|server|peer)'

- code: chrony.not-orphan
  when: { chrony.local: alone }
  message:
    en: >-
      On {{node}}, the `local` directive lacks the option `orphan`. If the time source fails, the controllers then do
      not choose one leader: each of the three trusts its own clock.
    zh-CN: >-
      {{node}} 上的 `local` 没有带 `orphan`。时间源失效时，控制节点不会选出一个领头的节点：三个节点各自以自己的时钟为准。
  look: chronyd -p | grep -E '^(local|server|peer)'

- code: chrony.local-too-good
  when: { chrony.localStratum: { lte: 7 } }
  message:
    en: >-
      On {{node}}, `local` has stratum {{chrony.localStratum}}; this lab asks for 8 or more. With a low stratum, the
      controller's own clock looks at least as good as a real source. Other machines may then follow that clock even
      while the real source is available.
    zh-CN: >-
      {{node}} 上 `local` 的层级是 {{chrony.localStratum}}，本实验要求不小于 8。层级太小，本机的时钟看上去就和真正的时间源一样好，甚至更好。这样即使真正的时间源可用，别的机器也可能跟随这个时钟。
  look: chronyd -p | grep '^local'

# Serving

- code: chrony.serves-nobody
  when: { chrony.allowed: [], chrony.fileAllows: [], chrony.answers: true }
  message:
    en: >-
      chronyd on {{node}} serves no clients, because its configuration has no `allow` directive. Without `allow`,
      chronyd is only a client: it ignores requests from other machines and sends no error.
    zh-CN: >-
      {{node}} 上的 chronyd 不为任何人提供时间：文件里没有 `allow`。没有它，chronyd 只是客户端；对别人的询问，它不会拒绝，而是根本不回应。
  look: chronyc accheck {{controller1}}
  rank: -1

- code: chrony.settings-misnamed
  when: { chrony.misnamedSettings: { not: [] } }
  explains: [chrony.allowed, chrony.local, chrony.localStratum]
  message:
    en: >-
      chronyd on {{node}} does not read the settings in {{chrony.misnamedSettings}}. In that directory, it reads only
      files whose names end in `.conf`, and skips other files without a warning.
    zh-CN: >-
      {{node}} 上的 {{chrony.misnamedSettings}} 里写了设置，chronyd 却不读它：在这个目录里，它只读取名称以 `.conf` 结尾的文件，对其他文件不作任何提示。
  look: ls -l /etc/chrony/conf.d

- code: chrony.denied
  when:
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileDenials: { not: [] }
    chrony.restartNeeded: false
  message:
    en: >-
      On {{node}}, `{{chrony.fileDenials}}` overrides the `allow` for the controllers. A smaller subnet overrides a
      larger one, the later line wins between subnets of the same size, and `deny all` cancels every `allow` before it.
      Even without a `deny` line, chronyd serves only the clients that you allow.
    zh-CN: >-
      {{node}} 上有允许控制节点的 `allow`，但 `{{chrony.fileDenials}}` 又把它收回了。网段大小相同时，后写的一行有效；小网段优先于大网段；`deny all` 则会取消写在它前面的所有 `allow`。其实不写 `deny`，chronyd 也只为允许的对象提供时间。
  look: chronyd -p | grep -E '^(allow|deny)'

- code: chrony.serves-other-network
  when:
    chrony.fileDenials: []
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileAllows: { not: [] }
    chrony.restartNeeded: false
  message:
    en: >-
      chronyd on {{node}} allows {{chrony.fileAllows}}, which does not cover the management addresses of all controllers
      (covered: {{chrony.allowed}}). The management network is {{prefix}}.0.0/24.
    zh-CN: >-
      {{node}} 上的 chronyd 允许 {{chrony.fileAllows}}，控制节点的管理地址中只有这些在内：{{chrony.allowed}}。管理网络是 {{prefix}}.0.0/24。
  look: chronyd -p | grep -E '^(allow|deny)'

- code: chrony.allow-not-read
  when:
    chrony.allowed: { not: [controller1, controller2, controller3] }
    chrony.fileAllows: { not: [] }
    chrony.restartNeeded: true
  message:
    en: >-
      chronyd on {{node}} has not been restarted since its configuration was changed. The files allow
      {{chrony.fileAllows}}, but chronyd has not read them yet.
    zh-CN: >-
      {{node}} 上的 chronyd 在配置改动之后还没有重启。文件里允许 {{chrony.fileAllows}}，但 chronyd 还没有读到。
  look: chronyc accheck {{controller1}}

- code: chrony.open
  when: { chrony.open: true }
  message:
    en: >-
      chronyd on {{node}} answers every client, because `allow` is not limited to a subnet. An attacker can forge the
      sender address of a request, and so make chronyd send its answers to a victim.
    zh-CN: >-
      {{node}} 上的 chronyd 会应答任何客户端，因为 `allow` 没有限定网段。攻击者可以伪造请求的发送方地址，让 chronyd 把应答发给受害者。
  look: chronyd -p | grep -E '^(allow|deny)'

- code: chrony.answers-dropped
  when:
    chrony.allowed: [controller1, controller2, controller3]
    chrony.servedBy: { not: [controller1, controller2, controller3] }
    host.firewallDrops: { not: [] }
  message:
    en: >-
      The packet filter on {{node}} drops packets: {{host.firewallDrops}}. chronyd allows the controllers, but either
      their requests do not reach it or its answers are dropped. NTP uses UDP port 123.
    zh-CN: >-
      {{node}} 上的防火墙在丢弃数据包：{{host.firewallDrops}}。chronyd 允许控制节点询问，但要么请求到不了，要么应答被丢弃了。NTP 用的是 UDP 123 端口。
  look: nft list ruleset

- code: chrony.others-silent
  fallback: true
  when: { chrony.silent: { not: [] }, chrony.allowed: [controller1, controller2, controller3] }
  explains: [chrony.servedBy]
  message:
    en: >-
      NTP requests from {{node}} to {{chrony.silent}} get no answer. Either the server does not allow this client, or a
      packet filter drops the requests.
    zh-CN: >-
      {{node}} 向 {{chrony.silent}} 询问时间，完全没有应答：要么对方不允许它询问，因而不回应，要么数据包在路上被丢弃了。
  look: chronyc -N sources

- code: chrony.others-refuse
  unspecific: true
  when: { chrony.refusedBy: { not: [] } }
  explains: [chrony.servedBy]
  message:
    en: >-
      NTP requests from {{node}} to {{chrony.refusedBy}} are refused, because nothing listens on UDP port 123 there.
      Either chronyd is not running there, or `port` or `bindaddress` in its configuration makes it listen elsewhere.
      `port 0` turns the server off, even if there is an `allow`.
    zh-CN: >-
      {{node}} 向 {{chrony.refusedBy}} 询问时间，而那里没有程序监听 UDP 123 端口：chronyd 没有运行，或者配置里的 `port`、`bindaddress` 另有指定。即使写了 `allow`，`port 0` 也会关闭服务端。
  look: ss -Hlunp 'sport = :123'
