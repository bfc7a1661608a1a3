# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: rounds
  task: roll
  kind: number
  question:
    en: >-
      You promise {{promisedAvailability}}% in a month of 30 days, and planned work counts as downtime. Each round of
      updates costs {{outageBudget}} s. After eight rounds, how many seconds are left for failures in that month?
    zh-CN: 你承诺每月（按 30 天计）的可用性为 {{promisedAvailability}}%，计划维护也计入停机时间。每轮更新中断 {{outageBudget}} 秒。八轮之后，这个月还剩多少秒可以留给故障？
  answer: (100 - promisedAvailability) * 25920 - 8 * outageBudget
  tolerance: 1
  explain:
    en: One percent of 30 days is 25920 s. Subtract the eight rounds from the downtime that your promise allows.
    zh-CN: 30 天的 1% 是 25920 秒。从承诺所允许的停机时间里减去八轮更新的中断时间。
  misconceptions:
    - answer: (100 - promisedAvailability) * 25920
      explain:
        en: That is the whole downtime that is allowed. The updates use a part of it.
        zh-CN: 这是允许的全部停机时间，更新已经用掉了一部分。
  points: 1

- id: forgotten-client
  task: passwords
  kind: choice
  question:
    en: >-
      A colleague changes the database password of `placement` with `ALTER USER`, and forgets Placement's files. A
      test right afterwards succeeds. Which event is certain to break Placement?
    zh-CN: 同事用 `ALTER USER` 修改了 `placement` 的数据库密码，却忘了修改 Placement 的配置文件。紧接着做的测试成功了。哪个事件一定会让 Placement 出故障？
  choices:
    - text:
        en: The next change of the writer
        zh-CN: 下一次切换写节点
      correct: true
      explain:
        en: HAProxy closes the pooled connections, and every new connection needs the password.
        zh-CN: HAProxy 会关闭连接池里的连接，而每个新连接都需要密码。
    - text:
        en: The next query that writes
        zh-CN: 下一次写入
      explain:
        en: A connection that has logged in keeps its rights, for reading and for writing.
        zh-CN: 已经登录的连接会保留权限，读写都不受影响。
    - text:
        en: The next rotation of the Fernet keys
        zh-CN: 下一次轮换 Fernet 密钥
      explain:
        en: These keys are for tokens. They have no effect on connections to the database.
        zh-CN: 这些密钥用于令牌，不影响数据库连接。
  points: 1

- id: renewal-fails
  task: expiry
  kind: number
  question:
    en: >-
      Certificates are valid for {{certificateDays}} days, and a timer renews them every 30 days. A page comes
      {{warningDays}} days before a certificate expires. Today's renewal and all later ones fail without a message. In
      how many days do you get the page?
    zh-CN: 证书的有效期为 {{certificateDays}} 天，定时器每 30 天续期一次，过期前 {{warningDays}} 天会发出通知。今天的续期失败了，以后每次也都失败，而且没有任何提示。多少天后你会收到通知？
  answer: certificateDays - 30 - warningDays
  explain:
    en: >-
      The present certificate is already 30 days old. You would find the fault much sooner with a page for the failed
      timer.
    zh-CN: 当前的证书已经用了 30 天。如果定时器失败时也发出通知，发现故障就会早得多。
  misconceptions:
    - answer: certificateDays - warningDays
      explain:
        en: Today's renewal has failed, so the certificate is not new.
        zh-CN: 今天的续期失败了，所以证书不是新的。
  points: 1
