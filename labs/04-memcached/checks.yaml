# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: running
  task: install
  title:
    en: memcached is installed and running
    zh-CN: memcached 已安装并正在运行
  why:
    en: >-
      Each controller holds a third of the cache. When its memcached stops, those keys are lost, and the clients use
      the other two servers. The services become slower but raise no alert, so you have to check for this yourself.
    zh-CN: 每个控制节点承担三分之一的缓存。它的 memcached 一停，这些键就丢了，客户端改用另外两台。服务只是变慢，不会告警，所以必须主动检查。
  tier: foundation
  expect: { memcached.active: true }
  within: 5s
  points: 2

- id: starts-at-boot
  task: install
  title:
    en: memcached starts at boot, with the same settings
    zh-CN: memcached 开机自启，而且设置不变
  why:
    en: >-
      After a power cut, controllers boot without an operator. A service that is running but not enabled does not
      start at the next boot.
    zh-CN: 断电恢复之后，控制节点会在无人值守的情况下启动。正在运行但没有设为开机自启的服务，下次开机就不会回来。
  tier: foundation
  finds:
    en: what the next start would make of the file
    zh-CN: 下次启动时读取文件的结果
  run: { file: scripts/next-start.sh }
  expect:
    memcached.enabled: true
    memcached.restartNeeded: false
    start(memcached).errors: []
    run.exitCode: 0
  points: 1
  earlier: [{ expect: { memcached.enabled: true } }]

- id: not-exposed
  task: address
  title:
    en: memcached is not open to every network, and UDP is off
    zh-CN: memcached 没有向所有网络开放，且 UDP 已关闭
  why:
    en: >-
      memcached has no password. On 0.0.0.0, it serves every network that the controller is connected to, now or
      later. Anybody who reaches the port can read tokens, store forged ones or empty the cache. With UDP, attackers
      can also use it to flood other machines. So this setup is wrong, although it works.
    zh-CN: >-
      memcached 没有密码。监听 0.0.0.0，就是向这个节点现在和将来接入的所有网络提供服务：能连上端口的人可以读走令牌、塞进伪造的令牌、清空缓存。开着 UDP，还会被利用来攻击别人。能用，不等于正确。
  tier: service
  needs: [running]
  expect: { memcached.bound: { not: everywhere }, memcached.udp: false }
  within: 5s
  points: 2

- id: management-address
  task: address
  title:
    en: memcached listens on the management address
    zh-CN: memcached 监听管理地址
  why:
    en: >-
      The API services of the other controllers connect over the management network. If memcached listens only on the
      loopback address, their connections are refused, and the three controllers have three separate caches.
    zh-CN: 其他控制节点上的 API 服务经由管理网络来连接。只监听回环地址，它们会被拒绝，三个控制节点就成了三份互不相干的缓存。
  tier: service
  needs: [not-exposed]
  expect: { memcached.bound: management }
  within: 5s
  points: 2

- id: port
  task: address
  title:
    en: memcached listens on port 11211
    zh-CN: memcached 监听 11211 端口
  why:
    en: The servers' port and the port in the clients' lists must be the same, and all services expect 11211.
    zh-CN: 服务器的端口必须与客户端列表里的端口一致，而所有服务约定的都是 11211。
  tier: service
  needs: [running]
  expect: { memcached.port: 11211 }
  within: 5s
  points: 1

- id: memory
  task: size
  title:
    en: The running memcached may use {{memcachedMemory}} MB
    zh-CN: 运行中的 memcached 可使用 {{memcachedMemory}} MB 内存
  why:
    en: >-
      When the limit is reached, memcached silently removes the least recently used items. A limit in the file has no
      effect until memcached restarts.
    zh-CN: 到达上限后，memcached 会不声不响地扔掉最久没有用到的内容。只写在文件里的上限还不算数：进程要到启动时才会读取它。
  tier: service
  needs: [running]
  finds:
    en: the memory limit of the unit
    zh-CN: 单元的内存上限
  run: { file: scripts/memory-limit.sh }
  expect:
    memcached.memory: '{{memcachedMemory}}'
    run.exitCode: 0
  within: 5s
  points: 2
  earlier: [{ expect: { memcached.memory: '{{memcachedMemory}}' } }]

