# yaml-language-server: $schema=../../docs/schemas/drills.json
client:
  database: { port: 3306, name: openstack, user: openstack, password: '{{dbPassword}}' }
  broker: { port: 5672, user: openstack, password: '{{messagePassword}}' }
  api: { port: 8774, path: / }
  identity: { port: 5000, user: admin, password: '{{adminPassword}}', project: admin }

safeguards: [pacemaker.fencing-enabled, pacemaker.minority-policy, rabbitmq.partition-handling]

# An answer that is right for no cause is hidden, or learners would rule it out by habit. Stored answers may still name it.
systems:
  - id: api
    title: { en: 'The API, and its configuration', zh-CN: API 及其配置 }
    causes:
      - id: stopped
        hidden: true
        text: { en: The service does not run., zh-CN: 服务没有运行。 }
      - id: one-database
        text: { en: It uses one controller's database instead of the VIP., zh-CN: 服务连接的是某个控制节点的数据库，而不是虚拟 IP。 }
      - id: wrong-password
        text: { en: Its password for the database is wrong., zh-CN: 服务使用的数据库密码不对。 }
      - id: overloaded
        hidden: true
        text: { en: It has too few workers for its requests., zh-CN: 工作进程太少，处理不了这么多请求。 }
      - id: waits-for-cache
        text: { en: It waits too long for a cache server that does not answer., zh-CN: 服务等待没有应答的缓存服务器的时间太长。 }
      - id: no-cache
        hidden: true
        text: { en: Its cache is switched off., zh-CN: 服务的缓存被关闭了。 }
  - id: memcached
    title: { en: The cache (memcached), zh-CN: 缓存（memcached） }
    causes:
      - id: full
        hidden: true
        text: { en: The cache is full and evicts what is still needed., zh-CN: 缓存已满，仍有用的数据被淘汰。 }
      - id: refuses
        hidden: true
        text: { en: A server is stopped and refuses connections., zh-CN: 有一台服务器已停止，拒绝连接。 }
      - id: silent
        text: { en: 'A server does not answer, and its clients wait too long for it.', zh-CN: 有一台服务器没有应答，而客户端等待的时间太长。 }
      - id: order
        hidden: true
        text: { en: The controllers list the servers in different orders., zh-CN: 各控制节点上服务器列表的顺序不一致。 }
      - id: connections
        hidden: true
        text: { en: A server has reached its limit of connections., zh-CN: 有一台服务器的连接数已达上限。 }
  - id: galera
    title: { en: The database (Galera), zh-CN: 数据库（Galera） }
    causes:
      - id: one-down
        hidden: true
        text: { en: One server is down., zh-CN: 有一台服务器停止了。 }
      - id: flow-control
        text: { en: 'One member cannot apply writes in time, so flow control stops the others.', zh-CN: 一个成员来不及应用写入，流控使其他成员停了下来。 }
      - id: two-clusters
        hidden: true
        text: { en: There are two separate clusters., zh-CN: 出现了两个互不相干的集群。 }
      - id: no-primary
        text: { en: 'There is no primary component, and the members cannot form one.', zh-CN: 没有主组件，各成员也无法自行组成主组件。 }
      - id: transfer
        hidden: true
        text: { en: A state transfer begins again and again., zh-CN: 状态同步反复重新开始。 }
      - id: blocked-host
        text: { en: 'It has blocked the address of a client after too many broken connections.', zh-CN: 中断的连接太多，数据库封锁了客户端的地址。 }
      - id: connections
        text: { en: 'One client holds all the connections that the database allows.', zh-CN: 一个客户端占用了数据库允许的全部连接。 }
  - id: rabbitmq
    title: { en: The message bus (RabbitMQ), zh-CN: 消息总线（RabbitMQ） }
    causes:
      - id: cookie
        hidden: true
        text: { en: A broker has a different Erlang cookie., zh-CN: 有一个 broker 的 Erlang cookie 不同。 }
      - id: alarm
        text: { en: An alarm of one broker blocks all publishers., zh-CN: 一个 broker 的资源告警阻塞了所有发布者。 }
      - id: one-copy
        text: { en: 'A queue had one copy, on a broker that is gone.', zh-CN: 队列只有一个副本，所在的 broker 已经停止。 }
      - id: partition
        text: { en: 'One broker cannot reach the others, and several brokers have paused.', zh-CN: 一个 broker 与其他 broker 不通，导致多个 broker 自行暂停。 }
      - id: permissions
        text: { en: The user of the services has lost its permissions., zh-CN: 服务使用的用户失去了权限。 }
      - id: binding
        text: { en: 'A binding is missing, so messages do not reach their queue.', zh-CN: 缺少绑定，消息到不了队列。 }
      - id: stuck-consumer
        text: { en: 'A consumer takes messages, and never handles them.', zh-CN: 有一个消费者取走了消息，却从不处理。 }
  - id: pacemaker
    title: { en: 'The cluster manager and the VIP (Pacemaker, Corosync)', zh-CN: 集群管理器和虚拟 IP（Pacemaker、Corosync） }
    causes:
      - id: no-quorum
        text: { en: The cluster has no quorum., zh-CN: 集群未达到法定票数。 }
      - id: fencing-fails
        text: { en: 'A lost node cannot be fenced, so no other node takes over.', zh-CN: 失联的节点无法隔离，所以资源没有被接管。 }
      - id: maintenance
        text: { en: The cluster was left in maintenance mode., zh-CN: 集群一直处于维护模式。 }
      - id: banned
        text: { en: A constraint forbids the VIP on every controller., zh-CN: 某条约束使虚拟 IP 无法在任何控制节点上启动。 }
      - id: second-holder
        text: { en: 'A second controller has the VIP, and the cluster does not know it.', zh-CN: 另一个控制节点也有虚拟 IP，而集群并不知道。 }
      - id: short-monitor
        text: { en: 'A monitor has too short a time-out, so a healthy resource counts as failed.', zh-CN: 监视操作的超时时间太短，正常的资源被判为故障。 }
      - id: no-monitor
        text: { en: 'A resource has no monitor, so the cluster does not notice that it is gone.', zh-CN: 资源没有监视操作，集群没有发现它已经消失。 }
  - id: haproxy
    title: { en: The load balancer (HAProxy), zh-CN: 负载均衡器（HAProxy） }
    causes:
      - id: shallow-check
        text: { en: Its health check does not notice a broken server., zh-CN: 健康检查没有发现已损坏的服务器。 }
      - id: strict-check
        text: { en: Its health check marks healthy servers as down., zh-CN: 健康检查把正常的服务器判为故障。 }
      - id: time-outs
        text: { en: Its time-outs are too short and cut connections., zh-CN: 超时时间太短，连接被切断。 }
      - id: old-sessions
        text: { en: Old connections stay on a server that it has marked as down., zh-CN: 旧连接仍留在已被摘除的服务器上。 }
      - id: limit
        text: { en: It has reached its limit of connections., zh-CN: 连接数已达上限。 }
      - id: old-process
        text: { en: 'A second process with an old configuration serves the same port.', zh-CN: 另一个进程使用旧配置，监听着同一个端口。 }
  - id: keystone
    title: { en: The identity service (Keystone), zh-CN: 身份认证服务（Keystone） }
    causes:
      - id: clock
        hidden: true
        text: { en: 'A clock is wrong, so tokens are not valid yet.', zh-CN: 时钟不准，令牌尚未生效。 }
      - id: other-keys
        text: { en: One controller has different Fernet keys., zh-CN: 有一个控制节点的 Fernet 密钥不同。 }
      - id: endpoint
        hidden: true
        text: { en: The catalogue names a controller instead of the VIP., zh-CN: 服务目录里写的是控制节点，而不是虚拟 IP。 }
      - id: dead-connections
        text: { en: Its workers wait on database connections whose other end is gone., zh-CN: 工作线程在等待对端已经消失的数据库连接。 }
      - id: schema
        hidden: true
        text: { en: Its database schema has the wrong version., zh-CN: 数据表的版本不匹配。 }
      - id: broken-key
        text: { en: 'A Fernet key is damaged.', zh-CN: 有一个 Fernet 密钥已损坏。 }
  - id: network
    title: { en: The network, zh-CN: 网络 }
    causes:
      - id: filter
        text: { en: 'A packet filter drops the traffic of a service.', zh-CN: 包过滤规则丢弃了某个服务的流量。 }
      - id: large-packets
        text: { en: 'Small packets arrive, but large ones are lost.', zh-CN: 小数据包能到达，大数据包却丢失了。 }
