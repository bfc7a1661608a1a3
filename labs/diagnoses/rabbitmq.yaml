# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed RabbitMQ checks, and of problems that operators meet besides. Ranks: from 100 on, a broker does
# not serve; below, it serves with wrong settings; below 50, the set-up of a later task is missing, which must not be
# shown as the cause of a failure in an earlier one.

# Not running

- code: rabbitmq.masked
  when: { rabbitmq.active: false, rabbitmq.enabledState: { matches: ^masked } }
  message:
    en: >-
      rabbitmq-server.service is masked on {{node}}: systemd refuses to start it until it is unmasked.
    zh-CN: >-
      {{node}} 上的 rabbitmq-server.service 已被屏蔽（masked）：解除屏蔽之前，systemd 拒绝启动它。
  look: systemctl is-enabled rabbitmq-server
  rank: 150

- code: rabbitmq.stopped
  when: { rabbitmq.active: false, rabbitmq.activeState: inactive, rabbitmq.running: false }
  message:
    en: >-
      RabbitMQ on {{node}} is stopped: somebody told systemd so, or never started it. It did not fail.
    zh-CN: '{{node}} 上的 RabbitMQ 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。'
  look: systemctl status rabbitmq-server
  rank: 110

- code: rabbitmq.cookie-mode
  when:
    rabbitmq.active: false
    rabbitmq.activeState: { oneOf: [failed, activating] }
    rabbitmq.cookieMode: { not: { matches: '00$' } }
  message:
    en: >-
      The file /var/lib/rabbitmq/.erlang.cookie on {{node}} has mode {{rabbitmq.cookieMode}}: others than its owner may
      read it. Erlang refuses to start with a secret that is none, and systemd tries again every ten seconds.
    zh-CN: >-
      {{node}} 上的 /var/lib/rabbitmq/.erlang.cookie 权限是 {{rabbitmq.cookieMode}}，属主以外的人也能读。密钥可能已经泄露，Erlang 拒绝启动，systemd 每十秒重试一次。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie; tail -n 5 /var/log/rabbitmq/rabbitmq-server.error.log
  rank: 130

- code: rabbitmq.cookie-owner
  when:
    rabbitmq.active: false
    rabbitmq.activeState: { oneOf: [failed, activating] }
    rabbitmq.cookieOwner: { not: rabbitmq }
  message:
    en: >-
      The file /var/lib/rabbitmq/.erlang.cookie on {{node}} belongs to {{rabbitmq.cookieOwner}}. The broker runs as the
      user rabbitmq and cannot read it, which happens when root copies the file. It does not start.
    zh-CN: >-
      {{node}} 上的 /var/lib/rabbitmq/.erlang.cookie 属于 {{rabbitmq.cookieOwner}}。broker 以用户 rabbitmq 运行，读不了它，所以无法启动。用 root 复制文件时常会这样。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie; tail -n 5 /var/log/rabbitmq/rabbitmq-server.error.log
  rank: 131

