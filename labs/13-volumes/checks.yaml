# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: running
  task: api
  title:
    en: The API and the scheduler run on each controller, and start at boot
    zh-CN: API 和调度器在每个控制节点上运行，并且开机自启
  why:
    en: Both keep their state in the database, so all three can work at once.
    zh-CN: 两者的状态都保存在数据库里，所以三个可以同时工作。
  tier: foundation
  expect:
    unit(cinder-api).active: true
    unit(cinder-api).enabled: true
    unit(cinder-scheduler).active: true
    unit(cinder-scheduler).enabled: true
  notBegun: { package(cinder-api).installed: false }
  within: 10s
  points: 1

- id: accepts-tokens
  task: api
  title:
    en: Each API accepts a token
    zh-CN: 每个 API 都接受令牌
  why:
    en: The health check needs no token, so HAProxy also sends users to an API that cannot log in to Keystone.
    zh-CN: 健康检查不需要令牌，所以即使某个 API 无法登录 Keystone，HAProxy 也会把用户发给它。
  tier: service
  needs: [running]
  finds:
    en: the API's answer to a request with a token
    zh-CN: API 对带令牌请求的响应
  run: { file: scripts/ask-api.sh }
  expect: { run.lines: [status 200] }
  within: 90s
  points: 2

- id: at-vip
  task: api
  title:
    en: HAProxy on each controller has three volume APIs, and the catalogue names the VIP
    zh-CN: 每个控制节点上的 HAProxy 都有三个卷 API，服务目录指向虚拟 IP
  why:
    en: Clients take the address from the catalogue, and the VIP can move to any controller.
    zh-CN: 客户端从服务目录获取地址，而虚拟 IP 可能漂移到任何一个控制节点。
  tier: cluster
  needs: [accepts-tokens]
  finds:
    en: the servers of HAProxy and the endpoint
    zh-CN: HAProxy 的服务器和端点
  run: { file: scripts/balanced.sh }
  expect: { run.lines: [3 servers are up, 'endpoint http://{{vip}}:8776/v3'] }
  within: 30s
  points: 2

- id: schedulers
  task: api
  title:
    en: Three schedulers report to the database
    zh-CN: 三个调度器都向数据库上报状态
  why:
    en: A scheduler that cannot reach the database keeps running, and tries again for ever.
    zh-CN: 连不上数据库的调度器不会退出，而是一直重试。
  tier: cluster
  needs: [running]
  on: [controller1]
  finds:
    en: the schedulers that have reported in the last minute
    zh-CN: 最近一分钟内上报过状态的调度器
  run: |
    mariadb -NBe 'select host from cinder.services where topic = "cinder-scheduler" and not deleted
      and updated_at > utc_timestamp() - interval 60 second order by host'
  expect: { run.lines: [controller1, controller2, controller3] }
  within: 90s
  points: 1

- id: creates
  task: api
  title:
    en: A volume that a user orders becomes available
    zh-CN: 用户申请的卷变为可用
  why:
    en: The API answers before the work is done. Only the state of the volume shows that the messages have arrived.
    zh-CN: API 在工作完成之前就会响应。只有卷的状态才能说明消息已经送达。
  tier: experiment
  needs: [at-vip, schedulers]
  points: 2
  experiment:
    - &client
      says:
        en: A client for the volume API is put in place
        zh-CN: 准备好卷 API 的客户端
      internal: true
      run: { file: scripts/client.sh }
    - &ready
      says:
        en: The client logs in, and finds the API in the catalogue
        zh-CN: 客户端登录，并在服务目录里找到 API
      on: [controller1]
      run: /run/quorate-volumes clean
      within: 60s
      undo: '[ ! -e /run/quorate-volumes ] || /run/quorate-volumes clean'
    - says:
        en: It orders three volumes, and each becomes available
        zh-CN: 客户端申请三个卷，每个都变为可用
      on: [controller1]
      run: /run/quorate-volumes create 3

