# yaml-language-server: $schema=../../docs/schemas/lab.json
id: memcached
title:
  en: 'Memcached: a shared cache that forgets'
  zh-CN: Memcached：会遗忘的共享缓存
summary:
  en: >-
    Combine three independent memcached servers into one cache for the API services, and count how many keys are lost
    when one of them fails.
  zh-CN: 把三台互相独立的 memcached 服务器变成 API 服务共用的一份缓存，再数一数失去其中一台会丢掉多少键。
minutes: 95
# The solution of rabbitmq edits /etc/nova/nova.conf, too.
solvedAlone: true
tools: [python3-oslo.cache]
points: 32

tasks:
  - id: install
    buildMinutes: 5
    title:
      en: Install memcached on every controller
      zh-CN: 在每个控制节点上安装 memcached
    hints:
      - en: >-
          "Running" and "enabled" are two different things. Running means that the process exists now. Enabled means
          that systemd starts it at the next boot.
        zh-CN: “正在运行”和“开机自启”是两回事：前者是指进程此刻存在，后者是指下次开机时 systemd 会启动它。
      - en: >-
          Run `systemctl status memcached` on the controller where the check fails. The line `Loaded:` shows whether the
          unit is enabled, and the line `Active:` shows whether the process runs. If there is no such unit, the package
          is not installed.
        zh-CN: >-
          在变红的控制节点上看 `systemctl status memcached`：`Loaded:` 一行说明是否开机自启，`Active:` 一行说明进程是否在运行。如果没有这个单元，就是没有安装软件包。
      - en: >-
          apt starts and enables memcached when it installs the package. So either the package is not installed on this
          controller, or the service was stopped or disabled later. Run `apt update` once first; without the package
          index, apt finds no package.
        zh-CN: >-
          安装软件包时，apt 两件事都会做好。所以缺了哪一项，要么是后来被改掉了，要么是 apt 没有在这个节点上执行过。apt 要先用 `apt update` 读一次软件包索引，才知道有哪些软件包。

  - id: address
    buildMinutes: 5
    title:
      en: Listen on the management address
      zh-CN: 监听管理地址
    hints:
      - en: >-
          Clients can reach a server only at the addresses that it listens on. Which networks does a controller have,
          and which machines should be able to reach a cache that has no password?
        zh-CN: 服务器只能从它监听的地址上被访问到。一个控制节点接在哪些网络上？一份没有密码的缓存，又该让谁访问？
      - en: >-
          `ss -Hltn 'sport = :11211'` shows TCP, `ss -Hlun 'sport = :11211'` shows UDP. Compare what you see with the
          addresses in `/etc/hosts`. If nothing listens at all, `journalctl -u memcached` says why.
        zh-CN: >-
          `ss -Hltn 'sport = :11211'` 看 TCP，`ss -Hlun 'sport = :11211'` 看 UDP。把结果与 `/etc/hosts` 里的地址对照。如果什么都没有监听，原因在 `journalctl -u memcached` 里。
      - en: >-
          In `/etc/memcached.conf` the option `-l` names the address, and it differs on each controller, so the file
          cannot simply be copied. `-U` is the UDP port; the value 0 turns UDP off. memcached reads both when it starts.
        zh-CN: >-
          在 `/etc/memcached.conf` 里，`-l` 指定地址，每个控制节点都不同，所以这个文件不能简单复制。`-U` 是 UDP 端口，零表示不用。两者都只在启动时读取。

  - id: size
    buildMinutes: 5
    title:
      en: Set the limits for memory and connections
      zh-CN: 设置内存与连接数上限
    hints:
      - en: >-
          The running process may have different limits from those in the file, because memcached reads its options only
          when it starts.
        zh-CN: 文件里写的和进程里用的是两回事，因为 memcached 只在启动时读取选项。
      - en: >-
          Query the process: `stats settings` prints `maxbytes` and `maxconns`. Compare them with the limits in
          `/etc/memcached.conf`. `systemctl show memcached -p ActiveEnterTimestamp` shows when the process was started.
        zh-CN: 先查询进程：`stats settings` 会输出 `maxbytes` 和 `maxconns`。把它们与 `/etc/memcached.conf` 里的上限对照。`systemctl show memcached -p ActiveEnterTimestamp` 显示进程是何时启动的。
      - en: >-
          `-m` is the memory in megabytes of 1048576 bytes, and `-c` is the number of connections. If the file is right
          but the process has other limits, memcached was not restarted after the change.
        zh-CN: '`-m` 的单位是 MB（1048576 字节），`-c` 是连接数。如果文件对而进程不对，那就是改完文件没有重启 memcached。'

  - id: clients
    buildMinutes: 10
    title:
      en: Give the services the list of all three servers
      zh-CN: 让服务知道全部三台服务器
    hints:
      - en: >-
          The client uses its list to calculate which server has a key. If two lists differ, even only in their order,
          the clients look for the same key on different servers.
        zh-CN: 客户端根据自己的列表计算键的位置。两个列表只要有任何不同，哪怕只是顺序，同一个键就会被送到不同的服务器。
      - en: >-
          Run `grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf` on each controller, and compare the three
          outputs character by character.
        zh-CN: >-
          在每个控制节点上执行 `grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf`，把三份输出并排放在一起，逐个字符比较。
      - en: >-
          The option is `memcached_servers` in one section and `memcache_servers` in the other, and oslo.cache silently
          ignores the wrong spelling. Both have the same value: three `host:port` entries, separated by commas, in the
          same order on all controllers.
        zh-CN: 选项名在一个小节里是 `memcached_servers`，在另一个里是 `memcache_servers`；oslo.cache 会悄悄忽略写错的那种。值是一样的：三个“主机:端口”，用逗号分隔，所有节点上用同一个顺序。

  - id: lose-one
    buildMinutes: 10
    title:
      en: Keep the clients fast when one server fails
      zh-CN: 失去三台中的一台，依然不慢
    hints:
      - en: >-
          If a server refuses the connection, the client notices at once. If it does not answer, each worker waits for a
          time-out every time it tries that server.
        zh-CN: 拒绝连接的服务器马上就会被发现；没有应答的服务器则要付出一次超时的代价，每个工作进程、每尝试一次都要付。
      - en: >-
          `grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf` shows what is set, and in which section. If a server
          does not answer, run `systemctl status memcached` on its controller. systemd reports a frozen process as
          running, but `ps -o stat= -C memcached` shows `T` for it.
        zh-CN: >-
          `grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf` 能看到设置了什么、写在哪个小节。如果某台服务器没有应答，在它的节点上看 `systemctl status memcached`；被冻结的进程在那里仍显示为运行中，但 `ps -o stat= -C memcached` 会显示 `T`。
      - en: >-
          Each of the two clients has its own pair of options. The option names in `[keystone_authtoken]` contain
          `pool`, but those in `[cache]` do not. The time-out limits how long one attempt takes. dead_retry sets how
          often the client tries again, and so how soon it uses a server that is back.
        zh-CN: 两个客户端各有一对选项：令牌缓存的选项名里带 `pool`，oslo.cache 的不带。超时限制每次尝试的时长；dead_retry 决定多久重试一次，也就决定了服务器恢复后多久才会重新被使用。

routes:
  - name: drop-in
    title:
      en: A systemd drop-in instead of the file, addresses instead of names, another memcached client
      zh-CN: 用 systemd 覆盖文件代替配置文件，用地址代替主机名，并换一个 memcached 客户端
  - name: from-windows
    title:
      en: Files with Windows line endings, comments after options, and lists in quotes
      zh-CN: 文件使用 Windows 换行符，选项后面带注释，列表加引号
