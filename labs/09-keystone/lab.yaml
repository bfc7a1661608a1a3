# yaml-language-server: $schema=../../docs/schemas/lab.json
id: keystone
title:
  en: 'Keystone: the API that everything asks'
  zh-CN: Keystone：所有服务都要问的 API
summary:
  en: >-
    Run real OpenStack services on the cluster that you have built: Keystone and Placement on all three controllers, and
    cinder-volume on one at a time. Then switch off a controller during a login.
  zh-CN: 在你搭好的基础上运行真正的 OpenStack：Keystone 和 Placement 跑在三个控制节点上，cinder-volume 同一时刻只跑在一个上。然后在登录途中关掉一个控制节点。
minutes: 110
needs: [memcached, rabbitmq, haproxy]
packages: [keystone, placement-api, cinder-volume]
room: { memory: 700, disk: 900 }
tools: [crmsh]
points: 47

tasks:
  - id: one
    title:
      en: Begin with one Keystone
      zh-CN: 先从一个 Keystone 开始
    hints:
      - en: >-
          Keystone needs three things before it can start: tables, keys and a first account. It must also reach its
          database when any one controller is down. Through which address did you make Galera available in the HAProxy
          lab?
        zh-CN: Keystone 启动前需要三样东西：表、密钥和第一个账号。任何一个控制节点宕机时，它还必须连得上数据库。在 HAProxy 实验里，你是通过哪个地址提供 Galera 的？
      - en: >-
          `keystone-manage` can fail without printing an error. Check its exit status with `echo $?`, and read the last
          lines of the files in `/var/log/keystone`.
        zh-CN: '`keystone-manage` 失败时可能不输出任何错误。用 `echo $?` 查看退出码，再看 `/var/log/keystone` 下各文件的末尾。'
      - en: >-
          Work on controller1 only. Install the package, create the database and its user, and set `connection`. Run
          `db_sync`, `fernet_setup`, `credential_setup` and `bootstrap`. Then start the service, and create the project
          {{projectName}}.
        zh-CN: 只在 controller1 上：安装，创建数据库及其用户，设置 `connection`，运行 `db_sync`、`fernet_setup`、`credential_setup` 和 `bootstrap`，启动服务，再创建项目 {{projectName}}。

  - id: three
    title:
      en: Grow to three controllers
      zh-CN: 扩展到三个控制节点
    hints:
      - en: >-
          A stateless API stores its state in other services. Where must users, cached tokens and notifications be
          stored, so that any of the three Keystones can handle the next request?
        zh-CN: 无状态的 API 把状态放在别处。用户、缓存的令牌和通知各该放到哪里，三个节点才能任意接手下一个请求？
      - en: >-
          `grep -r . /etc/keystone/keystone.conf.d` shows your options. Compare the cache servers with those in
          `/etc/nova/nova.conf`. `ss -ltn sport = 5000` shows where Keystone listens. Keystone reads its configuration
          only when it starts.
        zh-CN: '`grep -r . /etc/keystone/keystone.conf.d` 显示你的选项，请把其中的缓存服务器与 `/etc/nova/nova.conf` 里的对照。`ss -ltn sport = 5000` 显示 Keystone 的监听地址。Keystone 只在启动时读取配置。'
      - en: >-
          Install Keystone on the other two controllers, and copy your files there. Do not run `db_sync` again. All
          three need the database at the VIP, the same list of three memcached servers, and all three brokers.
        zh-CN: 在另外两个节点上安装并复制你的文件，不要运行 `db_sync`。三个节点都要用虚拟 IP 上的数据库、同一份含三个缓存的列表，以及全部三个 broker。

  - id: keys
    title:
      en: Give all three the same keys
      zh-CN: 让三个节点使用相同的密钥
    hints:
      - en: >-
          Tokens are not stored in the database. So what does controller3 need to validate a token that controller1 has
          issued?
        zh-CN: 令牌不保存在数据库里。那么 controller3 要验证 controller1 签发的令牌，需要什么？
      - en: >-
          In `rsync --help`, look for the archive mode, for comparing by checksum, and for deleting extra files.
          Afterwards, compare `sha256sum /etc/keystone/*-keys/*` and `ls -la /etc/keystone/*-keys` on the three
          controllers. Do not test with a token, because the cache can hide wrong keys.
        zh-CN: 在 `rsync --help` 里找归档模式、按校验和比较、删除多余文件这三个选项。之后比较三个节点上的 `sha256sum /etc/keystone/*-keys/*` 和 `ls -la /etc/keystone/*-keys`。不要用令牌来测试，因为缓存会掩盖密钥的错误。
      - en: Copy both folders from controller1 with `rsync -a --checksum --delete`, which keeps owner and mode.
        zh-CN: 用 `rsync -a --checksum --delete` 从 controller1 复制这两个目录，属主和权限都会保留。

  - id: vip
    title:
      en: Put Keystone behind the VIP
      zh-CN: 把 Keystone 放到虚拟 IP 后面
    hints:
      - en: A client uses `OS_AUTH_URL` only to log in. Where does it find the address for everything else?
        zh-CN: 客户端只在登录时使用 `OS_AUTH_URL`。其他请求的地址它从哪里得到？
      - en: >-
          `openstack catalog list` shows the URLs that clients receive.
          `echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,37,38` shows HAProxy's servers.
        zh-CN: '`openstack catalog list` 显示客户端得到的地址。`echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,37,38` 显示各台服务器。'
      - en: >-
          Add a section for port 5000 with three active servers to every HAProxy. Then change all endpoints to
          `http://{{vip}}:5000/v3`.
        zh-CN: 在每个 HAProxy 里为 5000 端口加一段，配三台活动的服务器。然后把所有端点改成 `http://{{vip}}:5000/v3`。

  - id: health
    title:
      en: Notice a Keystone without its database
      zh-CN: 发现失去数据库的 Keystone
    hints:
      - en: >-
          Keystone answers `/healthcheck` without querying the database. Which request makes it query the database, but
          needs no password?
        zh-CN: '`/healthcheck` 不查数据库就应答。哪种请求必须查数据库，又不需要密码？'
      - en: >-
          Cut one Keystone off from the database, as the lesson does. Then compare the HTTP status of `/healthcheck`
          with that of a login.
        zh-CN: 照讲义切断一个 Keystone 与数据库的联系，比较 `/healthcheck` 和登录请求的状态码。
      - en: >-
          Let HAProxy log in to a domain that does not exist: `http-check send meth POST …`, and `http-check expect
          status 401`.
        zh-CN: 让 HAProxy 登录一个不存在的域：`http-check send meth POST …`，再加 `http-check expect status 401`。

  - id: rotate
    title:
      en: Rotate the keys
      zh-CN: 轮换密钥
    hints:
      - en: A rotation generates a new random key. What happens if several controllers do that at the same time?
        zh-CN: 每次轮换都会生成新的随机密钥。如果几个控制节点同时轮换，会怎样？
      - en: >-
          `keystone-manage --help | grep fernet` lists the commands for token keys. `systemctl list-timers` shows your
          timer. Start its service by hand, read its journal, and compare the keys.
        zh-CN: '`keystone-manage --help | grep fernet` 列出与令牌密钥有关的命令。`systemctl list-timers` 显示你的定时器。手动启动它的服务，查看日志，再比较密钥。'
      - en: >-
          On one controller, let a systemd timer run `keystone-manage fernet_rotate`, and then copy the keys to the
          other two with `rsync` and its option `--delete`.
        zh-CN: 在一个控制节点上，用 systemd 定时器运行 `keystone-manage fernet_rotate`，再用带 `--delete` 的 `rsync` 同步到另外两个。

  - id: placement
    title:
      en: Add Placement, which asks Keystone
      zh-CN: 部署依赖 Keystone 的 Placement
    hints:
      - en: >-
          Placement has no Fernet keys, so it asks Keystone to validate each token. For that, it needs an account, and
          an address of Keystone that still works when a controller fails.
        zh-CN: Placement 没有密钥，所以每个令牌都要去问 Keystone。为此它需要一个账号，以及一个不随控制节点失效的地址。
      - en: >-
          `curl -i -H 'X-Auth-Token: x' http://controller1:8778/resource_providers` must return 401. If it returns 503,
          read `/var/log/placement/placement-api.log`.
        zh-CN: '`curl -i -H ''X-Auth-Token: x'' http://controller1:8778/resource_providers` 应当返回 401。如果是 503，请看 `/var/log/placement/placement-api.log`。'
      - en: >-
          Create the database, the tables, the user, the role and the endpoint only once. On all three controllers,
          install the package, configure `[placement_database]` and `[keystone_authtoken]`, and add a section to
          HAProxy.
        zh-CN: 只做一次：数据库、表、用户、角色和端点。三个节点都做：软件包、`[placement_database]`、`[keystone_authtoken]` 和 HAProxy 里的一段。

  - id: volume
    title:
      en: Run cinder-volume once, under one name
      zh-CN: 让 cinder-volume 只运行一份、只用一个名称
    hints:
      - en: >-
          Cinder records for each volume the name of the service that created it. Requests for the volume go to the
          queue with that name, even after a failover.
        zh-CN: 每个卷都记着创建它的服务的名称。请求总是发往该名称的队列，故障切换之后也一样。
      - en: >-
          `systemctl is-enabled cinder-volume` shows whether the unit starts at boot, and `crm configure show` (or
          `pcs config`) shows the agents of your other resources. `cinder-manage service list` shows the service names,
          and `crm_mon -1` shows where cinder-volume runs. If it does not run, read `/var/log/cinder/cinder-volume.log`.
        zh-CN: '`systemctl is-enabled cinder-volume` 显示该单元是否开机自启，`crm configure show`（或 `pcs config`）显示其他资源用的资源代理。`cinder-manage service list` 显示服务名称，`crm_mon -1` 显示 cinder-volume 在哪里运行。如果它没有运行，请看 `/var/log/cinder/cinder-volume.log`。'
      - en: >-
          Set `backend_host = {{volumeHost}}` in the section `[fake]` on all three, disable the unit, create the tables
          once, and add the resource `systemd:cinder-volume`.
        zh-CN: 在三个节点的 `[fake]` 节里设置 `backend_host = {{volumeHost}}`，禁用该单元，建一次表，再添加资源 `systemd:cinder-volume`。

  - id: lose-one
    title:
      en: Lose a controller during a login
      zh-CN: 登录期间失去一个控制节点
    hints:
      - en: >-
          To calculate how long keep-alive needs to detect a dead connection, multiply the time between tests by the
          number of tests, and add the idle time. Before a login works again, several systems also have to detect the
          failure, one after another. Which systems are these?
        zh-CN: keep-alive 发现连接失效所需的时间，等于空闲时间加上探测间隔乘以探测次数。登录恢复之前，还有好几个系统要先后发现故障。是哪几个？
      - en: >-
          Files in `/etc/sysctl.d` are applied at each boot, and `sysctl --load FILE` applies one now. During the
          failover, watch the log in the cluster pane. Afterwards, run `journalctl -u corosync -u pacemaker -u haproxy`
          on the controller that now holds the VIP.
        zh-CN: '`/etc/sysctl.d` 里的文件每次开机都会生效，`sysctl --load 文件` 可以让它立即生效。故障切换期间观察集群窗格里的日志，之后在现在持有虚拟 IP 的节点上看 `journalctl -u corosync -u pacemaker -u haproxy`。'
      - en: >-
          Set the three keep-alive values on all controllers, and restart Keystone and Placement. If the VIP does not
          move, look at fencing and constraints with `crm_mon -1` and `crm configure show` (or `pcs config`).
        zh-CN: 在所有控制节点上设置三个 keep-alive 参数，并重启 Keystone 和 Placement。如果虚拟 IP 不漂移，用 `crm_mon -1` 和 `crm configure show`（或 `pcs config`）检查隔离和约束。