- id: connections
  task: size
  title:
    en: The running memcached accepts {{memcachedConnections}} connections
    zh-CN: 运行中的 memcached 允许 {{memcachedConnections}} 个连接
  why:
    en: >-
      Every worker of every service on every controller keeps a pool of connections to each server. Above the limit,
      memcached rejects new connections, and the clients treat a healthy server as dead.
    zh-CN: 每个控制节点上每个服务的每个工作进程，都对每台服务器维护一个连接池。超过上限，memcached 会拒绝客户端，客户端便把健康的服务器当成宕机。
  tier: service
  needs: [running]
  expect: { memcached.maxConnections: '{{memcachedConnections}}' }
  within: 5s
  points: 1

- id: readable
  task: clients
  title:
    en: The service can read /etc/nova/nova.conf
    zh-CN: 服务能够读取 /etc/nova/nova.conf
  why:
    en: >-
      If one line is not an option, a section header or a comment, the service does not skip it: it fails to start.
      The same happens if an option has an invalid value.
    zh-CN: 只要有一行既不是选项、也不是小节或注释，服务就根本无法启动。它不会跳过这一行。选项的值不合法时也是如此。
  tier: foundation
  expect: { oslo.wellFormed: true, oslo.refused: [] }
  points: 1

- id: cache-enabled
  task: clients
  title:
    en: oslo.cache is switched on and uses memcached
    zh-CN: oslo.cache 已启用，并使用 memcached
  why:
    en: >-
      Without `enabled = true`, oslo.cache stores nothing, and its default back end discards everything. A back end in
      the memory of one process is not shared with the other workers. Use a client that keeps working when a server is
      down: `oslo_cache.memcache_pool` or `dogpile.cache.memcached`.
    zh-CN: >-
      没有 `enabled = true`，oslo.cache 什么都不存；它的默认后端会丢弃一切。存在进程自己内存里的后端，不会与其他工作进程共享。这里只能用一台服务器宕机时仍能工作的客户端：`oslo_cache.memcache_pool` 或 `dogpile.cache.memcached`。
  tier: service
  needs: [readable]
  expect:
    oslo.cacheEnabled: true
    oslo.cacheBackend: { oneOf: [oslo_cache.memcache_pool, dogpile.cache.memcached] }
  points: 1

- id: token-servers
  task: clients
  title:
    en: The token cache lists all three controllers
    zh-CN: 令牌缓存列出了全部三个控制节点
  why:
    en: >-
      keystonemiddleware stores validated tokens on the servers that `memcached_servers` in `[keystone_authtoken]`
      lists. If a host is missing or misspelt, this controller never uses that part of the cache. Without the option,
      each worker has a separate cache.
    zh-CN: >-
      keystonemiddleware 把验证过的令牌存到 `[keystone_authtoken]` 的 `memcached_servers` 所列的服务器上。少写或写错一台主机，这个节点就永远用不到那一部分缓存；没有这个选项，则每个工作进程各记各的。
  tier: service
  needs: [readable]
  expect:
    oslo.tokenControllers: [controller1, controller2, controller3]
    oslo.tokenStrangers: []
  points: 2

- id: cache-servers
  task: clients
  title:
    en: oslo.cache lists all three controllers
    zh-CN: oslo.cache 列出了全部三个控制节点
  why:
    en: >-
      oslo.cache reads `memcache_servers` (without the d) in `[cache]`. If that option is missing, it silently uses
      localhost. A shorter list does not only make the cache smaller. The client takes the hash modulo the length of
      the list, so it looks for two thirds of the keys on a different server.
    zh-CN: >-
      oslo.cache 读取 `[cache]` 里的 `memcache_servers`（没有 d），缺少时会悄悄退回 localhost。列表变短，不只是缓存变小：计算是按列表长度取余的，所以三分之二的键都会换位置。
  tier: service
  needs: [readable]
  expect:
    oslo.cacheControllers: [controller1, controller2, controller3]
    oslo.cacheStrangers: []
  points: 2

