# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed RabbitMQ checks, and of problems that operators meet besides.

# Not running

- code: rabbitmq.stopped
  when: { rabbitmq.active: false, rabbitmq.activeState: inactive, rabbitmq.running: false }
  message:
    en: >-
      RabbitMQ on {{node}} is stopped. It did not fail: it was either stopped through systemd or never started.
    zh-CN: '{{node}} 上的 RabbitMQ 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。'
  look: systemctl status rabbitmq-server

- code: rabbitmq.cookie-mode
  when:
    rabbitmq.active: false
    rabbitmq.activeState: { oneOf: [failed, activating] }
    rabbitmq.cookieMode: { not: { matches: '00$' } }
  message:
    en: >-
      The file /var/lib/rabbitmq/.erlang.cookie on {{node}} has mode {{rabbitmq.cookieMode}}, so users other than its
      owner can read it. Erlang refuses to start with such a cookie, and systemd tries again every ten seconds.
    zh-CN: >-
      {{node}} 上的 /var/lib/rabbitmq/.erlang.cookie 权限是 {{rabbitmq.cookieMode}}，属主以外的用户也能读。Erlang 拒绝用这样的 cookie 启动，systemd 每十秒重试一次。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie; tail -n 5 /var/log/rabbitmq/rabbitmq-server.error.log

- code: rabbitmq.cookie-owner
  when:
    rabbitmq.active: false
    rabbitmq.activeState: { oneOf: [failed, activating] }
    rabbitmq.cookieOwner: { not: rabbitmq }
  message:
    en: >-
      The file /var/lib/rabbitmq/.erlang.cookie on {{node}} belongs to {{rabbitmq.cookieOwner}}. The broker runs as the
      user rabbitmq and cannot read the file, so it does not start. This often happens when root copies the file.
    zh-CN: >-
      {{node}} 上的 /var/lib/rabbitmq/.erlang.cookie 属于 {{rabbitmq.cookieOwner}}。broker 以用户 rabbitmq 运行，读不了它，所以无法启动。用 root 复制文件时常会这样。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie; tail -n 5 /var/log/rabbitmq/rabbitmq-server.error.log

- code: rabbitmq.old-file-name
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: old-format-broken } }
  message:
    en: >-
      RabbitMQ on {{node}} does not start, because it cannot parse /etc/rabbitmq/rabbitmq.config. A file with this name
      must contain Erlang terms. Lines such as `name = value` belong in /etc/rabbitmq/rabbitmq.conf (`.conf`, not
      `.config`).
    zh-CN: >-
      {{node}} 上的 RabbitMQ 无法解析 /etc/rabbitmq/rabbitmq.config，所以无法启动。叫这个名称的文件必须用 Erlang 项的格式来写。`名称 = 值` 这样的行要写在 /etc/rabbitmq/rabbitmq.conf 里（是 `.conf`，不是 `.config`）。
  look: ls -l /etc/rabbitmq; grep -F 'rabbitmq.config' /var/log/rabbitmq/rabbitmq-server.log | tail -n 3

- code: rabbitmq.data-unreadable
  when:
    rabbitmq.active: false
    rabbitmq.problems: { includes: data-unreadable }
    rabbitmq.foreignFiles: { not: [] }
  message:
    en: >-
      The broker on {{node}} exits, because it has no permission to read its data: {{rabbitmq.foreignFiles}} does not
      belong to the user rabbitmq. This often happens when root copies or restores the data.
    zh-CN: >-
      {{node}} 上的 broker 无权读取自己的数据，所以退出了：{{rabbitmq.foreignFiles}} 不属于用户 rabbitmq。用 root 复制或恢复数据之后常会这样。
  look: ls -la /var/lib/rabbitmq/mnesia

- code: rabbitmq.address-unavailable
  when: { rabbitmq.active: false, rabbitmq.problems: { includes: address-unavailable } }
  message:
    en: >-
      RabbitMQ on {{node}} exits, because it is configured to listen on an address that this machine does not have. This
      happens if you copy the configuration of another controller unchanged.
    zh-CN: >-
      配置让 {{node}} 上的 RabbitMQ 监听一个本机没有的地址，所以它退出了。原样复制别的控制节点的配置，就会这样。
  look: grep -n listeners /etc/rabbitmq/rabbitmq.conf; ip -4 -brief address

- code: rabbitmq.port-taken
  when: { rabbitmq.portHolder: { matches: . } }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      Another program on {{node}}, {{rabbitmq.portHolder}}, listens on port 5672. Two programs cannot share a port, so
      the broker cannot start.
    zh-CN: '{{node}} 上的另一个程序 {{rabbitmq.portHolder}} 占用了 5672 端口。两个程序不能共用一个端口，所以 broker 起不来。'
  look: ss -Hltnp 'sport = :5672'

