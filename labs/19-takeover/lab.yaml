# yaml-language-server: $schema=../../docs/schemas/lab.json
id: takeover
title:
  en: 'Takeover: find five defects'
  zh-CN: 接手集群：找出五个缺陷
summary:
  en: >-
    The short form of the capstone. You take over a finished cluster that has five defects, and make it meet its
    specification.
  zh-CN: 综合实验的精简版。你要接手一个已经建好、但有五个缺陷的集群，让它符合需求说明。
minutes: 90
standalone: true
needs: [capstone]
needsExperiments: true
points: 20
defects:
  seed: '{{customerPassword}}'
  groups:
    - [classic-queue, one-member, two-members, short-lived-messages]
    - [no-rows, oldest-backup, newest-backup, hourly-backups]
    - [connect-check, process-check, three-writers, two-writers]
    - [sees-itself, lower-priority, not-tracked, slow-to-let-go]
    - [expired-certificate, tls-to-keystone, other-address, unreadable-keys]

tasks:
  - id: logins
    title:
      en: Logins over HTTPS
      zh-CN: 通过 HTTPS 登录
    hints:
      - en: 'A request passes two connections: one to the load balancer, and one from there to Keystone.'
        zh-CN: 一个请求要经过两段连接：一段到负载均衡器，一段从负载均衡器到 Keystone。
      - en: Read the error of the client, the journal of HAProxy, and the log of Keystone.
        zh-CN: 阅读客户端的报错，以及 HAProxy 和 Keystone 的日志。
      - en: >-
          The certificate must be valid today, and for the VIP. HAProxy must use the protocol that Keystone speaks.
          Keystone must be able to read its keys.
        zh-CN: 证书必须在有效期内，且对虚拟 IP 有效。HAProxy 连接 Keystone 时必须使用 Keystone 支持的协议。Keystone 必须能读取自己的密钥。
  - id: address
    title:
      en: One address for the database
      zh-CN: 数据库的统一地址
    hints:
      - en: The load balancer knows only what its health check tells it.
        zh-CN: 负载均衡器只知道健康检查报告的情况。
      - en: Make one database hang. Compare the answer of its health check with its state in HAProxy.
        zh-CN: 让一个数据库卡死，再比较健康检查的应答和该数据库在 HAProxy 里的状态。
      - en: >-
          The health check must run a query with a time limit, and HAProxy must read the status of the answer. Only one
          server may have connections, also after a server has come back.
        zh-CN: 健康检查必须执行带时限的查询，HAProxy 必须读取应答的状态码。只能有一台服务器持有连接，某台服务器恢复之后也是如此。
  - id: partition
    title:
      en: No split brain
      zh-CN: 不发生脑裂
    hints:
      - en: A holder that is cut off cannot be told to give the VIP up.
        zh-CN: 持有者失联后，就收不到要求它放弃虚拟 IP 的指令。
      - en: >-
          Read the journal of Keepalived on the old holder after the experiment, and `vrrp_script` in
          keepalived.conf(5).
        zh-CN: 故障测试结束后，请阅读原持有者上 Keepalived 的日志，以及 keepalived.conf(5) 里的 `vrrp_script`。
      - en: >-
          The script must fail on a controller that is alone, and its failure must put the instance into the state
          FAULT before the others take the VIP.
        zh-CN: 控制节点与另外两个节点都失联时，脚本必须失败；脚本失败时，实例必须在其他节点接管虚拟 IP 之前进入 FAULT 状态。
  - id: messages
    title:
      en: Messages that survive a broker
      zh-CN: 一个 broker 崩溃，消息也不丢失
    hints:
      - en: A cluster of brokers does not copy every queue.
        zh-CN: broker 组成了集群，不代表每个队列都会被复制。
      - en: List the type, the members and the policy of the queue in its virtual host.
        zh-CN: 在队列所在的虚拟主机里，列出队列的类型、成员和策略。
      - en: >-
          The queue must be a quorum queue with three members, and no policy may drop its messages. A queue can get more
          members, but it cannot change its type: move the messages before you delete it.
        zh-CN: 队列必须是有三个成员的仲裁队列，且不能有丢弃消息的策略。队列可以增加成员，但不能更改类型：删除队列之前，先把消息迁走。
  - id: backups
    title:
      en: A way back after a wrong statement
      zh-CN: 误执行语句后能恢复数据
    hints:
      - en: A backup can be made on time, and still be of no use.
        zh-CN: 按时完成的备份，也可能毫无用处。
      - en: Download a backup and read it. Then find out which backup the restore script chooses.
        zh-CN: 下载一个备份，看看里面的内容。再弄清恢复脚本选的是哪个备份。
      - en: >-
          Backups must be made often enough and contain the rows. The script must choose the newest one from before the
          given time.
        zh-CN: 备份必须足够频繁，且包含表里的数据，脚本必须选择指定时间之前的最新备份。

routes:
  - name: other-repairs
    title:
      en: A TCP check and a stick table in HAProxy, and a new queue for the messages
      zh-CN: 在 HAProxy 里使用 TCP 检查和粘滞表，并把消息迁移到新队列
