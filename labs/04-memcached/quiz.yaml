# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: replication
  kind: choice
  question:
    en: >-
      A user's token is cached in the memcached on controller2, and that memcached is stopped. What happens at the
      user's next API request?
    zh-CN: 某个用户的令牌缓存在 controller2 的 memcached 里，而这个 memcached 停了。用户的下一个 API 请求会怎样？
  choices:
    - text:
        en: It is as fast as before, because another server has a copy of the entry
        zh-CN: 和以前一样快，因为另一台服务器上有这个条目的副本
      explain:
        en: >-
          memcached servers never talk to each other, unlike Galera nodes or RabbitMQ's quorum queues. The client
          stores a key on exactly one server. When you queried all three for the same key, only one had it.
        zh-CN: memcached 服务器之间从不通信，这与 Galera 和 RabbitMQ 的仲裁队列不同。客户端只把一个键存到其中一台；你向三台查过同一个键，只有一台有。
    - text:
        en: It succeeds, but is slower this once, because the token is validated again
        zh-CN: 能成功，只是这一次稍慢，因为要重新验证令牌
      correct: true
      explain:
        en: >-
          The service asks Keystone again, and caches the answer on another server. This works because memcached holds
          only ephemeral data, which can be fetched again from its source.
        zh-CN: 服务会再问一次 Keystone，并把答案缓存到另一台服务器上。之所以能这样，是因为 memcached 里只有临时数据，可以从源头重新取得。
    - text:
        en: It waits until memcached has started again and has loaded the entry from disk
        zh-CN: 一直等到 memcached 重新启动，并从磁盘读回这个条目
      explain:
        en: >-
          The client does not wait for a stopped server, and memcached writes nothing to disk. After a restart, your
          key `greeting` was gone, too.
        zh-CN: 客户端不会等待已经停止的服务器，memcached 也不写磁盘。重启之后，你自己存的 `greeting` 也不见了。
    - text:
        en: It fails with 401, and the user has to log in again
        zh-CN: 以 401 失败，用户必须重新登录
      explain:
        en: >-
          Only the cached answer "this token is valid" is lost. The user still has the token, and Keystone can
          validate it again.
        zh-CN: 丢失的只是“这个令牌有效”这个记住的答案。令牌仍在用户手里，Keystone 可以重新验证它。
  points: 1

- id: lost
  kind: number
  question:
    en: >-
      {{cachedTokens}} tokens are cached, evenly spread over your three servers. One server stops. How many of the
      tokens have to be validated by Keystone again?
    zh-CN: 共缓存了 {{cachedTokens}} 个令牌，均匀分布在你的三台服务器上。其中一台停了，有多少个令牌需要由 Keystone 重新验证？
  answer: cachedTokens / 3
  explain:
    en: Each key is stored on exactly one of the three servers, so a third of the keys is lost.
    zh-CN: 每个键只在三台中的一台上，所以丢失三分之一。
  misconceptions:
    - answer: 0
      explain:
        en: >-
          That would require replicas, and there are none. The other two servers take over the work, but they have no
          copy of the data.
        zh-CN: 那需要有副本，可是没有副本。另外两台服务器接过的是工作，不是数据。
    - answer: cachedTokens
      explain:
        en: >-
          That would be true for one active server with two standby servers, as the HA guide seems to say. In fact,
          the keys are always spread over all three servers.
        zh-CN: 那是一主两备的情形，指南里的那句话容易让人这样理解。实际上键始终分布在三台服务器上。
    - answer: 2 * cachedTokens / 3
      explain:
        en: That is the number of tokens that are still cached.
        zh-CN: 这是仍然保留的部分。
  points: 1

