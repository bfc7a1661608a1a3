# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
# The order matters: a fault also tests the promises of the checks that have passed before it.
- id: https
  task: logins
  title:
    en: The customer can log in at https://{{vip}}:{{customerHttpsPort}}/v3, with a certificate that the controllers trust
    zh-CN: 客户可以通过 https://{{vip}}:{{customerHttpsPort}}/v3 登录，且控制节点信任它的证书
  why:
    en: >-
      A login needs a certificate that the client can verify, and a Keystone that can issue a token. Any controller can
      get the VIP, so each of them needs both.
    zh-CN: 登录既需要客户端能验证的证书，也需要能签发令牌的 Keystone。任何控制节点都可能接管虚拟 IP，所以每个节点都要具备这两样。
  tier: cluster
  finds:
    en: the customer's login, whichever controller serves it
    zh-CN: 客户登录，无论由哪个控制节点处理
  run: { file: scripts/login.sh }
  expect: &logs-in
    file(/var/lib/quorate/defects-takeover).exists: true
    'url(https://{{vip}}:{{customerHttpsPort}}/v3).status': 200
    run.exitCode: 0
  notBegun: { file(/var/lib/quorate/defects-takeover).exists: false }
  within: 60s
  points: 4
  promises: [logins]
  earlier:
    - expect:
        file(/var/lib/quorate/defects-takeover).exists: true
        'url(https://{{vip}}:{{customerHttpsPort}}/v3).status': 200
    - { run: { file: scripts/login-earlier.sh }, expect: *logs-in }

- id: restore
  task: backups
  title:
    en: '`site-restore` brings a dropped table back, with all rows that are at least {{customerLoss}} s old'
    zh-CN: '`site-restore` 能恢复被删除的表，包括所有写入已满 {{customerLoss}} 秒的行'
  why:
    en: Galera copies a wrong statement to all three nodes at once. Only a backup can undo it.
    zh-CN: Galera 会把误执行的语句立即复制到全部三个节点。只有靠备份才能挽回。
  tier: experiment
  points: 4
  promises: [backups]
  experiment:
    - &begun
      says:
        en: The controllers hold the cluster that you take over
        zh-CN: 控制节点上运行的是你要接手的集群
      on: [controller1]
      run: '[ -e /var/lib/quorate/defects-takeover ] || { echo ''these are other controllers. Run: quorate goto takeover''; exit 1; }'
  use: [restore, restore-with-second-holder, restore-with-third-holder]
  earlier: [{ steps: 15 }, { without: [restore-with-second-holder, restore-with-third-holder] }]

- id: writer
  task: address
  title:
    en: When the writer hangs, the outage is at most {{customerBudget}} s and no row is lost
    zh-CN: 写节点卡死时，中断不超过 {{customerBudget}} 秒，且不丢失任何一行数据
  why:
    en: A hung server still accepts connections, so it is harder to detect than a stopped one.
    zh-CN: 卡死的服务器仍然接受连接，所以卡死比停止更难发现。
  tier: experiment
  points: 4
  promises: [one-cluster, rows, outage, one-writer, one-holder]
  experiment: [*begun]
  faults:
    - { fault: database-hangs, victim: writer }
    - { fault: database-hangs-again, victim: writer-of-second-holder }
    - { fault: database-hangs-again, victim: writer-of-third-holder }
  earlier: [{ steps: 9 }, { without: [database-hangs-again] }]

- id: messages
  task: messages
  title:
    en: Confirmed messages survive the loss of the broker that leads their queue
    zh-CN: 队列 leader 所在的 broker 崩溃后，已确认的消息不丢失
  why:
    en: After a confirmation, the sender keeps no copy of the message.
    zh-CN: 收到确认后，发送方就不再保留消息的副本。
  tier: experiment
  points: 4
  promises: [messages]
  experiment: [*begun]
  use: [broker-rights]
  faults:
    - { fault: broker-crashes, victim: queue-leader }
  earlier: [{ steps: 8 }]

- id: partition
  task: partition
  title:
    en: A controller that is cut off gives up the VIP and takes no write
    zh-CN: 失联的控制节点放弃虚拟 IP，且不接受写入
  why:
    en: Two holders of one address send the clients to two different sides of the cluster.
    zh-CN: 一个地址有两个持有者，客户端就会被分到集群互不相通的两边。
  tier: experiment
  points: 4
  promises: [one-cluster, rows, outage, one-holder]
  experiment: [*begun]
  faults:
    - { fault: cut-off, victim: holder }
    - { fault: cut-off-again, victim: second-holder }
    - { fault: cut-off-again, victim: third-holder }
  earlier: [{ steps: 13 }, { without: [cut-off-again] }]
