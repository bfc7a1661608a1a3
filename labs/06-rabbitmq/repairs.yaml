# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: New virtual machines stay in the state BUILD. All services log errors about the same broker, or about all brokers.
    zh-CN: 新建的虚拟机一直停在 BUILD 状态。所有服务都在日志里报告同一个 broker 或全部 broker 出错。
  command: /usr/share/doc/quorate/nightly-test.py brokers
  mistakes: [loopback, cluster-network, not-joined, certificates-only, other-backend, no-connections, user-in-capitals, no-permissions, may-not-configure]
- complaint:
    en: One service logs errors of its message queue again and again. The other services work.
    zh-CN: 有一个服务的日志里反复出现消息队列的错误。其他服务都正常。
  command: /usr/share/doc/quorate/nightly-test.py services
  mistakes: [rabbit-hosts]
  everywhere: [wrong-password, bare-hosts, other-vhost, as-guest, virtual-address, broken-file]
- complaint:
    en: One controller was off for an hour last night. Nova could send no message during that hour, although two brokers were running.
    zh-CN: 昨晚有一个控制节点关机了一小时。这一小时里 Nova 发不出任何消息，尽管还有两个 broker 在运行。
  command: /usr/share/doc/quorate/nightly-test.py without-one
  mistakes: [one-broker]
- complaint:
    en: The billing team has got no notification since yesterday. The services log no error.
    zh-CN: 计费团队从昨天起就没有收到任何通知。各个服务的日志里没有错误。
  command: /usr/share/doc/quorate/nightly-test.py notifications
  mistakes: [no-queue]
- complaint:
    en: We want to update the controllers one after the other. The test before that maintenance warns that a queue would stop.
    zh-CN: 我们打算逐个更新控制节点。维护之前的测试警告说，有一个队列会因此停止工作。
  command: /usr/share/doc/quorate/nightly-test.py maintenance
  mistakes: [classic-queue, lost-member, early-queue]
- complaint:
    en: Last night's security scan has reached a broker in a way that our services do not use.
    zh-CN: 昨晚的安全扫描通过一条我们的服务并不使用的途径访问到了 broker。
  command: /usr/share/doc/quorate/nightly-test.py exposure
  mistakes: [everywhere, guest-open]