- id: removed
  kind: number
  question:
    en: >-
      {{cachedTokens}} tokens are cached, and all three servers are running. Somebody removes controller3 from the
      list on all controllers. `oslo_cache.memcache_pool` uses python-memcached, which takes the hash modulo the
      length of the list. For about how many keys does the client now query a different server? (A key stays on its
      server if its hash gives the same remainder for 3 and for 2.)
    zh-CN: >-
      还是这 {{cachedTokens}} 个令牌，所有服务器都在运行。有人在所有地方把 controller3 从列表中删除。`oslo_cache.memcache_pool` 背后的 python-memcached 用哈希值对列表长度取余。现在大约有多少个键，客户端会到与原来不同的地方去找？（如果哈希值对 3 和对 2 取余的结果相同，键的位置就不变。）
  answer: 2 * cachedTokens / 3
  explain:
    en: >-
      Of six consecutive hashes, only two (0 and 1) give the same remainder for 3 and for 2. So two thirds of the keys
      move to a different server. Shortening the list loses twice as many keys as the failure of a server.
    zh-CN: 每六个连续的哈希值中，只有两个（0 和 1）对 3 和对 2 的余数相同。三分之二的键换了位置：把列表改短的代价，是一台服务器宕机的两倍。
  misconceptions:
    - answer: cachedTokens / 3
      explain:
        en: >-
          That would be true with consistent hashing, where only the keys of the removed server move. This client uses
          the remainder of a division, and changing the divisor moves most keys.
        zh-CN: 一致性哈希才是这样，只移动被删除那台服务器的键。这个客户端用的是取余，除数一变，大多数键都要移动。
    - answer: 0
      explain:
        en: >-
          All servers are running, but the client does not search them. It queries only the one server that it has
          calculated.
        zh-CN: 服务器虽然都活着，但客户端并不搜索：它只到计算出来的那一个地方去看。
    - answer: cachedTokens
      explain:
        en: 'Not all keys move: a third of them get the same remainder from both divisions.'
        zh-CN: 差不多，但有三分之一的键，两次取余恰好得到同样的结果。
  points: 1

- id: capacity
  kind: number
  question:
    en: Each of your three servers may use {{memcachedMemory}} MB. How many MB can the whole cache hold?
    zh-CN: 你的三台服务器每台可用 {{memcachedMemory}} MB。整个缓存一共能容纳多少 MB？
  answer: 3 * memcachedMemory
  explain:
    en: Nothing is stored twice, so you can add up the memory of the three servers.
    zh-CN: 没有任何内容存两份，所以各台服务器的内存可以相加。
  misconceptions:
    - answer: memcachedMemory
      explain:
        en: That is the capacity of a replicated store, where each node holds everything. Here each holds a third.
        zh-CN: 那是复制型存储的容量，每个节点都保存全部内容。这里每台只保存三分之一。
  points: 1

- id: pools
  kind: number
  question:
    en: >-
      A service runs {{apiWorkers}} workers on each of the three controllers. Each worker keeps a pool of up to 10
      connections to each memcached server. How many connections can this service hold to the memcached on controller1?
    zh-CN: 某个服务在三个控制节点上各运行 {{apiWorkers}} 个工作进程。每个工作进程对每台 memcached 最多保持 10 个连接。这个服务对 controller1 上的 memcached 最多会有多少个连接？
  answer: 3 * apiWorkers * 10
  explain:
    en: >-
      The workers of all three controllers connect to each server. With several services, you soon reach the default
      limit of 1024.
    zh-CN: 三个控制节点上的工作进程都会连到每一台服务器。再乘以服务的个数，1024 很快就会用完。
  misconceptions:
    - answer: apiWorkers * 10
      explain:
        en: >-
          You counted the workers of only one controller. Every worker on every controller stores a third of its keys
          on controller1.
        zh-CN: 这只算了一个控制节点的工作进程。每个节点上的每个工作进程，都有三分之一的键存在 controller1 上。
    - answer: 9 * apiWorkers * 10
      explain:
        en: That is the sum over all three servers.
        zh-CN: 这是三台服务器的总和。
    - answer: 3 * apiWorkers
      explain:
        en: A pool holds up to 10 connections, not one.
        zh-CN: 一个连接池最多有 10 个连接，而不是一个。
  points: 1

