# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed memcached checks.

# Not running, or not at the next boot

- code: memcached.stopped
  when: { memcached.active: false, memcached.activeState: inactive, memcached.running: false }
  message:
    en: >-
      memcached on {{node}} is stopped. It did not fail: it was either stopped through systemd or never started. It
      stored a third of the keys. Those keys are lost, and the clients use the other two servers.
    zh-CN: >-
      {{node}} 上的 memcached 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。它那三分之一的键已经没了，客户端正在用另外两台服务器。
  look: systemctl status memcached

- code: memcached.copied-address
  when:
    memcached.active: false
    memcached.activeState: { oneOf: [failed, activating] }
    memcached.fileAddressesOf: { not: [] }
  message:
    en: >-
      /etc/memcached.conf on {{node}} tells memcached to listen on the address of {{memcached.fileAddressesOf}}. The
      option `-l` takes the machine's own addresses, so the file cannot be the same on all controllers. memcached exits
      at once, and systemd gives up after a few attempts.
    zh-CN: >-
      {{node}} 上的 /etc/memcached.conf 让 memcached 监听 {{memcached.fileAddressesOf}} 的地址。`-l` 选项只能写本机的地址，所以各控制节点的这个文件不可能相同。memcached 一启动就退出，systemd 试了几次后放弃了。
  look: journalctl -u memcached -n 20 --no-pager

# The address and the port

- code: memcached.exposed
  when: { memcached.bound: everywhere }
  message:
    en: >-
      memcached on {{node}} listens on every address of the machine ({{memcached.listeners}}), because the option `-l`
      is missing or is set to all addresses. memcached has no password, so anybody on any network of this controller can
      read, change and empty the cache. This is easy to miss, because everything works.
    zh-CN: >-
      {{node}} 上的 memcached 监听 {{memcached.listeners}}，也就是本机的所有地址：要么 `-l` 是这样写的，要么根本没有 `-l`。它没有密码，从这个节点接入的任何网络，任何人都能读取、修改、清空缓存。一切都能正常工作，所以才没有人注意到。
  look: ss -Hltnup 'sport = :11211'

- code: memcached.udp
  when: { memcached.udp: true }
  message:
    en: >-
      memcached on {{node}} also listens on UDP ({{memcached.udpListeners}}), which no OpenStack service uses. An
      attacker can forge the sender address of a small UDP request, and so make this server send a large amount of data
      to a victim.
    zh-CN: >-
      {{node}} 上的 memcached 还在监听 UDP（{{memcached.udpListeners}}），而没有任何 OpenStack 服务这样使用它。攻击者可以伪造 UDP 请求的发送方地址，用很小的请求让这台服务器向受害者发送大量数据。
  look: ss -Hlunp 'sport = :11211'

- code: memcached.options-ignored
  when:
    memcached.optionsIgnored: true
    memcached.bound: { not: nothing }
    memcached.port: { gte: 1 }
    memcached.memory: { gte: 1 }
    memcached.maxConnections: { gte: 1 }
  message:
    en: >-
      The override that sets OPTIONS for memcached on {{node}} has no effect. A comment in Debian's unit file recommends
      such an override, but the unit starts a script that reads only /etc/memcached.conf.
    zh-CN: >-
      {{node}} 上为 memcached 设置 OPTIONS 的覆盖文件不起作用。Debian 单元文件里的注释建议这样写，但这个单元启动的脚本只读取 /etc/memcached.conf。
  look: systemctl cat memcached

- code: memcached.loopback-only
  when: { memcached.bound: loopback, memcached.optionsIgnored: false, memcached.restartNeeded: false }
  message:
    en: >-
      memcached on {{node}} listens only on the loopback address ({{memcached.listeners}}), which is Debian's default.
      So the other controllers cannot reach it.
    zh-CN: >-
      {{node}} 上的 memcached 只监听回环地址（{{memcached.listeners}}），这是 Debian 的默认值。因此其他控制节点连不上它。
  look: ss -Hltnup 'sport = :11211'