checks:
  - id: schema
    task: one
    title:
      en: Keystone's tables are complete, in Galera
      zh-CN: Keystone 的表已在 Galera 中建好
    why:
      en: If the data is in Galera from the first day, you can grow from one controller to three without migrating it.
      zh-CN: 数据从第一天起就放在 Galera 里，从一个控制节点扩到三个时就不必迁移任何东西。
    tier: foundation
    on: [controller1]
    expect: { keystone.schema: complete }
    points: 1

  - id: first
    task: one
    title:
      en: Keystone on controller1 answers, and can query its database
      zh-CN: controller1 上的 Keystone 有应答，并且能查询数据库
    why:
      en: >-
        An active unit shows only that uWSGI runs. So this check tries to log in to an unknown domain. Keystone can
        answer 401 only if it has started, read its keys and queried its database.
      zh-CN: 单元处于活动状态只说明 uWSGI 在运行。所以这项检查会尝试登录一个不存在的域：Keystone 必须已经启动、读到密钥并查过数据库，才能返回 401。
    tier: service
    needs: [schema]
    on: [controller1]
    expect: { keystone.active: true, keystone.strangerStatus: 401, keystone.refusesPasswords: false }
    within: 60s
    points: 2

  - id: project
    task: one
    title:
      en: The project {{projectName}} exists
      zh-CN: 项目 {{projectName}} 存在
    why:
      en: The project represents your users' data, which must not be lost when you grow to three controllers.
      zh-CN: 它代表用户的数据；扩到三个控制节点之后，这些数据必须还在。
    tier: service
    needs: [schema]
    on: [controller1]
    expect: { keystone.projects: { includes: '{{projectName}}' } }
    points: 1

  - id: database
    task: three
    title:
      en: Every Keystone uses the database at the VIP
      zh-CN: 每个 Keystone 都使用虚拟 IP 上的数据库
    why:
      en: >-
        Through the VIP, all three Keystones reach the same writer (the Galera node that receives the writes), whichever
        controller is down.
      zh-CN: 这样无论哪个控制节点宕机，三个 Keystone 面对的都是同一个写节点。
    tier: cluster
    needs: [first]
    expect: { keystone.database: vip }
    points: 1

  - id: on-three
    task: three
    title:
      en: Keystone runs on all three, listens on the management address and starts at boot
      zh-CN: Keystone 在三个节点上运行，监听管理地址，并且开机自启
    why:
      en: >-
        HAProxy needs the same port on the VIP, so Keystone must not listen on all addresses. And after a controller was
        fenced, Keystone has to start without an operator.
      zh-CN: HAProxy 要用虚拟 IP 上的同一个端口，所以 Keystone 不能监听所有地址。另外，控制节点被隔离之后，Keystone 必须无需人工干预就能启动。
    tier: service
    needs: [database]
    expect:
      keystone.active: true
      keystone.enabled: true
      keystone.bound: management
      keystone.strangerStatus: 401
      keystone.refusesPasswords: false
    within: 60s
    points: 2

  - id: cache
    task: three
    title:
      en: All three share one cache
      zh-CN: 三个节点共用一份缓存
    why:
      en: >-
        When one Keystone disables a user, it removes that user from the cache. A Keystone with a separate cache would
        continue to accept the user.
      zh-CN: 一个 Keystone 禁用用户时会删除对应的缓存条目。另有一份缓存的 Keystone 会继续接受这个用户。
    tier: cluster
    needs: [database]
    on: cluster
    expect:
      keystone.cacheShared: true
      keystone.cacheControllers: [controller1, controller2, controller3]
      keystone.cacheServers: { same: true }
      keystone.cacheErrors: []
    within: 10s
    points: 1

  - id: notifications
    task: three
    title:
      en: Notifications go to a quorum queue, through any of the three brokers
      zh-CN: 通知经三个 broker 中的任意一个发往仲裁队列
    why:
      en: Notifications tell billing and auditing systems what was created and deleted.
      zh-CN: 计费和审计靠通知得知创建和删除了什么。
    tier: cluster
    needs: [database]
    expect:
      keystone.notifies: true
      keystone.brokers: [controller1, controller2, controller3]
      keystone.quorumQueues: true
      keystone.brokerErrors: []
    within: 20s
    points: 1

  - id: loaded
    task: three
    title:
      en: Each Keystone has loaded its current configuration
      zh-CN: 每个 Keystone 都已加载当前的配置
    why:
      en: >-
        If you change a file and do not restart Keystone, the change is first tested at the next boot. That may be
        during an outage.
      zh-CN: 改了文件却不重启 Keystone，改动就要到下次开机才第一次生效，而那时可能正在出故障。
    tier: service
    needs: [on-three, cache, notifications]
    expect: { keystone.notLoaded: [] }
    points: 1

  - id: same-keys
    task: keys
    title:
      en: All three have the same keys
      zh-CN: 三个节点的密钥相同
    why:
      en: A Keystone accepts only tokens that one of its own keys can decrypt.
      zh-CN: Keystone 只接受能用自己的某个密钥解密的令牌。
    tier: cluster
    needs: [on-three]
    on: cluster
    expect: { keystone.tokenKeys: { same: true }, keystone.credentialKeys: { same: true } }
    points: 2

  - id: private-keys
    task: keys
    title:
      en: The keys belong to Keystone, and other users cannot access them
      zh-CN: 密钥属于 Keystone，其他用户无权访问
    why:
      en: Anybody who has a key can create an administrator's token.
      zh-CN: 有了密钥，任何人都能造出管理员的令牌。
    tier: service
    needs: [on-three]
    expect: { keystone.foreignKeys: [], keystone.lockedKeys: [], keystone.exposedKeys: [] }
    points: 1

  - id: balanced
    task: vip
    title:
      en: Every HAProxy balances over three Keystones, with health checks
      zh-CN: 每个 HAProxy 都把请求分给三个受检查的 Keystone
    why:
      en: The VIP may move to any controller, and the HAProxy there has to be ready.
      zh-CN: 虚拟 IP 可能漂到任何控制节点，那里的 HAProxy 必须事先就绪。
    tier: cluster
    needs: [on-three]
    expect:
      keystone.balancerErrors: []
      keystone.listensAtVip: true
      keystone.balanced: [controller1, controller2, controller3]
      keystone.flapping: []
      keystone.answersAtVip: true
    notBegun: { keystone.servers: [], keystone.balancerErrors: [] }
    within: 30s
    points: 2

  - id: endpoints
    task: vip
    title:
      en: The endpoints in the catalogue use the VIP
      zh-CN: 服务目录里写的是虚拟 IP
    why:
      en: >-
        Clients send their requests to the URLs in the catalogue. An endpoint that names one controller fails when that
        controller is down.
      zh-CN: 客户端按服务目录访问。指向某个控制节点的端点会随那个节点一起失效。
    tier: cluster
    needs: [balanced]
    on: [controller1]
    expect: { keystone.endpoints: { not: [] }, keystone.strayEndpoints: [] }
    points: 2

  - id: notified
    task: vip
    title:
      en: A token works on all controllers, and a change sends a notification
      zh-CN: 令牌处处可用，改动会通知到 RabbitMQ
    why:
      en: 'This test uses all three classes of components: API, database and message queue.'
      zh-CN: 这一个请求贯穿了三类组件：API、数据库和消息队列。
    tier: behaviour
    needs: [same-keys, loaded, endpoints, project]
    points: 2
    experiment:
      - &login
        says:
          en: admin gets a token at the VIP
          zh-CN: admin 在虚拟 IP 上取得令牌
        on: [controller1]
        run: |
          login() {
            curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
              "identity": {"methods": ["password"], "password": {"user":
                {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
              "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
          }
          login
        within: 20s
        keep: token
      - &valid
        says:
          en: Each controller accepts the token
          zh-CN: 每个控制节点都接受这个令牌
        run: |
          curl -sSf -m 10 -o /dev/null -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" "http://$(hostname):5000/v3/auth/tokens"
        within: 20s
      - says:
          en: The notifications in the queue are counted
          zh-CN: 统计现有的通知
        on: [controller1]
        run: |
          python3 -c "
          import pika
          broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
          print(broker.channel().queue_declare('notifications.info', passive=True).method.message_count)
          broker.close()"
        keep: before
      - says:
          en: The project is updated, and notifications.info receives a message
          zh-CN: 更新项目后，notifications.info 收到消息
        on: [controller1]
        run: |
          id=$(mariadb -NBe "select id from keystone.project where name = '{{projectName}}' limit 1")
          curl -sSf -m 10 -o /dev/null -X PATCH -H "X-Auth-Token: $token" --json '{"project": {"enabled": true} }' \
            "http://{{vip}}:5000/v3/projects/$id" || exit 1
          now=$(python3 -c "
          import pika
          broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
          print(broker.channel().queue_declare('notifications.info', passive=True).method.message_count)
          broker.close()")
          echo "notifications.info had $before messages, and has $now"; [ "$now" -gt "$before" ]
        within: 25s

  - id: avoids-broken
    task: health
    title:
      en: A Keystone without its database gets no requests
      zh-CN: 失去数据库的 Keystone 不再收到请求
    why:
      en: Otherwise every third login fails, although HAProxy reports all three Keystones as UP.
      zh-CN: 否则每三次登录就有一次失败，而 HAProxy 却显示三个 Keystone 都是 UP。
    tier: behaviour
    needs: [balanced]
    points: 3
    experiment:
      - says:
          en: Keystone on controller3 is cut off from the database
          zh-CN: 切断 controller3 上的 Keystone 与数据库的联系
        on: [controller3]
        run: |
          nft -f - <<'RULES'
          table inet quorate {
            chain output { type filter hook output priority 0; meta skuid keystone tcp dport 3306 reject with tcp reset; }
          }
          RULES
        undo: |
          nft delete table inet quorate 2>/dev/null
          curl -sSf -m 5 -o /dev/null http://controller3:5000/v3
      - says:
          en: Within 40 s, nine logins in a row succeed at the VIP
          zh-CN: 40 秒内，虚拟 IP 上连续九次登录成功
        on: [controller1]
        run: |
          login() {
            curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
              "identity": {"methods": ["password"], "password": {"user":
                {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
              "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
          }
          # A login may be answered from the cache, a list of users never.
          for round in 1 2 3 4 5 6 7 8 9; do
            token=$(login) && curl -sSf -m 5 -o /dev/null -H "X-Auth-Token: $token" http://{{vip}}:5000/v3/users ||
              { echo 'HAProxy still sends requests to the Keystone that has no database'; exit 1; }
          done
        within: 40s

  - id: one-timer
    task: rotate
    title:
      en: A timer rotates the keys, on one controller at a time
      zh-CN: 有定时器轮换密钥，且同一时间只有一台控制节点轮换
    why:
      en: >-
        Without rotation, a stolen key works for ever. If two controllers rotate at the same time, they generate
        different keys.
      zh-CN: 不轮换的话，被盗的密钥永远有效。两台同时轮换会生成不同的密钥。
    tier: cluster
    needs: [on-three]
    on: any
    expect: { keystone.rotates: true, keystone.rotationTime: { distinct: true } }
    notBegun: { keystone.timers: [] }
    points: 1

  - id: rotation
    task: rotate
    title:
      en: After a rotation, all three have the new keys and accept the old token
      zh-CN: 轮换之后，三个节点都有新密钥，并且仍接受旧令牌
    why:
      en: Users must not notice a rotation.
      zh-CN: 用户不应察觉到轮换。
    tier: behaviour
    needs: [one-timer, same-keys, balanced]
    points: 2
    experiment:
      - says:
          en: The keys are saved, so that they can be restored at the end
          zh-CN: 先保存密钥，结束时恢复
        run: cp -aT /etc/keystone/fernet-keys /run/quorate-keys
        undo: |
          [ -e /run/quorate-keys/0 ] || exit 0
          rsync -a --checksum --delete /run/quorate-keys/ /etc/keystone/fernet-keys/ && rm -r /run/quorate-keys
      - &rotate
        says:
          en: The timer's service is run
          zh-CN: 运行定时器的服务
        run: |
          rotators() {
            for timer in /etc/systemd/system/*.timer; do
              systemctl is-active --quiet "${timer##*/}" || continue
              service=$(systemctl show "${timer##*/}" -p Unit --value)
              starts=$(systemctl show "$service" -p ExecStart -p ExecStartPre -p ExecStartPost)
              grep -qsI -D skip fernet_rotate - $(grep -oE '/[A-Za-z0-9_./-]+' <<< "$starts") <<< "$starts" && echo "$service"
            done
          }
          # Where controllers take turns, the first of them rotates.
          for name in controller1 controller2; do
            [ $name != "$(hostname)" ] || break
            [ -z "$(ssh -n -o BatchMode=yes $name "$(declare -f rotators); rotators")" ] || exit 0
          done
          for service in $(rotators); do
            systemctl start "$service" || { journalctl -u "$service" -n 20 -o cat | grep -v "$service" | tail -n 1; exit 1; }
          done
      - *login
      - *rotate
      - says:
          en: The keys have changed, and are the same as on controller1
          zh-CN: 密钥已经变化，并且与 controller1 上的相同
        run: |
          cd /etc/keystone/fernet-keys
          ! cmp -s 0 /run/quorate-keys/0 || { echo 'this controller still has its old keys'; exit 1; }
          theirs=$(ssh -n -o BatchMode=yes controller1 "cd $PWD && sha256sum [0-9]*") || exit 3
          echo 'keys here:' [0-9]* '- on controller1:' $(cut -c 67- <<< "$theirs"); [ "$(sha256sum [0-9]*)" = "$theirs" ]
        within: 10s
      - says:
          en: The caches are emptied
          zh-CN: 清空缓存
        run: printf 'flush_all\r\nquit\r\n' | nc -w 2 "$(hostname)" 11211
      - *valid

  - id: placement-shared
    task: placement
    title:
      en: Placement reaches its database and Keystone at the VIP, and uses all three caches
      zh-CN: Placement 经虚拟 IP 访问数据库和 Keystone，并使用全部三个缓存
    why:
      en: If the configuration names a single controller, Placement fails when that controller is down.
      zh-CN: 如果配置里写的是某一个控制节点，那个节点一宕机，Placement 就不能用了。
    tier: cluster
    needs: [on-three]
    expect:
      placement.database: vip
      placement.keystone: vip
      placement.cacheControllers: [controller1, controller2, controller3]
    points: 1

  - id: placement-asks
    task: placement
    title:
      en: Placement runs on all three, and can ask Keystone about a token
      zh-CN: Placement 在三个节点上运行，并能向 Keystone 验证令牌
    why:
      en: >-
        This check sends an invalid token. Placement can refuse it with 401 only after it has logged in to Keystone and
        asked Keystone to validate it.
      zh-CN: 这项检查会发送一个无效的令牌。Placement 必须先登录 Keystone 并请它验证，才能用 401 拒绝这个令牌。
    tier: service
    needs: [placement-shared]
    expect:
      placement.active: true
      placement.enabled: true
      placement.bound: management
      placement.notLoaded: []
      placement.strangerStatus: 401
      placement.lacksRole: false
    within: 60s
    points: 2

  - id: placement-at-vip
    task: placement
    title:
      en: Placement is behind the VIP, and in the catalogue
      zh-CN: Placement 在虚拟 IP 后面，并已登记到服务目录
    why:
      en: Nova finds Placement through the catalogue, and cannot start an instance without it.
      zh-CN: Nova 通过服务目录找到 Placement；没有 Placement 就无法启动实例。
    tier: cluster
    needs: [placement-asks]
    expect:
      placement.balanced: [controller1, controller2, controller3]
      placement.listensAtVip: true
      placement.flapping: []
      placement.answersAtVip: true
      placement.endpoints: { not: [] }
      placement.strayEndpoints: []
    within: 30s
    points: 1

  - id: one-name
    task: volume
    title:
      en: cinder-volume is named {{volumeHost}}@fake on every controller, with the shared database and brokers
      zh-CN: cinder-volume 在每个控制节点上都叫 {{volumeHost}}@fake，并使用共用的数据库和 broker
    why:
      en: With a different name, the service would run, but it would receive no requests for the existing volumes.
      zh-CN: 换了名称它照样运行，却收不到任何针对现有卷的请求。
    tier: cluster
    expect:
      cinder.names: ['{{volumeHost}}@fake']
      cinder.database: vip
      cinder.brokers: [controller1, controller2, controller3]
      cinder.brokerErrors: []
    within: 20s
    points: 2

  - id: managed
    task: volume
    title:
      en: Pacemaker starts cinder-volume, and systemd does not
      zh-CN: cinder-volume 由 Pacemaker 启动，而不是 systemd
    why:
      en: If the unit is enabled, systemd starts a second cinder-volume at the next boot.
      zh-CN: 启用了的单元会在下次开机时再启动一份。
    tier: cluster
    needs: [one-name]
    expect: { cinder.managed: true, cinder.enabled: false }
    points: 1

  - id: once
    task: volume
    title:
      en: cinder-volume runs on exactly one controller, and reports to its database
      zh-CN: cinder-volume 恰好在一个控制节点上运行，并向数据库上报状态
    why:
      en: Its locks are local files. If it ran twice, one process could delete a volume while the other clones it.
      zh-CN: 它的锁是本地文件。两份同时运行，就可能一边删除、一边克隆同一个卷。
    tier: cluster
    needs: [managed]
    on: exactly-one
    expect: { cinder.active: true, cinder.reporting: { includes: '{{volumeHost}}@fake' } }
    within: 120s
    points: 2

  - id: volume-moves
    task: volume
    title:
      en: cinder-volume moves, and reads the same queue
      zh-CN: cinder-volume 迁移之后仍读取同一个队列
    why:
      en: Requests wait in the queue while the service moves, and the new process has to read them from there.
      zh-CN: 迁移期间请求在队列里等待，接手的那一份必须能找到它们。
    tier: behaviour
    needs: [once]
    points: 2
    experiment:
      - says:
          en: One controller runs cinder-volume
          zh-CN: 一个控制节点运行着 cinder-volume
        run: |
          systemctl is-active --quiet cinder-volume && hostname || true
        keep: old
      - says:
          en: Pacemaker is told to move it away from that controller
          zh-CN: 让 Pacemaker 把它从那里移走
        on: { kept: old }
        run: |
          id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
          crm_resource --ban --resource "$id" --node "$old"
        undo: |
          id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
          crm_resource --clear --resource "$id" --node "$old"
      - says:
          en: Another controller starts it within 60 s
          zh-CN: 60 秒内由另一个控制节点启动
        on: { kept: old }
        run: |
          id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
          crm_resource --locate --resource "$id" | grep -v "$old" | grep 'running on' ||
            { echo 'no other controller runs it: look for constraints with crm configure show'; exit 1; }
        within: 60s
      - says:
          en: Its queue has a consumer again
          zh-CN: 它的队列重新有了消费者
        on: [controller1]
        run: |
          consumers=$(python3 -c "
          import pika
          broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
          print(broker.channel().queue_declare('cinder-volume.{{volumeHost}}@fake', passive=True).method.consumer_count)
          broker.close()")
          echo "consumers: $consumers"; [ "$consumers" -gt 0 ]
        within: 150s

  - id: survives
    task: lose-one
    title:
      en: Tokens and logins survive the loss of the controller with the VIP
      zh-CN: 持有虚拟 IP 的控制节点宕机后，令牌和登录依然可用
    why:
      en: A control plane is highly available only if users can continue to work after a controller has failed.
      zh-CN: 控制节点宕机后用户还能继续工作，控制平面才算高可用。
    tier: behaviour
    needs: [same-keys, endpoints, placement-at-vip]
    points: 3
    experiment:
      - *login
      - says:
          en: One controller holds the VIP
          zh-CN: 一个控制节点持有虚拟 IP
        run: |
          ip -4 -oneline address show | grep -q 'inet {{vip}}/' && hostname || true
        keep: holder
        undo: |
          for url in 9200/ 5000/v3 8778/; do curl -sSf -m 5 -o /dev/null "http://$(hostname):$url" || exit 1; done
          systemctl is-active haproxy && systemctl is-active rabbitmq-server
      - says:
          en: Another controller is the client
          zh-CN: 由另一个控制节点充当客户端
        on: { others: holder }
        run: hostname
        keep: client
      - says:
          en: The controller with the VIP is switched off
          zh-CN: 持有虚拟 IP 的控制节点断电
        on: { kept: client }
        run: |
          curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceOff"}' \
            https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset
        undo: |
          curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
            https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset
      - says:
          en: A login at the VIP works again within 60 s
          zh-CN: 60 秒内，虚拟 IP 上的登录恢复
        on: { kept: client }
        run: |
          login() {
            curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
              "identity": {"methods": ["password"], "password": {"user":
                {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
              "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
          }
          login >/dev/null || exit 1
          crm_resource --locate --resource vip 2>/dev/null | grep "on: $holder" && { echo "the VIP has waited for $holder to boot"; exit 1; }
          true
        within: 60s
      - says:
          en: Both other controllers accept the token that was issued before the failure
          zh-CN: 另外两个控制节点都接受之前的令牌
        on: { others: holder }
        run: |
          curl -sSf -m 10 -o /dev/null -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" "http://$(hostname):5000/v3/auth/tokens"
        within: 40s
      - says:
          en: Placement accepts the token at the VIP
          zh-CN: 虚拟 IP 上的 Placement 也接受它
        on: { kept: client }
        run: |
          curl -sSf -m 10 -H "X-Auth-Token: $token" http://{{vip}}:8778/resource_providers
        within: 40s

quiz:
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
          en: On controller2, because its disk was empty
          zh-CN: 在 controller2 上，因为它的磁盘是空的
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
          en: On the controller that holds the VIP, so that it registers the new node
          zh-CN: 在持有虚拟 IP 的节点上，以便登记新节点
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

mistakes:
  - name: half-schema
    on: [controller1]
    fails: [schema]
    diagnosis: keystone.half-schema
    undo: |
      mariadb -e 'rename table keystone.lost to keystone.alembic_version'
  - name: database-password
    on: [controller1]
    fails: [first]
    diagnosis: keystone.database-refuses
    dependsOnRelease: true
  - { name: no-keys, on: [controller1], fails: [first], diagnosis: keystone.no-keys }
  - name: project-lost
    on: [controller1]
    fails: [project]
    diagnosis: keystone.no-project
    undo: |
      mariadb -e "update keystone.project set name = '{{projectName}}' where name = 'test'"
  - name: package-questions
    on: [controller1, controller2, controller3]
    fails: [database]
    diagnosis: keystone.three-clouds
  - { name: one-database, on: [controller2], fails: [database], diagnosis: keystone.one-database }
  - { name: indented, on: [controller3], fails: [database], diagnosis: keystone.broken-line }
  - { name: not-at-boot, on: [controller3], fails: [on-three], shows: keystone.service enabled }
  - { name: own-cache, on: [controller1, controller2, controller3], fails: [cache], diagnosis: keystone.cache-incomplete }
  - { name: no-driver, on: [controller2], fails: [notifications], diagnosis: keystone.no-notifications }
  - { name: not-restarted, on: [controller2], fails: [loaded], diagnosis: keystone.not-loaded }
  - { name: own-keys, on: [controller3], fails: [same-keys], diagnosis: keystone.other-keys }
  - { name: open-keys, on: [controller2], fails: [private-keys], diagnosis: keystone.open-keys }
  - { name: backups, on: [controller2], fails: [balanced], diagnosis: keystone.backups }
  - name: old-endpoint
    on: [controller1]
    fails: [endpoints]
    diagnosis: keystone.stray-endpoint
    undo: |
      mariadb -e "update keystone.endpoint set url = 'http://{{vip}}:5000/v3' where interface = 'admin'"
  - { name: dropped, on: [controller1], fails: [notified], undo: rabbitmqctl -q clear_policy short }
  - { name: shallow-check, on: [controller1, controller2, controller3], fails: [avoids-broken] }
  - name: two-timers
    on: [controller2]
    fails: [one-timer]
    diagnosis: keystone.several-timers
    undo: systemctl stop rotate-keys.timer; systemctl reset-failed
  - { name: keys-stay, on: [controller1], fails: [rotation] }
  - { name: one-keystone, on: [controller3], fails: [placement-shared], diagnosis: placement.one-keystone }
  - { name: service-password, on: [controller2], fails: [placement-asks], shows: 'rejected authorization' }
  - name: no-endpoint
    on: [controller1]
    fails: [placement-at-vip]
    diagnosis: placement.no-endpoint
    undo: mariadb -e 'update keystone.endpoint set enabled = 1'
  - name: no-backend-host
    on: [controller1, controller2, controller3]
    fails: [one-name]
    diagnosis: cinder.named-after-host
  - { name: volume-at-boot, on: [controller2], fails: [managed], diagnosis: cinder.enabled }
  - name: volume-twice
    on: [controller1, controller2, controller3]
    fails: [once]
    diagnosis: cinder.twice
    alone: true
    undo: |
      crm_resource --locate -r cinder-volume | grep -q "$(hostname)" || systemctl stop cinder-volume
  - { name: volume-pinned, on: [controller1], fails: [volume-moves] }
  - { name: vip-pinned, on: [controller1], fails: [survives], undo: false }
  - name: option-of-the-other-section
    on: [controller1, controller2, controller3]
    fails: [cache]
    diagnosis: keystone.unread-option
    alone: true
  - name: variable-not-expanded
    on: [controller1, controller2, controller3]
    fails: [notifications]
    shows: 'transport_url has $login in it'
  - name: broker-password
    on: [controller1, controller2, controller3]
    fails: [notifications]
    shows: 'ACCESS_REFUSED'
  - { name: old-admin-port, on: [controller1, controller2, controller3], fails: [placement-shared], shows: ':35357' }
  - name: wrong-suffix
    on: [controller1, controller2, controller3]
    fails: [cache, notifications]
    diagnosis: keystone.unread-file
    alone: true
  - { name: section-twice, on: [controller1], fails: [balanced], shows: 'has the same name', alone: true }
  - { name: two-keystones, on: [controller2], fails: [balanced], diagnosis: keystone.not-in-haproxy }
  - { name: port-check, on: [controller3], fails: [balanced], diagnosis: keystone.unchecked }
  - name: expects-200
    on: [controller1, controller2, controller3]
    fails: [balanced]
    diagnosis: keystone.check-fails
  - { name: closed-key-folder, on: [controller2], fails: [private-keys], diagnosis: keystone.locked-keys }
  - { name: rsync-slash, on: [controller1], fails: [same-keys], diagnosis: keystone.rotation-not-copied }
  - { name: key-of-root, on: [controller3], fails: [private-keys], diagnosis: keystone.foreign-keys }
  - { name: own-credential-keys, on: [controller2], fails: [same-keys], diagnosis: keystone.other-credential-keys }
  - { name: cache-in-process, on: [controller1, controller2, controller3], fails: [cache], diagnosis: keystone.no-cache }
  - name: classic-queue
    on: [controller1, controller2, controller3]
    fails: [notifications]
    diagnosis: keystone.classic-queue
  - { name: timer-not-enabled, on: [controller1], fails: [one-timer], diagnosis: keystone.timer-off }
  - name: placement-section
    on: [controller1, controller2, controller3]
    fails: [placement-shared]
    diagnosis: placement.unread-option
    alone: true
  - { name: placement-indented, on: [controller2], fails: [placement-shared], diagnosis: placement.broken-line }
  - { name: placement-not-restarted, on: [controller3], fails: [placement-asks], diagnosis: placement.not-loaded }
  - name: no-service-role
    on: [controller1]
    fails: [placement-asks]
    diagnosis: placement.no-role
    alone: true
    undo: 'mariadb -e "update keystone.role set name = ''service'' where name = ''services''"'
  - { name: placement-twice-only, on: [controller1], fails: [placement-at-vip], diagnosis: placement.not-in-haproxy }
  - name: placement-path
    on: [controller1]
    fails: [placement-at-vip]
    diagnosis: placement.stray-endpoint
    undo: 'mariadb -e "update keystone.endpoint set url = replace(url, ''/placement'', '''')"'
  - name: backend-host-in-default
    on: [controller1, controller2, controller3]
    fails: [one-name]
    diagnosis: cinder.unread-option
    alone: true
  - { name: cinder-indented, on: [controller3], fails: [one-name], diagnosis: cinder.broken-line }
  - { name: no-database, on: [controller1], fails: [schema], diagnosis: keystone.no-database, undo: false }

routes:
  - name: frontend
    title:
      en: A frontend and a backend, a health check of two requests, and two controllers that take turns to rotate the keys
      zh-CN: 用 frontend 和 backend、含两个请求的健康检查，并由两台控制节点轮流轮换密钥
