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
minutes: 110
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
      en: Turn the whole database back
      zh-CN: 把整个数据库恢复到过去的时间点
    hints:
      - en: Restore only one node. Galera copies its data to the other two.
        zh-CN: 只恢复一个节点。Galera 会把它的数据复制给另外两个节点。
      - en: >-
          `list-changes` also reads the log in the folder that you have moved away, and shows the position of the
          `DROP`. If MariaDB does not start, read `journalctl -u mariadb`.
        zh-CN: '`list-changes` 也能读取已移走的目录里的日志，并显示 `DROP` 的位置。如果 MariaDB 无法启动，请查看 `journalctl -u mariadb`。'
      - en: >-
          Copy the backup back on controller2, bootstrap there, replay the log, and let the others join without a saved
          state.
        zh-CN: 在 controller2 上把备份复制回数据目录，引导集群，重放日志，再让另外两个节点丢弃保存的状态后加入。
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
        zh-CN: '`crm configure show | grep systemd` 列出由 Pacemaker 启动的 unit。用 `systemctl is-enabled` 逐个检查。'
      - en: Disable HAProxy and cinder-volume, and start Corosync and Pacemaker.
        zh-CN: 禁止 HAProxy 和 cinder-volume 开机启动，再启动 Corosync 和 Pacemaker。

