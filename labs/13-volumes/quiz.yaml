# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: accepted
  task: follow
  kind: choice
  question:
    en: The API has answered an order for a volume with status 202. What is certain?
    zh-CN: API 对创建卷的请求返回了状态 202。可以确定的是什么？
  choices:
    - text:
        en: The volume exists in the storage
        zh-CN: 存储里已经有这个卷
      explain:
        en: The worker may not even have got the message yet.
        zh-CN: 工作进程可能还没有收到消息。
    - text:
        en: The database has a row, and a broker has taken the message
        zh-CN: 数据库里有了一行记录，broker 已经收下消息
      correct: true
      explain:
        en: The rest happens later, so the user has to ask for the state of the volume.
        zh-CN: 其余的工作稍后才进行，所以用户必须查询卷的状态。
    - text:
        en: The scheduler has found a place for it
        zh-CN: 调度器已经为它找到了位置
      explain:
        en: The API sends a cast, and does not wait for the scheduler.
        zh-CN: API 发送的是 cast，不会等待调度器。
  points: 1

- id: waiting-orders
  task: failures
  kind: number
  question:
    en: >-
      Users order {{computeNodes}} volumes each second. The only worker is away for {{failoverSeconds}} seconds, and
      Cinder still counts it as up. How many messages wait for it?
    zh-CN: 用户每秒申请 {{computeNodes}} 个卷。唯一的工作进程中断了 {{failoverSeconds}} 秒，而 Cinder 仍认为它可用。有多少条消息在等它？
  answer: computeNodes * failoverSeconds
  explain:
    en: The API and the scheduler go on. The queue keeps each order, so users notice only a delay.
    zh-CN: API 和调度器照常工作。队列保存着每个申请，所以用户只会感到延迟。
  misconceptions:
    - answer: 0
      explain:
        en: The scheduler refuses orders only when the worker has not reported for more than a minute.
        zh-CN: 只有工作进程超过一分钟没有上报状态，调度器才会拒绝申请。
  points: 1

- id: no-majority
  task: locks
  kind: choice
  question:
    en: Two of the three members of etcd are stopped. All Cinder services run. What happens to a request to delete a volume?
    zh-CN: etcd 的三个成员停了两个，所有 Cinder 服务都在运行。删除卷的请求会怎样？
  choices:
    - text:
        en: The worker uses a lock in a file instead
        zh-CN: 工作进程改用文件锁
      explain:
        en: Tooz has one back end. A lock that others do not see would be no lock.
        zh-CN: Tooz 只有一个后端。别人看不到的锁等于没有锁。
    - text:
        en: It works on the controller whose member still runs
        zh-CN: 在成员仍在运行的那个控制节点上可以完成
      explain:
        en: Taking a lock is a write, and a write needs a majority.
        zh-CN: 加锁是一次写入，而写入需要多数。
    - text:
        en: The API accepts it, but no worker can do it
        zh-CN: API 接受请求，但没有工作进程能完成它
      correct: true
      explain:
        en: Active/active has a price. The workers now depend on one more cluster.
        zh-CN: 多活是有代价的：工作进程又多依赖了一个集群。
  points: 1

- id: predict-broker
  task: failures
  kind: choice
  question:
    en: >-
      Users order a volume every two seconds. One broker stops. Later, the database that gets all writes stops. Which
      stop can make an order fail?
    zh-CN: 用户每两秒申请一个卷。先停止一个 broker，之后再停止接收所有写入的数据库。哪一次会让申请失败？
  choices:
    - text:
        en: That of the broker
        zh-CN: 停止 broker
      explain:
        en: The queues have copies, and a sender repeats a message that was not confirmed.
        zh-CN: 队列有副本，没有得到确认的消息也会由发送方重发。
    - text:
        en: That of the database
        zh-CN: 停止数据库
      correct: true
      explain:
        en: An open transaction ends with its connection. No other node can continue it.
        zh-CN: 未完成的事务随连接一起结束，其他节点无法接着做。
    - text:
        en: Neither, because both are clusters
        zh-CN: 都不会，因为两者都是集群
      explain:
        en: Galera replicates a transaction only at its commit.
        zh-CN: Galera 只在提交时才复制事务。
  points: 0

- id: predict-worker
  task: failures
  kind: choice
  question:
    en: >-
      The controller with the only worker loses its power. Pacemaker needs half a minute to start the worker elsewhere.
      What happens to the orders of that time?
    zh-CN: 唯一的工作进程所在的控制节点断电。Pacemaker 要用半分钟才能在别处启动它。这期间的申请会怎样？
  choices:
    - text:
        en: The API refuses them
        zh-CN: API 拒绝它们
      explain:
        en: The API only writes a row and sends a message. It does not ask the worker.
        zh-CN: API 只写一行记录、发一条消息，并不询问工作进程。
    - text:
        en: They are accepted, and end in `error`
        zh-CN: 被接受，最后变成 `error`
      explain:
        en: That begins only when the worker has not reported for a minute.
        zh-CN: 工作进程一分钟没有上报状态之后才会这样。
    - text:
        en: They are accepted, and done late
        zh-CN: 被接受，晚一些完成
      correct: true
      explain:
        en: They wait in the queue, which the new worker reads under the same name.
        zh-CN: 它们在队列里等待，新的工作进程用同样的名称读取这个队列。
  points: 0

- id: predict-locks
  task: locks
  kind: choice
  question:
    en: >-
      A program on controller1 holds the locks of three volumes. Each of the three workers gets the order to delete one.
      How many volumes are deleted in spite of their locks?
    zh-CN: controller1 上的一个程序持有三个卷的锁。三个工作进程各收到一个删除请求。有几个卷虽然加了锁，仍被删除？
  choices:
    - text:
        en: None
        zh-CN: 一个也没有
      explain:
        en: The common queue does not make the locks common. Each is a file on controller1.
        zh-CN: 共用队列不等于共用锁。每把锁都是 controller1 上的一个文件。
    - text:
        en: Two
        zh-CN: 两个
      correct: true
      explain:
        en: Only the worker on controller1 sees the files of the locks.
        zh-CN: 只有 controller1 上的工作进程看得到锁文件。
    - text:
        en: All three
        zh-CN: 三个都被删除
      explain:
        en: A lock in a file does work between the programs of one controller.
        zh-CN: 在同一个控制节点的程序之间，文件锁是有效的。
  points: 0

- id: predict-schema
  task: schema
  kind: choice
  question:
    en: >-
      A slow `ALTER TABLE` runs through controller2, in a database that Cinder does not use. Cinder writes through
      controller1. What happens to new volumes?
    zh-CN: 经由 controller2 执行一条很慢的 `ALTER TABLE`，Cinder 并不使用它所在的数据库，而且经由 controller1 写入。新的卷会怎样？
  choices:
    - text:
        en: They wait until the change has ended
        zh-CN: 要等到变更结束
      correct: true
      explain:
        en: All nodes run the change at the same point of one order, and all later writes wait behind it.
        zh-CN: 所有节点在同一顺序的同一位置执行变更，之后的写入都排在它后面。
    - text:
        en: Nothing, because the change locks another table
        zh-CN: 不受影响，因为变更锁住的是另一张表
      explain:
        en: That is so on a single server. Galera has one order for the writes of all databases.
        zh-CN: 单台服务器是这样。Galera 则把所有数据库的写入排成同一个顺序。
    - text:
        en: Nothing, because the change runs on another node
        zh-CN: 不受影响，因为变更在另一个节点上执行
      explain:
        en: A change of the schema runs on all nodes at once.
        zh-CN: 表结构变更在所有节点上同时执行。
  points: 0
