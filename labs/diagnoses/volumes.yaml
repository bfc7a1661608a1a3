# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: volumes.cannot-log-in
  when: { run(volumes.accepts-tokens).lines: [status 503] }
  message:
    en: >-
      cinder-api on {{node}} cannot log in to Keystone, so it cannot verify any token. Compare [keystone_authtoken] with
      the account cinder, which needs the role service in the project service.
    zh-CN: '{{node}} 上的 cinder-api 无法登录 Keystone，因此无法验证任何令牌。请对照账户 cinder 检查 [keystone_authtoken]；该账户需要在项目 service 中拥有角色 service。'
  look: grep keystonemiddleware /var/log/cinder/cinder-api.log | tail

- code: volumes.api-silent
  when: { run(volumes.accepts-tokens).output: { matches: 'no answer|status 500' } }
  fallback: true
  message:
    en: >-
      cinder-api on {{node}} runs, but does not answer on port 8776 of this controller. It needs some time to start, and
      waits for the database and for its lock manager.
    zh-CN: '{{node}} 上的 cinder-api 在运行，但本节点的 8776 端口没有正常响应。它启动需要一些时间，而且会等待数据库和锁管理器。'
  look: tail -n 20 /var/log/cinder/cinder-api.log

- code: volumes.endpoint
  when: { run(volumes.at-vip).lines: { not: { includes: 'endpoint http://{{vip}}:8776/v3' } } }
  message:
    en: >-
      The catalogue has no public endpoint of the type block-storage at http://{{vip}}:8776/v3. With the address of one
      controller, clients fail together with that controller.
    zh-CN: 服务目录里没有类型为 block-storage、地址为 http://{{vip}}:8776/v3 的公共端点。如果写的是某个控制节点的地址，那个节点故障时客户端也会失败。
  look: . /root/openrc; openstack endpoint list

- code: volumes.servers-missing
  when: { run(volumes.at-vip).lines: { not: { includes: 3 servers are up } } }
  symptom: true
  message:
    en: >-
      HAProxy on {{node}} does not have three working servers with port 8776. Each controller needs the section, and a
      reload after it.
    zh-CN: '{{node}} 上的 HAProxy 没有三个端口为 8776 的可用服务器。每个控制节点都需要这一段配置，添加之后还要重新加载。'
  look: grep -A 12 8776 /etc/haproxy/haproxy.cfg

- code: volumes.scheduler-silent
  when: { run(volumes.schedulers).lines: { not: [controller1, controller2, controller3] } }
  fallback: true
  message:
    en: >-
      A scheduler runs, but does not report, so it probably cannot reach the database. Read its log on the controller
      that is missing below, and compare /etc/default/cinder-scheduler with the others.
    zh-CN: 有调度器在运行，却没有上报状态，多半是连不上数据库。请在下面缺少的那个控制节点上阅读它的日志，并与其他节点比较 /etc/default/cinder-scheduler。
  look: tail /var/log/cinder/cinder-scheduler.log

- code: volumes.other-request
  when: { run(volumes.traced).lines: [the worker here has not created the volume in this request] }
  on: each
  message:
    en: >-
      No worker has created the volume traced in the request that its property names. Each call of the API has its own
      id, so take that of the POST.
    zh-CN: 没有工作进程在该属性所指的请求中创建过卷 traced。每次调用 API 都有自己的 ID，请使用 POST 的那一个。
  look: grep 'created successfully' /var/log/cinder/cinder-volume.log

- code: volumes.never-created
  when: { run(volumes.repaired).output: { includes: no worker has created it } }
  message:
    en: >-
      A volume was set to available, but it does not exist in the storage. Changing the state only changes a row in the
      database, so delete this volume.
    zh-CN: 有一个卷被设成了 available，但存储里并没有它。修改状态只会改动数据库里的一行，所以请删除这个卷。
  look: . /root/openrc; openstack volume list

- code: volumes.hangs
  when: { run(volumes.repaired).output: { includes: stays in } }
  message:
    en: >-
      A volume has waited for more than three minutes. If the workers run and their queues are empty, set its state to
      error, and delete it.
    zh-CN: 有一个卷已经等了三分钟以上。如果工作进程在运行，队列也是空的，请把它的状态设为 error，然后删除。
  look: rabbitmqctl list_queues name messages consumers | grep cinder

- code: volumes.still-a-resource
  when: { run(volumes.workers).lines: { not: [] } }
  message:
    en: >-
      Pacemaker still has the resource cinder-volume, and allows only one worker. Stop the resource and delete it,
      before systemd starts the workers.
    zh-CN: Pacemaker 里仍有资源 cinder-volume，它只允许一个工作进程。请先停止并删除该资源，再由 systemd 启动工作进程。
  look: crm configure show cinder-volume