- id: order
  kind: choice
  question:
    en: >-
      Since controller3 was reinstalled, its services sometimes return an old value for a few minutes after a change.
      The other two controllers return the new value at once. Every controller reaches all three memcached servers,
      and no log shows an error. What is the most likely cause?
    zh-CN: controller3 重装之后，数据改动后的几分钟里，它上面的服务有时仍返回旧值，另外两个节点则立刻返回新值。每个节点都连得上全部三台 memcached，日志里也没有错误。最可能的原因是什么？
  choices:
    - text:
        en: The memcached on controller3 receives changes from the other two with a delay
        zh-CN: controller3 上的 memcached 从另外两台收到改动有延迟
      explain:
        en: >-
          memcached servers do not send anything to each other. Each client reads and writes a key on the one server
          that it calculates.
        zh-CN: memcached 服务器之间不传送任何东西。每个客户端只在自己算出的那一台服务器上读写某个键。
    - text:
        en: The memcached on controller3 has too little memory
        zh-CN: controller3 上的 memcached 内存太小
      explain:
        en: >-
          Then keys would be evicted, and the services would fetch the current values again. That is slow, but not
          wrong, and it would affect all three controllers.
        zh-CN: 那样键会被淘汰，服务会重新取得当前的值。这只会变慢，不会出错，而且三个节点都会受影响。
    - text:
        en: controller3 lists the three servers in a different order
        zh-CN: controller3 上三台服务器的顺序不同
      correct: true
      explain:
        en: >-
          controller3 keeps its own copy of a key on a different server, and the others never delete that copy. No
          error shows this, so generate all lists from one template. (The client pymemcache chooses servers by another
          method, rendezvous hashing, in which the order does not matter.)
        zh-CN: controller3 把同一个键另存在别的服务器上，其他节点不会删除这一份。这个故障不会报错，所以各节点的列表应当由同一个模板生成。（如果使用 rendezvous 哈希，例如 pymemcache，顺序就无关紧要。）
    - text:
        en: controller3 lists the servers by address instead of by name, in the same order
        zh-CN: controller3 的列表写的是地址而不是名称，顺序相同
      explain:
        en: >-
          python-memcached chooses a server by its position in the list. With the same order, each key goes to the
          same server.
        zh-CN: python-memcached 按列表中的位置选择服务器。顺序相同，每个键就会到同一台服务器。
  points: 1

- id: exposed
  kind: choice
  question:
    en: >-
      memcached runs with `-l 0.0.0.0`. Somebody adds a network card that connects the controller to a network of
      users' instances. Soon afterwards, a user empties the cache with `nc` from an instance. The instances cannot
      reach the management addresses. Which change stops this user, while the three controllers still share one cache?
    zh-CN: memcached 以 `-l 0.0.0.0` 运行。有人给控制节点加了一块网卡，接到用户实例所在的网络。不久，一个用户在实例里用 `nc` 清空了缓存。实例访问不到管理地址。哪项改动既能挡住这个用户，又能让三个控制节点继续共用一份缓存？
  choices:
    - text:
        en: >-
          Encrypt the cached tokens with a `memcache_secret_key`
        zh-CN: 用 `memcache_secret_key` 加密缓存的令牌
      explain:
        en: >-
          Only the clients use this key. memcached still asks for no password, and accepts `flush_all` from anybody.
        zh-CN: 这个密钥只有客户端使用。memcached 仍然不要求密码，谁发来的 `flush_all` 都会执行。
    - text:
        en: >-
          Restart memcached with `-U 0`
        zh-CN: 加上 `-U 0`，重启 memcached
      explain:
        en: >-
          Without UDP, the server cannot be used to flood others. But over TCP, anybody can still read and write.
        zh-CN: 关掉 UDP，服务器不会被用来攻击别人；但通过 TCP，任何人仍然可以读写。
    - text:
        en: Restart memcached with its management address after `-l`
        zh-CN: 把 `-l` 改为该节点的管理地址，重启 memcached
      correct: true
      explain:
        en: >-
          `0.0.0.0` includes addresses that are added later. After the change, memcached no longer listens on the
          address of the new card, but the other controllers can still connect. Use a firewall as additional
          protection.
        zh-CN: 地址 `0.0.0.0` 也包括后来新增的地址。改动之后，memcached 不再监听新网卡的地址，其他控制节点却仍能连接。防火墙可以作为额外的保护。
    - text:
        en: >-
          Restart memcached with `-l 127.0.0.1`
        zh-CN: 改用 `-l 127.0.0.1`，重启 memcached
      explain:
        en: >-
          This change stops the user, but the other two controllers can no longer connect either.
        zh-CN: 这样能挡住这个用户，但另外两个控制节点也连不上了。
  points: 1

- id: measured
  kind: number
  question:
    en: >-
      You fill the cache. Then you restart memcached on controller1, and a minute later on controller2. Nothing is
      stored in the meantime, and all three servers are running again. What percentage of the keys does `ring.py`
      still find?
    zh-CN: 你填满缓存后，先重启 controller1 上的 memcached，一分钟后再重启 controller2 上的。其间没有存入任何内容，现在三台服务器都在运行。`ring.py` 还能找到百分之几的键？
  answer: 33
  tolerance: 3
  explain:
    en: >-
      About a third: only controller3 still has its keys. The hash does not spread the keys perfectly evenly, so the
      share can be a little higher or lower.
    zh-CN: 约三分之一：只有 controller3 还保留着它的键。哈希不会分得绝对均匀，所以份额会略多或略少。
  misconceptions:
    - answer: 0
      explain:
        en: The servers are independent. The memcached on controller3 was not restarted, and still has its keys.
        zh-CN: 各台服务器互相独立。controller3 上的 memcached 没有重启，它的键还在。
    - answer: 67
      explain:
        en: >-
          That is the share that was lost, or the share that was left after the first restart. A restarted server does
          not get its keys back.
        zh-CN: 这是丢失的比例，也是第一次重启之后剩下的比例。重启过的服务器不会找回它的键。
    - answer: 100
      explain:
        en: >-
          Restarting one server at a time preserves the data only if it is replicated. memcached has no replicas and
          stores nothing on disk.
        zh-CN: 只有数据有副本，逐台重启才能保住数据。memcached 没有副本，也不写磁盘。
  points: 1