- code: rabbitmq.waiting-refused
  when:
    rabbitmq.active: false
    rabbitmq.activeState: activating
    rabbitmq.cookieHash: { not: { same: true } }
  message:
    en: >-
      The broker on {{node}} has been starting for {{rabbitmq.stateSeconds}} seconds. It is waiting for the other
      members, but they reject it because its Erlang cookie differs from theirs.
    zh-CN: >-
      {{node}} 上的 broker 已经启动了 {{rabbitmq.stateSeconds}} 秒：它在等其他成员，而它们因为 cookie 不同而拒绝它。
  look: sha256sum /var/lib/rabbitmq/.erlang.cookie; tail -q -n 5 /var/log/rabbitmq/rabbit@*.log

- code: rabbitmq.frozen
  when: { rabbitmq.suspended: true }
  explains: [rabbitmq.active, rabbitmq.state]
  message:
    en: >-
      The broker's process on {{node}} was suspended by a signal (state T). systemd still reports it as active and the
      kernel still accepts connections, but no client gets an answer.
    zh-CN: >-
      {{node}} 上的 broker 进程被冻结（状态 T）：有信号让它暂停了。systemd 仍然显示 active，内核仍然接受连接，但没有人得到应答。
  look: ps -C beam.smp -o pid,stat,time

- code: rabbitmq.waiting-for-tables
  fallback: true
  when:
    rabbitmq.active: false
    rabbitmq.activeState: activating
    rabbitmq.problems: { includes: waiting-for-tables }
    rabbitmq.cookieHash: { same: true }
  message:
    en: >-
      The broker on {{node}} is waiting for the tables of another member: it was not the last to stop, so another member
      may have newer data. It waits for five minutes and then tries again. It finishes starting as soon as the member
      that stopped last is up.
    zh-CN: >-
      {{node}} 上的 broker 在等另一个成员的表：它不是最后停止的，别的成员可能有更新的数据。它会等五分钟，然后重试。最后停止的那个成员一启动，它就能完成启动。
  look: grep -h 'Mnesia tables' /var/log/rabbitmq/rabbit@*.log | tail -n 3

- code: rabbitmq.app-stopped
  when: { rabbitmq.active: true, rabbitmq.state: stopped }
  explains: [rabbitmq.runningMembers]
  message:
    en: >-
      On {{node}}, the Erlang virtual machine runs, but the broker application in it was stopped with
      `rabbitmqctl stop_app`. After a `join_cluster` that has failed, it stays stopped until you start it. systemd still
      reports the unit as active, and `ping` succeeds.
    zh-CN: >-
      {{node}} 上的 Erlang 虚拟机在运行，里面的 broker 却没有：有人用 `rabbitmqctl stop_app` 停掉了它。`join_cluster` 失败之后，它会一直停着，直到你启动它。在 systemd 看来一切正常，`ping` 也会成功。
  look: rabbitmq-diagnostics check_running

- code: rabbitmq.cut-off
  unspecific: true
  when: { rabbitmq.state: paused, rabbitmq.silentPorts: { not: [] } }
  message:
    en: >-
      The broker on {{node}} has paused itself, and gets no answer from {{rabbitmq.silentPorts}}. Either something drops
      the packets, or those machines are off. A broker that sees no majority must not serve clients.
    zh-CN: >-
      {{node}} 上的 broker 自行暂停了，{{rabbitmq.silentPorts}} 没有任何回应：有什么丢掉了数据包，或者那些机器没有开机。它看不到多数派，所以不能提供服务。
  look: nc -v -z -w 2 controller1 25672; nft list ruleset

- code: rabbitmq.paused
  unspecific: true
  when: { rabbitmq.state: paused }
  message:
    en: >-
      The broker on {{node}} has paused itself, because it cannot see a majority of the cluster's members. Its unit is
      still active. It resumes by itself as soon as it sees a majority again.
    zh-CN: '{{node}} 上的 broker 自行暂停了：它看不到集群的多数成员。它的单元仍是 active。一旦重新看到多数派，它会自己恢复。'
  look: grep -h -i minority /var/log/rabbitmq/rabbit@*.log | tail -n 3

# The cookie

- code: rabbitmq.cookie-differs
  when: { rabbitmq.cookieHash: { not: { same: true } } }
  message:
    en: >-
      The Erlang cookie on {{node}} differs from that of the other nodes. Nodes compare their cookies when they connect,
      so the other nodes reject this node, and also the command-line tools that use its cookie.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 与其他节点不同。节点之间建立连接时要先核对它，不同就拒绝；用这个 cookie 的命令行工具也会被其他节点拒绝。
  look: sha256sum /var/lib/rabbitmq/.erlang.cookie

