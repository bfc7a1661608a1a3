# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes of failed corosync checks.

# Not running, or not at the next boot

- code: corosync.key-missing
  when: { corosync.active: false, corosync.keyPresent: false, corosync.encrypted: true }
  message:
    en: >-
      /etc/corosync/authkey is missing on {{node}}, but corosync.conf requires encryption. corosync exits at once, and
      Pacemaker cannot start without it.
    zh-CN: >-
      {{node}} 上的 corosync.conf 要求加密，却没有 /etc/corosync/authkey。corosync 一启动就退出，依赖它的 Pacemaker 也不会启动。
  look: ls -l /etc/corosync/ && journalctl -u corosync -n 10 --no-pager

- code: corosync.broken-file
  # It may still run with the file that it read before.
  when: { corosync.wellFormed: false, corosync.brokenLine: { matches: . }, corosync.active: { oneOf: [true, false] } }
  message:
    en: >-
      corosync.conf on {{node}} cannot be parsed at this line (number and text): «{{corosync.brokenLine}}». A line has
      to open a section (`name {`), close a section (`}`), or have the form `key: value`.
    zh-CN: >-
      {{node}} 上的 corosync.conf 无法读取，读到这里就停了（行号和内容）：“{{corosync.brokenLine}}”。每一行要么开始一个小节（`name {`），要么结束一个小节（`}`），要么是 `key: value`。
  look: cat -n /etc/corosync/corosync.conf

- code: corosync.small-buffers
  when: { corosync.active: false, corosync.startError: { matches: 'knet_handle_new failed: File name too long' } }
  message:
    en: >-
      corosync on {{node}} needs larger socket buffers than the kernel of the lab host allows. Your configuration is
      not the cause. Run `quorate doctor --fix` on the lab host, and start corosync again. In a class, ask your
      instructor to run `quorate class add`, which prints the command for the server.
    zh-CN: >-
      {{node}} 上的 corosync 需要的套接字缓冲区超过了实验主机内核的上限。这不是你的配置造成的。请在实验主机上运行 `quorate doctor --fix`，再重新启动 corosync。在班级中，请让教师运行 `quorate class add`，它会给出要在服务器上执行的命令。
  look: journalctl -u corosync -n 10 --no-pager

- code: corosync.stopped
  when: { corosync.active: false, corosync.activeState: inactive }
  message:
    en: >-
      corosync on {{node}} is stopped. It did not fail: it was either stopped through systemd or never started.
      Pacemaker cannot run without it.
    zh-CN: >-
      {{node}} 上的 corosync 是停止状态：有人让 systemd 停掉了它，或者从未启动，并不是它自己出错。没有它，Pacemaker 无法运行。
  look: systemctl status corosync

# The file

- code: corosync.refuses-file
  when: { corosync.configurationErrors: { not: [] }, corosync.active: true, corosync.wellFormed: true, corosync.stock: false }
  message:
    en: >-
      corosync.conf on {{node}} is invalid: «{{corosync.configurationErrors}}». corosync still runs with the
      configuration that it read when it started. It will not reload this file, and it will not start after the next
      boot.
    zh-CN: >-
      {{node}} 上的 corosync.conf 无效：“{{corosync.configurationErrors}}”。corosync 还在用启动时读到的配置运行。它不会重新加载这个文件，下次开机后也无法启动。
  look: corosync -t

- code: corosync.stock
  when: { corosync.stock: true }
  explains: [corosync.wellFormed, corosync.onManagement, corosync.onCluster, corosync.misplaced]
  message:
    en: >-
      corosync.conf on {{node}} is still Debian's default file, which lists one node on the loopback address. Such a
      cluster expects only one vote, so it always has quorum, and it never looks for the other controllers.
    zh-CN: >-
      {{node}} 上的 corosync.conf 还是 Debian 软件包自带的：只有一个节点，地址是回环地址。这样的“集群”预期票数为一、现有一票，永远达到法定票数，也从不去找别的节点。
  look: corosync-quorumtool -s

- code: corosync.misplaced-address
  when: { corosync.misplaced: { not: [] } }
  message:
    en: >-
      The node list on {{node}} contains «{{corosync.misplaced}}», but this address does not belong to the controller
      that the entry names. corosync sends packets to the wrong address, and rejects the packets that come from the
      right one.
    zh-CN: >-
      {{node}} 的节点列表里写着“{{corosync.misplaced}}”：这个地址不属于它所写的那个控制节点。数据包发到了错误的机器，而从正确地址来的又会被拒绝。
  look: grep -A 6 -E 'node \{' /etc/corosync/corosync.conf

