# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: hung-address
  task: lose-leader
  kind: choice
  question:
    en: >-
      The leader hangs. The other two have elected a new leader, but some calls of `ovn-nbctl` still wait until their
      time-out. Why?
    zh-CN: leader 卡死了。另外两个已经选出新的 leader，但 `ovn-nbctl` 的某些调用仍然一直等到超时。为什么？
  choices:
    - text:
        en: The new leader waits for the old one to confirm each write
        zh-CN: 新的 leader 在等原来的 leader 确认每一次写入
      explain:
        en: A write needs a majority, and the two working servers are one.
        zh-CN: 写入只需要多数确认，两个正常的服务器已经构成多数。
    - text:
        en: They try the hung server, whose kernel still accepts the connection
        zh-CN: 它们尝试连接卡死的服务器，而它的内核仍会接受连接
      correct: true
      explain:
        en: A dead server refuses at once, and the client takes the next address. A hung one lets it wait.
        zh-CN: 已经退出的服务器会立即拒绝，客户端随即换下一个地址；卡死的服务器却会让它一直等。
    - text:
        en: The cluster has two leaders that disagree
        zh-CN: 集群里有两个意见不一致的 leader
      explain:
        en: The old leader cannot commit anything without a second server, and steps down when it sees a higher term.
        zh-CN: 没有第二个服务器，原来的 leader 什么也提交不了；一看到更高的任期，它就会退位。
  points: 1

- id: stopped-in-order
  task: lose-majority
  kind: choice
  question:
    en: You stop Galera and OVN in order on controller1, and then on controller2. What works on controller3?
    zh-CN: 你先在 controller1 上、再在 controller2 上正常停止 Galera 和 OVN。controller3 上什么还能工作？
  choices:
    - text:
        en: Both Galera and OVN accept writes
        zh-CN: Galera 和 OVN 都接受写入
      explain:
        en: A Raft server that stops stays in the list of servers. One of three is no majority.
        zh-CN: 停止的 Raft 服务器仍然留在服务器列表里，三个中剩一个不构成多数。
    - text:
        en: Neither Galera nor OVN accepts writes
        zh-CN: Galera 和 OVN 都不接受写入
      explain:
        en: A Galera node that stops in order leaves the membership, so the last node is one of one.
        zh-CN: 正常停止的 Galera 节点会退出成员列表，所以最后一个节点就是全部成员。
    - text:
        en: Only Galera accepts writes
        zh-CN: 只有 Galera 接受写入
      correct: true
      explain:
        en: Galera counts the members of its last primary component. Raft counts every server until you remove it.
        zh-CN: Galera 按上一个主组件的成员计数；Raft 则计算每一个服务器，直到你把它移除。
  points: 1

- id: old-servers
  task: replace
  kind: number
  question:
    en: >-
      A Raft cluster has {{clusterNodes}} working servers. Its list also has {{cutOff}} old servers that nobody has
      kicked. How many of the working servers may fail while writes go on?
    zh-CN: 一个 Raft 集群有 {{clusterNodes}} 个正常的服务器，列表里还有 {{cutOff}} 个没有被踢出的旧服务器。最多可以有多少个正常的服务器发生故障，而写入仍能继续？
  answer: clusterNodes - floor((clusterNodes + cutOff) / 2) - 1
  explain:
    en: The majority is more than half of the whole list. The old servers count as failed ones.
    zh-CN: 多数是指超过整个列表的一半，旧服务器相当于已经故障的服务器。
  misconceptions:
    - answer: (clusterNodes - 1) / 2
      explain:
        en: That holds after the old servers are kicked. Until then, Raft counts them.
        zh-CN: 踢出旧服务器之后才是这样。在那之前，Raft 仍会计算它们。
  points: 1

- id: longest-wait
  task: timer
  kind: number
  question:
    en: >-
      The election timer is {{electionTimer}} ms. A follower adds a random time of up to 1000 ms to it. The leader hangs
      just after a heartbeat. After how many ms, at the latest, does a follower begin an election?
    zh-CN: 选举定时器是 {{electionTimer}} 毫秒，follower 会在此基础上再加最多 1000 毫秒的随机时间。leader 刚发出一次心跳就卡死了。最迟过多少毫秒，会有 follower 发起选举？
  answer: electionTimer + 1000
  explain:
    en: The random part keeps the followers from asking for votes at the same moment. No write succeeds in all that time.
    zh-CN: 随机的部分是为了避免各个 follower 同时请求投票。在这整段时间里，没有写入能成功。
  misconceptions:
    - answer: electionTimer
      explain:
        en: That is the earliest moment. Add the random time.
        zh-CN: 这是最早的时刻，还要加上随机时间。
  points: 1

- id: power-cut
  task: timer
  kind: choice
  question:
    en: All three controllers lose power. controller2 and controller3 boot again. What does OVN need from you?
    zh-CN: 三个控制节点同时断电，之后 controller2 和 controller3 重新启动了。OVN 需要你做什么？
  choices:
    - text:
        en: Nothing. They elect a leader, and lose no write
        zh-CN: 什么都不用做。它们会选出 leader，不丢失写入
      correct: true
      explain:
        en: >-
          Each such write is on two disks, so at least one of these two has it. A server does not vote for one whose log
          is older than its own.
        zh-CN: 每一次已确认的写入都在两块磁盘上，所以这两个里至少有一个拥有它。服务器不会把票投给日志比自己旧的服务器。
    - text:
        en: You have to find the newest server, and bootstrap from it
        zh-CN: 你必须找出数据最新的服务器，并从它引导集群
      explain:
        en: That is Galera's procedure. In Raft, the election itself compares the logs.
        zh-CN: 那是 Galera 的做法。在 Raft 里，选举本身就会比较日志。
    - text:
        en: You have to start controller1, which has created the cluster
        zh-CN: 你必须启动当初创建集群的 controller1
      explain:
        en: The server that has created the cluster has no special role afterwards.
        zh-CN: 创建集群的服务器此后没有任何特殊地位。
  points: 1