- code: rabbitmq.cookie-exposed
  when: { rabbitmq.active: true, rabbitmq.cookieMode: { not: { matches: '00$' } } }
  message:
    en: >-
      The Erlang cookie on {{node}} has mode {{rabbitmq.cookieMode}}, so other users of this machine can read it and
      then run any code in the broker. The broker keeps running for now, but its next start will fail.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 权限是 {{rabbitmq.cookieMode}}：本机的其他用户也能读，读到后就能在 broker 里执行任何代码。正在运行的 broker 不受影响，下次却启动不了。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie

- code: rabbitmq.cookie-not-ours
  when: { rabbitmq.active: true, rabbitmq.cookieOwner: { not: rabbitmq } }
  message:
    en: >-
      The Erlang cookie on {{node}} belongs to {{rabbitmq.cookieOwner}}, but the broker runs as the user rabbitmq. The
      running broker read the file before its owner changed. Its next start will fail.
    zh-CN: >-
      {{node}} 上的 Erlang cookie 属于 {{rabbitmq.cookieOwner}}，而 broker 以用户 rabbitmq 运行。正在运行的 broker 是在属主改变之前读到这个文件的，下一次启动就会失败。
  look: ls -l /var/lib/rabbitmq/.erlang.cookie

- code: rabbitmq.cookie-not-read
  when: { rabbitmq.state: rejected, rabbitmq.cookieInUse: false, rabbitmq.cookieHash: { same: true } }
  message:
    en: >-
      The broker on {{node}} has not been restarted since its cookie file was changed. It reads the file only when it
      starts, so it still uses the old cookie and rejects every connection with the new one.
    zh-CN: >-
      {{node}} 上的 broker 在 cookie 文件改动之后还没有重启。它只在启动时读取这个文件，所以仍在使用旧的 cookie，并拒绝所有使用新 cookie 的连接。
  look: rabbitmq-diagnostics status; ls -l --time-style=full-iso /var/lib/rabbitmq/.erlang.cookie

# Names and addresses

- code: rabbitmq.localhost
  when: { rabbitmq.namedAfterHost: false, rabbitmq.nodeName: { matches: '@localhost' } }
  message:
    en: >-
      The RabbitMQ node on {{node}} is called {{rabbitmq.nodeName}}. On every controller, localhost means that
      controller itself, so this node cannot form a cluster with the others. Because its name has changed, it has also
      started with a new, empty database.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 节点叫 {{rabbitmq.nodeName}}。在每个控制节点上，localhost 都指本机，所以这个节点无法与其他节点组成集群。而且因为换了名称，它启动时用的是一个新的空数据库。
  look: epmd -names; ls /var/lib/rabbitmq/mnesia

- code: rabbitmq.other-name
  when: { rabbitmq.namedAfterHost: false }
  message:
    en: >-
      The RabbitMQ node on {{node}} is called {{rabbitmq.nodeName}}, but this lab asks for rabbit@{{node}}. The other
      nodes treat a renamed node as a different member. The renamed node also no longer reads the data that was stored
      under its old name.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 节点叫 {{rabbitmq.nodeName}}，而本实验要求 rabbit@{{node}}。节点改名之后，其他节点会把它当成另一个成员，它也不再读取旧名称下的数据。
  look: grep -n NODENAME /etc/rabbitmq/rabbitmq-env.conf; ls /var/lib/rabbitmq/mnesia

- code: rabbitmq.loopback
  when: { rabbitmq.bound: loopback }
  message:
    en: >-
      RabbitMQ on {{node}} listens for clients only on the loopback address, so the services of the other controllers
      cannot connect. The cluster is still healthy, because its nodes use a different port.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 只在回环地址上为客户端服务。集群是健康的，因为节点之间走另一个端口；但其他控制节点上的服务会被拒绝。
  look: ss -Hltnp 'sport = :5672'

- code: rabbitmq.no-listener
  when: { rabbitmq.bound: nothing, rabbitmq.state: running }
  message:
    en: >-
      RabbitMQ on {{node}} runs, but does not listen on port 5672. If its file sets this port, it may be in maintenance
      mode: `rabbitmq-upgrade drain` closes the listeners until `rabbitmq-upgrade revive` or a restart.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 在运行，但没有监听 5672 端口。如果配置文件里写的就是这个端口，它可能处于维护模式：`rabbitmq-upgrade drain` 会关闭监听端口，直到执行 `rabbitmq-upgrade revive` 或重启为止。
  look: rabbitmq-diagnostics status | grep -iE 'maintenance|port:'

- code: rabbitmq.exposed
  when: { rabbitmq.bound: everywhere }
  message:
    en: >-
      RabbitMQ on {{node}} listens for clients on every address, which is its default; this lab asks for the management
      address only. The default works, but it also accepts connections from networks that need no access to the broker.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 在所有地址上监听客户端，这是它的默认值；本实验要求只监听管理地址。默认值也能工作，但不需要访问 broker 的网络同样连得进来。
  look: ss -Hltnp 'sport = :5672'

