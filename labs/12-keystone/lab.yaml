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
minutes: 155
needs: [memcached, rabbitmq, haproxy]
packages: [keystone, placement-api, cinder-volume]
resources: { memory: 700, disk: 900 }
tools: [crmsh]
points: 47

tasks:
  - id: one
    buildMinutes: 20
    title:
      en: Begin with one Keystone
      zh-CN: 先从一个 Keystone 开始
    hints:
      - en: >-
          Keystone needs three things before it can start: tables, keys and a first account. It must also reach its
          database when any one controller is down. Through which address did you make Galera available in the HAProxy
          lab?
        zh-CN: Keystone 启动前需要三样东西：表、密钥和第一个账户。任何一个控制节点宕机时，它还必须连得上数据库。在 HAProxy 实验里，你是通过哪个地址提供 Galera 的？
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
    buildMinutes: 20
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
    buildMinutes: 10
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
    buildMinutes: 10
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
    buildMinutes: 10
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
    buildMinutes: 20
    title:
      en: Add Placement, which asks Keystone
      zh-CN: 部署依赖 Keystone 的 Placement
    hints:
      - en: >-
          Placement has no Fernet keys, so it asks Keystone to validate each token. For that, it needs an account, and
          an address of Keystone that still works when a controller fails.
        zh-CN: Placement 没有密钥，所以每个令牌都要去问 Keystone。为此它需要一个账户，以及一个不随控制节点失效的地址。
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
    buildMinutes: 20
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
    demonstration: true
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

routes:
  - name: frontend
    title:
      en: A frontend and a backend, a health check of two requests, and two controllers that take turns to rotate the keys
      zh-CN: 用 frontend 和 backend、含两个请求的健康检查，并由两台控制节点轮流轮换密钥