checks:
  - id: binlog
    task: binlog
    title:
      en: Each node logs the changes of the whole cluster
      zh-CN: 每个节点都记录整个集群的变更
    why:
      en: Without the log, you lose everything that was written after the last backup.
      zh-CN: 没有日志，最后一次备份之后写入的数据就会全部丢失。
    tier: service
    finds:
      en: the settings of the binary log
      zh-CN: 二进制日志的设置
    run: mariadb -NBe "show variables where variable_name in ('log_bin', 'log_slave_updates')" | xargs
    expect: { galera.active: true, run.output: log_bin ON log_slave_updates ON }
    notBegun: { run.output: { not: { matches: ' ON|ERROR' } } }
    points: 2

  - id: log-kept
    task: binlog
    title:
      en: The log is kept for {{binlogDays}} days
      zh-CN: 日志保留 {{binlogDays}} 天
    why:
      en: The log has to reach back to the backup that you restore. A log that is never removed fills the disk.
      zh-CN: 日志必须覆盖所用备份之后的全部时间。但日志如果从不清理，就会写满磁盘。
    tier: service
    needs: [binlog]
    finds:
      en: days for which the log is kept
      zh-CN: 日志保留的天数
    run: mariadb -NBe 'select @@binlog_expire_logs_seconds / 86400'
    expect: { run.number: '{{binlogDays}}' }
    points: 1

  - id: stored
    task: backup
    title:
      en: The newest backup in the store is complete, and comes from this cluster
      zh-CN: 存储里最新的备份是完整的，并且来自本集群
    why:
      en: The store accepts any file. A file with the right name is not always a backup.
      zh-CN: 存储接受任何文件。文件名对了，不一定就是备份。
    tier: service
    on: [controller2]
    finds:
      en: the newest backup in the store
      zh-CN: 存储中最新的备份
    run: |
      [ "$(hostname)" = controller2 ] || exit 0
      set -o pipefail
      store=http://{{labHost}}:{{storePort}}
      names=$(curl -sSf $store/) || exit
      name=$(grep '^db-' <<< "$names" | tail -n 1) || { echo 'no backup'; exit; }
      end=$(curl -sSf "$store/$name" | zcat -f 2>/dev/null | tail -c 200000 | tr '\0' ' ') || end=broken
      cluster=$(mariadb -NBe "show status like 'wsrep_cluster_state_uuid'" | cut -f 2) || exit
      case $end in
        '') echo "$name is empty" ;;
        *galera_info*"$cluster":*tool_name*) echo ok ;;
        *galera_info*tool_name*) echo "$name is of another cluster" ;;
        *tool_name*) echo "$name was made without --galera-info" ;;
        *) echo "$name is cut off, or is no xbstream" ;;
      esac
    expect: { run.output: ok }
    notBegun: { run.output: no backup }
    points: 2

  - id: scheduled
    task: backup
    title:
      en: The timer db-backup is running, and starts at boot
      zh-CN: 定时器 db-backup 正在运行，并且开机自启
    why:
      en: People forget backups that they have to start by hand.
      zh-CN: 需要手动启动的备份，总会有人忘记。
    tier: service
    on: [controller2]
    expect: { unit(db-backup.timer).active: true, unit(db-backup.timer).enabled: true }
    notBegun: { file(/etc/systemd/system/db-backup.timer).exists: false }
    points: 1

  - id: failure-noticed
    task: backup
    title:
      en: If the backup program crashes, the unit fails, nothing is stored and the node is Synced again
      zh-CN: 备份程序意外退出时，unit 报告失败，不存入文件，节点恢复同步
    why:
      en: Otherwise you find out on the day of the restore that all recent backups are broken.
      zh-CN: 否则要到恢复的那一天，你才发现最近的备份全是坏的。
    tier: behaviour
    needs: [stored]
    points: 2
    experiment:
      - &newest
        says:
          en: The name of the newest backup is recorded
          zh-CN: 记下最新备份的名称
        on: [controller2]
        run: curl -sSf -m 5 http://{{labHost}}:{{storePort}}/ | grep '^db-' | tail -n 1 | grep . || exit 3
        keep: newest
      - says:
          en: The unit db-backup fails when mariadb-backup is killed
          zh-CN: 杀掉 mariadb-backup 后，db-backup 这个 unit 报告失败
        on: [controller2]
        run: |
          systemctl start db-backup 2>/dev/null &
          while kill -0 $! 2>/dev/null; do pkill -KILL -x 'mariadb-backup|mariabackup' && killed=1; sleep 0.1; done
          [ "$killed" ] || { echo 'db-backup.service did not run mariadb-backup, or is not of the type oneshot'; exit 1; }
          ! wait $! || { echo 'the unit reported success. Without pipefail, only the last command of a pipeline counts'; exit 1; }
        undo: &clean-up |
          systemctl stop db-backup; systemctl reset-failed db-backup
          store=http://{{labHost}}:{{storePort}}
          for name in $(curl -sSf -m 5 $store/ | grep '^db-' | grep -A 99 -xF "$newest" | tail -n +2); do
            curl -sSf -m 5 -X DELETE "$store/$name"
          done
          mariadb -e 'set global wsrep_desync = OFF; drop table if exists openstack.quorate_marker'
      - says:
          en: The broken backup is not in the store
          zh-CN: 损坏的备份没有进入存储
        on: [controller2]
        run: |
          name=$(curl -sSf -m 5 http://{{labHost}}:{{storePort}}/ | grep '^db-' | tail -n 1)
          [ "$name" = "$newest" ] || { echo "$name was stored. Upload a backup only after it is complete"; exit 1; }
      - &synced
        says:
          en: The node is Synced again
          zh-CN: 节点回到 Synced 状态
        on: [controller2]
        run: |
          state=$(mariadb -NBe "show status like 'wsrep_local_state_comment'; show variables like 'wsrep_desync'" | xargs)
          echo "$state"; [[ $state = *' Synced '* ]]
        within: 15s

  - id: restorable
    task: prove
    title:
      en: A backup that is made while a client writes can be restored
      zh-CN: 客户端写入期间做的备份可以恢复
    why:
      en: Only a restore shows that a backup has the data.
      zh-CN: 只有恢复一次，才知道备份里确实有数据。
    tier: behaviour
    needs: [stored]
    points: 3
    experiment:
      - *newest
      - says:
          en: A client writes through the VIP, and the unit db-backup succeeds
          zh-CN: 客户端经虚拟 IP 写入，同时 db-backup 执行成功
        on: [controller2]
        client:
          database: &database { port: 3306, name: openstack, user: openstack, password: '{{dbPassword}}' }
        run: |
          mariadb openstack -e "create or replace table quorate_marker (id int primary key); insert into quorate_marker values ($$)" || exit 3
          systemctl start db-backup || { journalctl _SYSTEMD_UNIT=db-backup.service -n 2 -o cat | tr '\n' ' '; exit 1; }
          echo $$
        keep: marker
        undo: *clean-up
      - says:
          en: No write was lost, and the outage was at most 5 s
          zh-CN: 客户端没有丢失写入，中断不超过 5 秒
        on: [controller2]
        client: stop
        run: echo "outage $outage s, $lost writes lost. $errors"; ((outage <= 5 && lost == 0))
      - *synced
      - says:
          en: A scratch server on the newest backup has all tables, and a row from just before the backup
          zh-CN: 用最新备份启动的临时服务器有全部的表，也有备份前刚写入的一行
        on: [controller2]
        run: |
          set -e -o pipefail
          store=http://{{labHost}}:{{storePort}} folder=/var/tmp/quorate-restore
          mkdir -m 700 $folder
          curl -sSf "$store/$(curl -sSf $store/ | grep '^db-' | tail -n 1)" | zcat -f | mbstream -x -C $folder
          mariadb-backup --prepare --target-dir=$folder 2>&1 | tail -n 3
          chown -R mysql:mysql $folder
          systemd-run --collect --unit quorate-scratch --uid mysql --service-type notify \
            /usr/sbin/mariadbd --no-defaults --skip-networking --datadir=$folder --socket=$folder/socket
          tables() { mariadb "$@" -NBe "select concat(table_schema, '.', table_name) from information_schema.tables where engine = 'InnoDB'" | sort; }
          missing=$(comm -23 <(tables) <(tables -S $folder/socket) | xargs)
          [ -z "$missing" ] || { echo "the backup lacks ${missing:0:120}"; exit 1; }
          [ "$(mariadb -S $folder/socket -NBe 'select id from openstack.quorate_marker')" = "$marker" ] ||
            { echo 'the newest backup is older than this run of the unit'; exit 1; }
        undo: systemctl stop quorate-scratch; rm -rf /var/tmp/quorate-restore

  - id: files
    task: files
    title:
      en: The store has the files of each controller, with the current credential keys
      zh-CN: 存储里有每个控制节点的文件，包括当前的凭据密钥
    why:
      en: Without these files you cannot rebuild a controller, and nobody can read the credentials in the database.
      zh-CN: 没有这些文件，就无法重建控制节点，也无法解密数据库里的凭据。
    tier: service
    finds:
      en: the archive of this controller in the store
      zh-CN: 存储中该控制节点的归档
    run: |
      url=http://{{labHost}}:{{storePort}}/files-$(hostname).tar.gz
      curl -sfI "$url" >/dev/null || { echo 'no archive'; exit; }
      names=$(curl -sSf "$url" | tar -tz) || exit
      key=etc/keystone/credential-keys/0
      for name in etc/corosync/authkey etc/haproxy/haproxy.cfg $key usr/local/ root/{packages,cib.xml,definitions.json}; do
        grep -qxF "$name" <<< "$names" || { echo "the archive lacks $name"; exit; }
      done
      [ ! -e /$key ] || curl -sSf "$url" | tar -xzO $key | cmp -s - /$key || { echo "the archive has another $key"; exit; }
      echo ok
    expect: { run.output: ok }
    notBegun: { run.output: no archive }
    points: 2

  - id: project
    task: project
    title:
      en: The deleted project is back with its id, its user can log in, and later work is kept
      zh-CN: 误删的项目已按原 ID 找回，其用户可以登录，之后的变更也都还在
    why:
      en: Other services know a project only by its id.
      zh-CN: 其他服务只通过 ID 识别项目。
    tier: cluster
    on: [controller2]
    finds:
      en: the project accounting
      zh-CN: 项目 accounting
    run: |
      [ "$(hostname)" = controller2 ] || exit 0
      id=$(curl -sf http://{{labHost}}:{{storePort}}/deleted-project | grep -m 1 -xE '[0-9a-f]{32}') || { echo 'no accident'; exit; }
      mariadb keystone -NBe "select case
        when not exists (select 1 from project where name = 'accounting') then 'there is no project accounting'
        when not exists (select 1 from project where name = 'accounting' and id = '$id') then 'accounting has a new id'
        when not exists (select 1 from assignment where target_id = '$id') then 'nobody has a role in accounting'
        when not exists (select 1 from project where name = 'marketing') then 'the later project marketing is gone'
        else '' end" 2>&1 | grep . && exit
      user='{"name": "billing", "domain": {"id": "default"}, "password": "{{servicePassword}}"}'
      identity='{"methods": ["password"], "password": {"user": '$user'} }'
      curl -s -m 3 -o /dev/null -w 'the login of billing gets HTTP %{http_code}' 'http://{{vip}}:5000/v3/auth/tokens?nocatalog' \
        --json '{"auth": {"identity": '"$identity"', "scope": {"project": {"id": "'"$id"'"} } } }' | sed 's/.* 201$/ok/'
    expect: { run.output: ok }
    notBegun: { run.output: no accident }
    within: 15s
    points: 3

  - id: turned-back
    task: turn-back
    title:
      en: Each node has Placement's data, and every row from before the DROP
      zh-CN: 每个节点都有 Placement 的数据，以及 DROP 之前写入的每一行
    why:
      en: If you restore only the backup, you lose all later changes. The log brings them back.
      zh-CN: 只恢复备份，会丢失备份之后的所有变更。日志能找回这些变更。
    tier: cluster
    finds:
      en: the data after the restore
      zh-CN: 恢复之后的数据
    run: |
      read -r before _ < <(curl -sf http://{{labHost}}:{{storePort}}/dropped-database | tr -cd '0-9 \n') || { echo 'no accident'; exit; }
      mariadb -NBe "select case
        when count(*) < $before then concat($before - count(*), ' rows from before the DROP are missing')
        when not exists (select 1 from placement.traits where name = 'CUSTOM_FAST_DISK') then 'placement lacks its last change'
        else 'ok' end from openstack.ledger where id <= $before" 2>&1 | tail -n 1
    expect: { run.output: ok }
    notBegun: { run.output: no accident }
    points: 3

  - id: loss-counted
    task: turn-back
    title:
      en: The file lost-rows in the store says how many rows were lost
      zh-CN: 存储里的 lost-rows 文件写明了丢失的行数
    why:
      en: These writes were acknowledged. Their users have to be told that they must repeat them.
      zh-CN: 这些写入已经得到确认，所以必须告诉相应的用户重做一遍。
    tier: cluster
    on: [controller2]
    needs: [turned-back]
    finds:
      en: the file lost-rows
      zh-CN: 文件 lost-rows
    run: |
      store=http://{{labHost}}:{{storePort}}
      said=$(curl -sf $store/lost-rows) || { echo 'no report'; exit; }
      read -r _ all < <(curl -sf $store/dropped-database | tr -cd '0-9 \n')
      lost=$(mariadb -NBe "select $all - count(*) from openstack.ledger") || exit
      [ "${said//[^0-9]/}" = "$lost" ] && echo ok || echo "the report says ${said:0:40}"
    expect: { run.output: ok }
    notBegun: { run.output: no report }
    points: 1

  - id: rebuilt
    task: rebuild
    title:
      en: controller3 is a new machine with the packages of the old one
      zh-CN: controller3 是一台新机器，装有旧机器的软件包
    why:
      en: >-
        A missing package is often noticed only when the controller has to take over. The list of packages is in the
        archive of the old controller3. If you have not saved it, restore the snapshot from before the rebuild
        (`before-rebuild-1` the first time), save the files, and rebuild again.
      zh-CN: 缺少软件包，往往要到这个控制节点接管服务时才被发现。软件包列表在旧 controller3 的归档里。如果没有保存归档，请恢复重建之前的快照（第一次重建时是 `before-rebuild-1`），备份文件，再重建一次。
    tier: foundation
    on: [controller3]
    finds:
      en: the new machine and its packages
      zh-CN: 新机器及其软件包
    run: |
      [ -e /var/lib/quorate/rebuilt ] || { echo 'not rebuilt'; exit; }
      old=$(curl -sSf http://{{labHost}}:{{storePort}}/files-controller3.tar.gz | tar -xzO root/packages) || exit
      missing=$(grep -vxFf <(dpkg-query -Wf '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p') <<< "$old" | xargs)
      [ -z "$missing" ] && echo ok || echo "not installed: $missing"
    expect: { run.output: ok }
    notBegun: { run.output: not rebuilt }
    points: 1

  - id: database
    task: rebuild
    title:
      en: Galera has three nodes again, and the health check and memcached run on each
      zh-CN: Galera 恢复为三个节点，每个节点都运行着健康检查和 memcached
    why:
      en: Until the third node is back, the next failure stops the database.
      zh-CN: 第三个节点恢复之前，再出一次故障，数据库就会中断。
    tier: cluster
    on: cluster
    needs: [rebuilt]
    expect:
      galera.active: true
      galera.clusterSize: 3
      galera.stateUuid: { same: true }
      clustercheck.status: 200
      memcached.active: true
    within: 30s
    points: 1

  - id: broker
    task: broker
    title:
      en: Three brokers run in one cluster, and every quorum queue has a member on each
      zh-CN: 三个 broker 组成一个集群，每个仲裁队列在各个 broker 上都有成员
    why:
      en: A queue with two members stops when either fails, although three brokers run.
      zh-CN: 即使集群有三个 broker，只有两个成员的队列也会因任一成员故障而中断。
    tier: cluster
    on: [controller3]
    needs: [rebuilt]
    notBegun: { rabbitmq.activeState: inactive }
    expect:
      rabbitmq.active: true
      rabbitmq.runningMembers: [rabbit@controller1, rabbit@controller2, rabbit@controller3]
      rabbitmq.incompleteQueues: []
    within: 30s
    points: 2

  - id: keys
    task: keys
    title:
      en: All three have the same keys, and Keystone and Placement answer on each
      zh-CN: 三个控制节点的密钥相同，各自的 Keystone 和 Placement 都有应答
    why:
      en: A Keystone with other keys refuses tokens that the other two accept.
      zh-CN: 密钥不同的 Keystone 会拒绝另外两个 Keystone 接受的令牌。
    tier: cluster
    on: cluster
    needs: [rebuilt]
    expect:
      keystone.tokenKeys: { same: true }
      keystone.credentialKeys: { same: true }
      keystone.foreignKeys: []
      keystone.strangerStatus: 401
      placement.answers: true
    within: 60s
    points: 2

  - id: manager
    task: manager
    title:
      en: All three are online in Pacemaker, and only Pacemaker starts its services
      zh-CN: 三个节点在 Pacemaker 中都在线，受管服务只由 Pacemaker 启动
    why:
      en: If systemd starts cinder-volume at boot, it runs on two controllers at once.
      zh-CN: 如果 systemd 在开机时启动 cinder-volume，它就会同时运行在两个控制节点上。
    tier: cluster
    on: [controller3]
    needs: [rebuilt]
    notBegun: { corosync.activeState: inactive }
    expect:
      pacemaker.active: true
      pacemaker.enabled: true
      pacemaker.online: [controller1, controller2, controller3]
      pacemaker.strangers: []
      haproxy.startedBy: { oneOf: [pacemaker, systemd] }
      cinder.enabled: false
    within: 60s
    points: 1

  - id: takes-over
    task: manager
    title:
      en: The new controller serves users while the database and the broker of controller2 are stopped
      zh-CN: controller2 的数据库和 broker 停止期间，新控制节点能为用户提供服务
    why:
      en: The replacement is complete only when the cluster survives the next failure.
      zh-CN: 集群经得起下一次故障，替换才算完成。
    tier: behaviour
    needs: [database, broker, keys, manager]
    points: 2
    experiment:
      - says:
          en: A client writes, sends messages and logs in, and the VIP moves to controller3
          zh-CN: 客户端写入数据、发送消息并登录，虚拟 IP 漂移到 controller3
        on: [controller1]
        client:
          database: *database
          broker: { port: 5672, user: openstack, password: '{{messagePassword}}' }
          identity: { port: 5000, user: admin, password: '{{adminPassword}}', project: admin }
        run: crm_resource --locate --resource vip | grep controller3 || crm_resource --move --resource vip --node controller3
        undo: crm_resource --clear --resource vip
      - says:
          en: controller3 holds the VIP, and a database answers there
          zh-CN: controller3 持有虚拟 IP，经该地址访问数据库有应答
        on: [controller3]
        run: |
          ip -4 -oneline address show | grep -q 'inet {{vip}}/' || { echo 'the VIP has not arrived'; exit 1; }
          ss -Hltn 'src {{vip}}:3306' | grep -q . || { echo 'HAProxy does not listen at {{vip}}:3306'; exit 1; }
          timeout 3 mariadb -h {{vip}} -u openstack -p{{dbPassword}} -e 'do 1'
        within: 20s
      - says:
          en: The database and the broker of controller2 stop
          zh-CN: 停止 controller2 的数据库和 broker
        on: [controller2]
        run: systemctl stop mariadb rabbitmq-server
        undo: systemctl start mariadb rabbitmq-server && curl -sSf -m 5 http://controller2:9200/
      - says:
          en: The queue notifications.info, which is older than controller3, confirms a message
          zh-CN: 替换 controller3 之前就存在的队列 notifications.info 确认了一条消息
        on: [controller3]
        run: |
          timeout 10 python3 - <<'PY' || { echo 'the queue has not confirmed it'; exit 1; }
          import pika
          channel = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller3/%2F')).channel()
          channel.confirm_delivery()
          channel.basic_publish('', 'notifications.info', '{}', mandatory=True)
          PY
        within: 30s
      - says:
          en: No write was lost, and the outage was at most 45 s
          zh-CN: 客户端没有丢失写入，中断不超过 45 秒
        on: [controller1]
        client: stop
        run: echo "outage $outage s, $lost writes lost. $errors"; ((outage <= 45 && lost == 0))

quiz:
  - id: site-lost
    task: files
    kind: number
    question:
      en: >-
        You store a backup outside the site every {{backupHours}} hours. The binary logs stay on the controllers. Users
        write {{commitsPerRequest}} rows a minute. A fire destroys all three controllers. How many rows are lost in the
        worst case?
      zh-CN: 你每 {{backupHours}} 小时把一份备份存到站点之外，二进制日志则留在控制节点上。用户每分钟写入 {{commitsPerRequest}} 行。一场火灾烧毁了全部三个控制节点。最坏情况下会丢失多少行？
    answer: backupHours * 60 * commitsPerRequest
    explain:
      en: In the worst case, the fire comes just before the next backup. The logs burn with the controllers.
      zh-CN: 最坏的情况是火灾恰好发生在下一次备份之前。日志随控制节点一起烧毁。
    misconceptions:
      - answer: 0
        explain:
          en: The logs have these rows, but all three copies of the logs were in the site.
          zh-CN: 日志里确实有这些行，但三份日志都在站点之内。
      - answer: backupHours * 30 * commitsPerRequest
        explain:
          en: That is the average loss. The RPO is about the worst case.
          zh-CN: 这是平均损失。RPO 针对的是最坏情况。
    points: 1

  - id: reach-back
    task: turn-back
    kind: number
    question:
      en: >-
        The store has your ten newest backups, made every {{backupHours}} hours. The newest was made just now. The log
        covers {{binlogDays}} days. By how many hours can you turn the database back with a restore and a replay?
      zh-CN: 你每 {{backupHours}} 小时备份一次，存储里保留最近十份，最新的一份刚刚完成。日志覆盖 {{binlogDays}} 天。通过恢复备份和重放日志，最多能把数据库恢复到多少小时之前？
    answer: 9 * backupHours
    explain:
      en: >-
        A replay goes forward from a backup, so the oldest backup is the limit. Ten backups have nine intervals between
        them.
      zh-CN: 重放只能从备份推进到更晚的时刻，所以最早的备份就是极限。十份备份之间有九个间隔。
    misconceptions:
      - answer: 24 * binlogDays
        explain:
          en: The log reaches that far, but you have no backup from which the replay could start.
          zh-CN: 日志确实能追溯到那时，但没有那么早的备份可以作为重放的起点。
      - answer: 10 * backupHours
        explain:
          en: The newest of the ten backups is zero hours old.
          zh-CN: 十份备份里，最新的一份距今是零小时。
    points: 1

  - id: second-replacement
    task: broker
    kind: choice
    question:
      en: >-
        You replace controller3, and forget to add the new broker to the queues. A month later you stop controller2 for
        an update. What do the clients of an old quorum queue see?
      zh-CN: 你替换了 controller3，却忘了把新 broker 加入各个队列。一个月后，你为了更新而停止 controller2。原有仲裁队列的客户端会遇到什么？
    choices:
      - text:
          en: Nothing, because two of three brokers run
          zh-CN: 没有影响，因为三个 broker 中还有两个在运行
        explain:
          en: That is the majority of the cluster. The queue counts only its own members.
          zh-CN: 那是集群的多数。队列只统计自己的成员。
      - text:
          en: Their messages are not confirmed until controller2 is back
          zh-CN: controller2 恢复之前，消息都得不到确认
        correct: true
        explain:
          en: The queue has members on controller1 and controller2, and one of two is not a majority.
          zh-CN: 队列的成员在 controller1 和 controller2 上，两个中剩一个不构成多数。
      - text:
          en: A short pause while the queue is copied to controller3
          zh-CN: 短暂停顿，等待队列复制到 controller3
        explain:
          en: Adding a member is a decision of the queue, and it needs the majority that is missing now.
          zh-CN: 增加成员需要队列的多数成员同意，而现在恰恰凑不够多数。
    points: 1

mistakes:
  - { name: own-writes-only, on: [controller3], fails: [binlog], diagnosis: recovery.own-writes-only }
  - name: days-as-seconds
    on: [controller1]
    fails: [log-kept]
    diagnosis: recovery.log-too-short
    undo: mariadb -e 'set global binlog_expire_logs_seconds = {{binlogDays}} * 86400'
  - { name: timer-not-enabled, on: [controller2], fails: [scheduled], diagnosis: recovery.timer-not-enabled }
  - name: empty-backup
    on: [controller2]
    fails: [stored]
    diagnosis: recovery.empty-backup
    undo: &delete curl -sSf -X DELETE http://{{labHost}}:{{storePort}}/db-wrong.xb.gz
  - { name: cut-off-backup, on: [controller2], fails: [stored], diagnosis: recovery.cut-off-backup, undo: *delete }
  - { name: backup-of-another-cluster, on: [controller2], fails: [stored], diagnosis: recovery.other-cluster, undo: *delete }
  - name: no-credential-keys
    on: [controller1]
    fails: [files]
    diagnosis: recovery.file-missing
    undo: curl -sSf -T /run/files.tar.gz http://{{labHost}}:{{storePort}}/files-controller1.tar.gz
  - name: same-name
    on: [controller2]
    fails: [project]
    diagnosis: recovery.new-id
    undo: mariadb keystone -e "update project set id = reverse(id) where name = 'accounting'"
  - name: no-assignment
    on: [controller2]
    fails: [project]
    diagnosis: recovery.no-role
    undo: mariadb -e 'insert ignore into keystone.assignment select * from openstack.kept'
  - name: backup-alone
    on: [controller2]
    fails: [turned-back]
    diagnosis: recovery.log-not-replayed
    undo: mariadb openstack -e 'insert ignore into ledger select * from whole'
  - name: nothing-lost
    on: [controller2]
    fails: [loss-counted]
    diagnosis: recovery.wrong-count
    undo: curl -sSf -T /run/lost-rows http://{{labHost}}:{{storePort}}/lost-rows
  - name: package-missing
    on: [controller3]
    fails: [rebuilt]
    diagnosis: recovery.package-missing
    undo: apt-get install -y -qq python3-pika
  - { name: no-health-check, on: [controller3], fails: [database], diagnosis: galera.health-check-stopped }
  - name: queues-not-grown
    on: [controller3]
    fails: [broker]
    diagnosis: rabbitmq.queue-incomplete
    undo: rabbitmq-queues grow rabbit@controller3 all
  - { name: keys-from-the-backup, on: [controller3], fails: [keys], diagnosis: keystone.other-keys }
  - { name: started-at-boot, on: [controller3], fails: [manager], diagnosis: cinder.enabled }
  - { name: no-pipefail, on: [controller2], fails: [failure-noticed] }
  - { name: only-some-databases, on: [controller2], fails: [restorable] }
  - { name: empty-balancer, on: [controller3], fails: [takes-over] }

routes:
  - name: flashback
    title:
      en: The deletion is run backwards, the replay leaves out only the DROP, and queues grow one by one
      zh-CN: 反向执行删除操作，重放时只跳过 DROP，并逐个为队列增加成员