- id: traced
  task: follow
  title:
    en: The volume traced has the id of the request that created it
    zh-CN: 卷 traced 记录了创建它的那个请求的 ID
  why:
    en: The request id connects the logs of three services on three controllers.
    zh-CN: 请求 ID 把三个控制节点上三个服务的日志串联起来。
  tier: service
  needs: [at-vip, schedulers]
  on: any
  finds:
    en: the request id in the worker's log
    zh-CN: 工作进程日志里的请求 ID
  run: { file: scripts/traced.sh }
  expect: { run.lines: [found] }
  notBegun: { run.lines: [there is no volume traced] }
  within: 10s
  points: 2

- id: repaired
  task: failures
  title:
    en: The volume stuck is deleted, and no volume hangs or only seems to exist
    zh-CN: 卷 stuck 已删除，没有卡住的卷，也没有名存实亡的卷
  why:
    en: A volume that hangs uses the quota of its owner, who cannot delete it.
    zh-CN: 卡住的卷占用着所有者的配额，而所有者无法删除它。
  tier: service
  needs: [at-vip, schedulers]
  on: [controller1]
  finds:
    en: the volumes that need a repair
    zh-CN: 需要修复的卷
  run: { file: scripts/stuck.sh }
  expect: { run.lines: [] }
  notBegun: { run.lines: [no volume stuck has been deleted] }
  within: 20s
  points: 2
  earlier: [{ run: { file: scripts/stuck-earlier.sh }, expect: { run.lines: [] } }]

- id: workers
  task: active
  title:
    en: Each controller runs a worker, which starts at boot
    zh-CN: 每个控制节点都运行一个工作进程，并且开机自启
  why:
    en: Pacemaker allows only one. So systemd has to start them, and Pacemaker must not know them.
    zh-CN: Pacemaker 只允许运行一个。所以要由 systemd 启动它们，Pacemaker 里不能再有这个资源。
  tier: service
  needs: [running]
  finds:
    en: the resources of Pacemaker for cinder-volume
    zh-CN: Pacemaker 里的 cinder-volume 资源
  run: |
    cibadmin --query --no-children --xpath '//resources/primitive[starts-with(@type, "cinder-volume")]' 2>/dev/null |
      grep -oP ' id="\K[^"]+'
  expect: { unit(cinder-volume).active: true, unit(cinder-volume).enabled: true, run.lines: [] }
  notBegun: { unit(cinder-volume).enabled: false, run.lines: { not: [] } }
  within: 10s
  points: 2

- id: one-cluster
  task: active
  title:
    en: Three workers with their own names report as one cluster
    zh-CN: 三个工作进程以各自的名称、作为同一个集群上报状态
  why:
    en: The cluster gives them a common queue. With a common name, a worker that starts would cancel the work of the others.
    zh-CN: 集群让它们共用一个队列。如果名称相同，一个工作进程启动时就会取消其他进程正在做的工作。
  tier: cluster
  needs: [workers]
  on: [controller1]
  finds:
    en: the workers that have reported in the last minute
    zh-CN: 最近一分钟内上报过状态的工作进程
  run: |
    mariadb -NBe 'select concat(host, " in ", ifnull(cluster_name, "no cluster")) from cinder.services
      where topic = "cinder-volume" and not deleted and updated_at > utc_timestamp() - interval 60 second order by host'
  expect:
    run.lines: [controller1@fake in shared@fake, controller2@fake in shared@fake, controller3@fake in shared@fake]
  within: 90s
  points: 2

- id: moved
  task: active
  title:
    en: All volumes belong to the cluster
    zh-CN: 所有卷都属于这个集群
  why:
    en: Requests for any other volume go to the queue of a single name, which perhaps nobody reads.
    zh-CN: 对其他卷的请求会发往某个名称自己的队列，而那个队列可能没有人读取。
  tier: cluster
  needs: [one-cluster]
  on: [controller1]
  finds:
    en: the volumes outside the cluster
    zh-CN: 不属于集群的卷
  run: |
    mariadb -NBe 'select concat(count(*), " of ", host) from cinder.volumes
      where not deleted and host is not null and cluster_name is null group by host'
  expect: { run.lines: [] }
  within: 10s
  points: 2