- code: corosync.one-network
  when: { corosync.stock: false, corosync.misplaced: [], corosync.onManagement: [controller1, controller2, controller3], corosync.onCluster: [] }
  message:
    en: >-
      The node list on {{node}} has only the management address of each controller, but this lab asks for two links.
      With one link, a failure of the management network splits the cluster, even if the cluster network still works.
    zh-CN: >-
      {{node}} 的节点列表里，每个控制节点只有管理地址，而本实验要求两条链路。只有一条链路时，管理网络一出故障，集群就会分裂，即使集群网络仍然正常。
  look: grep -E 'ring[0-7]_addr' /etc/corosync/corosync.conf

- code: corosync.only-cluster-network
  when: { corosync.misplaced: [], corosync.onCluster: [controller1, controller2, controller3], corosync.onManagement: [] }
  message:
    en: >-
      The node list on {{node}} has only the cluster address of each controller, but this lab asks for two links. With
      one link, a failure of the cluster network splits the cluster, even if the management network still works.
    zh-CN: >-
      {{node}} 的节点列表里，每个控制节点只有集群地址，而本实验要求两条链路。只有一条链路时，集群网络一出故障，集群就会分裂，即使管理网络仍然正常。
  look: grep -E 'ring[0-7]_addr' /etc/corosync/corosync.conf

- code: corosync.node-missing
  when:
    corosync.stock: false
    corosync.misplaced: []
    corosync.ownEntryMissing: false
    corosync.onManagement: { not: [controller1, controller2, controller3] }
    corosync.onCluster: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      The node list on {{node}} is incomplete: {{corosync.nodeList}}. It has to contain all three controllers, each with
      its name and both of its addresses.
    zh-CN: >-
      {{node}} 的节点列表不完整：{{corosync.nodeList}}。三个控制节点都应该在里面，各写自己的名称和两个地址。
  look: grep -A 6 -E 'node \{' /etc/corosync/corosync.conf

- code: corosync.stock-running
  when: { corosync.notLoaded: { not: [] }, corosync.boundAddresses: [127.0.0.1], corosync.stock: false }
  message:
    en: >-
      corosync on {{node}} still runs Debian's cluster of one, and a reload cannot replace a cluster. Run
      `systemctl stop pacemaker corosync`, then `rm -f /var/lib/pacemaker/cib/*`, and start both again. Without the
      second command, Pacemaker keeps the state of the old cluster, such as `cluster-name=debian`.
    zh-CN: >-
      {{node}} 上的 corosync 运行的仍是 Debian 自带的单节点集群，重新加载无法换掉整个集群。请执行 `systemctl stop pacemaker corosync`，再执行 `rm -f /var/lib/pacemaker/cib/*`，然后重新启动两者。少了第二条命令，Pacemaker 会保留旧集群的状态，例如 `cluster-name=debian`。
  look: corosync-cfgtool -s

- code: corosync.not-reloadable
  when:
    corosync.notLoaded: { not: [] }
    corosync.notReloadable: { not: [] }
    corosync.boundAddresses: { not: [127.0.0.1] }
  message:
    en: >-
      corosync on {{node}} has not loaded these settings from its file, and a reload cannot change them:
      {{corosync.notReloadable}}. Stop Pacemaker and corosync on all controllers, and then start them again. If you
      restart only one, the others may reject it and fence it.
    zh-CN: >-
      {{node}} 上的 corosync 还没有采用文件里的这些设置，而且重新加载也无法更改它们：{{corosync.notReloadable}}。请先在所有控制节点上停止 Pacemaker 和 corosync，再重新启动。如果只重启一个节点，其他节点可能会拒绝它并把它隔离。
  look: corosync-cmapctl totem. quorum. nodelist.

- code: corosync.not-loaded
  when: { corosync.notLoaded: { not: [] }, corosync.notReloadable: [] }
  message:
    en: >-
      corosync on {{node}} has not loaded these settings from its file: {{corosync.notLoaded}}. The file was changed
      after corosync had read it. `corosync-cfgtool -R` makes all nodes read their files again.
    zh-CN: >-
      {{node}} 上的 corosync 与文件不一致：{{corosync.notLoaded}}。文件是在读取之后才改的。`corosync-cfgtool -R` 会让所有节点重新读取各自的文件。
  look: corosync-cmapctl totem. quorum. nodelist.