- code: rabbitmq.cluster-network
  when: { rabbitmq.bound: cluster }
  message:
    en: >-
      RabbitMQ on {{node}} listens for clients on {{rabbitmq.listeners}}, which is on the cluster network. This lab asks
      for the management network: the services connect over it, and the names of the controllers resolve to it.
    zh-CN: >-
      {{node}} 上的 RabbitMQ 在 {{rabbitmq.listeners}} 上监听客户端，那是集群网络。本实验要求使用管理网络：服务经管理网络连接，控制节点的名称也解析到管理网络。
  look: ip -4 -brief address

# The cluster

- code: rabbitmq.own-cluster
  symptom: true
  when:
    rabbitmq.memberCount: 1
    rabbitmq.members: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      The broker on {{node}} is a cluster of one: it has not joined the others, or has left them. It still serves
      clients, but it does not share its users and queues with the other brokers.
    zh-CN: '{{node}} 上的 broker 自成一个集群：它没有加入其他节点，或者已经离开。它照样为客户端提供服务，用的是它自己的用户和队列。'
  look: rabbitmqctl cluster_status

- code: rabbitmq.incomplete-cluster
  symptom: true
  when:
    rabbitmq.memberCount: 2
    rabbitmq.members: { not: [rabbit@controller1, rabbit@controller2, rabbit@controller3] }
  message:
    en: >-
      The broker on {{node}} lists only two members of the cluster: {{rabbitmq.members}}. The third broker never joined,
      was reset, or was removed from the cluster. If one of two brokers fails, the other one has no majority.
    zh-CN: >-
      {{node}} 上的 broker 只列出两个集群成员：{{rabbitmq.members}}。第三个没有加入、被重置，或者被移出了集群。只有两个 broker 时，坏掉一个就没有多数派了。
  look: rabbitmqctl cluster_status

- code: rabbitmq.partitioned
  unspecific: true
  when: { rabbitmq.partitions: { not: [] } }
  message:
    en: >-
      The broker on {{node}} reports a partition: it was cut off from other members, and both sides kept serving. The
      network works again, but the two sides have different tables and do not merge by themselves. You have to restart
      one side, which loses the changes that it made during the partition.
    zh-CN: >-
      {{node}} 上的 broker 报告了分区：它曾与其他成员断开，而两边都继续提供服务。网络已经恢复，但两边的表不同，不会自动合并。必须重启其中一边，这一边在分区期间做的改动会丢失。
  look: rabbitmqctl cluster_status; grep -h partitioned /var/log/rabbitmq/rabbit@*.log | tail -n 3

- code: rabbitmq.handling-not-read
  when: { rabbitmq.partitionHandlingPending: true, rabbitmq.pausesAlone: false }
  message:
    en: >-
      rabbitmq.conf on {{node}} sets the partition handling to {{rabbitmq.filePartitionHandling}}, but the broker uses
      {{rabbitmq.partitionHandling}}. Either it has not been restarted since the change, or advanced.config overrides
      the setting.
    zh-CN: >-
      {{node}} 上 rabbitmq.conf 里的分区处理方式是 {{rabbitmq.filePartitionHandling}}，而 broker 使用的是 {{rabbitmq.partitionHandling}}。要么改动之后还没有重启，要么 advanced.config 覆盖了这项设置。
  look: rabbitmqctl environment | grep cluster_partition_handling

- code: rabbitmq.handling-ignore
  when: { rabbitmq.partitionHandling: ignore, rabbitmq.partitionHandlingPending: false }
  message:
    en: >-
      The broker on {{node}} ignores partitions, which is the default; this lab asks for a broker that stops when it is
      in a minority. With `ignore`, a broker that is cut off keeps serving even if it is alone, and the cluster stays
      split after the network is repaired.
    zh-CN: >-
      {{node}} 上的 broker 会忽略分区，这是默认值；本实验要求 broker 处于少数派时停下来。使用 `ignore` 时，断网的 broker 即使只剩自己也继续提供服务，网络恢复之后集群仍是分裂的。
  look: rabbitmqctl environment | grep cluster_partition_handling

- code: rabbitmq.handling-autoheal
  when: { rabbitmq.partitionHandling: autoheal }
  message:
    en: >-
      The broker on {{node}} handles partitions with `autoheal`, but this lab asks for a broker that stops when it is in
      a minority. With `autoheal`, both sides keep serving during a partition. When they reconnect, everything that the
      losing side has accepted is discarded.
    zh-CN: >-
      {{node}} 上的 broker 用 `autoheal` 处理分区，而本实验要求 broker 处于少数派时停下来。使用 `autoheal` 时，分区期间两边都在提供服务；重新连上之后，败方收下的内容会被丢弃。
  look: rabbitmqctl environment | grep cluster_partition_handling

