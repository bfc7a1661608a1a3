# yaml-language-server: $schema=../../docs/schemas/lab.json
id: capstone
title:
  en: 'Capstone: build to a specification'
  zh-CN: 综合实验：按需求说明搭建集群
summary:
  en: >-
    You get a customer's specification and three empty controllers. You choose the tools, and experiments test what your
    cluster survives.
  zh-CN: 你会拿到客户的需求说明和三个空白的控制节点。工具由你选择，故障测试会检验你的集群经得起哪些故障。
minutes: 480
standalone: true
needsExperiments: true
packages: [keystone, monitoring-plugins-basic, prometheus, prometheus-alertmanager, prometheus-blackbox-exporter]
resources: { memory: 700, disk: 900 }
points: 47

tasks:
  - id: database
    title:
      en: Three copies of the database
      zh-CN: 数据库的三个副本
    hints:
      - en: One node has to form the cluster before the others can join it.
        zh-CN: 必须先由一个节点建立集群，其他节点才能加入。
      - en: The lab on Galera explains the options. The journal of MariaDB says why a node does not join.
        zh-CN: Galera 实验讲解了各个选项。节点无法加入的原因，可以在 MariaDB 的日志里找到。
      - en: >-
          Configure all three, form the cluster on one, and start the others one at a time. Then create the database and
          the account once.
        zh-CN: 配置好三个节点，在其中一个上建立集群，再逐个启动其他节点。然后创建数据库和账户，只需创建一次。
  - id: address
    title:
      en: One address for the database
      zh-CN: 数据库的统一地址
    hints:
      - en: 'Two things can fail here: the database behind the address, and the program at the address.'
        zh-CN: 这里有两处可能出故障：地址后面的数据库，以及监听这个地址的程序。
      - en: The lab on HAProxy explains health checks, and how the VIP follows the load balancer.
        zh-CN: HAProxy 实验讲解了健康检查，以及如何让虚拟 IP 跟随负载均衡器。
      - en: >-
          Let a health check run a query with a time limit. Use one server, with two backup servers. Allow the VIP only
          where the load balancer runs.
        zh-CN: 让健康检查执行一次带时限的查询。只使用一台服务器，另外两台备用。只允许运行着负载均衡器的节点持有虚拟 IP。
  - id: partition
    title:
      en: No split brain
      zh-CN: 不发生脑裂
    hints:
      - en: A holder that is cut off cannot be told to give the VIP up.
        zh-CN: 持有者失联后，就收不到要求它放弃虚拟 IP 的指令。
      - en: Read about quorum and fencing in the lab on Pacemaker, or about `vrrp_script` in keepalived.conf(5).
        zh-CN: 请阅读 Pacemaker 实验里关于法定票数和隔离的内容，或者 keepalived.conf(5) 里的 `vrrp_script`。
      - en: >-
          Either the majority fences the holder, or the holder notices that it is alone and gives the VIP up before the
          others take it.
        zh-CN: 要么由多数派隔离持有者，要么让持有者自己发现已经失联，抢在其他节点接管之前放弃虚拟 IP。
  - id: messages
    title:
      en: Messages that survive a broker
      zh-CN: 一个 broker 崩溃，消息也不丢失
    hints:
      - en: A cluster of brokers does not copy every queue.
        zh-CN: broker 组成了集群，不代表每个队列都会被复制。
      - en: The lab on RabbitMQ compares the types of queues. rabbitmqctl(8) describes virtual hosts and permissions.
        zh-CN: RabbitMQ 实验比较了各种队列类型。虚拟主机和权限的说明见 rabbitmqctl(8)。
      - en: Form the cluster first. Then declare a quorum queue, so that it gets a member on each broker.
        zh-CN: 先组建集群，再声明仲裁队列，这样队列在每个 broker 上都有一个成员。
  - id: logins
    title:
      en: Logins over HTTPS
      zh-CN: 通过 HTTPS 登录
    hints:
      - en: Get one login to work without TLS first. Keystone needs a database of its own.
        zh-CN: 先不用 TLS，成功登录一次。Keystone 需要有自己的数据库。
      - en: The lab on Keystone explains the setup, and the lab on maintenance explains certificates.
        zh-CN: Keystone 实验讲解了安装和配置，维护实验讲解了证书。
      - en: >-
          The bootstrap of Keystone creates an administrator and the endpoint. The customer needs only the role `member`.
          End TLS at the load balancer, with a certificate that names the VIP.
        zh-CN: Keystone 的引导（bootstrap）命令会创建管理员和端点。客户只需要 `member` 角色。由负载均衡器解密 TLS，所用的证书要包含虚拟 IP。
  - id: tokens
    title:
      en: Tokens that work everywhere
      zh-CN: 令牌在每个节点上都有效
    hints:
      - en: A Keystone can read only tokens for which it has the key.
        zh-CN: Keystone 必须有对应的密钥，才能解密令牌。
      - en: Compare the folders of the Fernet keys before and after a rotation.
        zh-CN: 在轮换前后，比较各个 Fernet 密钥目录。
      - en: >-
          Rotate on one controller, and copy the whole folder to the others. Let the load balancer check each Keystone
          with an HTTP request.
        zh-CN: 在一个控制节点上轮换，再把整个目录复制到其他节点。让负载均衡器用 HTTP 请求检查每个 Keystone。
  - id: pages
    title:
      en: A failure causes a page
      zh-CN: 出了故障，有人收到通知
    hints:
      - en: A controller cannot be relied on to report its own failure.
        zh-CN: 不能指望控制节点报告自己的故障。
      - en: The lab on monitoring explains the pager. `quorate pager` shows what has arrived.
        zh-CN: 监控实验讲解了寻呼器。`quorate pager` 显示已收到的通知。
      - en: >-
          Let each controller check the two others and log in at the VIP, with time limits. Send a page when a result
          changes.
        zh-CN: 让每个控制节点检查另外两个节点，并通过虚拟 IP 登录，这些操作都要设置时限。结果有变化时就发送通知。
  - id: backups
    title:
      en: A way back after a wrong statement
      zh-CN: 误执行语句后能恢复数据
    hints:
      - en: The newest backup may already contain the damage.
        zh-CN: 最新的备份里，数据可能已经损坏了。
      - en: The lab on recovery explains the store. mariadb-dump(1) is fast enough for a small database.
        zh-CN: 恢复实验讲解了备份存储。对于小型数据库，mariadb-dump(1) 已经够快。
      - en: >-
          Put the time into the name of each backup. To restore, download the newest one from before the given time, and
          only then change the database.
        zh-CN: 把时间写进每个备份的文件名。恢复时，先下载指定时间之前的最新备份，下载完成后才修改数据库。
  - id: patching
    title:
      en: Patching without a maintenance window
      zh-CN: 不用维护窗口也能打补丁
    hints:
      - en: A service that has started is not always ready.
        zh-CN: 服务已经启动，不代表已经就绪。
      - en: The lab on maintenance explains how to ask Galera and RabbitMQ whether one node may leave.
        zh-CN: 维护实验讲解了如何向 Galera 和 RabbitMQ 查询能否摘除一个节点。
      - en: >-
          Check all three first. Then, for each controller, move the clients away, run the command, and wait until all
          three serve again.
        zh-CN: 先检查全部三个节点。然后逐个处理控制节点：切走客户端，执行命令，等到三个节点都能提供服务。
  - id: power
    title:
      en: Back after a power cut
      zh-CN: 断电后自动恢复
    hints:
      - en: A service that you have started by hand may not start at boot.
        zh-CN: 你手动启动的服务，开机时不一定会启动。
      - en: >-
          For each service, find out who starts it: systemd or the cluster manager. Also look for settings that are in
          no file.
        zh-CN: 弄清每个服务由谁启动：是 systemd，还是集群管理器。再找一找哪些设置没有写进文件。
      - en: >-
          Enable each service that the cluster manager does not start, and the cluster manager itself. Write kernel
          settings into a file.
        zh-CN: 把不由集群管理器启动的服务都设为开机启动，集群管理器本身也一样。把内核参数写进文件。

routes:
  - name: pacemaker
    title:
      en: Pacemaker with pcs and fencing, and the plug-ins of Nagios
      zh-CN: 使用 Pacemaker、pcs 和隔离，以及 Nagios 插件
  - name: prometheus
    title:
      en: A health check in Python, Prometheus, and backups from a timer
      zh-CN: 使用 Python 编写的健康检查、Prometheus，以及由定时器触发的备份