- id: etcd
  task: locks
  title:
    en: etcd runs on each controller without an alarm, and starts at boot
    zh-CN: etcd 在每个控制节点上运行，没有告警，并且开机自启
  why:
    en: Without a majority of etcd, or while it has an alarm, no worker can take a lock.
    zh-CN: etcd 达不到多数或者有告警时，任何工作进程都拿不到锁。
  tier: foundation
  needs: [workers]
  finds:
    en: the alarms of etcd
    zh-CN: etcd 的告警
  # Unlike the list of alarms, the status needs no majority.
  run: |
    systemctl is-active --quiet etcd || exit 0
    status=$(curl -sS -d '{}' http://127.0.0.1:2379/v3/maintenance/status) || exit
    grep -oP 'alarm:\K\w+' <<< "$status" | sort -u
  expect: { unit(etcd).active: true, unit(etcd).enabled: true, run.lines: [] }
  notBegun: { package(etcd-server).installed: false }
  failsAtOnce: { run.lines: { not: [] } }
  within: 20s
  points: 1
  earlier:
    - expect: { unit(etcd).active: true, unit(etcd).enabled: true }
    - run: curl -s -m 3 -d '{}' http://127.0.0.1:2379/v3/maintenance/status | grep -oP 'alarm:\K\w+' | sort -u
      expect: { unit(etcd).active: true, unit(etcd).enabled: true, run.lines: [] }

- id: three-members
  task: locks
  title:
    en: The three are members of one etcd cluster
    zh-CN: 三个节点是同一个 etcd 集群的成员
  why:
    en: Debian starts a cluster of one. Three of those grant the same lock three times.
    zh-CN: Debian 默认启动单成员集群。三个这样的集群会把同一把锁发出去三次。
  tier: cluster
  needs: [etcd]
  finds:
    en: the members of etcd
    zh-CN: etcd 的成员
  run: curl -sS -m 3 -d '{}' http://127.0.0.1:2379/v3/cluster/member/list | jq -r '.members[].name' | sort
  expect: { run.lines: [controller1, controller2, controller3] }
  within: 20s
  points: 2

- id: uses-etcd
  task: locks
  title:
    en: Each worker and each API is connected to etcd, on its own controller or at the VIP
    zh-CN: 每个工作进程和 API 都连接着 etcd，地址是本节点或虚拟 IP
  why:
    en: Tooz knows only one address. If that is another controller, the locks are lost with it.
    zh-CN: Tooz 只认一个地址。如果那是另一个控制节点，它一故障，锁也就无法使用了。
  tier: service
  needs: [three-members, one-cluster]
  finds:
    en: the connections to etcd
    zh-CN: 到 etcd 的连接
  run: { file: scripts/etcd-clients.sh }
  expect: { run.lines: [cinder-api is connected, cinder-volume is connected] }
  within: 90s
  points: 2

- id: lock-holds
  task: locks
  title:
    en: No worker deletes a volume while another process has its lock
    zh-CN: 其他进程持有卷的锁时，没有工作进程会删除这个卷
  why:
    en: Otherwise one worker deletes a volume while another one clones it.
    zh-CN: 否则一个工作进程还在克隆某个卷，另一个就把它删掉了。
  tier: experiment
  needs: [uses-etcd, moved, at-vip, schedulers]
  points: 3
  experiment:
    - *client
    - *ready
    - says:
        en: It orders six volumes
        zh-CN: 客户端申请六个卷
      on: [controller1]
      run: /run/quorate-volumes create 6
    - says:
        en: It takes their locks in etcd, and asks to delete them. They stay until it releases the locks
        zh-CN: 客户端在 etcd 里拿到这些卷的锁，再请求删除。释放锁之前，这些卷都还在
      on: [controller1]
      run: /run/quorate-volumes delete-locked

- id: survives
  task: locks
  title:
    en: Orders for volumes survive the power loss of the controller with the VIP
    zh-CN: 持有虚拟 IP 的控制节点断电时，卷的申请不受损失
  why:
    en: >-
      Each accepted volume has to become available or show an error, and exist exactly once. Only those in progress at
      the moment of the failure may hang.
    zh-CN: 每个被接受的卷都必须变为可用或显示错误，而且恰好存在一份。只有故障那一刻正在处理的卷才允许卡住。
  tier: experiment
  needs: [lock-holds]
  uses: [bmc]
  points: 4
  experiment:
    - *client
    - says:
        en: One controller holds the VIP
        zh-CN: 一个控制节点持有虚拟 IP
      run: '[ -z "$(ip address show to {{vip}})" ] || hostname'
      keep: holder
      undo: { file: scripts/whole.sh }
    - says:
        en: Another controller is the client
        zh-CN: 另一个控制节点充当客户端
      internal: true
      on: { others: holder }
      run: hostname
      keep: client
    - says:
        en: The client logs in there
        zh-CN: 客户端在该节点上登录
      on: { kept: client }
      run: /run/quorate-volumes clean
      within: 60s
      undo: /run/quorate-volumes clean
    - says:
        en: The client orders a volume every two seconds
        zh-CN: 客户端每两秒申请一个卷
      on: { kept: client }
      run: systemd-run --collect --unit quorate-volumes /run/quorate-volumes load && /run/quorate-volumes recovered 0
      undo: systemctl stop quorate-volumes 2>/dev/null; true
    - says:
        en: The controller with the VIP loses its power
        zh-CN: 持有虚拟 IP 的控制节点断电
      on: { kept: client }
      run: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceOff"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset" || exit 3
        date +%s
      keep: cut
      undo: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset"
    - says:
        en: Another controller takes the VIP within 60 s
        zh-CN: 60 秒之内，另一个控制节点接管虚拟 IP
      on: { kept: client }
      run: |
        crm_resource --locate --resource vip 2>/dev/null | grep -v "$holder" | grep 'running on' ||
          { echo 'no other controller has it. Look at: crm_mon -1'; exit 1; }
      within: 60s
    - says:
        en: New volumes become available again within 120 s
        zh-CN: 120 秒之内，新的卷重新变为可用
      on: { kept: client }
      run: /run/quorate-volumes recovered "$cut"
      within: 120s
    - says:
        en: The client stops, and the controller has power
        zh-CN: 客户端停止，控制节点已通电
      on: { kept: client }
      run: |
        systemctl stop quorate-volumes 2>/dev/null
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset"
    - says:
        en: All services run again on all three
        zh-CN: 三个节点上的所有服务都重新运行
      run: { file: scripts/whole.sh }
      within: 5m
    - says:
        en: Each accepted volume exists once. At most two hang, and they were in progress at the failure
        zh-CN: 每个被接受的卷都恰好存在一份。卡住的最多两个，而且都是故障时正在处理的
      on: { kept: client }
      run: /run/quorate-volumes judge "$cut"
      within: 2m

- id: same-table
  task: schema
  title:
    en: The table practice.history has the column digest on each controller
    zh-CN: 每个控制节点上的表 practice.history 都有 digest 列
  why:
    en: A node with another schema cannot apply all writes of the others, and then leaves the cluster.
    zh-CN: 表结构不同的节点无法应用其他节点的全部写入，随后会离开集群。
  tier: cluster
  needs: [running]
  finds:
    en: the columns of the table
    zh-CN: 表的各列
  run: |
    mariadb -NBe 'select column_name from information_schema.columns
      where table_schema = "practice" and table_name = "history" order by ordinal_position'
  expect: { run.lines: [id, digest] }
  notBegun: { run.lines: { not: { includes: digest } } }
  within: 30s
  points: 1