- code: rabbitmq.disk-alarm
  when: { rabbitmq.alarms: { includes: disk } }
  message:
    en: >-
      The free disk space on {{node}} is below the broker's limit, `disk_free_limit`. Until more space is free, all
      publishers in the whole cluster are blocked: they wait and get no error.
    zh-CN: >-
      {{node}} 的剩余磁盘低于它的下限 `disk_free_limit`。在空间恢复之前，整个集群谁都无法发布消息：客户端只是等待，没有报错。
  look: rabbitmq-diagnostics alarms; rabbitmq-diagnostics status | grep -i -A 2 'free disk'; df -h /var/lib/rabbitmq

- code: rabbitmq.memory-alarm
  when: { rabbitmq.alarms: { includes: memory } }
  message:
    en: >-
      The broker on {{node}} uses more memory than its limit, `vm_memory_high_watermark`. Until it uses less, all
      publishers in the whole cluster are blocked: they wait and get no error.
    zh-CN: >-
      {{node}} 上的 broker 用的内存超过了它的上限 `vm_memory_high_watermark`。在降下来之前，整个集群谁都无法发布消息：客户端只是等待，没有报错。
  look: rabbitmq-diagnostics alarms; rabbitmq-diagnostics memory_breakdown

# Users and clients

- code: rabbitmq.user-absent
  when: { rabbitmq.users: { not: { includes: openstack } }, rabbitmq.permitted: { not: { includes: openstack } } }
  message:
    en: >-
      The user openstack does not exist; the broker on {{node}} has these users: {{rabbitmq.users}}. User names are
      case-sensitive.
    zh-CN: 没有用户 openstack；{{node}} 知道的用户是 {{rabbitmq.users}}。用户名区分大小写。
  look: rabbitmqctl list_users

- code: rabbitmq.no-permissions
  when: { rabbitmq.unpermitted: { includes: openstack }, rabbitmq.permitted: { not: { includes: openstack } } }
  message:
    en: >-
      The user openstack has no permissions in the vhost /. The broker accepts its password but then closes the
      connection, because a user has no access until you grant permissions.
    zh-CN: >-
      用户 openstack 在虚拟主机 / 中没有任何权限。broker 会接受它的密码，随后却关闭连接，因为用户在被授予权限之前什么都不能访问。
  look: rabbitmqctl list_permissions

- code: rabbitmq.some-permissions
  when:
    rabbitmq.users: { includes: openstack }
    rabbitmq.permitted: { not: { includes: openstack } }
    rabbitmq.unpermitted: { not: { includes: openstack } }
  message:
    en: >-
      The patterns for configure, write and read in the vhost / do not match every name:
      `{{rabbitmq.limitedPermissions}}`. The services generate the names of their queues, so all three patterns have to
      match every name.
    zh-CN: >-
      虚拟主机 / 中配置、写、读三项权限的模式不能匹配所有名称：`{{rabbitmq.limitedPermissions}}`。队列的名称由服务自己生成，所以三个模式都必须匹配所有名称。
  look: rabbitmqctl list_permissions

- code: rabbitmq.guest-open
  when: { rabbitmq.guestOpen: true }
  message:
    en: >-
      On {{node}}, the user guest may log in from other machines, because it is not among the `loopback_users`. This user
      is an administrator, and its password is guest.
    zh-CN: 在 {{node}} 上，用户 guest 可以从其他机器登录：它不在 `loopback_users` 之中。它的密码就是 guest，而且是管理员。
  look: grep -rn loopback_users /etc/rabbitmq

