# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: site-lost
  task: files
  kind: number
  question:
    en: >-
      You store a backup outside the site every {{backupHours}} hours. The binary logs stay on the controllers. Users
      write {{commitsPerRequest}} rows a minute. A fire destroys all three controllers. How many rows are lost in the
      worst case?
    zh-CN: 你每 {{backupHours}} 小时把一份备份存到站点之外，二进制日志则留在控制节点上。用户每分钟写入 {{commitsPerRequest}} 行。一场火灾烧毁了全部三个控制节点。最坏情况下会丢失多少行？
  answer: backupHours * 60 * commitsPerRequest
  explain:
    en: In the worst case, the fire comes just before the next backup. The logs burn with the controllers.
    zh-CN: 最坏的情况是火灾恰好发生在下一次备份之前。日志随控制节点一起烧毁。
  misconceptions:
    - answer: 0
      explain:
        en: The logs have these rows, but all three copies of the logs were in the site.
        zh-CN: 日志里确实有这些行，但三份日志都在站点之内。
    - answer: backupHours * 30 * commitsPerRequest
      explain:
        en: That is the average loss. The RPO is about the worst case.
        zh-CN: 这是平均损失。RPO 针对的是最坏情况。
  points: 1

- id: reach-back
  task: turn-back
  kind: number
  question:
    en: >-
      The store has your ten newest backups, made every {{backupHours}} hours. The newest was made just now. The log
      covers {{binlogDays}} days. By how many hours can the database go back with a restore and a replay?
    zh-CN: 你每 {{backupHours}} 小时备份一次，存储里保留最近十份，最新的一份刚刚完成。日志覆盖 {{binlogDays}} 天。通过恢复备份和重放日志，最多能把数据库恢复到多少小时之前？
  answer: 9 * backupHours
  explain:
    en: >-
      A replay goes forward from a backup, so the oldest backup is the limit. Ten backups have nine intervals between
      them.
    zh-CN: 重放只能从备份推进到更晚的时刻，所以最早的备份就是极限。十份备份之间有九个间隔。
  misconceptions:
    - answer: 24 * binlogDays
      explain:
        en: The log reaches that far, but you have no backup from which the replay could start.
        zh-CN: 日志确实能追溯到那时，但没有那么早的备份可以作为重放的起点。
    - answer: 10 * backupHours
      explain:
        en: The newest of the ten backups is zero hours old.
        zh-CN: 十份备份里，最新的一份距今是零小时。
  points: 1

- id: second-replacement
  task: broker
  kind: choice
  question:
    en: >-
      You replace controller3, and forget to add the new broker to the queues. A month later you stop controller2 for
      an update. What do the clients of an old quorum queue see?
    zh-CN: 你替换了 controller3，却忘了把新 broker 加入各个队列。一个月后，你为了更新而停止 controller2。原有仲裁队列的客户端会遇到什么？
  choices:
    - text:
        en: Nothing unusual, because two of three brokers still run
        zh-CN: 没有影响，因为三个 broker 中还有两个在运行
      explain:
        en: That is the majority of the cluster. The queue counts only its own members.
        zh-CN: 那是集群的多数。队列只统计自己的成员。
    - text:
        en: No confirmations, because the queue lacks a majority
        zh-CN: 消息得不到确认，因为队列不够多数
      correct: true
      explain:
        en: The queue has members on controller1 and controller2, and one of two is not a majority.
        zh-CN: 队列的成员在 controller1 和 controller2 上，两个中剩一个不构成多数。
    - text:
        en: A short pause, because the queue is copied to controller3
        zh-CN: 短暂停顿，因为队列要复制到 controller3
      explain:
        en: Adding a member is a decision of the queue, and it needs the majority that is missing now.
        zh-CN: 增加成员需要队列的多数成员同意，而现在恰恰凑不够多数。
  points: 1
