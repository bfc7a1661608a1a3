# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
# The order matters: a fault also tests the promises of the checks that have passed before it.
- id: copies
  task: database
  title:
    en: The customer can use the database {{customer}} on each of three Galera nodes
    zh-CN: 客户在三个 Galera 节点上都能使用数据库 {{customer}}
  why:
    en: Each controller needs a full copy, so that any of them can fail.
    zh-CN: 每个控制节点都要有完整的副本，才经得起任意一个节点出故障。
  tier: cluster
  finds:
    en: the customer's login to a primary component of three nodes, with all rights and from any host
    zh-CN: 客户从任意主机登录到三节点的主组件，并拥有全部权限
  run: { file: scripts/copies.sh }
  expect: { run.exitCode: 0 }
  notBegun: { package(mariadb-server).installed: false }
  within: 30s
  points: 3
  promises: [one-cluster]
  earlier:
    - run: |
        status=$(timeout 3 mariadb -h "$(hostname)" -u {{customer}} -p{{customerPassword}} {{customer}} -NBe "show status like 'wsrep_cluster_s%'") || exit 1
        grep -E 'size|status' <<< "$status"
        grep -q 'size.3$' <<< "$status" && grep -q 'status.Primary$' <<< "$status"
      expect: { run.exitCode: 0 }

- id: at-vip
  task: address
  title:
    en: The database answers at {{vip}}:{{customerDbPort}}
    zh-CN: 数据库在 {{vip}}:{{customerDbPort}} 上应答
  why:
    en: The customer's programs know only this address.
    zh-CN: 客户的程序只知道这个地址。
  tier: cluster
  needs: [copies]
  finds:
    en: the customer's login at the VIP
    zh-CN: 客户通过 VIP 登录
  run: timeout 3 mariadb -h {{vip}} -P {{customerDbPort}} -u {{customer}} -p{{customerPassword}} {{customer}} -NBe 'show tables' >/dev/null || exit 1
  expect: { run.exitCode: 0 }
  within: 30s
  points: 2
  promises: [one-holder]

- id: queue
  task: messages
  title:
    en: Each broker offers the queue `orders` on port {{customerBrokerPort}}
    zh-CN: 每个 broker 都在 {{customerBrokerPort}} 端口上提供队列 `orders`
  why:
    en: The customer's programs connect to any broker that answers.
    zh-CN: 客户的程序会连接任意一个有应答的 broker。
  tier: cluster
  finds:
    en: the customer's access to the queue orders
    zh-CN: 客户访问队列 orders
  run: |
    timeout 3 python3 - <<PY 2>&1 | tail -n 1; [ "${PIPESTATUS[0]}" = 0 ]
    import pika
    url = 'amqp://{{customer}}:{{customerPassword}}@$(hostname):{{customerBrokerPort}}/{{customer}}'
    with pika.BlockingConnection(pika.URLParameters(url)) as connection:
        channel = connection.channel()
        channel.queue_declare('orders', passive=True)
    PY
  expect: { run.exitCode: 0 }
  notBegun: { package(rabbitmq-server).installed: false }
  within: 30s
  points: 2

- id: https
  task: logins
  title:
    en: Keystone answers at https://{{vip}}:{{customerHttpsPort}}/v3, with a certificate that the controllers trust
    zh-CN: Keystone 在 https://{{vip}}:{{customerHttpsPort}}/v3 响应，且控制节点信任它的证书
  why:
    en: A client that cannot verify the certificate does not send its password.
    zh-CN: 客户端无法验证证书时，不会发送密码。
  tier: cluster
  needs: [at-vip]
  expect:
    'url(https://{{vip}}:{{customerHttpsPort}}/v3).status': 200
  notBegun: { package(keystone).installed: false }
  within: 60s
  points: 2

