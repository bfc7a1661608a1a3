# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes in the machine itself, which affect every service on it.

- code: host.management-link-down
  when: { host.managementLink: { oneOf: [down, absent] } }
  explains:
    - chrony.servedBy
    - corosync.managementLink
    - memcached.active
    - memcached.answeredBy
    - network.managementSilent
    - pacemaker.pinged
    - rabbitmq.runningMembers
    - rabbitmq.state
    - vip.answers
  message:
    en: >-
      {{node}} is not on the management network: its network card is switched off, has no link, or has lost its address.
      No other machine can reach {{node}} at that address.
    zh-CN: >-
      {{node}} 不在管理网络上：网卡已关闭、没有链路，或者丢失了地址。其他机器都无法通过该地址访问 {{node}}。
  look: ip -br link
  rank: 2

- code: host.cluster-address-absent
  when: { host.clusterLink: { oneOf: [down, absent] } }
  explains:
    - corosync.clusterLink
    - galera.active
    - galera.clusterSize
    - galera.clusterStatus
    - galera.ready
    - network.clusterSilent
  message:
    en: >-
      {{node}} is not on the cluster network: its network card is switched off, has no link, or has lost its address.
      The machine has these addresses: {{host.addresses}}.
    zh-CN: >-
      {{node}} 不在集群网络上：网卡已关闭、没有链路，或者丢失了地址。本机的地址：{{host.addresses}}。
  look: ip -br address
  rank: 2

- code: host.name-on-loopback
  when: { host.resolvesToLoopback: { not: [] } }
  explains:
    - memcached.answeredBy
    - memcached.bound
    - rabbitmq.active
    - rabbitmq.runningMembers
    - rabbitmq.state
  message:
    en: >-
      On {{node}}, {{host.resolvesToLoopback}} resolves to a loopback address, usually because an installer wrote a line
      with `127.0.1.1` into /etc/hosts. Other machines cannot reach a service that listens on this name. If a service
      tells other machines its address, it gives them 127.0.1.1.
    zh-CN: >-
      在 {{node}} 上，{{host.resolvesToLoopback}} 解析到回环地址，通常是因为安装程序在 /etc/hosts 里写的 `127.0.1.1` 那一行。用这个名称监听的服务，别人连不上；把地址告诉别人的服务，告诉的是 127.0.1.1。
  look: getent ahostsv4 controller1 controller2 controller3
  rank: 1

- code: host.name-unresolved
  when: { host.unresolved: { not: [] } }
  explains:
    - chrony.partnersMissing
    - memcached.answeredBy
    - rabbitmq.active
    - rabbitmq.runningMembers
    - rabbitmq.state
  message:
    en: >-
      On {{node}}, these names cannot be resolved: {{host.unresolved}}. There is no DNS server, so /etc/hosts must
      list all three controllers.
    zh-CN: >-
      {{node}} 无法解析这些名称：{{host.unresolved}}。实验环境没有 DNS 服务器，/etc/hosts 里必须列出全部三个控制节点。
  look: cat /etc/hosts
  rank: 2

- code: host.disk-full
  when: { host.diskUsedPercent: { gte: 100 } }
  explains:
    - chrony.active
    - corosync.active
    - galera.active
    - galera.answer
    - galera.ready
    - haproxy.active
    - memcached.active
    - pacemaker.active
    - rabbitmq.active
    - rabbitmq.alarms
    - rabbitmq.state
  message:
    en: >-
      The disk of {{node}} is full ({{host.diskFree}} MB free). On a full disk, databases stop, logs are incomplete, and
      a configuration file that you save may end up empty.
    zh-CN: >-
      {{node}} 的磁盘满了（剩余 {{host.diskFree}} MB）。数据库会停止，日志会中断，现在保存的配置文件可能会变成空文件。
  look: df -h /; du -xh / --max-depth=2 2>/dev/null | sort -h | tail
  rank: 3

- code: host.firewall-drops
  when: { host.firewallDrops: { not: [] } }
  explains:
    - host.firewallCuts
  message:
    en: >-
      The packet filter on {{node}} drops packets: {{host.firewallDrops}}. To the other controllers, the machine looks
      as if it were switched off.
    zh-CN: >-
      {{node}} 的防火墙在丢弃数据包：{{host.firewallDrops}}。在等待应答的一方看来，就像这台机器关机了一样。
  look: nft list ruleset

# The network between the controllers

- code: network.cluster-unreachable
  when: { network.clusterSilent: { not: [] } }
  message:
    en: >-
      {{node}} gets no answer from {{network.clusterSilent}} on the cluster network, not even to a ping.
    zh-CN: >-
      在集群网络上，{{network.clusterSilent}} 没有应答 {{node}}，连 ping 也不通。
  look: ip -br address; ip neighbour