- code: corosync.long-token
  when: { corosync.token: { gte: 30651 } }
  message:
    en: >-
      The token time-out of corosync on {{node}} is {{corosync.token}} ms (`token` in the file, plus 650 ms for the
      third node); this lab asks for at most 30650 ms. A controller that stops answering counts as lost only after this
      time. Until then, no other controller takes over the VIP or the services that ran there.
    zh-CN: >-
      {{node}} 上 corosync 的令牌超时是 {{corosync.token}} 毫秒（文件里的 `token` 加上第三个节点的 650 毫秒），本实验要求不超过 30650 毫秒。节点停止应答后，要过这么久才会被判定为失联。在那之前，其他节点不会接管它的地址和服务。
  look: corosync-cmapctl runtime.config.totem.token

- code: corosync.configuration-differs
  fallback: true
  on: cluster
  when: { corosync.digest: { not: { same: true } }, corosync.stock: false, corosync.misplaced: [], corosync.wellFormed: true }
  message:
    en: >-
      corosync.conf on {{node}} has different settings than on the other controllers. Its totem settings are
      {{corosync.totemSettings}}; its quorum settings are {{corosync.quorumSettings}}; its nodes are
      {{corosync.nodeList}}.
    zh-CN: >-
      {{node}} 上 corosync.conf 的设置与其他节点不同。它的 totem 设置是 {{corosync.totemSettings}}，仲裁设置是 {{corosync.quorumSettings}}，节点是 {{corosync.nodeList}}。
  look: sha256sum /etc/corosync/corosync.conf

- code: corosync.unencrypted
  when: { corosync.encrypted: false, corosync.stock: false, corosync.wellFormed: true }
  message:
    en: >-
      corosync on {{node}} neither encrypts nor signs its packets (crypto_cipher {{corosync.cipher}}, crypto_hash
      {{corosync.hash}}), so the authkey is not used. Anybody with access to one of the two networks can pretend to be a
      controller.
    zh-CN: >-
      {{node}} 上的 corosync 对数据包既不加密也不签名（crypto_cipher {{corosync.cipher}}，crypto_hash {{corosync.hash}}），所以 authkey 没有用上。只要能接入两个网络之一，任何人都能冒充控制节点。
  look: grep -n crypto /etc/corosync/corosync.conf

# The key

- code: corosync.key-differs
  on: cluster
  when: { corosync.keyHash: { not: { same: true } } }
  message:
    en: >-
      The authkey on {{node}} differs from that of the other controllers. Each side discards the packets of the other
      («Digest does not match» in the log), so this controller sees only itself and has no quorum. The whole cluster
      needs the same key: generate it once and copy it.
    zh-CN: >-
      {{node}} 上的 authkey 与其他节点的不同。双方都会丢弃对方发来的数据包（日志里是 `Digest does not match`），所以这个节点是孤立的，也达不到法定票数。整个集群只有一个密钥：生成一次，再复制过去。
  look: sha256sum /etc/corosync/authkey

- code: corosync.key-readable
  when: { corosync.keyMode: { matches: '[4-7]$|[4-7].$' } }
  message:
    en: >-
      The authkey on {{node}} has mode {{corosync.keyMode}}, so users other than root can read it. corosync works and
      reports no error, but anybody who has the key can pretend to be a member of the cluster.
    zh-CN: >-
      {{node}} 上 authkey 的权限是 {{corosync.keyMode}}：除了 root，别人也能读。corosync 不会报错，一切正常。但读到它的人，就能冒充集群的成员。
  look: ls -l /etc/corosync/authkey

# Votes, membership, links

- code: corosync.no-votequorum
  when: { corosync.answers: true, corosync.votequorum: false, corosync.provider: { not: corosync_votequorum } }
  explains: [corosync.digest, corosync.expectedVotes, corosync.quorum, corosync.quorate]
  message:
    en: >-
      corosync.conf on {{node}} sets no quorum provider, so no votes are counted there. The links are up and the other
      nodes are visible, but Pacemaker never gets quorum.
    zh-CN: >-
      {{node}} 上的 corosync.conf 没有指定仲裁提供者，所以那里不会计票。链路是通的，也看得见其他节点，但在 Pacemaker 看来，永远未达到法定票数。
  look: corosync-quorumtool -s; grep -A 3 quorum /etc/corosync/corosync.conf

