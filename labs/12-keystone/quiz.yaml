# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: schema-once
  task: one
  kind: choice
  question:
    en: >-
      Later, in a cloud with three controllers, the disk of controller2 fails. You reinstall controller2 with the same
      version of Keystone, and its MariaDB joins Galera again. Where do you have to run `keystone-manage db_sync`?
    zh-CN: 以后云有了三个控制节点，controller2 的磁盘坏了。你用同一版本的 Keystone 重装了它，它的 MariaDB 也重新加入了 Galera。需要在哪里运行 `keystone-manage db_sync`？
  choices:
    - text:
        en: On controller2
        zh-CN: 在 controller2 上
      explain:
        en: controller2 has no tables of its own. It received a copy of all tables when it joined Galera.
        zh-CN: controller2 没有自己单独的表。加入 Galera 时，它已经收到了所有表的副本。
    - text:
        en: Nowhere
        zh-CN: 哪里都不用
      correct: true
      explain:
        en: >-
          The tables are in Galera, which has replicated them. You run `db_sync` again only for an upgrade, and on one
          node. Two runs at the same time can fail with "Table already exists".
        zh-CN: 表在 Galera 里，已经复制好了。只有升级时才需要再运行 `db_sync`，而且只在一个节点上运行。同时运行两次可能报错 `Table already exists`。
    - text:
        en: On the controller that holds the VIP
        zh-CN: 在持有虚拟 IP 的节点上
      explain:
        en: '`db_sync` only creates and upgrades tables. Keystone keeps no list of its nodes.'
        zh-CN: '`db_sync` 只负责建表和升级表结构。Keystone 不保存节点列表。'
  points: 1

- id: connections
  task: three
  kind: number
  question:
    en: >-
      Three controllers run {{apiWorkers}} Keystone processes each, and each process keeps 5 connections to the
      database. How many connections does the one writer hold for Keystone?
    zh-CN: 三个控制节点各运行 {{apiWorkers}} 个 Keystone 进程，每个进程保持 5 个数据库连接。唯一的写节点要为 Keystone 保持多少个连接？
  answer: 3 * apiWorkers * 5
  explain:
    en: Each process has its own connection pool, and HAProxy sends all these connections to the writer.
    zh-CN: 连接池属于进程，而所有连接都通向写节点。
  misconceptions:
    - answer: apiWorkers * 5
      explain:
        en: >-
          That would be right if each controller used its own MariaDB. But HAProxy sends all connections to one node.
        zh-CN: 每个控制节点各用自己的 MariaDB 才是这样。HAProxy 把它们都送往同一个。
  points: 1

- id: hidden
  task: keys
  kind: choice
  question:
    en: >-
      Since controller3 was reinstalled, some requests with valid tokens fail with 401, most often just after a
      memcached has restarted. When the user tries again, the request usually works. What is the most likely cause?
    zh-CN: controller3 重装之后，一些带着有效令牌的请求会以 401 失败，多数发生在某台 memcached 刚重启之后。用户再试一次，通常就成功了。最可能的原因是什么？
  choices:
    - text:
        en: controller3 has different Fernet keys
        zh-CN: controller3 的 Fernet 密钥不同
      correct: true
      explain:
        en: >-
          controller3 accepts a token that another controller has issued only while that token is in the shared cache,
          because a cached token is not decrypted again. The second attempt reaches another Keystone, which caches the
          token again.
        zh-CN: 另外两个节点签发的令牌，只有还在共用的缓存里时 controller3 才会接受，因为缓存里的令牌不会再解密。重试的请求到了另一个 Keystone，它又把令牌放回了缓存。
    - text:
        en: Galera replicates new tokens to controller3 with a delay
        zh-CN: Galera 把新令牌复制到 controller3 有延迟
      explain:
        en: Fernet tokens are not stored in the database; only revocations are.
        zh-CN: Fernet 令牌不在任何表里，表里只有吊销记录。
    - text:
        en: controller3 cannot reach the Keystone that issued the token
        zh-CN: controller3 连不上签发令牌的那个 Keystone
      explain:
        en: Keystones never contact each other. Each validates a token with its own keys.
        zh-CN: 各个 Keystone 从不互相联系，都用自己的密钥验证令牌。
  points: 1