- code: memcached.cluster-network
  when: { memcached.bound: cluster }
  message:
    en: >-
      memcached on {{node}} listens on {{memcached.listeners}}, which includes the cluster network. This lab asks for
      the management network, and keeps the cluster network for replication and heartbeats. The API services connect to
      the names of the controllers, which resolve to management addresses.
    zh-CN: >-
      {{node}} 上的 memcached 监听 {{memcached.listeners}}，其中有集群网络。本实验要求使用管理网络，集群网络留给复制和心跳。API 服务按控制节点的名称连接，而这些名称解析到管理地址。
  look: ip -4 -brief address

# The limits

- code: memcached.not-restarted
  when:
    memcached.active: true
    memcached.restartNeeded: true
    memcached.bound: { not: nothing }
    memcached.port: { gte: 1 }
    memcached.memory: { gte: 1 }
    memcached.maxConnections: { gte: 1 }
  message:
    en: >-
      memcached on {{node}} has not been restarted since /etc/memcached.conf was changed. It reads the file only when it
      starts, so it still runs with the old settings.
    zh-CN: >-
      {{node}} 上的 memcached 在 /etc/memcached.conf 改动之后还没有重启。它只在启动时读取这个文件，所以用的仍是旧设置。
  look: ps -o lstart,args -C memcached

- code: memcached.file-not-read
  when:
    memcached.overridden: true
    memcached.bound: { not: nothing }
    memcached.port: { gte: 1 }
    memcached.memory: { gte: 1 }
    memcached.maxConnections: { gte: 1 }
  message:
    en: >-
      On {{node}}, /etc/memcached.conf has no effect, because the unit does not run Debian's start command. It runs the
      command line in {{memcached.dropIns}} instead.
    zh-CN: >-
      {{node}} 上的单元启动的不是 Debian 原来的命令，所以那里没有任何东西读取 /etc/memcached.conf。起作用的是 {{memcached.dropIns}} 里的命令行。
  look: systemctl cat memcached

- code: memcached.default-connections
  when: { memcached.maxConnections: 1024, memcached.restartNeeded: false }
  message:
    en: >-
      memcached on {{node}} accepts the default of 1024 connections; this lab asks for more. Above the limit, memcached
      rejects new connections, and the clients treat the server as dead.
    zh-CN: >-
      {{node}} 上的 memcached 最多接受默认的 1024 个连接，本实验要求更多。超过上限之后，新连接会被拒绝，客户端会把这台服务器当成宕机。
  look: printf 'stats settings\r\nquit\r\n' | nc $(hostname) 11211 | grep maxconns

# Reached or not

- code: memcached.frozen
  when:
    memcached.suspended: true
    memcached.answeredBy: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      The memcached process on {{node}} was suspended by a signal (state T). systemd still reports it as active and the
      kernel still accepts connections, but no request is answered. Every client has to wait for its time-out.
    zh-CN: >-
      {{node}} 上的 memcached 进程被信号暂停了（状态 T）。systemd 仍然显示 active，内核仍然接受连接，但请求得不到应答。每个客户端都要等到超时。
  look: ps -o pid,stat,args -C memcached

- code: memcached.no-way
  unspecific: true
  when:
    memcached.timedOut: { not: [] }
    memcached.answeredBy: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      Connections from {{node}} to memcached on {{memcached.timedOut}} time out: they are neither accepted nor refused.
      Either that machine is off, or something in the network drops the packets.
    zh-CN: >-
      从 {{node}} 到 {{memcached.timedOut}} 上 memcached 的连接超时：既没有被接受，也没有被拒绝。要么那台机器没有开机，要么数据包在网络中被丢弃了。
  look: nc -v -z -w 2 controller1 11211

# The configuration of the services

- code: memcached.byte-order-mark
  when: { oslo.byteOrderMark: true }
  explains: [oslo.wellFormed]
  message:
    en: >-
      {{oslo.brokenFile}} on {{node}} begins with a byte order mark: three bytes that editors and `cat` do not show. The
      service reads the first line as «{{oslo.brokenLine}}», which is not a valid section header, and refuses to start.
      Some editors, mostly on Windows, write this mark when they save a file as UTF-8.
    zh-CN: >-
      {{node}} 上的 {{oslo.brokenFile}} 以字节顺序标记（BOM）开头，这三个字节在编辑器和 `cat` 里都看不见。服务读到的第一行是“{{oslo.brokenLine}}”，它不再是小节，所以服务拒绝启动。有些编辑器（多在 Windows 上）把文件存为 UTF-8 时会写入这个标记。
  look: head -n 1 /etc/nova/nova.conf | od -c | head -n 2