- code: volumes.common-name
  when: { run(volumes.one-cluster).output: { includes: '{{volumeHost}}@fake' } }
  message:
    en: >-
      A worker reports under the name of the active/passive service. Remove backend_host on each controller, and restart
      the workers. The old name stays in this list for a minute.
    zh-CN: 有工作进程仍以主备服务的名称上报状态。请在每个控制节点上删除 backend_host，并重启工作进程。旧名称还会在这个列表里保留一分钟。
  look: cinder-manage service list

- code: volumes.outside-cluster
  when: { run(volumes.moved).lines: { not: [] } }
  message:
    en: >-
      A worker adds its volumes to the cluster only at its first start in that cluster. Give the volumes controller1's
      name with update_host, stop the worker there, remove it with cinder-manage service remove, and start it again.
    zh-CN: 工作进程只在首次以集群身份启动时，才把自己的卷加入集群。请用 update_host 把卷改到 controller1 名下，停止该节点的工作进程，用 cinder-manage service remove 删除它的记录，再重新启动。
  look: mariadb -e 'select display_name, host, cluster_name from cinder.volumes where not deleted'

- code: volumes.etcd-alone
  when: { run(volumes.three-members).output: { matches: '^controller.\s*$' } }
  message:
    en: >-
      etcd on {{node}} has started as a cluster of one, and ignores ETCD_INITIAL_CLUSTER from then on. Stop it, remove
      /var/lib/etcd/default, and start it again. If it has been a member of the cluster of three before, that cluster refuses
      it without its data: first use `etcdctl member remove` and `etcdctl member add` on another controller.
    zh-CN: '{{node}} 上的 etcd 已经作为单成员集群启动过，此后会忽略 ETCD_INITIAL_CLUSTER。请停止它，删除 /var/lib/etcd/default，再重新启动。如果它以前加入过三成员集群，没有数据就会被集群拒绝：请先在另一个控制节点上执行 `etcdctl member remove` 和 `etcdctl member add`。'
  look: etcdctl member list

- code: volumes.etcd-full
  when: { run(volumes.etcd).lines: [NOSPACE] }
  explains: &needs-locks
    - run(volumes.accepts-tokens).lines
    - run(volumes.repaired).lines
    - run(volumes.one-cluster).lines
    - unit(cinder-volume).active
  rank: 1
  message:
    en: >-
      etcd has the alarm NOSPACE: a member has reached its quota, so the cluster grants no locks. The alarm stays, even
      after a restart, until you run `etcdctl alarm disarm`. If it comes back, first make room with `etcdctl compact`
      and `etcdctl defrag`, or raise ETCD_QUOTA_BACKEND_BYTES.
    zh-CN: >-
      etcd 有 NOSPACE 告警：某个成员用完了配额，所以集群不再发放锁。即使重启，告警也不会消失，必须执行 `etcdctl alarm disarm`。如果告警再次出现，请先用 `etcdctl compact` 和 `etcdctl defrag` 腾出空间，或者调大 ETCD_QUOTA_BACKEND_BYTES。
  look: etcdctl alarm list; etcdctl endpoint status --write-out table

- code: volumes.etcd-alarm
  when: { run(volumes.etcd).output: { matches: '^(?!NOSPACE\s*$)[A-Z]' } }
  explains: *needs-locks
  rank: 1
  message:
    en: >-
      etcd has an alarm, so the cluster grants no locks until you run `etcdctl alarm disarm`. CORRUPT means that the data
      of a member differs from that of the others: first remove that member, and add it again with an empty data folder.
    zh-CN: >-
      etcd 有告警，在你执行 `etcdctl alarm disarm` 之前，集群不会发放锁。CORRUPT 表示某个成员的数据与其他成员不一致：请先移除这个成员，清空它的数据目录后再重新加入。
  look: etcdctl alarm list

- code: volumes.no-etcd
  when: { run(volumes.uses-etcd).output: { includes: has no connection } }
  message:
    en: >-
      A Cinder service on {{node}} does not use etcd, so its locks protect nothing on the other controllers. It reads
      backend_url in the section [coordination], and only when it starts.
    zh-CN: '{{node}} 上有一个 Cinder 服务没有使用 etcd，所以它的锁对其他控制节点不起作用。它只在启动时读取 [coordination] 段里的 backend_url。'
  look: grep -r -B 1 backend_url /etc/cinder/cinder.conf.d

- code: volumes.other-schema
  when: { run(volumes.same-table).lines: [id] }
  message:
    en: >-
      The table on {{node}} lacks a column that another controller has. With wsrep_OSU_method RSU, a change is not
      replicated, so repeat it here in the same way.
    zh-CN: '{{node}} 上的表缺少其他控制节点已有的一列。wsrep_OSU_method 为 RSU 时，变更不会被复制，请在这个节点上用同样的方式再执行一次。'
  look: mariadb -e 'show create table practice.history'