- code: rabbitmq.inconsistent-cluster
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: inconsistent-cluster } }
  message:
    en: >-
      {{node}} believes that it belongs to a cluster, and the others disagree: they have forgotten it, or were built
      anew. Such a node does not start with what it remembers.
    zh-CN: >-
      {{node}} 认为自己属于某个集群，而其他节点不承认：它们已经把它忘掉，或者被重建过。带着这样的记录，它无法启动。
  look: grep -h inconsistent_cluster /var/log/rabbitmq/*.log | tail -n 3
  rank: 128

- code: rabbitmq.old-file-name
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: old-format-broken } }
  message:
    en: >-
      On {{node}} there is a file /etc/rabbitmq/rabbitmq.config, whose content RabbitMQ does not understand, so it ends
      before it starts. A file of this name has to be written as Erlang terms. Lines such as `name = value` belong in
      /etc/rabbitmq/rabbitmq.conf, without the last two letters.
    zh-CN: >-
      {{node}} 上有一个文件 /etc/rabbitmq/rabbitmq.config，RabbitMQ 读不懂它的内容，还没启动就退出了。叫这个名称的文件必须用 Erlang 项的格式来写。`名称 = 值` 这样的行要写在 /etc/rabbitmq/rabbitmq.conf 里，文件名少最后两个字母。
  look: ls -l /etc/rabbitmq; grep -F 'rabbitmq.config' /var/log/rabbitmq/rabbitmq-server.log | tail -n 3
  rank: 129

- code: rabbitmq.configuration-broken
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: configuration-broken } }
  message:
    en: >-
      RabbitMQ on {{node}} rejects its configuration and ends before it starts: a misspelt name, a wrong value, or a
      file that it names and that the user rabbitmq may not read. Its log says which one.
    zh-CN: '{{node}} 上的 RabbitMQ 不接受自己的配置，还没启动就退出了：名称写错、值不合法，或者配置里指定的文件 rabbitmq 用户读不了。具体是哪一处，它的日志里有。'
  look: grep -F '[error]' /var/log/rabbitmq/rabbitmq-server.log | grep -m 5 -i -E 'conf|setting|valid'
  rank: 127

- code: rabbitmq.data-unreadable
  when:
    rabbitmq.active: false
    rabbitmq.problems: { includes: data-unreadable }
    rabbitmq.foreignFiles: { not: [] }
  message:
    en: >-
      The broker on {{node}} may not read its own data, and ends: {{rabbitmq.foreignFiles}} does not belong to the user
      rabbitmq, as after a copy or a restore by root.
    zh-CN: >-
      {{node}} 上的 broker 无权读取自己的数据，所以退出了：{{rabbitmq.foreignFiles}} 不属于用户 rabbitmq。用 root 复制或恢复数据之后常会这样。
  look: ls -la /var/lib/rabbitmq/mnesia
  rank: 126

- code: rabbitmq.disk-full
  when: { rabbitmq.problems: { includes: disk-full } }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: The disk of {{node}} is full, and the broker there cannot write what it has to remember.
    zh-CN: '{{node}} 的磁盘已满，那里的 broker 无法写下必须记住的内容。'
  look: df -h /var/lib/rabbitmq /var/log
  rank: 127

- code: rabbitmq.address-unavailable
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: address-unavailable } }
  message:
    en: >-
      RabbitMQ on {{node}} is told to listen on an address that this machine does not have, and ends. This is what comes
      of copying another controller's configuration.
    zh-CN: >-
      配置让 {{node}} 上的 RabbitMQ 监听一个本机没有的地址，所以它退出了。原样复制别的控制节点的配置，就会这样。
  look: grep -n listeners /etc/rabbitmq/rabbitmq.conf; ip -4 -brief address
  rank: 126

- code: rabbitmq.port-taken
  when: { rabbitmq.portHolder: { matches: . } }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      Another program on {{node}}, {{rabbitmq.portHolder}}, listens on port 5672. Two programs cannot share it, so the
      broker does not come up.
    zh-CN: '{{node}} 上的另一个程序 {{rabbitmq.portHolder}} 占用了 5672 端口。两个程序不能共用一个端口，所以 broker 起不来。'
  look: ss -Hltnp 'sport = :5672'
  rank: 124

- code: rabbitmq.name-taken
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: name-taken } }
  message:
    en: >-
      A broker with the same node name runs on {{node}} already; it was started without systemd, so systemd's own one
      cannot start.
    zh-CN: '{{node}} 上已经有一个同名的 broker 在运行，它不是 systemd 启动的，所以 systemd 自己的那个起不来。'
  look: ps -C beam.smp -o pid,user,lstart; epmd -names
  rank: 123

- code: rabbitmq.name-unresolved
  when: { rabbitmq.unresolved: { not: [] } }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      On {{node}}, the name {{rabbitmq.unresolved}} leads to no address. The part after the @ in a node's name is looked
      up as a host name, so this broker cannot reach that one.
    zh-CN: >-
      在 {{node}} 上，名称 {{rabbitmq.unresolved}} 解析不到地址。节点名里 @ 后面的部分会被当作主机名来解析，所以这个 broker 找不到那一个。
  look: getent hosts controller1 controller2 controller3
  rank: 122

- code: rabbitmq.epmd-loopback
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: epmd-unreachable }, rabbitmq.epmdBound: loopback }
  message:
    en: >-
      On {{node}}, epmd listens on the loopback address only. A broker looks up nodes, also itself, under their host
      names, which lead to the management address; there nothing answers on port 4369, and it ends.
    zh-CN: >-
      {{node}} 上的 epmd 只监听回环地址。broker 查找节点（包括它自己）用的是主机名，主机名指向管理地址；那里的 4369 端口没有应答，所以它退出了。
  look: ss -Hltnp 'sport = :4369'; systemctl cat epmd.socket
  rank: 123

- code: rabbitmq.epmd-unresolved
  when: { rabbitmq.problems: { includes: name-unresolved }, rabbitmq.unresolved: [] }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      The broker on {{node}} looks for a node under a host name that leads nowhere: not the name of a controller, but one
      that stands in its configuration or in its own node name.
    zh-CN: >-
      {{node}} 上的 broker 在用一个解析不到的主机名寻找节点：那不是控制节点的名称，而是写在它的配置里、或者它自己的节点名里的名称。
  look: grep -n NODENAME /etc/rabbitmq/rabbitmq-env.conf; epmd -names
  rank: 121

- code: rabbitmq.waiting-refused
  when:
    rabbitmq.active: false
    rabbitmq.activeState: activating
    rabbitmq.cookieHash: { not: { same: true } }
  message:
    en: >-
      The broker on {{node}} has been starting for {{rabbitmq.stateSeconds}} seconds: it waits for the other members, and
      they reject it because its Erlang cookie is not theirs.
    zh-CN: >-
      {{node}} 上的 broker 已经启动了 {{rabbitmq.stateSeconds}} 秒：它在等其他成员，而它们因为 cookie 不同而拒绝它。
  look: sha256sum /var/lib/rabbitmq/.erlang.cookie; tail -q -n 5 /var/log/rabbitmq/rabbit@*.log
  rank: 125

- code: rabbitmq.waiting-for-tables
  fallback: true
  when:
    rabbitmq.active: false
    rabbitmq.activeState: activating
    rabbitmq.problems: { includes: waiting-for-tables }
    rabbitmq.cookieHash: { same: true }
  message:
    en: >-
      The broker on {{node}} waits for the tables of another member: it was not the last one to stop, so somebody else
      knows more than it does. It goes on waiting for five minutes and then starts over. It comes up as soon as the one
      that stopped last does.
    zh-CN: >-
      {{node}} 上的 broker 在等另一个成员的表：它不是最后停下的，有成员比它知道得多。它会等五分钟，然后重新来过。最后停下的那个一启动，它就起来了。
  look: grep -h 'Mnesia tables' /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 120

- code: rabbitmq.starting
  fallback: true
  when: { rabbitmq.active: false, rabbitmq.activeState: activating, rabbitmq.running: true, rabbitmq.restarts: 0 }
  message:
    en: >-
      The broker on {{node}} has been starting for {{rabbitmq.stateSeconds}} seconds. Some seconds are normal; after a
      minute it most likely waits for another member.
    zh-CN: '{{node}} 上的 broker 已经启动了 {{rabbitmq.stateSeconds}} 秒。几秒是正常的；超过一分钟，多半是在等另一个成员。'
  look: tail -q -n 5 /var/log/rabbitmq/rabbit@*.log
  rank: 50

- code: rabbitmq.fails-to-start
  when:
    rabbitmq.active: false
    rabbitmq.activeState: { oneOf: [failed, activating] }
    rabbitmq.running: false
    rabbitmq.startErrors: []
  message:
    en: >-
      RabbitMQ on {{node}} ends soon after its start; systemd has restarted it {{rabbitmq.restarts}} times. Its reason is
      in the log, at «BOOT FAILED».
    zh-CN: >-
      {{node}} 上的 RabbitMQ 启动后不久就退出，systemd 已经重启了它 {{rabbitmq.restarts}} 次。原因在日志里的“BOOT FAILED”处。
  look: tail -n 20 /var/log/rabbitmq/*.log
  rank: 105

- code: rabbitmq.frozen
  when: { rabbitmq.suspended: true }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      The broker's process on {{node}} is frozen (state T): a signal stopped it. systemd still says active, connections
      are still accepted by the kernel, and nobody gets an answer.
    zh-CN: >-
      {{node}} 上的 broker 进程被冻结（状态 T）：有信号让它暂停了。systemd 仍然显示 active，内核仍然接受连接，但没有人得到应答。
  look: ps -C beam.smp -o pid,stat,time
  rank: 130

- code: rabbitmq.hung
  fallback: true
  when: { rabbitmq.state: hung, rabbitmq.suspended: false }
  message:
    en: >-
      The broker on {{node}} takes connections and answers nothing in time. It may be overloaded, or wait for a disk or
      for another node.
    zh-CN: '{{node}} 上的 broker 接受连接，却不在限定时间内应答。可能负载过高，也可能在等磁盘或另一个节点。'
  look: top -b -n 1 | head -n 12; tail -q -n 5 /var/log/rabbitmq/rabbit@*.log
  rank: 100

- code: rabbitmq.app-stopped
  when: { rabbitmq.active: true, rabbitmq.state: stopped }
  message:
    en: >-
      On {{node}} the Erlang machine runs and the broker in it does not: it was stopped with `rabbitmqctl stop_app`. For
      systemd all is well, and `ping` succeeds.
    zh-CN: >-
      {{node}} 上的 Erlang 虚拟机在运行，里面的 broker 却没有：有人用 `rabbitmqctl stop_app` 停掉了它。在 systemd 看来一切正常，`ping` 也会成功。
  look: rabbitmq-diagnostics check_running
  rank: 112

- code: rabbitmq.cut-off
  when: { rabbitmq.state: paused, rabbitmq.silentPorts: { not: [] } }
  message:
    en: >-
      The broker on {{node}} has paused itself, and no answer reaches it from {{rabbitmq.silentPorts}}: something drops
      the packets, or these machines are off. It sees no majority, and so it must not serve.
    zh-CN: >-
      {{node}} 上的 broker 自行暂停了，{{rabbitmq.silentPorts}} 没有任何回应：有什么丢掉了数据包，或者那些机器没有开机。它看不到多数派，所以不能提供服务。
  look: nc -v -z -w 2 controller1 25672; nft list ruleset
  rank: 118

- code: rabbitmq.paused
  when: { rabbitmq.state: paused }
  message:
    en: >-
      The broker on {{node}} has paused itself: it cannot see most members of its cluster. Its unit is still active. It
      comes back by itself as soon as it sees a majority again.
    zh-CN: '{{node}} 上的 broker 自行暂停了：它看不到集群的多数成员。它的单元仍是 active。一旦重新看到多数派，它会自己恢复。'
  look: grep -h -i minority /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 108

- code: rabbitmq.not-enabled
  when: { rabbitmq.enabled: false }
  message:
    en: >-
      RabbitMQ on {{node}} is {{rabbitmq.enabledState}}: whatever runs now, after the next boot of this controller it
      will not.
    zh-CN: '{{node}} 上的 RabbitMQ 是 {{rabbitmq.enabledState}} 状态：不管现在是否在运行，这个控制节点下次开机后它都不会运行。'
  look: systemctl is-enabled rabbitmq-server
  rank: 100

# The cookie

- code: rabbitmq.cookie-absent
  when: { rabbitmq.cookiePresent: false }
  explains: [rabbitmq.active, rabbitmq.state, rabbitmq.cookieHash]
  message:
    en: >-
      There is no /var/lib/rabbitmq/.erlang.cookie on {{node}}. A broker that starts without one draws its own, and no
      other node knows that.
    zh-CN: '{{node}} 上没有 /var/lib/rabbitmq/.erlang.cookie。broker 启动时若没有 cookie，会自己生成一个，而别的节点都不知道。'
  look: ls -la /var/lib/rabbitmq
  rank: 96

- code: rabbitmq.cookie-differs
  when: { rabbitmq.cookieHash: { not: { same: true } } }
  message:
    en: >-
      The Erlang cookie on {{node}} is not that of the others. Nodes compare cookies before anything else and refuse a
      node with another one; the others also refuse tools with this cookie.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 与其他节点不同。节点之间建立连接时要先核对它，不同就拒绝；用这个 cookie 的命令行工具也会被其他节点拒绝。
  look: sha256sum /var/lib/rabbitmq/.erlang.cookie
  rank: 70

- code: rabbitmq.cookie-exposed
  when: { rabbitmq.active: true, rabbitmq.cookieMode: { not: { matches: '00$' } } }
  message:
    en: >-
      The Erlang cookie on {{node}} has mode {{rabbitmq.cookieMode}}: others on this machine may read it and then run
      any code in the broker. The broker that runs does not mind; the next time it will not start.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 权限是 {{rabbitmq.cookieMode}}：本机的其他用户也能读，读到后就能在 broker 里执行任何代码。正在运行的 broker 不受影响，下次却启动不了。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie
  rank: 90

- code: rabbitmq.cookie-not-ours
  when: { rabbitmq.active: true, rabbitmq.cookieOwner: { not: rabbitmq } }
  message:
    en: >-
      The Erlang cookie on {{node}} belongs to {{rabbitmq.cookieOwner}}, and the broker runs as rabbitmq. It read the file
      before it changed hands; the next time it will not start.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 属于 {{rabbitmq.cookieOwner}}，而 broker 以 rabbitmq 运行。它是在文件易主之前读到的；下一次它就启动不了。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie
  rank: 91

- code: rabbitmq.cookie-not-read
  when: { rabbitmq.state: rejected, rabbitmq.cookieInUse: false, rabbitmq.cookieHash: { same: true } }
  message:
    en: >-
      The broker on {{node}} refuses everybody who has the cookie of its own file: it was started with another one. It
      reads the file when it starts and never again.
    zh-CN: '{{node}} 上的 broker 拒绝持有它自己文件里 cookie 的所有连接：它启动时用的是另一个 cookie。文件只在启动时读取，之后不再读。'
  look: rabbitmq-diagnostics status; ls -l --time-style=full-iso /var/lib/rabbitmq/.erlang.cookie
  rank: 95

- code: rabbitmq.cookie-rejected
  when:
    rabbitmq.problems: { includes: cookie-rejected }
    rabbitmq.cookieHash: { same: true }
    rabbitmq.runningMembers: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
    rabbitmq.memberCount: { gte: 2 }
  message:
    en: >-
      In the last minutes the broker on {{node}} rejected a node that showed another Erlang cookie. Its own file is that
      of the majority, so look at the one that knocks.
    zh-CN: >-
      几分钟之内，{{node}} 上的 broker 拒绝过一个 cookie 不同的节点。它自己的文件与多数节点一致，所以要看的是发起连接的那一个。
  look: grep -h rejected /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 66

# Names and addresses

- code: rabbitmq.localhost
  when: { rabbitmq.namedAfterHost: false, rabbitmq.nodeName: { matches: '@localhost' } }
  message:
    en: >-
      The node on {{node}} is called {{rabbitmq.nodeName}}. That name leads every controller to itself, so nobody can
      join it and it can join nobody; and under a new name it began with a new, empty database.
    zh-CN: >-
      {{node}} 上的节点叫 {{rabbitmq.nodeName}}。这个名称在每个控制节点上都指向它自己，所以谁也加入不了它，它也加入不了谁；而且换了名称，它就从一个空的数据库重新开始。
  look: epmd -names; ls /var/lib/rabbitmq/mnesia
  rank: 80

- code: rabbitmq.other-name
  when: { rabbitmq.namedAfterHost: false }
  message:
    en: >-
      The node on {{node}} is called {{rabbitmq.nodeName}}, not rabbit@{{node}}. For the others it is another member,
      and the data of the old name lies beside it, unread.
    zh-CN: >-
      {{node}} 上的节点叫 {{rabbitmq.nodeName}}，而不是 rabbit@{{node}}。在其他节点看来，它是另一个成员；旧名称的数据躺在旁边，没有人读。
  look: grep -n NODENAME /etc/rabbitmq/rabbitmq-env.conf; ls /var/lib/rabbitmq/mnesia
  rank: 70

- code: rabbitmq.loopback
  when: { rabbitmq.bound: loopback }
  message:
    en: >-
      RabbitMQ on {{node}} serves clients on the loopback address only. The cluster is healthy, because its nodes use
      another port; but the services of the other controllers are refused.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 只在回环地址上为客户端服务。集群是健康的，因为节点之间走另一个端口；但其他控制节点上的服务会被拒绝。
  look: ss -Hltnp 'sport = :5672'
  rank: 60

- code: rabbitmq.exposed
  when: { rabbitmq.bound: everywhere }
  message:
    en: >-
      RabbitMQ on {{node}} serves clients on every address, RabbitMQ's default. Everything works, also from networks that
      have no business here.
    zh-CN: '{{node}} 上的 RabbitMQ 在所有地址上为客户端服务，这是 RabbitMQ 的默认值。一切都能工作，不相干的网络也连得进来。'
  look: ss -Hltnp 'sport = :5672'
  rank: 60

- code: rabbitmq.cluster-network
  when: { rabbitmq.bound: cluster }
  message:
    en: >-
      RabbitMQ on {{node}} serves clients on {{rabbitmq.listeners}}, and that is the cluster network. The services look on
      the management network, where the names of the controllers lead.
    zh-CN: '{{node}} 上的 RabbitMQ 在 {{rabbitmq.listeners}} 上为客户端服务，那是集群网络。服务会到管理网络上去找，控制节点的名称解析到的也是管理网络。'
  look: ip -4 -brief address
  rank: 60

- code: rabbitmq.other-address
  when: { rabbitmq.bound: elsewhere }
  message:
    en: >-
      RabbitMQ on {{node}} serves clients on {{rabbitmq.listeners}}, an address that is neither this controller's
      management address nor the loopback.
    zh-CN: '{{node}} 上的 RabbitMQ 在 {{rabbitmq.listeners}} 上为客户端服务，这个地址既不是本节点的管理地址，也不是回环地址。'
  look: ip -4 -brief address
  rank: 55

- code: rabbitmq.no-listener
  when: { rabbitmq.bound: nothing, rabbitmq.state: running }
  message:
    en: >-
      The broker on {{node}} runs and does not listen on port 5672: another port is set, or the listener was suspended
      for maintenance.
    zh-CN: '{{node}} 上的 broker 在运行，却没有监听 5672 端口：设置了别的端口，或者监听因为维护而暂停了。'
  look: rabbitmq-diagnostics listeners
  rank: 55

# The cluster

- code: rabbitmq.own-cluster
  when:
    rabbitmq.memberCount: 1
    rabbitmq.members: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      The broker on {{node}} is a cluster of one: it has not joined the others, or has left them. It serves clients all
      the same, with users and queues of its own.
    zh-CN: '{{node}} 上的 broker 自成一个集群：它没有加入其他节点，或者已经离开。它照样为客户端提供服务，用的是它自己的用户和队列。'
  look: rabbitmqctl cluster_status
  rank: 56

- code: rabbitmq.incomplete-cluster
  when:
    rabbitmq.memberCount: 2
    rabbitmq.members: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      For {{node}} the cluster has two members: {{rabbitmq.members}}. The third one never joined, was reset, or was
      forgotten. Two brokers have no majority left when one of them fails.
    zh-CN: >-
      在 {{node}} 看来，集群只有两个成员：{{rabbitmq.members}}。第三个没有加入、被重置，或者被忘掉了。只有两个 broker 时，坏掉一个就没有多数派了。
  look: rabbitmqctl cluster_status
  rank: 54

- code: rabbitmq.partitioned
  when: { rabbitmq.partitions: { not: [] } }
  message:
    en: >-
      {{node}} was separated from other members, and both sides went on. The network is whole again, the cluster is
      not: the tables differ, and neither side gives way by itself. One side has to be restarted, and what it did alone
      is lost.
    zh-CN: >-
      {{node}} 曾与其他成员隔开，而两边都继续工作。网络已经恢复，集群却没有：两边的表不同，谁也不会自动让步。必须重启其中一边，它单独做过的事会丢失。
  look: rabbitmqctl cluster_status; grep -h partitioned /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 95

- code: rabbitmq.no-way
  when:
    rabbitmq.silentPorts: { not: [] }
    rabbitmq.runningMembers: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      No answer at all reaches {{node}} from {{rabbitmq.silentPorts}}, not even a refusal: the machine is off, or
      something between the two drops the packets. Nodes need 4369 for names and 25672 for one another.
    zh-CN: >-
      {{node}} 从 {{rabbitmq.silentPorts}} 得不到任何回应，连拒绝都没有：机器没有开机，或者中间有什么丢掉了数据包。节点之间需要 4369（查名称）和 25672（互相通信）。
  look: nc -v -z -w 2 controller1 25672
  rank: 90

- code: rabbitmq.refused
  when:
    rabbitmq.refusedPorts: { not: [] }
    rabbitmq.runningMembers: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      Connections from {{node}} to {{rabbitmq.refusedPorts}} are refused: the machine is there, but nothing listens, or a
      firewall rejects.
    zh-CN: '从 {{node}} 到 {{rabbitmq.refusedPorts}} 的连接被拒绝：机器是通的，但没有程序在监听，或者被防火墙拒绝。'
  look: nc -v -z -w 2 controller1 25672
  rank: 62

- code: rabbitmq.no-epmd
  when:
    rabbitmq.epmdBound: nothing
    rabbitmq.active: true
    rabbitmq.runningMembers: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      On {{node}} nothing listens on port 4369: epmd, which tells others on which port a node listens, does not run. Links
      that exist go on working; new ones, from nodes and from tools, do not come about.
    zh-CN: >-
      {{node}} 上没有程序监听 4369 端口：负责告诉别人“某个节点监听哪个端口”的 epmd 没有运行。已有的连接照常工作，新的连接（来自节点或命令行工具）则建立不起来。
  look: epmd -names; systemctl status epmd.socket
  rank: 91

- code: rabbitmq.members-away
  when:
    rabbitmq.missingMembers: { not: [] }
    rabbitmq.runningMembers: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      {{node}} does not see {{rabbitmq.missingMembers}} running, although they are members of its cluster.
    zh-CN: '{{node}} 没有看到 {{rabbitmq.missingMembers}} 在运行，尽管它们是集群的成员。'
  look: rabbitmqctl cluster_status
  rank: 52

- code: rabbitmq.handling-not-read
  when: { rabbitmq.partitionHandlingPending: true, rabbitmq.pausesAlone: false }
  message:
    en: >-
      On {{node}}, rabbitmq.conf says {{rabbitmq.filePartitionHandling}} and the broker does
      {{rabbitmq.partitionHandling}}: it is older than the file, which it reads when it starts.
    zh-CN: >-
      在 {{node}} 上，rabbitmq.conf 写的是 {{rabbitmq.filePartitionHandling}}，而 broker 用的是 {{rabbitmq.partitionHandling}}：它比文件旧，文件只在启动时读取。
  look: rabbitmqctl environment | grep cluster_partition_handling
  rank: 92

- code: rabbitmq.handling-gone
  when: { rabbitmq.runningVersion: { matches: '^(?:4\.(?:[3-9]|\d\d)|[5-9])' }, rabbitmq.pausesAlone: false }
  message:
    en: >-
      {{node}} runs RabbitMQ {{rabbitmq.runningVersion}}. Since 4.3 there are no partition handling strategies: members
      agree through Raft, and a minority stops by its nature. This check is for older versions.
    zh-CN: >-
      {{node}} 运行的是 RabbitMQ {{rabbitmq.runningVersion}}。从 4.3 起不再有分区处理方式：成员之间用 Raft 达成一致，少数派天然就会停下。这项检查针对的是更早的版本。
  look: rabbitmqctl version
  rank: 96

- code: rabbitmq.handling-ignore
  when: { rabbitmq.partitionHandling: ignore, rabbitmq.partitionHandlingPending: false }
  message:
    en: >-
      The broker on {{node}} ignores partitions, which is the default: when the link breaks it goes on, however few it
      can see, and afterwards the cluster stays split.
    zh-CN: '{{node}} 上的 broker 会忽略分区，这是默认值：链路断开时，不管还能看到几个成员，它都继续工作，之后集群一直是分裂的。'
  look: rabbitmqctl environment | grep cluster_partition_handling
  rank: 60

- code: rabbitmq.handling-autoheal
  when: { rabbitmq.partitionHandling: autoheal }
  message:
    en: >-
      The broker on {{node}} heals partitions by itself, and until then both sides serve: when they meet again, what the
      losing side accepted is thrown away.
    zh-CN: '{{node}} 上的 broker 会自动消除分区，但在那之前两边都在提供服务：重新会合时，败方收下的内容会被丢弃。'
  look: rabbitmqctl environment | grep cluster_partition_handling
  rank: 60

- code: rabbitmq.handling-names-all
  when: { rabbitmq.partitionHandling: pause_if_all_down, rabbitmq.pausesAlone: false }
  message:
    en: >-
      The broker on {{node}} pauses when it sees none of the nodes in its list, and the list has all three. It always sees
      itself, so it never pauses.
    zh-CN: '{{node}} 上的 broker 看不到列表中的任何节点时才会暂停，而列表里三个节点都有。它总能看到自己，所以永远不会暂停。'
  look: rabbitmqctl environment | grep -A 4 cluster_partition_handling
  rank: 60

- code: rabbitmq.disk-alarm
  when: { rabbitmq.alarms: { includes: disk } }
  message:
    en: >-
      {{node}} has less free disk than its limit, `disk_free_limit`. Until there is more, nobody publishes anywhere in
      the cluster: clients wait and get no error.
    zh-CN: >-
      {{node}} 的剩余磁盘低于它的下限 `disk_free_limit`。在空间恢复之前，整个集群谁都无法发布消息：客户端只是等待，没有报错。
  look: rabbitmq-diagnostics alarms; rabbitmq-diagnostics status | grep -i -A 2 'free disk'; df -h /var/lib/rabbitmq
  rank: 90

- code: rabbitmq.memory-alarm
  when: { rabbitmq.alarms: { includes: memory } }
  message:
    en: >-
      The broker on {{node}} uses more memory than it may, `vm_memory_high_watermark`. Until it uses less, nobody
      publishes anywhere in the cluster: clients wait and get no error.
    zh-CN: >-
      {{node}} 上的 broker 用的内存超过了它的上限 `vm_memory_high_watermark`。在降下来之前，整个集群谁都无法发布消息：客户端只是等待，没有报错。
  look: rabbitmq-diagnostics alarms; rabbitmq-diagnostics memory_breakdown
  rank: 90

# Users and clients

- code: rabbitmq.user-absent
  when: { rabbitmq.users: { not: { includes: openstack } }, rabbitmq.permitted: { not: { includes: openstack } } }
  message:
    en: There is no user openstack; {{node}} knows {{rabbitmq.users}}. Names are case-sensitive.
    zh-CN: 没有用户 openstack；{{node}} 知道的用户是 {{rabbitmq.users}}。用户名区分大小写。
  look: rabbitmqctl list_users
  rank: 49

- code: rabbitmq.no-permissions
  when: { rabbitmq.unpermitted: { includes: openstack }, rabbitmq.permitted: { not: { includes: openstack } } }
  message:
    en: >-
      The user openstack has no permissions in the vhost /. It can log in, and then its connection is closed: to exist is
      not to be allowed anything.
    zh-CN: 用户 openstack 在虚拟主机 / 中没有任何权限。它能登录，随后连接就被关闭：存在不等于获准做事。
  look: rabbitmqctl list_permissions
  rank: 49

- code: rabbitmq.some-permissions
  when:
    rabbitmq.users: { includes: openstack }
    rabbitmq.permitted: { not: { includes: openstack } }
    rabbitmq.unpermitted: { not: { includes: openstack } }
  message:
    en: >-
      The user openstack may not configure, write and read everything in the vhost /. The services create queues with
      names that nobody can foresee.
    zh-CN: 用户 openstack 在虚拟主机 / 中的配置、写、读三项权限不全。服务会用无法预知的名称创建队列。
  look: rabbitmqctl list_permissions
  rank: 48

- code: rabbitmq.guest-open
  when: { rabbitmq.guestOpen: true }
  message:
    en: >-
      On {{node}} the user guest may log in from other machines: `loopback_users` was emptied. His password is guest, and
      he is an administrator.
    zh-CN: 在 {{node}} 上，用户 guest 可以从其他机器登录：`loopback_users` 被清空了。它的密码就是 guest，而且是管理员。
  look: grep -rn loopback_users /etc/rabbitmq
  rank: 80

- code: rabbitmq.guest-used
  when: { rabbitmq.transportUsers: { includes: guest }, rabbitmq.transportAccepted: false }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} logs in as guest, who is let in from the loopback address only. Every other broker
      answers ACCESS_REFUSED, as if the password were wrong.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 用 guest 登录，而 guest 只能从回环地址进来。其他 broker 都会回答 ACCESS_REFUSED，看上去就像密码错了。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 47

- code: rabbitmq.service-file-broken
  when: { rabbitmq.brokenLine: { matches: . } }
  explains: [rabbitmq.transportControllers, rabbitmq.transportAccepted, rabbitmq.serviceQueues]
  message:
    en: >-
      No service can load {{rabbitmq.transportFile}} on {{node}}: it ends at line «{{rabbitmq.brokenLine}}» and does not
      start. Each line has to be a section in square brackets, an option with = or :, a comment, or an indented
      continuation.
    zh-CN: >-
      {{node}} 上的 {{rabbitmq.transportFile}} 无法被服务加载：读到“{{rabbitmq.brokenLine}}”这一行就中止，服务起不来。每一行必须是方括号里的小节名、带 = 或 : 的选项、注释，或者缩进的续行。
  look: cat -A {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g' | head -n 30
  rank: 90

- code: rabbitmq.transport-no-file
  when: { rabbitmq.serviceFiles: { not: { includes: /etc/nova/nova.conf } } }
  explains: [rabbitmq.transportControllers, rabbitmq.serviceQueues]
  message:
    en: There is no /etc/nova/nova.conf on {{node}}, so Nova knows no broker there.
    zh-CN: '{{node}} 上没有 /etc/nova/nova.conf，所以那里的 Nova 不知道任何 broker。'
  look: ls -l /etc/nova
  rank: 61

- code: rabbitmq.transport-absent
  when:
    rabbitmq.transportServers: []
    rabbitmq.transportControllers: []
    rabbitmq.transportFileLoads: true
  message:
    en: >-
      {{rabbitmq.transportFile}} on {{node}} names no broker: in [DEFAULT] there is no `transport_url` that begins with
      rabbit://. The options rabbit_hosts and rabbit_ha_queues of older guides are gone or ignored.
    zh-CN: >-
      {{node}} 上的 {{rabbitmq.transportFile}} 没有写任何 broker：[DEFAULT] 里没有以 rabbit:// 开头的 `transport_url`。旧指南里的 rabbit_hosts、rabbit_ha_queues 等选项已经没有了，或者会被忽略。
  look: grep -n -E '^\[|transport_url|rabbit' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 60

- code: rabbitmq.transport-vip
  when: { rabbitmq.transportStrangers: { includes: '{{vip}}:5672' } }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} leads to the virtual address, where no broker listens. RabbitMQ's clients choose among
      several brokers themselves, and keep their connections for days.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 指向虚拟 IP，而那里没有 broker 在监听。RabbitMQ 的客户端会自己在多个 broker 中选择，并把连接保持好几天。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 75

- code: rabbitmq.transport-stranger
  when: { rabbitmq.transportStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} names {{rabbitmq.transportStrangers}}, which is no broker of this cloud: another host,
      or another port than 5672.
    zh-CN: '{{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 写了 {{rabbitmq.transportStrangers}}，它不是这个集群的 broker：主机不对，或者端口不是 5672。'
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 70

- code: rabbitmq.transport-missing
  when:
    rabbitmq.transportMissing: { not: [] }
    rabbitmq.transportControllers: { not: [] }
    rabbitmq.transportStrangers: []
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} leaves out {{rabbitmq.transportMissing}}. The services there do not move to that
      broker when theirs dies.
    zh-CN: '{{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 缺少 {{rabbitmq.transportMissing}}。本节点的 broker 坏掉时，那里的服务不会切换到 {{rabbitmq.transportMissing}}。'
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 50

- code: rabbitmq.login-missing
  when: { rabbitmq.transportUsers: { includes: '' }, rabbitmq.transportAccepted: false }
  message:
    en: >-
      On {{node}}, a host in `transport_url` ({{rabbitmq.transportFile}}) has no user and password in front of it. A user and password apply only to
      the host that they stand before; at the others the services log in as guest and are refused.
    zh-CN: >-
      在 {{node}} 上，{{rabbitmq.transportFile}} 的 `transport_url` 里有主机前面没有用户和密码。第一台主机前面的那一对只属于第一台；连接其他主机时，服务会用 guest 登录，然后被拒绝。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'
  rank: 46

- code: rabbitmq.transport-virtual-host
  when: { rabbitmq.transportVirtualHost: { not: / } }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} ends in {{rabbitmq.transportVirtualHost}}. The part after the slash names a virtual
      host, and the user has permissions in another one, whose name is / itself.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 以 {{rabbitmq.transportVirtualHost}} 结尾。斜杠后面写的是虚拟主机的名称，而用户的权限在另一个虚拟主机里，它的名称就是 /。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'; rabbitmqctl list_vhosts
  rank: 45

- code: rabbitmq.login-refused
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: none }
  message:
    en: >-
      The broker on {{node}} refuses a user and password of {{rabbitmq.transportFile}}: {{rabbitmq.transportRefused}}. One
      of them was typed differently, or the password in the broker was changed. Each host in `transport_url` has its own
      pair in front of it, and a space behind a comma belongs to the next user's name.
    zh-CN: >-
      {{node}} 上的 broker 拒绝 {{rabbitmq.transportFile}} 里的某一对用户和密码：{{rabbitmq.transportRefused}}。其中一处写得不同，或者 broker 里的密码被改过。`transport_url` 里每台主机前面都各有一对；逗号后面如果有空格，会算进后一个用户名里。
  look: rabbitmqctl authenticate_user openstack PASSWORD
  rank: 43

- code: rabbitmq.no-password-mechanism
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: mechanism }
  message:
    en: >-
      The password is right, but the broker on {{node}} offers no way to present it: `auth_mechanisms` has neither PLAIN
      nor AMQPLAIN. A list in the configuration replaces the default one; it does not add to it.
    zh-CN: >-
      密码是对的，但 {{node}} 上的 broker 没有提供用密码登录的方式：`auth_mechanisms` 里既没有 PLAIN，也没有 AMQPLAIN。配置里的列表会取代默认列表，而不是在它后面追加。
  look: rabbitmqctl environment | grep -A 2 auth_mechanisms
  rank: 48

- code: rabbitmq.backend-refuses
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: backend }
  message:
    en: >-
      The password is right for the broker's own list of users, but the broker on {{node}} asks other `auth_backends`,
      which refuse the user or do not answer. Its own users count only while `internal` is among them.
    zh-CN: >-
      按 broker 自己的用户列表，密码是对的，但 {{node}} 上的 broker 询问的是别的 `auth_backends`，它们拒绝了这个用户，或者没有应答。只有其中包含 `internal` 时，broker 自己的用户才有效。
  look: rabbitmqctl environment | grep -A 2 auth_backends
  rank: 48

- code: rabbitmq.connection-limit
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: limit }
  message:
    en: >-
      The password is right, but the user or the virtual host `/` has reached its limit `max-connections`, so every new
      connection is refused. A limit of 0 allows none; -1 means no limit.
    zh-CN: >-
      密码是对的，但这个用户或虚拟主机 `/` 已经达到 `max-connections` 上限，新的连接都会被拒绝。上限为 0 表示一个也不允许，-1 才表示不限。
  look: rabbitmqctl list_vhost_limits; rabbitmqctl list_user_limits --global
  rank: 48

# Queues

- code: rabbitmq.mirroring-gone
  when: { rabbitmq.mirroringGone: true, rabbitmq.serviceQueues: single }
  message:
    en: >-
      A policy asks for mirrors (ha-mode), and {{node}} runs RabbitMQ {{rabbitmq.runningVersion}}, which has none:
      mirroring ended with 4.0. A policy from before an upgrade stays in the list and does nothing. Today quorum queues
      have copies.
    zh-CN: >-
      有策略要求镜像（ha-mode），而 {{node}} 运行的是 RabbitMQ {{rabbitmq.runningVersion}}：它已没有镜像：从 4.0 起取消了。升级之前留下的策略还在列表里，却不起作用。现在有副本的是仲裁队列。
  look: rabbitmqctl list_policies; rabbitmqctl version
  rank: 80

- code: rabbitmq.policy-misses
  when: { rabbitmq.policyMisses: true, rabbitmq.serviceQueues: single, rabbitmq.mirroringGone: false }
  message:
    en: >-
      There is a policy for mirrors, and the services' queues do not get any: its pattern does not match their names, a
      policy with a higher priority wins, or it asks for one copy only. Policies: {{rabbitmq.policies}}.
    zh-CN: >-
      有镜像策略，但服务的队列得不到镜像：模式匹配不到它们的名称，或者优先级更高的策略胜出，或者只要求一份。现有策略：{{rabbitmq.policies}}。
  look: rabbitmqctl list_policies; rabbitmqctl list_queues name policy
  rank: 60

- code: rabbitmq.late-mirrors
  when: { rabbitmq.serviceQueues: late-mirrors }
  message:
    en: >-
      The policy {{rabbitmq.servicePolicy}} mirrors the services' queues without `ha-sync-mode` automatic. A mirror that
      comes later, as after each restart of a broker, begins empty: when it takes over, the older messages are lost,
      although they were confirmed.
    zh-CN: >-
      策略 {{rabbitmq.servicePolicy}} 为服务的队列加了镜像，但没有把 `ha-sync-mode` 设为 automatic。后来加入的镜像（每次重启 broker 之后都会有）一开始是空的：由它接手时，更早的消息就丢了，尽管它们已被确认。
  look: rabbitmqctl list_policies
  rank: 60

- code: rabbitmq.two-kinds
  when: { rabbitmq.serviceQueues: contradictory }
  message:
    en: >-
      In {{rabbitmq.queuesFile}} on {{node}}, [oslo_messaging_rabbit] has both `rabbit_quorum_queue` and `rabbit_ha_queues`. A queue cannot be both;
      the services fail with «Configuration Error» when they declare their first one. RabbitMQ has ignored
      `rabbit_ha_queues` since 3.0.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.queuesFile}} 的 [oslo_messaging_rabbit] 里，`rabbit_quorum_queue` 和 `rabbit_ha_queues` 都打开了。一个队列不能两者都是；服务在声明第一个队列时就会报“Configuration Error”。`rabbit_ha_queues` 从 RabbitMQ 3.0 起就不起作用。
  look: grep -n -E '^\[|^rabbit_' {{rabbitmq.queuesFile}}
  rank: 40

- code: rabbitmq.plain-queues
  when: { rabbitmq.serviceQueues: single, rabbitmq.policyMisses: false, rabbitmq.queuesFile: { matches: . } }
  message:
    en: >-
      A service on {{node}} declares classic queues, and each of these is on one controller: in {{rabbitmq.queuesFile}},
      [oslo_messaging_rabbit] has no `rabbit_quorum_queue = true`.
    zh-CN: >-
      {{node}} 上有服务声明的是经典队列，每个队列只在一个控制节点上：{{rabbitmq.queuesFile}} 的 [oslo_messaging_rabbit] 里没有 `rabbit_quorum_queue = true`。
  look: grep -n -E '^\[|^rabbit_' {{rabbitmq.queuesFile}}; rabbitmqctl list_policies
  rank: 30

- code: rabbitmq.queue-absent
  when:
    rabbitmq.queues: { not: { includes: notifications.info } }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      There is no durable queue notifications.info; the durable queues are {{rabbitmq.queues}}. A queue that is not
      durable is forgotten with its node.
    zh-CN: 没有名为 notifications.info 的持久队列；现有的持久队列是 {{rabbitmq.queues}}。不持久的队列会随节点一起被忘掉。
  look: rabbitmqctl list_queues name type durable
  rank: 36

- code: rabbitmq.queue-plain
  when:
    rabbitmq.singleQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The queue notifications.info is a classic queue: all of its messages are on one controller
      ({{rabbitmq.leaders}}). Its type was chosen when it was declared and cannot be changed.
    zh-CN: >-
      队列 notifications.info 是经典队列：所有消息都在一个控制节点上（{{rabbitmq.leaders}}）。类型在声明时就已决定，不能再改。
  look: rabbitmqctl list_queues name type policy pid leader members
  rank: 33

- code: rabbitmq.queue-unsynchronised
  when:
    rabbitmq.unsynchronisedQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The queue notifications.info has a mirror that is not synchronised: it began after the first messages, or its node
      was away. If the leader dies now and this mirror takes over, the older messages are lost for good, although they
      were confirmed.
    zh-CN: >-
      队列 notifications.info 有一个没有同步的镜像：它在最初的消息之后才加入，或者所在节点中断过。如果主副本现在没了、由这个镜像接手，更早的消息会永远丢失，尽管它们已被确认。
  look: rabbitmqctl list_queues name slave_pids synchronised_slave_pids
  rank: 38

- code: rabbitmq.queue-incomplete
  when:
    rabbitmq.incompleteQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The quorum queue notifications.info has no member on one of the controllers. A node that joins later, or returns
      after it was forgotten, is not added to existing queues by itself.
    zh-CN: >-
      仲裁队列 notifications.info 在某个控制节点上没有成员。后来加入的节点，或者被忘掉之后又回来的节点，不会自动加进已有的队列。
  look: rabbitmqctl list_queues name type leader members
  rank: 37

- code: rabbitmq.queue-unavailable
  when: { rabbitmq.unavailableQueues: { includes: notifications.info }, rabbitmq.state: running }
  explains: [rabbitmq.replicatedQueues]
  message:
    en: >-
      Nobody can use the queues {{rabbitmq.unavailableQueues}}: the home of a classic queue is away, or a quorum queue
      has lost its majority.
    zh-CN: '没有人能使用队列 {{rabbitmq.unavailableQueues}}：经典队列所在的节点不在，或者仲裁队列失去了多数派。'
  look: rabbitmqctl list_queues name type state leader online
  rank: 85

- code: rabbitmq.old-incarnation
  when: { rabbitmq.problems: { includes: old-incarnation }, rabbitmq.unavailableQueues: { not: [] } }
  explains: [rabbitmq.replicatedQueues, rabbitmq.serviceQueues]
  message:
    en: >-
      The broker on {{node}} discards messages of an earlier life: queue processes of before a partition or a crash are
      still around. When queues hang after such a recovery, all brokers have to be stopped before any is started.
    zh-CN: >-
      {{node}} 上的 broker 在丢弃上一次运行遗留的消息：分区或崩溃之前的队列进程还在。如果恢复之后队列卡住，要先把所有 broker 都停掉，再启动。
  look: grep -h 'old incarnation' /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 86

- code: rabbitmq.queue-type-conflict
  when: { rabbitmq.problems: { includes: queue-type-conflict }, rabbitmq.singleQueues: { not: [] } }
  explains: [rabbitmq.replicatedQueues, rabbitmq.serviceQueues]
  message:
    en: >-
      A client on {{node}} declares a queue that exists with another type or other properties, and is refused again and
      again (PRECONDITION_FAILED). It goes on only when the old queue is deleted.
    zh-CN: >-
      有客户端在 {{node}} 上声明一个已经以另一种类型或属性存在的队列，一次次被拒绝（PRECONDITION_FAILED）。只有删掉旧队列，它才能继续。
  look: grep -h 'inequivalent arg' /var/log/rabbitmq/rabbit@*.log | tail -n 3
  rank: 77
