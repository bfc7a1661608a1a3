# yaml-language-server: $schema=../../docs/schemas/lab.json
id: recovery
title:
  en: 'Recovery: when copies do not help'
  zh-CN: 恢复：副本也无能为力的时候
summary:
  en: >-
    Replication also copies mistakes. Keep a backup outside the cluster, restore a deleted project and a dropped
    database, and replace a controller that is permanently lost.
  zh-CN: 复制会把误操作也一起复制。在集群之外保存备份，找回误删的项目和数据库，并替换一个彻底损坏的控制节点。
minutes: 90
needs: [keystone]
needsExperiments: true
points: 32

tasks:
  - id: binlog
    title:
      en: Keep a binary log
      zh-CN: 记录二进制日志
    hints:
      - en: >-
          Each node also has to log the changes that it receives from the writer. MariaDB calls a receiving node a
          replica, or "slave".
        zh-CN: 每个节点还必须记录来自写节点的变更。在 MariaDB 看来，节点是以副本（replica，也叫 slave）的身份收到这些变更的。
      - en: '`show variables like ''log%''` shows what the running server uses. A day has 86400 seconds.'
        zh-CN: '`show variables like ''log%''` 显示运行中的服务器所用的值。一天有 86400 秒。'
      - en: Switch on `log_slave_updates` on all three controllers, and restart one server at a time.
        zh-CN: 在三个控制节点上启用 `log_slave_updates`，再逐个重启服务器。
  - id: backup
    title:
      en: Back up to a store outside the cluster
      zh-CN: 备份到集群之外的存储
    hints:
      - en: A backup that fails must be noticed, must store nothing, and must not leave its node desynced.
        zh-CN: 备份失败时必须能被发现，不能存入任何文件，也不能让节点停留在 desync 状态。
      - en: The `trap` runs whenever the script ends. `journalctl -u db-backup` shows the output of the script.
        zh-CN: 无论脚本怎样结束，`trap` 都会执行。`journalctl -u db-backup` 显示脚本的输出。
      - en: Set `pipefail`, switch `wsrep_desync` off in the trap, and enable and start the timer.
        zh-CN: 设置 `pipefail`，在 trap 里关闭 `wsrep_desync`，然后启用并启动定时器。
  - id: prove
    title:
      en: Prove the backup by restoring it
      zh-CN: 通过恢复来验证备份
    hints:
      - en: The files were copied at different moments. The backup contains the changes that make them consistent.
        zh-CN: 各个文件是在不同时刻复制的。备份里带有让这些文件达到一致所需的变更。
      - en: >-
          Search `mariadb-backup --help` for "starting". `journalctl -u scratch` shows why the scratch server does not
          start.
        zh-CN: 在 `mariadb-backup --help` 里搜索 starting。`journalctl -u scratch` 显示临时服务器无法启动的原因。
      - en: Prepare the backup after you have unpacked it.
        zh-CN: 解包之后，对备份执行准备（prepare）操作。
  - id: files
    title:
      en: Save what is not in the database
      zh-CN: 备份数据库之外的内容
    hints:
      - en: A new controller needs everything that you have written by hand, and the keys.
        zh-CN: 新的控制节点需要你手写的所有文件，还有密钥。
      - en: In which folder are `corosync.conf` and Keystone's keys? `tar -tzf FILE` lists an archive.
        zh-CN: '`corosync.conf` 和 Keystone 的密钥在哪个目录下？`tar -tzf FILE` 可以列出归档的内容。'
      - en: Save all of `/etc` on each of the three controllers.
        zh-CN: 在三个控制节点上分别备份整个 `/etc`。
  - id: project
    title:
      en: Bring back one deleted project
      zh-CN: 找回一个误删的项目
    hints:
      - en: Let the scratch server reach the moment before the deletion. Then it has the rows that the cluster has lost.
        zh-CN: 把临时服务器恢复到删除之前的那一刻，它就有了集群丢失的那些行。
      - en: >-
          `mariadb-binlog` prints SQL, and `--stop-position` takes a number from your list. The id is in `project.id`
          and in `assignment.target_id`. Read the dump before you send it to the cluster.
        zh-CN: '`mariadb-binlog` 输出 SQL，`--stop-position` 的值取自你列出的位置。项目的 ID 在 `project.id` 和 `assignment.target_id` 里。导出的内容要先读一遍，再导入集群。'
      - en: >-
          Replay the log into the scratch server, and copy one row of `project` and one row of `assignment` from there.
        zh-CN: 把日志重放到临时服务器，再从中复制 `project` 表和 `assignment` 表各一行。
  - id: turn-back
    title:
      en: Bring back a dropped database
      zh-CN: 找回被删除的数据库
    hints:
      - en: It works like the repair of the project, but you copy a whole schema from the scratch server.
        zh-CN: 做法与找回项目相同，只是这次要从临时服务器复制整个库。
      - en: >-
          `list-changes` shows the file and the position of the `DROP`, and `list-logs` the files up to that one. Read
          `--databases` in `man mariadb-dump`.
        zh-CN: '`list-changes` 显示 `DROP` 所在的文件和位置，`list-logs` 列出到该文件为止的所有文件。请阅读 `man mariadb-dump` 里的 `--databases`。'
      - en: Replay the log into the scratch server, dump `placement` there, and load the dump into the cluster.
        zh-CN: 把日志重放到临时服务器，从中导出 `placement`，再导入集群。
  - id: rebuild
    title:
      en: 'Replace a controller: files and database'
      zh-CN: 替换控制节点：文件与数据库
    rebuilds: controller3
    hints:
      - en: The cluster is still running, and it has newer data than any backup.
        zh-CN: 集群仍在运行，它的数据比任何备份都新。
      - en: >-
          What did controller3 do when it joined for the first time? `journalctl -fu mariadb` shows the state transfer.
        zh-CN: controller3 第一次加入集群时做了什么？`journalctl -fu mariadb` 显示同步的过程。
      - en: Start MariaDB in the usual way. It asks the others for a full copy.
        zh-CN: 照常启动 MariaDB，它会向其他节点请求全量同步。
  - id: broker
    title:
      en: Replace the broker
      zh-CN: 替换 broker
    hints:
      - en: The cluster has a list of members, and so does each quorum queue. You have to repair both.
        zh-CN: 集群有一份成员列表，每个仲裁队列也各有一份。两者都要修复。
      - en: >-
          Run `forget_cluster_node` on a survivor while the new broker is stopped. The cookie is
          `/var/lib/rabbitmq/.erlang.cookie`. Then read `rabbitmq-queues help grow`.
        zh-CN: 停止新的 broker，再在幸存的节点上执行 `forget_cluster_node`。cookie 是 `/var/lib/rabbitmq/.erlang.cookie`。然后阅读 `rabbitmq-queues help grow`。
      - en: >-
          Remove the old member, copy the cookie, join as in the lab on RabbitMQ, and add the new broker to all queues.
        zh-CN: 移除旧成员，复制 cookie，像 RabbitMQ 实验里那样加入集群，再把新 broker 加入所有队列。
  - id: keys
    title:
      en: Give Keystone the current keys
      zh-CN: 把当前的密钥交给 Keystone
    hints:
      - en: The other two controllers have the keys with which the current tokens were made.
        zh-CN: 生成现有令牌所用的密钥在另外两个控制节点上。
      - en: Compare `sha256sum /etc/keystone/*-keys/*` on controller1 and controller3.
        zh-CN: 在 controller1 和 controller3 上比较 `sha256sum /etc/keystone/*-keys/*` 的输出。
      - en: Copy both key folders from controller1 with their owners, and start the two APIs.
        zh-CN: 从 controller1 复制两个密钥目录并保留属主，再启动两个 API。
  - id: manager
    title:
      en: Rejoin the cluster manager
      zh-CN: 重新加入集群管理器
    hints:
      - en: If the new machine has the old node id and key, the other nodes accept it as the old member.
        zh-CN: 只要沿用原来的节点 ID 和密钥，其他节点就会把新机器当作原来那台。
      - en: >-
          `crm configure show | grep systemd` lists the units that Pacemaker starts. Check each with `systemctl
          is-enabled`.
        zh-CN: '`crm configure show | grep systemd` 列出由 Pacemaker 启动的单元。用 `systemctl is-enabled` 逐个检查。'
      - en: Disable HAProxy and cinder-volume, and start Corosync and Pacemaker.
        zh-CN: 禁止 HAProxy 和 cinder-volume 开机启动，再启动 Corosync 和 Pacemaker。

routes:
  - name: flashback
    title:
      en: The deletion is run backwards, the whole database is turned back, and queues grow one by one
      zh-CN: 反向执行删除操作，把整个数据库恢复到过去的时间点，并逐个为队列增加成员
