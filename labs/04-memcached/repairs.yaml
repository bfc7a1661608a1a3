# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: Logins have been slow since this morning. The API services log that they cannot reach a cache server.
    zh-CN: 今天早上起，登录变慢了。API 服务的日志说无法连接某个缓存服务器。
  command: /usr/share/doc/quorate/nightly-test.py servers
  mistakes: [missing-user, copied-configuration, loopback, cluster-network]
  everywhere: [ignored-options, wrong-port]
- complaint:
    en: Last night's security scan has reached the cache in a way that our services do not use. The cache holds tokens, and asks for no password.
    zh-CN: 昨晚的安全扫描通过一条我们的服务并不使用的途径访问到了缓存。缓存里存着令牌，而且不要求密码。
  command: /usr/share/doc/quorate/nightly-test.py exposure
  everywhere: [everywhere, udp]
- complaint:
    en: At busy times, Keystone has to validate the same tokens again and again. The cache forgets values long before they expire.
    zh-CN: 繁忙时，Keystone 不得不反复验证同样的令牌。缓存里的值远未过期就丢失了。
  command: /usr/share/doc/quorate/nightly-test.py capacity
  mistakes: [default-memory, own-command-line]
- complaint:
    en: We have started more API workers. The new workers get errors from the cache, and the old workers do not.
    zh-CN: 我们启动了更多的 API 工作进程。新的工作进程访问缓存时报错，旧的却没有。
  command: /usr/share/doc/quorate/nightly-test.py connections
  mistakes: [default-connections]
- complaint:
    en: The compute team has tried Nova with our file. The service ends with an error while it starts.
    zh-CN: 计算团队用我们的配置文件试运行了 Nova。服务在启动过程中报错退出。
  command: /usr/share/doc/quorate/nightly-test.py start
  mistakes: [timeout-with-unit]
  everywhere: [unreadable-file, byte-order-mark, pymemcache]
- complaint:
    en: The database has much more load than we have planned for. A result that one controller has cached is often calculated again.
    zh-CN: 数据库的负载远高于预期。一个控制节点已经缓存的结果，常常又被重新计算。
  command: /usr/share/doc/quorate/nightly-test.py results
  mistakes: [no-backend, option-name, no-cache-list, cache-on-localhost, other-order, missing-host, client-port, cache-misspelt]
  everywhere: [cache-off, in-process, space-separated]
- complaint:
    en: Keystone is overloaded. A token that one controller has validated is often validated again.
    zh-CN: Keystone 过载了。一个控制节点已经验证过的令牌，常常又被重新验证。
  command: /usr/share/doc/quorate/nightly-test.py tokens
  mistakes: [local-only, no-token-list, misspelt-host, comment-behind-value, token-two-hosts, token-order]
  everywhere: [token-spaces, token-port, zero-timeout]
- complaint:
    en: Last night controller3 hung for some minutes. During that time, requests through the other two controllers were slow.
    zh-CN: 昨晚 controller3 卡死了几分钟。在那段时间里，经过另外两个控制节点的请求变得很慢。
  command: /usr/share/doc/quorate/nightly-test.py silent-server
  mistakes: [default-timeouts]
  everywhere: [crossed-timeouts]
