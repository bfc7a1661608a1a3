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
