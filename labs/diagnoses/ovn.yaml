# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: ovn.standalone
  when: { run(ovn.clustered).output: { includes: standalone } }
  message:
    en: >-
      A database on {{node}} is not clustered. Each of the two has its own options, with nb or sb in their names. The
      servers read them only when they start.
    zh-CN: '{{node}} 上有一个数据库没有加入集群。两个数据库各有自己的选项，名称里分别带 nb 或 sb。服务器只在启动时读取这些选项。'
  look: cat /etc/default/ovn-central

- code: ovn.joining
  when: { run(ovn.clustered).output: { includes: joining } }
  message:
    en: >-
      A database on {{node}} has asked to join, and no cluster has added it. The address to join through has to be the
      Raft address of a running member. That address is now stored in the database file, so after you have corrected
      the option, stop the server and remove the file.
    zh-CN: '{{node}} 上有一个数据库请求了加入，但没有集群接纳它。用于加入的地址必须是某个正在运行的成员的 Raft 地址。这个地址已经写入数据库文件，所以改正选项之后，还要停止服务器并删除该文件。'
  look: ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound

- code: ovn.two-clusters
  when: { run(ovn.one-cluster).lines: { not: { same: true } } }
  on: cluster
  message:
    en: >-
      A server that starts without a clustered file and without an address to join through creates a new cluster. Two
      clusters never merge. Decide which one has your data. On the other controller, set that address, stop the servers
      and remove their files.
    zh-CN: 服务器启动时如果既没有集群格式的文件，也没有用于加入的地址，就会新建一个集群。两个集群永远不会合并。先确定你的数据在哪个集群里，再到另一个控制节点上设置该地址，停止服务器并删除它们的文件。
  look: grep remote-addr /etc/default/ovn-central

- code: ovn.old-server
  when: { run(ovn.three-servers).output: { includes: with the old id } }
  message:
    en: >-
      The server on {{node}} has joined again with a new id, and the cluster still counts its old id. So the cluster
      does not survive the loss of a controller. Remove the old id with cluster/kick.
    zh-CN: '{{node}} 上的服务器用新的 ID 重新加入了，而集群仍把它的旧 ID 计算在内，所以经不起失去一个控制节点。请用 cluster/kick 移除旧 ID。'
  look: ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound

- code: ovn.address-in-file
  when: { run(ovn.cluster-network).output: { includes: 'tcp:' } }
  message:
    en: >-
      The Raft address of a server is stored in its database file, so a new option does not change it. Correct the
      option on {{node}}, and replace that server as the lesson shows.
    zh-CN: 服务器的 Raft 地址保存在它的数据库文件里，修改选项不会改变它。请改正 {{node}} 上的选项，再按讲义所示替换该服务器。
  look: ovsdb-tool db-local-address /var/lib/ovn/ovnnb_db.db

- code: ovn.no-client-port
  when: { port(6641).listening: false, unit(ovn-ovsdb-server-nb).active: true }
  message:
    en: >-
      The northbound server on {{node}} listens only on its Unix socket. --db-nb-addr alone opens no port; another
      option has to allow connections without TLS.
    zh-CN: '{{node}} 上的北向服务器只监听 Unix 套接字。只有 --db-nb-addr 不会打开端口，还需要另一个选项来允许不带 TLS 的连接。'
  look: /usr/share/ovn/scripts/ovn-ctl --help | grep insecure

- code: ovn.northd-local
  when: { run(ovn.northd-addresses).output: { includes: 'unix:' } }
  message:
    en: >-
      ovn-northd on {{node}} was started without the addresses of the controllers. With its local sockets, it works
      only while this controller leads both databases. It reads its options only when it starts.
    zh-CN: '{{node}} 上的 ovn-northd 启动时没有得到各控制节点的地址。只用本地套接字的话，它只有在本节点同时是两个数据库的 leader 时才能工作。它只在启动时读取选项。'
  look: pgrep -a ovn-northd

- code: ovn.no-switch
  when: { run(ovn.switch).output: { includes: OVN_Northbound } }
  message:
    en: >-
      The cluster has only the data of the server that created it. A server that joins loses its own data. Create the
      switch again.
    zh-CN: 集群里只有创建它的那个服务器的数据，加入的服务器会丢掉自己原有的数据。请重新创建交换机。
  look: ovn-nbctl --no-leader-only ls-list