- id: catalogue
  task: vip
  kind: choice
  question:
    en: >-
      While controller1 is down, `openstack token issue` works, but `openstack user list` cannot connect. What is the
      cause?
    zh-CN: controller1 宕机期间，`openstack token issue` 正常，`openstack user list` 却连不上。问题在哪里？
  choices:
    - text:
        en: The keys differ
        zh-CN: 密钥不一致
      explain:
        en: With different keys, the connection would work, and the answer would be 401.
        zh-CN: 那样会得到 401，而连接本身是通的。
    - text:
        en: An endpoint in the catalogue names controller1
        zh-CN: 服务目录里有端点指向 controller1
      correct: true
      explain:
        en: The login uses `OS_AUTH_URL`, and later requests use the catalogue.
        zh-CN: 登录用 `OS_AUTH_URL`，之后的请求用服务目录。
    - text:
        en: The VIP has not moved
        zh-CN: 虚拟 IP 没有漂移
      explain:
        en: Then the login would fail, too.
        zh-CN: 那样登录也会失败。
  points: 1

- id: all-down
  task: health
  kind: choice
  question:
    en: >-
      A colleague extends the health check of every Keystone, so that it also fails when the memcached on controller2
      does not answer. Keystone itself can work without that server. Then that memcached stops. What does HAProxy do?
    zh-CN: 同事扩展了每个 Keystone 的健康检查：只要 controller2 上的 memcached 没有应答，检查也算失败。Keystone 本身没有这台服务器也能工作。现在这个 memcached 停了，HAProxy 会怎样？
  choices:
    - text:
        en: It marks two Keystones DOWN, and keeps the last one in use
        zh-CN: 把两个 Keystone 标为 DOWN，保留最后一个
      explain:
        en: HAProxy has no such rule. When no server is UP, it answers 503.
        zh-CN: HAProxy 没有这样的规则。没有可用的服务器时，它返回 503。
    - text:
        en: It marks only the Keystone on controller2 DOWN
        zh-CN: 只把 controller2 上的 Keystone 标为 DOWN
      explain:
        en: The checks of all three Keystones test the same memcached, so all three fail.
        zh-CN: 三个 Keystone 的检查测的是同一个 memcached，所以三个都会失败。
    - text:
        en: It marks all three Keystones DOWN
        zh-CN: 把三个 Keystone 全部标为 DOWN
      correct: true
      explain:
        en: >-
          The check has turned a harmless failure into an outage. A deep health check should test only what the
          service cannot work without. After the repair, `rise` and `downinter` determine how soon the Keystones are
          used again.
        zh-CN: 这项检查把一个无害的故障变成了停机。深度健康检查只应测试服务离不开的东西。修复之后，`rise` 和 `downinter` 决定多快重新启用这些 Keystone。
  points: 1

- id: active-keys
  task: rotate
  kind: number
  question:
    en: >-
      Tokens are valid for {{tokenHours}} hours, and the keys are rotated every {{rotationHours}} hours. Keystone does
      not have to read expired tokens. What is the smallest value that `max_active_keys` can have?
    zh-CN: 令牌有效期为 {{tokenHours}} 小时，密钥每 {{rotationHours}} 小时轮换一次。不要求能读取过期令牌。`max_active_keys` 至少要多大？
  answer: tokenHours / rotationHours + 2
  explain:
    en: >-
      You need one secondary key for each rotation during a token's lifetime, plus the primary key and the staged key.
    zh-CN: 令牌有效期内每轮换一次就要一个次要密钥，再加上主密钥和预备密钥。
  misconceptions:
    - answer: tokenHours / rotationHours
      explain:
        en: You counted only the secondary keys.
        zh-CN: 这只算了次要密钥。
    - answer: tokenHours / rotationHours + 1
      explain:
        en: The staged key counts, too.
        zh-CN: 预备密钥也要算上。
  points: 1

- id: keystone-away
  task: placement
  kind: choice
  question:
    en: All three Keystones are down for a minute. Which requests does Placement still answer?
    zh-CN: 三个 Keystone 全部停机一分钟。Placement 还能应答哪些请求？
  choices:
    - text:
        en: All requests with a valid token
        zh-CN: 所有带有效令牌的请求
      explain:
        en: Placement has no Fernet keys, and cannot read a token.
        zh-CN: Placement 没有 Fernet 密钥，读不了令牌。
    - text:
        en: Requests with a token that it has validated in the last few minutes
        zh-CN: 带着它最近几分钟验证过的令牌的请求
      correct: true
      explain:
        en: >-
          Placement keeps the result of a validation in memcached for `token_cache_time`, which is 300 seconds.
          Requests with other tokens get 503.
        zh-CN: 验证结果在 memcached 里保留 `token_cache_time`，即 300 秒。其他令牌会得到 503。
    - text:
        en: None
        zh-CN: 一个也不能
      explain:
        en: That would be true without a cache.
        zh-CN: 没有缓存时才是这样。
  points: 1