- code: rabbitmq.guest-used
  when: { rabbitmq.transportUsers: { includes: guest }, rabbitmq.transportAccepted: false }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} uses the user guest, which may log in only from the
      loopback address. From any other address, the broker answers ACCESS_REFUSED, as if the password were wrong.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 用的是用户 guest，而 guest 只能从回环地址登录。从其他地址登录，broker 都会回答 ACCESS_REFUSED，看上去就像密码错了。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.service-file-broken
  when: { rabbitmq.brokenLine: { matches: . } }
  explains: [rabbitmq.transportControllers, rabbitmq.transportAccepted, rabbitmq.serviceQueues]
  message:
    en: >-
      {{rabbitmq.transportFile}} on {{node}} cannot be parsed at the line «{{rabbitmq.brokenLine}}», so the service does
      not start. Each line has to be a section name in square brackets, an option with = or :, a comment, or an indented
      continuation.
    zh-CN: >-
      {{node}} 上的 {{rabbitmq.transportFile}} 无法被服务加载：读到“{{rabbitmq.brokenLine}}”这一行就中止，服务起不来。每一行必须是方括号里的小节名、带 = 或 : 的选项、注释，或者缩进的续行。
  look: cat -A {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g' | head -n 30

- code: rabbitmq.transport-absent
  when:
    rabbitmq.transportServers: []
    rabbitmq.transportControllers: []
    rabbitmq.transportFileLoads: true
  message:
    en: >-
      {{rabbitmq.transportFile}} on {{node}} names no broker: [DEFAULT] has no `transport_url` that begins with
      rabbit://. The options rabbit_hosts and rabbit_ha_queues, which older guides use, have been removed or are
      ignored.
    zh-CN: >-
      {{node}} 上的 {{rabbitmq.transportFile}} 没有写任何 broker：[DEFAULT] 里没有以 rabbit:// 开头的 `transport_url`。旧指南里的 rabbit_hosts、rabbit_ha_queues 等选项已经没有了，或者会被忽略。
  look: grep -n -E '^\[|transport_url|rabbit' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.transport-vip
  when: { rabbitmq.transportStrangers: { includes: '{{vip}}:5672' } }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} points to the VIP, where no broker listens. This lab
      asks for a list of all three brokers. RabbitMQ's clients choose a broker themselves and keep their connections for
      days, so they need no load balancer.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 指向虚拟 IP，而那里没有 broker 在监听。本实验要求列出全部三个 broker。RabbitMQ 的客户端会自己选择 broker，并把连接保持好几天，所以不需要负载均衡器。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.transport-stranger
  when: { rabbitmq.transportStrangers: { not: [] } }
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} contains {{rabbitmq.transportStrangers}}, which is not
      one of this cloud's brokers. Either the host is wrong, or the port is not 5672.
    zh-CN: '{{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 写了 {{rabbitmq.transportStrangers}}，它不是这个集群的 broker：主机不对，或者端口不是 5672。'
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.transport-missing
  when:
    rabbitmq.transportMissing: { not: [] }
    rabbitmq.transportControllers: { not: [] }
    rabbitmq.transportStrangers: []
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} lacks {{rabbitmq.transportMissing}}. When their current
      broker fails, the services on this controller cannot switch to a broker that is not in the list.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 缺少 {{rabbitmq.transportMissing}}。正在使用的 broker 出故障时，本节点的服务无法切换到列表之外的 broker。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.login-missing
  when: { rabbitmq.transportUsers: { includes: '' }, rabbitmq.transportAccepted: false }
  message:
    en: >-
      On {{node}}, a host in `transport_url` ({{rabbitmq.transportFile}}) has no user and password in front of it. A
      user and password apply only to the host that directly follows them. At a host without them, the services log in
      as guest and are refused.
    zh-CN: >-
      在 {{node}} 上，{{rabbitmq.transportFile}} 的 `transport_url` 里有主机前面没有用户和密码。用户和密码只对紧跟其后的那台主机有效；连接没有写的主机时，服务会用 guest 登录，然后被拒绝。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'

- code: rabbitmq.transport-virtual-host
  when: { rabbitmq.transportVirtualHost: { not: / } }
  explains: [rabbitmq.transportControllers]
  message:
    en: >-
      On {{node}}, `transport_url` in {{rabbitmq.transportFile}} names the virtual host
      `{{rabbitmq.transportVirtualHost}}`. The list of brokers ends at the first slash, and all that follows is the name
      of the virtual host. This lab asks for the virtual host `/`, where the user has its permissions.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.transportFile}} 里的 `transport_url` 指定的虚拟主机是 `{{rabbitmq.transportVirtualHost}}`。broker 列表到第一个斜杠为止，其后的内容都是虚拟主机的名称。本实验要求使用虚拟主机 `/`，用户的权限也在那里。
  look: grep -n '^transport_url' {{rabbitmq.transportFile}} | sed 's/:[^:@]*@/:…@/g'; rabbitmqctl list_vhosts

- code: rabbitmq.login-refused
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: none }
  message:
    en: >-
      The broker on {{node}} refuses a user and password from {{rabbitmq.transportFile}}: {{rabbitmq.transportRefused}}.
      Either the file has a typing error, or the password was changed in the broker. Each host in `transport_url` has
      its own user and password, and a space after a comma becomes part of the next user name.
    zh-CN: >-
      {{node}} 上的 broker 拒绝 {{rabbitmq.transportFile}} 里的某一对用户和密码：{{rabbitmq.transportRefused}}。其中一处写得不同，或者 broker 里的密码被改过。`transport_url` 里每台主机前面都各有一对；逗号后面如果有空格，会算进后一个用户名里。
  look: rabbitmqctl authenticate_user openstack PASSWORD

- code: rabbitmq.no-password-mechanism
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: mechanism }
  message:
    en: >-
      The broker on {{node}} offers no way to log in with a password, because `auth_mechanisms` includes neither PLAIN
      nor AMQPLAIN. The password itself is right. A list in the configuration replaces the default list instead of
      adding to it.
    zh-CN: >-
      {{node}} 上的 broker 没有提供用密码登录的方式，因为 `auth_mechanisms` 里既没有 PLAIN，也没有 AMQPLAIN。密码本身是对的。配置里的列表会取代默认列表，而不是在它后面追加。
  look: rabbitmqctl environment | grep -A 2 auth_mechanisms