- code: corosync.fourth-node
  when: { corosync.strangers: { not: [] }, corosync.expectedVotes: { gte: 4 }, corosync.stock: false }
  message:
    en: >-
      The node list on {{node}} contains a node that is not one of the three controllers: {{corosync.strangers}}. This
      raises the expected votes to {{corosync.expectedVotes}}, of which {{corosync.quorum}} are needed. If one
      controller fails, the other two lose quorum.
    zh-CN: >-
      {{node}} 的节点列表里有一个不属于三个控制节点的节点：{{corosync.strangers}}。它的一票也算在预期票数里：共 {{corosync.expectedVotes}} 票，需要其中 {{corosync.quorum}} 票。失去一个控制节点，另外两个就达不到法定票数了。
  look: grep -A 6 -E 'node \{' /etc/corosync/corosync.conf

- code: corosync.expected-votes
  when: { corosync.expectedVotes: { gte: 4 }, corosync.strangers: [] }
  message:
    en: >-
      corosync on {{node}} expects {{corosync.expectedVotes}} votes and needs {{corosync.quorum}} of them, but there are
      only three controllers. If one controller fails, the other two lose quorum. Unless you set the expected votes
      explicitly, corosync calculates them from the node list.
    zh-CN: >-
      {{node}} 上的 corosync 的预期票数是 {{corosync.expectedVotes}}，需要其中 {{corosync.quorum}} 票。控制节点只有三个：失去一个，另外两个就达不到法定票数了。如果没有人写死，这个数会根据节点列表算出来。
  look: corosync-quorumtool -s; grep -n expected_votes /etc/corosync/corosync.conf

- code: corosync.cut-off
  fallback: true
  when:
    corosync.members: { not: [controller1, controller2, controller3] }
    corosync.quorate: false
    corosync.rejectsPackets: false
    corosync.stock: false
    corosync.misplaced: []
  message:
    en: >-
      corosync on {{node}} sees only {{corosync.members}} and has {{corosync.votes}} of {{corosync.expectedVotes}}
      votes. The other nodes are in its configuration, but none of their packets arrive: the nodes or the networks are
      down, or a firewall drops UDP port 5405 and the following ports. Without quorum, this controller runs no
      resources, which is the intended behaviour.
    zh-CN: >-
      {{node}} 只看到 {{corosync.members}}，{{corosync.expectedVotes}} 票中只有 {{corosync.votes}} 票。配置里有其他节点，但收不到它们的任何数据包：节点停了，网络断了，或者防火墙丢弃了 UDP 5405 及其后端口的数据包。票数不足时，这个节点不运行任何资源，这是预期的行为。
  look: corosync-cfgtool -s; nft list ruleset

- code: corosync.member-missing
  fallback: true
  when:
    corosync.members: { not: [controller1, controller2, controller3] }
    corosync.quorate: true
    corosync.stock: false
  message:
    en: >-
      corosync on {{node}} sees only {{corosync.members}}. These members have {{corosync.votes}} of
      {{corosync.expectedVotes}} votes, so they keep working. Look for the cause on the controller that is missing.
    zh-CN: >-
      {{node}} 只看到 {{corosync.members}}。它们有 {{corosync.expectedVotes}} 票中的 {{corosync.votes}} 票，可以继续工作；原因要到缺席的那个节点上去找。
  look: corosync-quorumtool -s; corosync-cfgtool -s

- code: corosync.cluster-link-down
  unspecific: true
  when:
    # Different time-outs bring links down as well, and are the cause then.
    corosync.digest: { same: true }
    corosync.members: [controller1, controller2, controller3]
    corosync.onCluster: [controller1, controller2, controller3]
    corosync.managementLink: [controller1, controller2, controller3]
    corosync.clusterLink: { not: [controller1, controller2, controller3] }
  message:
    en: >-
      Over the cluster network, corosync on {{node}} reaches only {{corosync.clusterLink}}. The cluster now depends on
      the management network alone, and nothing else warns you about this.
    zh-CN: >-
      经由集群网络，{{node}} 只能连到 {{corosync.clusterLink}}。整个集群只靠管理网络维持，而没有别的地方会提醒你。
  look: corosync-cfgtool -s; nft list ruleset; ip -4 -brief address