- id: active-active
  task: volume
  kind: choice
  question:
    en: >-
      A site runs cinder-volume on all three controllers at once, with Ceph's driver and the option `cluster`.
      Sometimes one controller deletes a volume while another is still cloning it. What is missing?
    zh-CN: 某个站点在三个控制节点上同时运行 cinder-volume，使用 Ceph 驱动，并设置了 `cluster` 选项。有时一个节点还在克隆某个卷，另一个节点就把它删除了。缺了什么？
  choices:
    - text:
        en: The same `backend_host` on all three
        zh-CN: 三个节点使用相同的 `backend_host`
      explain:
        en: >-
          The locks would still be local files. Also, a service that starts would treat the running operations of the
          others as its own unfinished work, and clean them up.
        zh-CN: 锁仍然是本地的，而且新启动的一份会把别人正在做的工作当成自己的残留清理掉。
    - text:
        en: A section in HAProxy
        zh-CN: 在 HAProxy 里加一段
      explain:
        en: cinder-volume does not listen on a port. It takes its requests from RabbitMQ.
        zh-CN: cinder-volume 没有端口，它从 RabbitMQ 领取工作。
    - text:
        en: A lock manager such as etcd
        zh-CN: etcd 之类的锁管理器
      correct: true
      explain:
        en: >-
          `cluster` gives the services a common queue, but their locks are still local files. With
          `[coordination] backend_url`, a lock applies to all controllers.
        zh-CN: '`cluster` 让这些服务共用一个队列，但它们的锁仍是本地文件。设置 `[coordination] backend_url` 之后，锁才能跨控制节点生效。'
  points: 1

- id: predict-other-keys
  task: keys
  kind: choice
  question:
    en: >-
      Each Keystone has its own keys, and all three share one cache. controller3 is asked about a new token from
      controller1, and again after the cache was emptied. Does it accept the token?
    zh-CN: 每个 Keystone 都有自己的密钥，三个共用一个缓存。把 controller1 新签发的令牌交给 controller3 验证；清空缓存之后再验证一次。它会接受这个令牌吗？
  choices:
    - text:
        en: Both times
        zh-CN: 两次都接受
      explain:
        en: Without the entry in the cache, controller3 has to decrypt the token, and lacks the key.
        zh-CN: 缓存里没有这一条时，controller3 就得解密令牌，而它没有对应的密钥。
    - text:
        en: Only the first time
        zh-CN: 只有第一次接受
      correct: true
      explain:
        en: It finds the token in the cache at first, and so needs no key.
        zh-CN: 第一次它在缓存里找到了令牌，所以用不着密钥。
    - text:
        en: Never
        zh-CN: 两次都不接受
      explain:
        en: controller1 has put the token into the shared cache, so controller3 needs no key at first.
        zh-CN: controller1 已经把令牌放进了共用的缓存，所以 controller3 起初用不着密钥。
  points: 0

- id: predict-no-database
  task: health
  kind: choice
  question:
    en: A Keystone cannot reach its database. What does its `/healthcheck` answer?
    zh-CN: 一个 Keystone 连不上数据库。它的 `/healthcheck` 会怎样回答？
  choices:
    - text:
        en: 200, as before
        zh-CN: 和原来一样，200
      correct: true
      explain:
        en: It tests only that the process answers.
        zh-CN: 它只检查进程是否有应答。
    - text:
        en: An error, such as 503
        zh-CN: 错误，例如 503
      explain:
        en: Your health check of Galera queries the database, but `/healthcheck` does not.
        zh-CN: 你为 Galera 写的健康检查会查询数据库，`/healthcheck` 却不会。
    - text:
        en: Nothing, because it waits for the database
        zh-CN: 没有应答，因为它在等数据库
      explain:
        en: That happens to a login. `/healthcheck` never asks the database.
        zh-CN: 登录请求才会这样。`/healthcheck` 从不查询数据库。
  points: 0
