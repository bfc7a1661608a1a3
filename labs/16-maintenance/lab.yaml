# yaml-language-server: $schema=../../docs/schemas/lab.json
id: maintenance
title:
  en: 'Maintenance: change everything while users work'
  zh-CN: 维护：用户照常使用，变更照常进行
summary:
  en: >-
    Restart all three controllers with a script of your own, change passwords, switch on TLS and renew certificates. A
    client measures the outage.
  zh-CN: 用自己的脚本重启全部三个控制节点，更换密码，启用 TLS 并续期证书。客户端会测量中断的时间。
minutes: 115
needs: [keystone]
needsExperiments: true
# The solution restarts the services of the other labs.
solvedAlone: true
points: 28

tasks:
  - id: out-and-in
    title:
      en: Take one controller out, and put it back
      zh-CN: 摘除一个控制节点，再让它恢复服务
    hints:
      - en: Ask for each service what should happen to the connections that are already open.
        zh-CN: 对每个服务都想一想：已经建立的连接应当怎样处理？
      - en: >-
          `echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18` shows the states in HAProxy.
          `rabbitmqctl cluster_status` shows which broker is under maintenance.
        zh-CN: '`echo ''show stat'' | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18` 显示 HAProxy 里的状态。`rabbitmqctl cluster_status` 显示哪个 broker 处于维护模式。'
      - en: >-
          Close the database connections, and let the API connections end by themselves. To put the controller back,
          undo each step.
        zh-CN: 关闭数据库连接，让 API 连接自行结束。恢复服务时，撤销每一步操作。
  - id: roll
    title:
      en: Roll through all three
      zh-CN: 滚动维护三个控制节点
    hints:
      - en: Three nodes survive the loss of one. If one is already unavailable, your script would take out a second one.
        zh-CN: 三个节点经得起失去一个。如果已经有一个不可用，你的脚本摘除的就是第二个。
      - en: >-
          Port 9200 tells whether a database works, `nc -z NAME 5672` whether a broker takes clients, and `crm_mon -1`
          which nodes are online. `set -e` ends a script at the first failure, and `"$@"` stands for its arguments.
        zh-CN: 9200 端口反映数据库是否可用，`nc -z NAME 5672` 反映 broker 是否接受连接，`crm_mon -1` 显示哪些节点在线。`set -e` 让脚本一出错就退出，`"$@"` 代表脚本的参数。
      - en: In a loop over the controllers, check all three, then call `controller-out`, `ssh` and `controller-in`.
        zh-CN: 循环处理各个控制节点：先检查全部三个节点，再依次调用 `controller-out`、`ssh` 和 `controller-in`。
  - id: passwords
    title:
      en: Change passwords without an outage
      zh-CN: 更换密码而不中断服务
    hints:
      - en: While you restart one Keystone after another, both the old and the new account have to work.
        zh-CN: 逐个重启 Keystone 期间，新旧两个账户都必须可用。
      - en: >-
          `show grants for keystone` and `rabbitmqctl list_permissions` show what the new accounts need. The old ones
          are in `connection` and, three times, in `transport_url`.
        zh-CN: '`show grants for keystone` 和 `rabbitmqctl list_permissions` 显示新账户需要的权限。旧账户写在 `connection` 和 `transport_url` 里，在后者中出现三次。'
      - en: >-
          Create both accounts, change the files on all controllers, restart Keystone with `roll`, and drop the old
          account.
        zh-CN: 创建两个账户，修改所有控制节点上的文件，用 `roll` 重启 Keystone，再删除旧账户。
  - id: certificates
    title:
      en: Create a CA and certificates
      zh-CN: 创建 CA 和证书
    hints:
      - en: A client does not know which controller answers. It knows only the address that it has called.
        zh-CN: 客户端不知道应答的是哪个控制节点，只知道自己连接的地址。
      - en: >-
          `openssl x509 -in /etc/cloud-tls/cert.pem -noout -ext subjectAltName` shows the names. `DNS:` is not for
          addresses.
        zh-CN: '`openssl x509 -in /etc/cloud-tls/cert.pem -noout -ext subjectAltName` 显示证书里的名称。`DNS:` 不能用于 IP 地址。'
      - en: Every certificate also has to name the VIP, as an IP address.
        zh-CN: 每张证书还必须以 IP 地址的形式列出虚拟 IP。
  - id: https
    title:
      en: Offer HTTPS at the VIP
      zh-CN: 在虚拟 IP 上提供 HTTPS
    hints:
      - en: One `listen` section can have several `bind` lines. Each HAProxy needs the change.
        zh-CN: 一个 `listen` 段可以有多行 `bind`。每个 HAProxy 都要修改。
      - en: >-
          `haproxy -c -f /etc/haproxy/haproxy.cfg` checks the file. Read `openstack help endpoint set` for the
          catalogue.
        zh-CN: '`haproxy -c -f /etc/haproxy/haproxy.cfg` 可以检查配置文件。修改服务目录的方法见 `openstack help endpoint set`。'
      - en: >-
          Add a `bind` line with `both.pem`, set the header for requests with TLS, reload, and change the public
          endpoint.
        zh-CN: 添加一行使用 `both.pem` 的 `bind`，为 TLS 请求设置请求头，重新加载，再修改 public 端点。
  - id: database-tls
    title:
      en: Encrypt Keystone's database connections
      zh-CN: 加密 Keystone 的数据库连接
    hints:
      - en: >-
          A server can offer TLS without requiring it. Before a client verifies certificates, every server must have
          one.
        zh-CN: 服务器可以提供 TLS 而不强制使用。客户端要验证证书，每个服务器就都得先有证书。
      - en: >-
          `show variables like 'ssl%'` shows what a server has loaded, and `show create user keystone2` what the account
          demands. If a restarted node cannot join, remove the new options on the controllers that you have not restarted
          yet.
        zh-CN: '`show variables like ''ssl%''` 显示服务器加载了哪些文件，`show create user keystone2` 显示账户的要求。如果重启后的节点无法加入集群，请在尚未重启的控制节点上去掉新选项。'
      - en: Change all servers first, then all Keystones, and the account last.
        zh-CN: 先修改所有服务器，再修改所有 Keystone，最后修改账户。
  - id: broker-tls
    title:
      en: Encrypt Keystone's messages
      zh-CN: 加密 Keystone 的消息
    hints:
      - en: >-
          Keystone needs to be told both the new port and that it has to use TLS. Without a CA file, it verifies
          nothing.
        zh-CN: 既要告诉 Keystone 新的端口，也要让它使用 TLS。没有 CA 文件，Keystone 就不做任何验证。
      - en: >-
          `rabbitmq-diagnostics listeners` shows the ports, and `rabbitmqctl list_connections user ssl` who uses TLS.
        zh-CN: '`rabbitmq-diagnostics listeners` 显示端口，`rabbitmqctl list_connections user ssl` 显示谁在使用 TLS。'
      - en: >-
          Add the listener, write port 5671 after each broker in `transport_url`, set both options, and restart with
          `roll`.
        zh-CN: 添加监听端口，在 `transport_url` 的每个 broker 后面写上端口 5671，设置两个选项，再用 `roll` 重启。
  - id: renew
    title:
      en: Renew the certificates without a restart
      zh-CN: 续期证书而不重启服务
    hints:
      - en: You already have a script that writes new files. Each of the nine servers then has to read them.
        zh-CN: 你已经有了生成新文件的脚本。接下来要让九个服务器都读取这些文件。
      - en: >-
          `openssl s_client controller1:5671 </dev/null | openssl x509 -noout -serial` shows what a port serves. For
          MariaDB, add `-starttls mysql`.
        zh-CN: '`openssl s_client controller1:5671 </dev/null | openssl x509 -noout -serial` 显示端口实际提供的证书。对 MariaDB 要加上 `-starttls mysql`。'
      - en: Issue the certificates. On each controller, reload HAProxy, run `flush ssl`, and clear the broker's cache.
        zh-CN: 签发证书，然后在每个控制节点上重新加载 HAProxy、执行 `flush ssl`，并清空 broker 的缓存。
  - id: expiry
    title:
      en: Page before a certificate expires
      zh-CN: 证书过期之前发出通知
    hints:
      - en: >-
          A renewed file does not help while a server still uses the old certificate. Connect to the port, as a user
          does.
        zh-CN: 只要服务器还在用旧证书，文件更新了也没有用。要像用户那样连接端口来检查。
      - en: >-
          `-checkend` takes a number of seconds, and reports the result in the exit code. `quorate pager` shows what has
          arrived.
        zh-CN: '`-checkend` 的参数以秒为单位，结果由退出码表示。`quorate pager` 显示收到的通知。'
      - en: In a loop, fetch the certificate from the VIP, and send the same text with `resolved` set to true or false.
        zh-CN: 循环获取虚拟 IP 上的证书，每次发送同样的文字，并把 `resolved` 设为 true 或 false。
  - id: galera-tls
    title:
      en: 'Optional: TLS inside Galera'
      zh-CN: 选做：Galera 内部的 TLS
    hints:
      - en: At every moment, the node that restarts must be able to talk to the other two.
        zh-CN: 任何时候，重启的节点都必须能与另外两个节点通信。
      - en: >-
          There can be only one `wsrep_provider_options` line, so extend yours. `journalctl -u mariadb | grep ssl://`
          shows connections with TLS.
        zh-CN: '`wsrep_provider_options` 只能有一行，所以要在原有的那行里添加。`journalctl -u mariadb | grep ssl://` 显示使用 TLS 的连接。'
      - en: Add the certificates and `socket.dynamic=true` in one round, and remove `socket.dynamic` in a second round.
        zh-CN: 第一轮加上证书和 `socket.dynamic=true`，第二轮去掉 `socket.dynamic`。

routes:
  - name: galera-tls
    title:
      en: Standby without crmsh, renewal through HAProxy's socket, and TLS inside Galera
      zh-CN: 不用 crmsh 设置待机，通过 HAProxy 的套接字续期，并在 Galera 内部使用 TLS
