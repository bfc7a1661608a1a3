# yaml-language-server: $schema=../../docs/schemas/lab.json
id: volumes
title:
  en: 'Volumes: a user''s request survives a failure'
  zh-CN: 卷：让用户的请求挺过故障
summary:
  en: >-
    Create volumes through Cinder's real API while a broker, the database or the worker is lost. Then run three workers
    at once, with their locks in etcd.
  zh-CN: 在 broker、数据库或工作进程故障期间，通过 Cinder 真正的 API 创建卷。然后同时运行三个工作进程，并把它们的锁放到 etcd 里。
minutes: 100
standalone: true
needs: [keystone]
packages: [cinder-api, cinder-scheduler, etcd-server, etcd-client]
# The resources of keystone include a worker on each controller.
resources: { memory: 230, disk: 300 }
tools: [crmsh]
files: [/etc/cinder/cinder.conf.d/*, /etc/default/cinder-*, /etc/default/etcd]
needsExperiments: true
points: 34

tasks:
  - id: api
    title:
      en: Add Cinder's API and scheduler
      zh-CN: 添加 Cinder 的 API 和调度器
    hints:
      - en: The API is set up as Placement was. The scheduler has no port, and needs only the settings of the worker.
        zh-CN: API 的搭建方法与 Placement 相同。调度器没有端口，只需要工作进程的那些设置。
      - en: Read `/var/log/cinder/cinder-api.log` and `cinder-scheduler.log`. `cinder-manage service list` shows who reports.
        zh-CN: 阅读 `/var/log/cinder/cinder-api.log` 和 `cinder-scheduler.log`。`cinder-manage service list` 显示哪些服务在上报状态。
      - en: Use the VIP in `[keystone_authtoken]`, in HAProxy's `bind` and in the endpoint. The endpoint ends with `/v3`.
        zh-CN: '`[keystone_authtoken]`、HAProxy 的 `bind` 和端点都使用虚拟 IP。端点以 `/v3` 结尾。'
  - id: follow
    title:
      en: Follow one request
      zh-CN: 跟踪一个请求
    hints:
      - en: Cinder gives each request an id, and passes it on with each message.
        zh-CN: Cinder 给每个请求分配一个 ID，并随每条消息传递下去。
      - en: The id begins with `req-`. It is in the header `x-openstack-request-id` of the answer.
        zh-CN: 这个 ID 以 `req-` 开头，在响应头 `x-openstack-request-id` 里。
      - en: Take the id from the answer to the POST, and store it with `openstack volume set --property`.
        zh-CN: 从 POST 的响应里取出 ID，再用 `openstack volume set --property` 保存。
  - id: failures
    endsSitting: true
    title:
      en: Create volumes during failures
      zh-CN: 在故障期间创建卷
    hints:
      - en: A volume stays in `creating` if its message is lost. No service will ever look at it again.
        zh-CN: 如果消息丢失，卷就会一直停在 `creating`，不会再有任何服务处理它。
      - en: '`openstack volume set --help` has an option that changes only the state in the database.'
        zh-CN: '`openstack volume set --help` 里有一个选项，只修改数据库里的状态。'
      - en: Set the state of the volume to `error`, and delete it.
        zh-CN: 把卷的状态设为 `error`，然后删除它。
  - id: active
    title:
      en: Run three workers at once
      zh-CN: 同时运行三个工作进程
    hints:
      - en: Each worker needs a name of its own, and all need the same `cluster`. The old volumes still have the old name.
        zh-CN: 每个工作进程需要自己的名称，而 `cluster` 必须相同。已有的卷仍然记在旧名称下。
      - en: >-
          `cinder-manage service list` shows names and clusters. The table `cinder.volumes` has `host` and
          `cluster_name`.
        zh-CN: '`cinder-manage service list` 显示名称和集群。表 `cinder.volumes` 有 `host` 和 `cluster_name` 两列。'
      - en: >-
          Remove the resource and `backend_host`, set `cluster`, rename the host of the volumes, and only then start the
          workers.
        zh-CN: 删除资源和 `backend_host`，设置 `cluster`，修改卷的主机名，最后才启动工作进程。
  - id: locks
    title:
      en: Share the locks through etcd
      zh-CN: 通过 etcd 共享锁
    hints:
      - en: A lock helps only if all workers ask the same lock manager, and if that survives the loss of a controller.
        zh-CN: 只有所有工作进程都询问同一个锁管理器，而且它经得起一个控制节点故障，锁才有用。
      - en: '`etcdctl member list` shows the members, and `journalctl -u etcd` says why one does not join.'
        zh-CN: '`etcdctl member list` 显示成员，`journalctl -u etcd` 说明某个成员为什么没有加入。'
      - en: Let `backend_url` name the member on the same controller, and restart the API and the worker.
        zh-CN: 让 `backend_url` 指向同一个控制节点上的成员，再重启 API 和工作进程。
  - id: schema
    title:
      en: Change a table under load
      zh-CN: 在负载下修改表结构
    hints:
      - en: Galera runs a change of the schema on all nodes at the same point of its order of writes.
        zh-CN: Galera 在所有节点上、在写入顺序的同一个位置执行表结构变更。
      - en: Compare `show create table practice.history` on the three controllers.
        zh-CN: 在三个控制节点上比较 `show create table practice.history` 的结果。
      - en: Run the `alter table` once, on one controller, without changing `wsrep_OSU_method`.
        zh-CN: 只在一个控制节点上执行一次 `alter table`，不要修改 `wsrep_OSU_method`。

live:
  - { title: { en: Volume API, zh-CN: 卷 API }, run: '[ ! -e /etc/init.d/$1 ] || systemctl is-active "$1"', args: [cinder-api] }
  - { title: { en: Scheduler, zh-CN: 调度器 }, run: '[ ! -e /etc/init.d/$1 ] || systemctl is-active "$1"', args: [cinder-scheduler] }
  - { title: { en: etcd, zh-CN: etcd }, run: '[ ! -e /etc/init.d/$1 ] || systemctl is-active "$1"', args: [etcd] }

routes:
  - name: balanced-etcd
    title:
      en: The workers reach etcd through HAProxy
      zh-CN: 工作进程通过 HAProxy 访问 etcd
