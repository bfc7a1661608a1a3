# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: At busy times, the services log "Deadlock found when trying to get lock", and some requests fail.
    zh-CN: 繁忙时，服务的日志里出现“Deadlock found when trying to get lock”，部分请求失败。
  command: /usr/share/doc/quorate/nightly-test.sh writers
  mistakes: [round-robin]
- complaint:
    en: We have started one more service. Since then, new connections to the database hang, although the database is idle.
    zh-CN: 我们又启动了一个服务。此后，到数据库的新连接一直卡住，尽管数据库很空闲。
  command: /usr/share/doc/quorate/nightly-test.sh connections
  mistakes: [few-connections]
- complaint:
    en: The API is slow at busy times. One controller has much load, and the other two are idle.
    zh-CN: 繁忙时 API 很慢。一个控制节点负载很高，另外两个却很空闲。
  command: /usr/share/doc/quorate/nightly-test.sh api
  mistakes: [api-backups]
- complaint:
    en: Last night HAProxy could not start on one controller. The whole cloud was away, although the other two controllers were healthy.
    zh-CN: 昨晚 HAProxy 在一个控制节点上无法启动。整个云都中断了，尽管另外两个控制节点是健康的。
  command: /usr/share/doc/quorate/nightly-test.sh failover
  mistakes: [not-colocated, weak-colocation]
- complaint:
    en: Monitoring has no figures of one load balancer since yesterday.
    zh-CN: 从昨天起，监控就收不到其中一个负载均衡器的数据。
  command: /usr/share/doc/quorate/nightly-test.sh statistics
  mistakes: [no-statistics]
- complaint:
    en: Last night's security scan has reached a page with the names and the states of our servers.
    zh-CN: 昨晚的安全扫描访问到了一个页面，上面有我们各台服务器的名称和状态。
  command: /usr/share/doc/quorate/nightly-test.sh exposure
  mistakes: [open-statistics]
  everywhere: [statistics-everywhere]