- code: rabbitmq.backend-refuses
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: backend }
  message:
    en: >-
      The broker on {{node}} is configured with non-default `auth_backends`, which refuse the user or do not answer. The
      password matches the broker's own list of users, but the broker uses that list only if `internal` is one of the
      backends.
    zh-CN: >-
      {{node}} 上的 broker 使用的是别的 `auth_backends`，它们拒绝了这个用户，或者没有应答。按 broker 自己的用户列表，密码是对的，但只有后端里包含 `internal` 时，broker 才会使用这个列表。
  look: rabbitmqctl environment | grep -A 2 auth_backends

- code: rabbitmq.connection-limit
  when: { rabbitmq.transportAccepted: false, rabbitmq.loginBarrier: limit }
  message:
    en: >-
      The user or the virtual host `/` has reached its limit `max-connections`, so every new connection is refused,
      although the password is right. A limit of 0 allows no connections; -1 means no limit.
    zh-CN: >-
      这个用户或虚拟主机 `/` 已经达到 `max-connections` 上限，所以即使密码是对的，新的连接也都会被拒绝。上限为 0 表示一个也不允许，-1 才表示不限。
  look: rabbitmqctl list_vhost_limits; rabbitmqctl list_user_limits --global

# Queues

- code: rabbitmq.mirroring-gone
  when: { rabbitmq.mirroringGone: true, rabbitmq.serviceQueues: single }
  message:
    en: >-
      A policy sets ha-mode, but RabbitMQ {{rabbitmq.runningVersion}} on {{node}} has no mirrored queues: they were
      removed in 4.0. A policy from before an upgrade stays in the list but has no effect. Replication now requires
      quorum queues.
    zh-CN: >-
      有策略设置了 ha-mode，但 {{node}} 上的 RabbitMQ {{rabbitmq.runningVersion}} 已没有镜像队列：从 4.0 起取消了。升级之前留下的策略还在列表里，却不起作用。现在要有副本，就得用仲裁队列。
  look: rabbitmqctl list_policies; rabbitmqctl version

- code: rabbitmq.late-mirrors
  when: { rabbitmq.serviceQueues: late-mirrors }
  message:
    en: >-
      The policy {{rabbitmq.servicePolicy}} mirrors the services' queues, but does not set `ha-sync-mode` to automatic.
      A mirror that is added later, as after each restart of a broker, starts empty. If that mirror takes over, the
      older messages are lost, although they were confirmed.
    zh-CN: >-
      策略 {{rabbitmq.servicePolicy}} 为服务的队列加了镜像，但没有把 `ha-sync-mode` 设为 automatic。后来加入的镜像（每次重启 broker 之后都会有）一开始是空的：由它接手时，更早的消息就丢了，尽管它们已被确认。
  look: rabbitmqctl list_policies

- code: rabbitmq.two-kinds
  when: { rabbitmq.serviceQueues: contradictory }
  message:
    en: >-
      In {{rabbitmq.queuesFile}} on {{node}}, [oslo_messaging_rabbit] sets both `rabbit_quorum_queue` and
      `rabbit_ha_queues`. A queue cannot be of both kinds, so the services fail with «Configuration Error» when they
      declare their first queue. RabbitMQ has ignored `rabbit_ha_queues` since 3.0.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.queuesFile}} 的 [oslo_messaging_rabbit] 里，`rabbit_quorum_queue` 和 `rabbit_ha_queues` 都打开了。一个队列不能两者都是；服务在声明第一个队列时就会报“Configuration Error”。`rabbit_ha_queues` 从 RabbitMQ 3.0 起就不起作用。
  look: grep -n -E '^\[|^rabbit_' {{rabbitmq.queuesFile}}

- code: rabbitmq.plain-queues
  when: { rabbitmq.serviceQueues: single, rabbitmq.policyMisses: false, rabbitmq.queuesFile: { matches: . } }
  message:
    en: >-
      In {{rabbitmq.queuesFile}} on {{node}}, [oslo_messaging_rabbit] does not set `rabbit_quorum_queue = true`. The
      service therefore declares classic queues, each of which is stored on only one controller.
    zh-CN: >-
      {{node}} 上 {{rabbitmq.queuesFile}} 的 [oslo_messaging_rabbit] 里没有 `rabbit_quorum_queue = true`。所以服务声明的是经典队列，每个队列只存放在一个控制节点上。
  look: grep -n -E '^\[|^rabbit_' {{rabbitmq.queuesFile}}; rabbitmqctl list_policies

- code: rabbitmq.queue-absent
  when:
    rabbitmq.queues: { not: { includes: notifications.info } }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      There is no durable queue notifications.info (durable queues: {{rabbitmq.queues}}). A queue that is not durable is
      lost when its node stops.
    zh-CN: >-
      没有名为 notifications.info 的持久队列（现有的持久队列：{{rabbitmq.queues}}）。不持久的队列在所在节点停止时就会丢失。
  look: rabbitmqctl list_queues name type durable