- id: same-order
  task: clients
  title:
    en: All controllers have the same lists in the same order
    zh-CN: 所有控制节点上的列表相同，顺序也相同
  why:
    en: >-
      A server's position in the list determines which keys it gets. A controller with a different order looks for the
      same key on a different server. It keeps reading old values that the other controllers have deleted or replaced.
    zh-CN: 在列表中的位置决定服务器得到哪些键。顺序不同的控制节点，会到别的服务器上去找同一个键：其他节点已经删除或更新的内容，它还在读旧值。
  on: cluster
  tier: cluster
  needs: [token-servers, cache-servers]
  expect: { oslo.tokenServers: { same: true }, oslo.cacheServers: { same: true } }
  points: 2

- id: fails-fast
  task: lose-one
  title:
    en: The clients time out after one second, and retry after {{deadRetry}} seconds
    zh-CN: 客户端一秒后超时，{{deadRetry}} 秒后重试
  why:
    en: >-
      When a controller hangs, every worker waits for the socket time-out, and then does not contact that server for
      dead_retry seconds. With the defaults, a token lookup can wait 3 seconds, and a server that is back stays unused
      for up to five minutes.
    zh-CN: 控制节点卡死时，每个工作进程都要等到套接字超时，然后在 dead_retry 秒内不再连接这台服务器。按默认值，查一个令牌可能要等 3 秒，服务器恢复后还有最多五分钟不被使用。
  tier: service
  needs: [readable]
  expect:
    oslo.tokenSocketTimeout: { lte: 1 }
    oslo.tokenDeadRetry: '{{deadRetry}}'
    oslo.cacheSocketTimeout: { lte: 1 }
    oslo.cacheDeadRetry: '{{deadRetry}}'
    oslo.zeroTimeouts: []
  points: 2

- id: reach-all
  task: lose-one
  title:
    en: Every controller reaches all three memcached servers
    zh-CN: 每个控制节点都能连上全部三台 memcached
  why:
    en: >-
      A server that listens is not always reachable for its clients. After an experiment, it is easy to leave one
      server stopped or frozen, and the cache then has only two servers.
    zh-CN: 服务器在监听，不等于客户端连得上。做完故障测试，很容易忘记有一台还停着或冻结着，缓存就只剩两台服务器了。
  tier: cluster
  needs: [management-address, port]
  expect: { memcached.answeredBy: [controller1, controller2, controller3] }
  within: 5s
  points: 1

- id: loses-a-third
  task: lose-one
  title:
    en: When one server stops, only a third of the keys is lost, and each server survives a reboot
    zh-CN: 停掉一台服务器只丢三分之一的键；节点重启之后每台服务器都能恢复
  why:
    en: >-
      The other checks only read the settings. This check tests whether the settings work. It stores keys with the
      client that a service uses, stops one server, and counts the keys that are still found. If much more than a third
      is lost, the three names do not resolve to three different servers. An error means that a real service would have
      failed. Then each controller reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      前面的检查看的都是设置，这一项则真的去试：用服务所用的客户端存入键，停掉一台服务器，再数还能找到多少。丢失明显多于三分之一，说明三个名称并没有指向三台服务器；如果报错，说明服务撑不过这一关。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  disturbs: [memcached]
  needs: [same-order, reach-all]
  experiment:
    - says:
        en: controller1 stores 3000 keys, and finds all of them again
        zh-CN: controller1 存入 3000 个键，全部都能找到
      on: [controller1]
      run: { file: scripts/store-keys.sh }
      undo: rm -f /run/quorate-keys.py
    - says:
        en: memcached on controller2 is stopped
        zh-CN: 停掉 controller2 上的 memcached
      on: [controller2]
      run: systemctl stop memcached
      undo: systemctl start memcached && nc -z -w 1 "$(hostname)" 11211
    - says:
        en: controller1 misses a third of the keys, and its client goes on without an error
        zh-CN: controller1 丢失了三分之一的键，客户端没有报错，继续工作
      on: [controller1]
      run: python3 /run/quorate-keys.py count 25 42
    - says:
        en: The two remaining servers take over, and all keys can be stored again
        zh-CN: 剩下的两台服务器接过工作，所有的键都能重新存入
      on: [controller1]
      run: python3 /run/quorate-keys.py fill 0 0
    - says:
        en: memcached on controller2 starts again
        zh-CN: controller2 上的 memcached 重新启动
      on: [controller2]
      run: systemctl start memcached
  promises: [cache-servers, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  points: 2
  earlier: [{ steps: 4 }]
