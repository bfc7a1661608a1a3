# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: Since last night's maintenance, the services log "Can't connect to server" for at least one of the three databases.
    zh-CN: 昨晚维护之后，服务连接三个数据库中的至少一个时，日志里出现“Can't connect to server”。
  command: /usr/share/doc/quorate/nightly-test.sh servers
  mistakes: [nobody-bootstrapped, all-crashed, other-name, copied-configuration, statement-format, semicolon-behind-quote, overridden-address, clients-on-cluster-network, wrong-suffix, provider-of-red-hat, members-by-name, data-of-root]
  everywhere: [loopback]
- complaint:
    en: No service can use its database. The servers run, and answer each login with an error.
    zh-CN: 所有服务都无法使用自己的数据库。服务器在运行，但对每次登录都返回错误。
  command: /usr/share/doc/quorate/nightly-test.sh login
  mistakes: [local-account, other-password, no-database]
- complaint:
    en: A user has changed a quota. Now some page loads show the new value, and others show the old value.
    zh-CN: 一位用户修改了配额。现在刷新页面时，有时显示新值，有时显示旧值。
  command: /usr/share/doc/quorate/nightly-test.sh rows
  mistakes: [wsrep-off, wrong-group, table-from-a-dump]
  everywhere: [other-engine]
- complaint:
    en: The load balancer has taken at least one database out of service, although that database answers queries.
    zh-CN: 负载均衡器停用了至少一个数据库，尽管那个数据库仍能应答查询。
  command: /usr/share/doc/quorate/nightly-test.sh health
  mistakes: [no-health-account, health-stopped]
  everywhere: [unreadable-password, health-check-from-windows, health-on-loopback]
- complaint:
    en: After a power cut in the whole room, the rows of the last second were missing. The database had acknowledged those rows.
    zh-CN: 整个机房断电之后，最后一秒写入的行丢失了。数据库此前已经确认过这些写入。
  command: /usr/share/doc/quorate/nightly-test.sh commits
  mistakes: [not-durable]
- complaint:
    en: Last night's security scan has found a port of the database on a network where that port does not belong.
    zh-CN: 昨晚的安全扫描发现，数据库的一个端口出现在了它不该出现的网络上。
  command: /usr/share/doc/quorate/nightly-test.sh exposure
  everywhere: [everywhere, open-group, second-provider-options, health-everywhere]