- code: memcached.unreadable-file
  when: { oslo.wellFormed: false, oslo.byteOrderMark: false }
  message:
    en: >-
      {{oslo.brokenFile}} on {{node}} cannot be parsed at this line (number and text): «{{oslo.brokenLine}}». Each line
      has to be a section header, an option with `=`, a comment, or an indented continuation. With any other line, the
      service refuses to start.
    zh-CN: >-
      {{node}} 上的 {{oslo.brokenFile}} 无法解析，读到这里就停了（行号和内容）：“{{oslo.brokenLine}}”。每一行必须是小节、带 `=` 的选项、注释，或缩进的续行；遇到别的内容，服务会拒绝启动。
  look: cat -n /etc/nova/nova.conf

- code: memcached.secret-key-missing
  when: { oslo.secretKeyMissing: true }
  explains: [oslo.refused]
  message:
    en: >-
      On {{node}}, `[keystone_authtoken]` sets `memcache_security_strategy` but not `memcache_secret_key`. With a
      strategy, tokens are signed or encrypted before they are cached, which requires a key. Without the key, the
      service refuses to start.
    zh-CN: >-
      {{node}} 上的 `[keystone_authtoken]` 设置了 `memcache_security_strategy`，却没有 `memcache_secret_key`。设置了策略，令牌在缓存之前就要签名或加密，这需要密钥；没有密钥，服务会拒绝启动。
  look: grep -n -E '^\[|^memcache_se' /etc/nova/nova.conf

- code: memcached.value-refused
  when: { oslo.refused: { not: [] }, oslo.secretKeyMissing: false }
  message:
    en: >-
      On {{node}}, an option has an invalid value, so the service does not start: {{oslo.refused}}. Note that a comment
      needs a line of its own. If you write it after a value, it becomes part of the value.
    zh-CN: >-
      {{node}} 上有选项的值不合法：{{oslo.refused}}。服务因此无法启动。注释必须单独成行；写在值后面，它就是值的一部分。
  look: cat -n /etc/nova/nova.conf

- code: memcached.cache-off
  when: { oslo.wellFormed: true, oslo.cacheEnabled: false }
  message:
    en: >-
      On {{node}}, `[cache]` does not set `enabled = true`. oslo.cache is off by default, so the list of servers is not
      used. If the line is in the file, check the section header above it: in any other section, such as `[oslo_cache]`,
      it has no effect.
    zh-CN: >-
      {{node}} 上的 `[cache]` 没有写 `enabled = true`，而 oslo.cache 默认是关闭的：没有人使用那份服务器列表。如果这一行明明在文件里，请看它上面的小节名：写在其他名称的小节里（例如 `[oslo_cache]`），就不起作用。
  look: grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf

- code: memcached.cache-nowhere
  when: { oslo.wellFormed: true, oslo.cacheBackend: dogpile.cache.null }
  message:
    en: >-
      On {{node}}, oslo.cache uses its default backend, `dogpile.cache.null`, which stores nothing. The backend has to
      be a memcached client.
    zh-CN: >-
      {{node}} 上的 oslo.cache 使用的后端是默认的 `dogpile.cache.null`，它什么也不存。必须指明一个 memcached 客户端。
  look: grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf

- code: memcached.in-process
  when: { oslo.cacheBackend: { matches: "memory|dict|dbm" } }
  message:
    en: >-
      On {{node}}, oslo.cache uses the backend `{{oslo.cacheBackend}}`, but this lab asks for memcached. This backend
      stores its data on the local machine, usually in the memory of one process, so each worker has a separate cache.
    zh-CN: >-
      {{node}} 上的 oslo.cache 使用后端 `{{oslo.cacheBackend}}`，而本实验要求使用 memcached。这个后端把数据存在本机，通常是存在单个进程的内存里，所以每个工作进程各有一份缓存。
  look: grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf

- code: memcached.fragile-backend
  when: { oslo.cacheBackend: dogpile.cache.pymemcache }
  message:
    en: >-
      On {{node}}, oslo.cache uses `dogpile.cache.pymemcache`, but this lab asks for a backend that skips a dead server.
      With its default settings, this client raises an error in the service if a server is dead, and waits indefinitely
      if a server hangs.
    zh-CN: >-
      {{node}} 上的 oslo.cache 使用 `dogpile.cache.pymemcache`，而本实验要求后端能绕过宕机的服务器。在默认设置下，这个客户端遇到宕机的服务器会把错误抛给服务，遇到卡死的服务器则会一直等下去。
  look: grep -n -E '^\[|memcache|enabled|backend' /etc/nova/nova.conf

# The list in [keystone_authtoken]

- code: memcached.token-comment
  when: { oslo.tokenComments: { not: [] } }
  explains: [oslo.tokenControllers, oslo.tokenStrangers, oslo.tokenServers]
  message:
    en: >-
      On {{node}}, a comment follows the value of {{oslo.tokenComments}} in `[keystone_authtoken]`. oslo.config
      recognises a comment only on a line of its own. So this comment has become part of the value, which is now
      «{{oslo.tokenLine}}».
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 里 {{oslo.tokenComments}} 的值后面写了注释。oslo.config 只认单独成行的注释：写在这里，它就成了值的一部分，现在的值是“{{oslo.tokenLine}}”。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-list-absent
  when:
    oslo.wellFormed: true
    oslo.tokenSeparator: none
    oslo.tokenControllers: []
  message:
    en: >-
      On {{node}}, `[keystone_authtoken]` has no `memcached_servers`. Each worker then caches tokens only inside its own
      process. So Keystone has to validate the same token again for every worker.
    zh-CN: >-
      {{node}} 上的 `[keystone_authtoken]` 没有 `memcached_servers`。于是每个工作进程只在自己的进程里缓存令牌，同一个令牌，Keystone 要为每个工作进程各验证一次。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-separator
  when: { oslo.tokenSeparator: { oneOf: [spaces, mixed] }, oslo.tokenStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, the servers in `[keystone_authtoken]` are separated by spaces instead of commas. keystonemiddleware
      reads everything between two commas as a single host name.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 里的服务器是用空格分隔的。只有逗号才起分隔作用：keystonemiddleware 会把两个逗号之间的内容当成同一台主机的名称。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-localhost
  when: { oslo.tokenLine: { matches: '(localhost|127\.)' }, oslo.tokenStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, the list in `[keystone_authtoken]` names the local machine (localhost), but this lab asks for one
      cache that all controllers share. With localhost, each controller would have a separate cache with different
      contents.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的列表写的是本机（localhost），而本实验要求所有控制节点共用一个缓存。写成 localhost，每个控制节点就各有一份缓存，内容互不相同。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-port
  when:
    oslo.tokenPorts: { not: [11211] }
    oslo.tokenSeparator: commas
    oslo.tokenStrangers: { not: [] }
  message:
    en: >-
      On {{node}}, the list in `[keystone_authtoken]` uses these ports: {{oslo.tokenPorts}}. memcached listens on port
      11211 on every controller. An entry with any other port gets no connection, so the client treats that server as
      dead.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的列表用到的端口是 {{oslo.tokenPorts}}。各控制节点的 memcached 都监听 11211。写了别的端口就连不上，客户端会把那台服务器当成宕机。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-misspelt
  when:
    oslo.tokenMeant: { not: [] }
    oslo.tokenPorts: [11211]
    oslo.tokenStrangers: { not: [] }
  message:
    en: >-
      On {{node}}, the list in `[keystone_authtoken]` contains {{oslo.tokenStrangers}}, which is not the memcached of
      any controller. You probably meant {{oslo.tokenMeant}}. A name that cannot be resolved causes no error: the client
      only treats that server as dead.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的列表里有 {{oslo.tokenStrangers}}，它不是任何控制节点的 memcached。你想写的可能是 {{oslo.tokenMeant}}。名称无法解析不会报错，客户端只是把那台服务器当成宕机。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-missing
  when:
    oslo.tokenMissing: { not: [] }
    oslo.tokenStrangers: []
    oslo.tokenSeparator: { not: none }
    oslo.tokenControllers: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      On {{node}}, the list in `[keystone_authtoken]` lacks {{oslo.tokenMissing}}. The client uses the length of the
      list to calculate which server has a key. With a shorter list, this controller looks for most keys on a different
      server than the other controllers do.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的列表里缺少 {{oslo.tokenMissing}}。客户端用列表的长度来计算键在哪台服务器上。列表短了，这个节点查找大部分键时，去的服务器就与其他节点不同。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.token-list-differs
  on: cluster
  when: { oslo.tokenServers: { distinct: true } }
  message:
    en: >-
      On {{node}}, the list in `[keystone_authtoken]` is complete, but it differs from that of the other controllers in
      its order or in the spelling of a host: {{oslo.tokenServers}}. The position in the list decides which server
      stores a key. So this controller looks for the same key on a different server than the others do.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的列表虽然完整，但与其他控制节点不同：{{oslo.tokenServers}}。可能是顺序不同，也可能是某台主机的写法不同。键放在哪里由列表中的位置决定，所以这个节点会到与其他节点不同的服务器上去找同一个键。
  look: grep -n -E '^\[|memcached_servers' /etc/nova/nova.conf

- code: memcached.zero-timeout
  when: { oslo.zeroTimeouts: { not: [] } }
  message:
    en: >-
      On {{node}}, a time-out is below 0.01 s: {{oslo.zeroTimeouts}}. Even 0 does not mean "no limit". The client
      abandons connections before a healthy server can answer, treats the servers as dead, and loses its keys.
    zh-CN: >-
      {{node}} 上有超时小于 0.01 秒：{{oslo.zeroTimeouts}}。即使是 0 也不表示“不限时”：正常的服务器还没来得及应答，客户端就放弃了连接，把服务器当成宕机，于是丢失缓存的键。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

- code: memcached.token-timeouts-misnamed
  when:
    oslo.tokenTimeoutsMisnamed: true
    oslo.tokenDeadRetry: { gte: 0 }
    oslo.tokenSocketTimeout: { gte: 0 }
  message:
    en: >-
      On {{node}}, the time-outs in `[keystone_authtoken]` have the option names that belong to `[cache]`, so they are
      ignored without a warning. In this section, the names are `memcache_pool_socket_timeout` and
      `memcache_pool_dead_retry`.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 里的超时用的是 `[cache]` 的选项名，所以被忽略了，也没有任何警告。在这个小节里，它们叫 `memcache_pool_socket_timeout` 和 `memcache_pool_dead_retry`。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

- code: memcached.token-timeouts-default
  when: { oslo.wellFormed: true, oslo.tokenTimeoutsMisnamed: false, oslo.tokenDeadRetry: 300 }
  message:
    en: >-
      On {{node}}, dead_retry in `[keystone_authtoken]` has its default of 300 s; this lab asks for a shorter time.
      After a server has failed to answer once, the client does not use it for 300 s, even if it is back much sooner.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的 dead_retry 是默认的 300 秒，本实验要求更短的时间。一台服务器只要一次没有应答，客户端在 300 秒内就不会再使用它，即使它早已恢复。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

- code: memcached.token-slow
  when: { oslo.tokenTimeoutsMisnamed: false, oslo.tokenSocketTimeout: { not: { lte: 1 } } }
  message:
    en: >-
      On {{node}}, the socket time-out in `[keystone_authtoken]` is {{oslo.tokenSocketTimeout}} s; this lab asks for at
      most 1 s. A worker is blocked for that long each time it tries a server that does not answer.
    zh-CN: >-
      {{node}} 上 `[keystone_authtoken]` 的套接字超时是 {{oslo.tokenSocketTimeout}} 秒，本实验要求不超过 1 秒。遇到没有应答的服务器，工作进程每尝试一次，就要停顿这么久。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

# The list in [cache]

- code: memcached.cache-comment
  when: { oslo.cacheComments: { not: [] } }
  explains: [oslo.cacheControllers, oslo.cacheStrangers, oslo.cacheServers, oslo.cacheBackend]
  message:
    en: >-
      On {{node}}, a comment follows the value of {{oslo.cacheComments}} in `[cache]`. oslo.config recognises a comment
      only on a line of its own. So this comment has become part of the value, which is now «{{oslo.cacheLine}}».
    zh-CN: >-
      {{node}} 上 `[cache]` 里 {{oslo.cacheComments}} 的值后面写了注释。oslo.config 只认单独成行的注释：写在这里，它就成了值的一部分，现在的值是“{{oslo.cacheLine}}”。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-option-name
  when: { oslo.cacheMisnamed: true, oslo.cacheControllers: [] }
  message:
    en: >-
      On {{node}}, `[cache]` has the option `memcached_servers`, with a d. That spelling is valid only in
      `[keystone_authtoken]`. oslo.cache ignores this option without a warning and uses its default, `localhost:11211`.
    zh-CN: >-
      {{node}} 上的 `[cache]` 里写的是 `memcached_servers`，多了一个 d，那是 `[keystone_authtoken]` 里的选项名。oslo.cache 会忽略这个选项，不作提示，继续使用默认值 `localhost:11211`。
  look: grep -n -E '^\[|_servers' /etc/nova/nova.conf

- code: memcached.cache-list-absent
  when:
    oslo.wellFormed: true
    oslo.cacheSeparator: none
    oslo.cacheMisnamed: false
    oslo.cacheControllers: []
  message:
    en: >-
      On {{node}}, `[cache]` has no `memcache_servers`. oslo.cache then uses its default, `localhost:11211`, but in this
      lab memcached does not listen on that address.
    zh-CN: >-
      {{node}} 上的 `[cache]` 没有 `memcache_servers`。oslo.cache 会使用默认值 `localhost:11211`，而按本实验设置的控制节点上，那里没有程序在监听。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-separator
  when: { oslo.cacheSeparator: { oneOf: [spaces, mixed] }, oslo.cacheStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, the servers in `[cache]` are separated by spaces instead of commas. oslo.cache reads everything
      between two commas as a single host name.
    zh-CN: >-
      {{node}} 上 `[cache]` 里的服务器是用空格分隔的。只有逗号才起分隔作用：oslo.cache 会把两个逗号之间的内容当成同一台主机的名称。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-localhost
  when: { oslo.cacheLine: { matches: '(localhost|127\.)' }, oslo.cacheStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, the list in `[cache]` names the local machine (localhost), but this lab asks for one cache that all
      controllers share. With localhost, each controller would have a separate cache with different contents.
    zh-CN: >-
      {{node}} 上 `[cache]` 的列表写的是本机（localhost），而本实验要求所有控制节点共用一个缓存。写成 localhost，每个控制节点就各有一份缓存，内容互不相同。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-port
  when:
    oslo.cachePorts: { not: [11211] }
    oslo.cacheSeparator: commas
    oslo.cacheStrangers: { not: [] }
  message:
    en: >-
      On {{node}}, the list in `[cache]` uses these ports: {{oslo.cachePorts}}. memcached listens on port 11211 on every
      controller. An entry with any other port gets no connection, so the client treats that server as dead.
    zh-CN: >-
      {{node}} 上 `[cache]` 的列表用到的端口是 {{oslo.cachePorts}}。各控制节点的 memcached 都监听 11211。写了别的端口就连不上，客户端会把那台服务器当成宕机。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-misspelt
  when:
    oslo.cacheMeant: { not: [] }
    oslo.cachePorts: [11211]
    oslo.cacheStrangers: { not: [] }
  message:
    en: >-
      On {{node}}, the list in `[cache]` contains {{oslo.cacheStrangers}}, which is not the memcached of any controller.
      You probably meant {{oslo.cacheMeant}}. A name that cannot be resolved causes no error: the client only treats
      that server as dead.
    zh-CN: >-
      {{node}} 上 `[cache]` 的列表里有 {{oslo.cacheStrangers}}，它不是任何控制节点的 memcached。你想写的可能是 {{oslo.cacheMeant}}。名称无法解析不会报错，客户端只是把那台服务器当成宕机。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-missing
  when:
    oslo.cacheMissing: { not: [] }
    oslo.cacheStrangers: []
    oslo.cacheSeparator: { not: none }
    oslo.cacheControllers: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      On {{node}}, the list in `[cache]` lacks {{oslo.cacheMissing}}. The client uses the length of the list to
      calculate which server has a key. With a shorter list, this controller looks for most keys on a different server
      than the other controllers do.
    zh-CN: >-
      {{node}} 上 `[cache]` 的列表里缺少 {{oslo.cacheMissing}}。客户端用列表的长度来计算键在哪台服务器上。列表短了，这个节点查找大部分键时，去的服务器就与其他节点不同。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-list-differs
  on: cluster
  when: { oslo.cacheServers: { distinct: true } }
  message:
    en: >-
      On {{node}}, the list in `[cache]` is complete, but it differs from that of the other controllers in its order or
      in the spelling of a host: {{oslo.cacheServers}}. The position in the list decides which server stores a key. So
      this controller looks for the same key on a different server than the others do.
    zh-CN: >-
      {{node}} 上 `[cache]` 的列表虽然完整，但与其他控制节点不同：{{oslo.cacheServers}}。可能是顺序不同，也可能是某台主机的写法不同。键放在哪里由列表中的位置决定，所以这个节点会到与其他节点不同的服务器上去找同一个键。
  look: grep -n -E '^\[|memcache_servers' /etc/nova/nova.conf

- code: memcached.cache-timeouts-misnamed
  when:
    oslo.cacheTimeoutsMisnamed: true
    oslo.cacheDeadRetry: { gte: 0 }
    oslo.cacheSocketTimeout: { gte: 0 }
  message:
    en: >-
      On {{node}}, the time-outs in `[cache]` have the option names that belong to `[keystone_authtoken]`, so they are
      ignored without a warning. In this section, the names are `memcache_socket_timeout` and `memcache_dead_retry`.
    zh-CN: >-
      {{node}} 上 `[cache]` 里的超时用的是 `[keystone_authtoken]` 的选项名，所以被忽略了，也没有任何警告。在这个小节里，它们叫 `memcache_socket_timeout` 和 `memcache_dead_retry`。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

- code: memcached.cache-timeouts-default
  when: { oslo.wellFormed: true, oslo.cacheTimeoutsMisnamed: false, oslo.cacheDeadRetry: 300 }
  message:
    en: >-
      On {{node}}, dead_retry in `[cache]` has its default of 300 s; this lab asks for a shorter time. After a server
      has failed to answer once, the client does not use it for 300 s, even if it is back much sooner.
    zh-CN: >-
      {{node}} 上 `[cache]` 的 dead_retry 是默认的 300 秒，本实验要求更短的时间。一台服务器只要一次没有应答，客户端在 300 秒内就不会再使用它，即使它早已恢复。
  look: grep -n -E '^\[|timeout|dead_retry' /etc/nova/nova.conf

- code: memcached.next-start
  when: { run(memcached.starts-at-boot).exitCode: 1 }
  rank: -1
  message:
    en: >-
      memcached on {{node}} runs with the options of its last start. It would not start with those that are in
      /etc/memcached.conf now.
    zh-CN: >-
      {{node}} 上的 memcached 还在使用上次启动时的选项。用 /etc/memcached.conf 里现在的选项，它将无法启动。
  look: grep -n '^-' /etc/memcached.conf

- code: memcached.small-unit
  when: { run(memcached.memory).exitCode: 1 }
  rank: -1
  message:
    en: >-
      systemd allows memcached on {{node}} less memory than the size of its cache. When the cache fills, the kernel
      kills the process, and all keys are lost.
    zh-CN: >-
      systemd 允许 {{node}} 上的 memcached 使用的内存小于缓存的大小。缓存填满时，内核会杀掉进程，所有的键都会丢失。
  look: systemctl cat memcached | grep -e '^# /' -e Memory