- id: login
  task: logins
  title:
    en: The customer can log in at https://{{vip}}:{{customerHttpsPort}}/v3
    zh-CN: 客户可以通过 https://{{vip}}:{{customerHttpsPort}}/v3 登录
  why:
    en: Clients verify the certificate, and then use the address that the catalogue gives them.
    zh-CN: 客户端先验证证书，然后使用服务目录给出的地址。
  tier: experiment
  needs: [https]
  points: 2
  promises: [logins]
  experiment:
    - says:
        en: A login works, and its catalogue names this address
        zh-CN: 登录成功，且服务目录给出的正是这个地址
      on: [controller2]
      run: |
        login='{"auth": {"identity": {"methods": ["password"], "password": {"user":
          {"name": "{{customer}}", "domain": {"id": "default"}, "password": "{{customerPassword}}"} } },
          "scope": {"project": {"name": "{{customer}}", "domain": {"id": "default"} } } } }'
        answer=$(curl -sSf -m 10 https://{{vip}}:{{customerHttpsPort}}/v3/auth/tokens --json "$login") || exit 1
        url=$(jq -r '.token.catalog[] | select(.type == "identity").endpoints[] | select(.interface == "public").url' <<< "$answer")
        echo "public endpoint in the catalogue: $url"
        [[ $url =~ ^https://{{vip}}:{{customerHttpsPort}}(/v3)?/?$ ]]
      within: 15s

- id: restore
  task: backups
  title:
    en: '`site-restore` brings a dropped table back, with all rows that are at least {{customerLoss}} s old'
    zh-CN: '`site-restore` 能恢复被删除的表，包括所有写入已满 {{customerLoss}} 秒的行'
  why:
    en: Galera copies a wrong statement to all three nodes at once. Only a backup can undo it.
    zh-CN: Galera 会把误执行的语句立即复制到全部三个节点。只有靠备份才能挽回。
  tier: experiment
  needs: [at-vip]
  points: 4
  promises: [backups]
  use: [two-restores]
  earlier: [{ steps: 14 }, { steps: 15 }]

- id: writer
  task: address
  title:
    en: When the writer hangs, the outage is at most {{customerBudget}} s and no row is lost
    zh-CN: 写节点卡死时，中断不超过 {{customerBudget}} 秒，且不丢失任何一行数据
  why:
    en: A hung server still accepts connections, so it is harder to detect than a stopped one.
    zh-CN: 卡死的服务器仍然接受连接，所以卡死比停止更难发现。
  tier: experiment
  needs: [at-vip]
  points: 4
  promises: [one-cluster, rows, outage, one-writer]
  faults:
    - { fault: database-hangs, victim: writer }
  earlier: [{ steps: 8 }]

- id: messages
  task: messages
  title:
    en: Confirmed messages survive the loss of the broker that leads their queue
    zh-CN: 队列 leader 所在的 broker 崩溃后，已确认的消息不丢失
  why:
    en: After a confirmation, the sender keeps no copy of the message.
    zh-CN: 收到确认后，发送方就不再保留消息的副本。
  tier: experiment
  needs: [queue]
  points: 4
  promises: [messages]
  use: [broker-rights, queue-keeps-messages]
  faults:
    - { fault: broker-crashes, victim: queue-leader }
  earlier: [{ steps: 7 }, { without: [queue-keeps-messages/1] }]

- id: pages
  task: pages
  title:
    en: A lost database, a lost broker and failing logins each cause a page
    zh-CN: 数据库不可用、broker 不可用和登录失败都会触发通知
  why:
    en: Users do not notice the first failure. Somebody has to repair it before the second.
    zh-CN: 用户察觉不到第一次故障。必须有人赶在第二次故障之前完成修复。
  tier: experiment
  needs: [queue, https]
  points: 4
  promises: [pages]
  faults:
    - { fault: database-stops, victim: first }
    - { fault: broker-stops, victim: second }
    - { fault: logins-fail, victim: third }
  earlier: [{ steps: 15 }]

- id: tokens
  task: tokens
  title:
    en: Tokens work on every Keystone, also after a key rotation, and logins survive a hung Keystone
    zh-CN: 令牌在每个 Keystone 上都有效，密钥轮换后也是如此；一个 Keystone 卡死后仍能登录
  why:
    en: Two requests of one user may reach different controllers.
    zh-CN: 同一个用户的两次请求，可能到达不同的控制节点。
  tier: experiment
  needs: [https]
  points: 4
  promises: [keystones, logins]
  use: [note-keys, rotation, new-key]
  faults:
    - { fault: keystone-hangs, victim: first }
  earlier: [{ steps: 13 }, { without: [note-keys/1, new-key/1] }]

- id: proxy
  task: address
  title:
    en: When the program at the VIP stops, the outage is at most {{customerBudget}} s
    zh-CN: 监听虚拟 IP 的程序停止时，中断不超过 {{customerBudget}} 秒
  why:
    en: The VIP is useless on a controller where nothing answers at it.
    zh-CN: 如果控制节点上没有程序在虚拟 IP 上应答，持有虚拟 IP 也没有用。
  tier: experiment
  needs: [at-vip]
  points: 2
  promises: [one-cluster, rows, outage]
  faults:
    - { fault: proxy-stops, victim: holder }
  earlier: [{ steps: 8 }]

- id: patching
  task: patching
  title:
    en: '`site-patch` restarts all databases and brokers, with an outage of at most {{customerBudget}} s'
    zh-CN: '`site-patch` 重启所有数据库和 broker，中断不超过 {{customerBudget}} 秒'
  why:
    en: The customer allows no maintenance window.
    zh-CN: 客户不允许安排维护窗口。
  tier: experiment
  needs: [at-vip, queue]
  points: 4
  promises: [one-cluster, rows, outage, messages]
  use: [refusal-to-patch]
  faults:
    - { fault: patching, victim: all }
  earlier: [{ steps: 18 }]

- id: partition
  task: partition
  title:
    en: A controller that is cut off gives up the VIP and takes no write
    zh-CN: 失联的控制节点放弃虚拟 IP，且不接受写入
  why:
    en: Two holders of one address send the clients to two different sides of the cluster.
    zh-CN: 一个地址有两个持有者，客户端就会被分到集群互不相通的两边。
  tier: experiment
  needs: [at-vip]
  points: 5
  promises: [one-cluster, rows, outage, one-holder]
  faults:
    - { fault: cut-off, victim: holder }
  earlier: [{ steps: 12 }]

- id: power
  task: power
  title:
    en: The cluster survives a power cut of all three controllers, and the loss of each one, without help
    zh-CN: 无需人工干预，集群就能经受三个节点全部断电，以及任意一个节点的停机
  why:
    en: Any controller can fail, and nobody is at the site to start services by hand.
    zh-CN: 任何一个控制节点都可能出故障，而现场无人值守，没有人来手动启动服务。
  tier: experiment
  needs: [queue, https]
  points: 4
  promises: [one-cluster, rows, messages, logins]
  # The power cut comes first: the later faults show whether the monitor and the standby services have started again.
  faults:
    - { fault: power-cut, victim: all }
    - { fault: power-loss, victim: first }
    - { fault: power-loss, victim: second }
    - { fault: reboot, victim: third }
  earlier: [{ steps: 14 }]
