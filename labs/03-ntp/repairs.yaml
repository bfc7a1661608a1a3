# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: Monitoring warns that at least one controller does not follow the time source of our site. Its clock may drift, and then tokens expire too early.
    zh-CN: 监控告警：至少有一个控制节点没有跟随本站点的时间源。它的时钟可能漂移，令牌就会过早失效。
  command: /usr/share/doc/quorate/nightly-test.sh source
  mistakes: [misspelt-directive, masked, default-port, pool-only, wrong-address, only-each-other]
  everywhere: [file-suffix, unfinished-line, unknown-option, private-sources]
- complaint:
    en: The compute team says that their machines cannot get the time from our controllers.
    zh-CN: 计算团队反映，他们的机器无法从我们的控制节点获取时间。
  command: /usr/share/doc/quorate/nightly-test.sh clients
  mistakes: [other-network]
  everywhere: [serves-nobody, denied-again, allow-in-text-file, port-zero]
- complaint:
    en: Last night's security scan got answers from our time servers, although it asked from outside the management network.
    zh-CN: 昨晚的安全扫描从管理网络之外发起查询，却得到了我们时间服务器的应答。
  command: /usr/share/doc/quorate/nightly-test.sh exposure
  mistakes: [open-to-all]