- id: predict-order
  task: clients
  kind: choice
  question:
    en: >-
      The cache holds 3000 keys. controller3 swaps the first two of the three servers in its list. How many keys does it
      find?
    zh-CN: 缓存里有 3000 个键。controller3 把列表里三台服务器中的前两台对调。它能找到多少个键？
  choices:
    - text:
        en: All 3000
        zh-CN: 全部 3000 个
      explain:
        en: A client asks only one server for a key. After a miss, it does not try the others.
        zh-CN: 客户端只向一台服务器查询一个键，没有找到也不会再问其他服务器。
    - text:
        en: About 2000
        zh-CN: 大约 2000 个
      explain:
        en: A swap changes two positions, so two thirds of the keys are affected.
        zh-CN: 对调改变了两个位置，所以受影响的是三分之二的键。
    - text:
        en: About 1000
        zh-CN: 大约 1000 个
      correct: true
      explain:
        en: The hash chooses a position, and only the third position still has the same server.
        zh-CN: 哈希选出的是位置，而只有第三个位置上还是原来的服务器。
    - text:
        en: None
        zh-CN: 一个也没有
      explain:
        en: The hash of each key stays the same, and one server has kept its position.
        zh-CN: 每个键的哈希没有变，而且有一台服务器的位置没有变。
  points: 0

- id: predict-stop
  task: lose-one
  kind: choice
  question:
    en: >-
      The cache holds 3000 keys, and one of the three servers stops. You count the keys, store all of them again, and
      count once more. What do you get?
    zh-CN: 缓存里有 3000 个键，三台服务器停了一台。你数一次，把所有的键重新存入，再数一次。结果是什么？
  choices:
    - text:
        en: 3000 both times
        zh-CN: 两次都是 3000
      explain:
        en: That would need copies, and each key is on one server only.
        zh-CN: 那需要有副本，而每个键只在一台服务器上。
    - text:
        en: About 2000, and then 3000
        zh-CN: 先是大约 2000，然后是 3000
      correct: true
      explain:
        en: The client stores the keys of a dead server on the other servers.
        zh-CN: 客户端把属于宕机服务器的键改存到其他服务器上。
    - text:
        en: About 2000 both times
        zh-CN: 两次都是大约 2000
      explain:
        en: When the client finds a server dead, it chooses another one for that key.
        zh-CN: 客户端发现服务器宕机后，会为这个键另选一台。
    - text:
        en: An error both times
        zh-CN: 两次都报错
      explain:
        en: The client treats a server that it cannot reach as a miss, and raises no error.
        zh-CN: 连不上服务器时，客户端只当作没有找到，不会报错。
  points: 0

- id: predict-freeze
  task: lose-one
  kind: choice
  question:
    en: >-
      A program counts 3000 keys every second. One server hangs for five seconds, and then continues with all its data.
      What does the program find in the next minute?
    zh-CN: 一个程序每秒统计一次 3000 个键。一台服务器卡死五秒，然后带着全部数据恢复。接下来的一分钟里，程序能找到什么？
  choices:
    - text:
        en: All keys, as soon as the server continues
        zh-CN: 服务器一恢复，就找到全部的键
      explain:
        en: The server has the keys, but the client has stopped asking it.
        zh-CN: 服务器上有这些键，但客户端已经不再问它。
    - text:
        en: Nothing, because it still waits for its answer
        zh-CN: 什么也找不到，因为它还在等应答
      explain:
        en: The client gives up on that server after the socket time-out.
        zh-CN: 套接字超时之后，客户端就不再等这台服务器。
    - text:
        en: Only two thirds of the keys
        zh-CN: 只有三分之二的键
      correct: true
      explain:
        en: The client has marked the server as dead, and tries it again only after five minutes.
        zh-CN: 客户端已把这台服务器标记为宕机，五分钟后才会再试。
  points: 0
