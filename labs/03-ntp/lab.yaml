# yaml-language-server: $schema=../../docs/schemas/lab.json
id: ntp
title:
  en: 'Time: three clocks that agree'
  zh-CN: 时间：三个一致的时钟
summary:
  en: >-
    Synchronise three controllers with one time source, and keep their clocks in agreement when it fails. Find out why
    chronyd can report "Normal" although it follows only its own clock.
  zh-CN: 让三个控制节点跟随同一个时间源，在它消失时彼此仍然一致，并弄清楚为什么一个自称 `Normal` 的守护进程，可能只是在跟随它自己。
minutes: 80
points: 38

tasks:
  - id: install
    buildMinutes: 5
    title:
      en: Install chrony, and let it run in a container
      zh-CN: 安装 chrony，并让它在容器里运行起来
    hints:
      - en: >-
          When a unit fails, the reason is in its log. Note that "running", "enabled" and "failed" describe three
          different things.
        zh-CN: 单元失败的原因就在它的日志里。请注意，“正在运行”“开机自启”“已失败”说的是三件不同的事。
      - en: >-
          Run `systemctl status chrony` and `journalctl -u chrony -n 20` on the controller where the check fails.
          `systemd-detect-virt` shows what kind of machine this is, and
          `systemctl show chrony -p ExecStart,EnvironmentFiles` shows where the options of chronyd come from.
        zh-CN: >-
          在变红的控制节点上看 `systemctl status chrony` 和 `journalctl -u chrony -n 20`。`systemd-detect-virt` 说明这是哪一种机器，`systemctl show chrony -p ExecStart,EnvironmentFiles` 说明 chronyd 的选项从哪里来。
      - en: >-
          A container has no clock of its own. It reads the host's clock, and only the host may set it. chronyd has an
          option that makes it measure and serve time without adjusting the clock. Put that option into the file that
          the unit reads.
        zh-CN: >-
          容器没有自己的时钟：它读的是实验主机的时钟，也只有实验主机可以设置它。chronyd 有一个选项，让它只测量和提供时间，而不去动时钟。选项只有写在单元会读取的地方才算数。

  - id: source
    buildMinutes: 5
    title:
      en: Follow the lab host's time source
      zh-CN: 跟随实验主机的时间源
    hints:
      - en: >-
          The status "Normal" proves nothing. Find out which source chronyd follows, and whether that source has
          answered recently.
        zh-CN: 状态是 `Normal` 说明不了什么。要查的是 chronyd 跟随哪个时间源，以及这个时间源最近有没有应答。
      - en: >-
          `chronyc -N sources -a` shows all sources with their state and their `Reach`. `chronyc tracking` shows the
          reference and the stratum, and `chronyc ntpdata` shows the port of each source. Compare them with the
          configuration: `chronyd -p | grep -E '^(server|pool|peer)'`.
        zh-CN: >-
          `chronyc -N sources -a` 显示所有时间源及其状态和 reach，`chronyc tracking` 显示参考源和层级，`chronyc ntpdata` 显示询问每个时间源所用的端口。再与 `chronyd -p | grep -E '^(server|pool|peer)'` 对照。
      - en: >-
          A `Reach` of 0 means that none of the last eight requests was answered. The address or the port may be wrong,
          a packet filter may drop the requests, or no server may be running there. If the file is right but the list of
          sources is not, chronyd was not restarted after the change.
        zh-CN: reach 为 0 表示最近八次询问一次都没有得到应答：地址不对、端口不对、被防火墙拦下，或者那里根本没有服务器在运行。如果文件对而时间源列表不对，那就是改完文件没有重启 chronyd。

  - id: serve
    buildMinutes: 5
    title:
      en: Serve the management network
      zh-CN: 为管理网络提供时间
    hints:
      - en: >-
          By default, chronyd is only a client: it sends requests, but does not answer any. Which machines should it
          answer, and which should it ignore?
        zh-CN: chronyd 默认只是客户端：它发出请求，但不应答请求。应该应答哪些机器，又该忽略哪些？
      - en: >-
          `chronyc accheck {{controller1}}` shows whether the daemon allows requests from that address.
          `ss -Hlun 'sport = :123'` shows whether it listens, and `nft list ruleset` shows whether packets are dropped
          before they reach it.
        zh-CN: >-
          `chronyc accheck {{controller1}}` 问守护进程这个地址能不能来询问。`ss -Hlun 'sport = :123'` 显示它有没有监听，`nft list ruleset` 显示什么东西在到达之前就被丢弃了。
      - en: >-
          `allow` takes a subnet. Without a subnet, it allows every address. With the wrong subnet, your controllers get
          no answer.
        zh-CN: '`allow` 后面要写网段。不写就是允许所有地址；写错了，你的控制节点就得不到应答。'

  - id: peers
    buildMinutes: 15
    title:
      en: Keep the clocks in agreement when the source is gone
      zh-CN: 时间源消失时彼此仍然一致
    hints:
      - en: >-
          If all three clocks have the same error, the cluster suffers little harm. Problems begin when their errors
          differ.
        zh-CN: 三个时钟错得一样多，对集群几乎没有害处；错得各不相同，才有害处。
      - en: >-
          Run `chronyc -N sources -a` on each controller. Are the other two listed, and what is their `Reach`? Then look
          at the configuration: `chronyd -p | grep -E '^(server|local)'`.
        zh-CN: >-
          在每个控制节点上看 `chronyc -N sources -a`：另外两个在不在，它们的 reach 是多少？再看 `chronyd -p | grep -E '^(server|local)'`。
      - en: >-
          A controller queries only the servers in its configuration, and gets an answer only if they allow it. `local`
          lets a server without a source serve the time of its own clock. One option of `local` makes sure that only one
          of several such servers leads. The stratum in the `local` line must be a higher number than that of any real
          source.
        zh-CN: >-
          控制节点只询问自己配置里写了的服务器，而且要对方允许才有应答。`local` 让没有时间源的服务器给出自己的时间，它有一个选项，能保证几台这样的服务器中只有一台领头。它的层级必须比任何真正的时间源都差。

routes:
  - name: drop-in
    title:
      en: A systemd drop-in, files in sources.d and conf.d, and `peer` lines with addresses
      zh-CN: 用单元的附加配置文件，以及 sources.d 和 conf.d 里的文件，控制节点之间用 `peer`，写地址