- code: rabbitmq.queue-plain
  when:
    rabbitmq.singleQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The queue notifications.info is a classic queue, so all of its messages are on one controller
      ({{rabbitmq.leaders}}). The type of a queue is set when the queue is declared, and cannot be changed afterwards.
    zh-CN: >-
      队列 notifications.info 是经典队列：所有消息都在一个控制节点上（{{rabbitmq.leaders}}）。类型在声明时就已决定，不能再改。
  look: rabbitmqctl list_queues name type policy pid leader members

- code: rabbitmq.queue-unsynchronised
  when:
    rabbitmq.unsynchronisedQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The queue notifications.info has a mirror that is not synchronised: the mirror was added after the first messages,
      or its node was down for a while. If the leader fails now and this mirror takes over, the older messages are
      permanently lost, although they were confirmed.
    zh-CN: >-
      队列 notifications.info 有一个没有同步的镜像：它在最初的消息之后才加入，或者所在节点中断过。如果主副本现在没了、由这个镜像接手，更早的消息会永远丢失，尽管它们已被确认。
  look: rabbitmqctl list_queues name slave_pids synchronised_slave_pids

- code: rabbitmq.queue-incomplete
  when:
    rabbitmq.incompleteQueues: { includes: notifications.info }
    rabbitmq.replicatedQueues: { not: { includes: notifications.info } }
  message:
    en: >-
      The quorum queue notifications.info has no member on one of the controllers. A node that joins later, or that
      rejoins after it was removed from the cluster, is not added to existing queues automatically.
    zh-CN: >-
      仲裁队列 notifications.info 在某个控制节点上没有成员。后来加入的节点，或者被移出集群之后重新加入的节点，不会自动加进已有的队列。
  look: rabbitmqctl list_queues name type leader members

- code: rabbitmq.policy-drops-messages
  when: { rabbitmq.droppingQueues: { includes: notifications.info } }
  message:
    en: >-
      A policy matches notifications.info, and drops its confirmed messages on all three brokers. `expires` deletes a
      queue that has no consumer. A low `message-ttl` or `max-length` drops the oldest messages. Give that policy a
      pattern that leaves this queue out.
    zh-CN: >-
      有一条策略匹配了 notifications.info，会在三个 broker 上丢弃它已确认的消息。`expires` 会删除没有消费者的队列；过小的 `message-ttl` 或 `max-length` 会丢弃最早的消息。请修改这条策略的模式，把这个队列排除在外。
  look: rabbitmqctl list_queues name policy; rabbitmqctl list_policies

- code: rabbitmq.queues-incomplete
  when: { rabbitmq.incompleteQueues: { not: [] } }
  message:
    en: >-
      These quorum queues lack a member on some controller, so one failure can stop them:
      {{rabbitmq.incompleteQueues}}. A queue gets its members when it is declared, and `rabbitmq-queues grow` adds the
      others.
    zh-CN: >-
      这些仲裁队列在某个控制节点上没有成员，一次故障就可能让它们停止：{{rabbitmq.incompleteQueues}}。队列在声明时确定成员，其余的成员要用 `rabbitmq-queues grow` 添加。
  look: rabbitmqctl list_queues name type members

- code: rabbitmq.queues-single
  when: { rabbitmq.singleQueues: { not: [] } }
  message:
    en: >-
      These durable queues are classic queues, so each is on one controller only: {{rabbitmq.singleQueues}}. A queue
      cannot change its type: delete it, and its service declares it again.
    zh-CN: >-
      这些持久队列是经典队列，各自只在一个控制节点上：{{rabbitmq.singleQueues}}。队列的类型不能更改：删除之后，服务会重新声明它。
  look: rabbitmqctl list_queues name type durable

- code: rabbitmq.next-start
  when: { run(rabbitmq.starts-at-boot).exitCode: 1 }
  rank: -1
  message:
    en: >-
      The broker on {{node}} still runs, but its next start would fail. It reads its files only at a start, and as the
      user rabbitmq.
    zh-CN: >-
      {{node}} 上的 broker 还在运行，但下次启动会失败。它只在启动时读取文件，而且是以用户 rabbitmq 的身份读取。
  look: ls -l /etc/rabbitmq; cat -n /etc/rabbitmq/rabbitmq.conf

- code: rabbitmq.pauses-until-restart
  when: { run(rabbitmq.partition-handling).exitCode: 1, rabbitmq.pausesAlone: true }
  rank: -1
  message:
    en: >-
      The running broker on {{node}} pauses in a minority, but its files do not ask for that. The next start takes the
      value from the files.
    zh-CN: >-
      {{node}} 上正在运行的 broker 处于少数派时会暂停，但文件里没有这样要求。下次启动会采用文件里的值。
  look: grep -rn partition_handling /etc/rabbitmq
