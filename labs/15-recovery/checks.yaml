# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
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
    en: The newest backup in the store is complete
    zh-CN: 存储里最新的备份是完整的
  why:
    en: The store accepts any file. A file with the right name is not always a backup.
    zh-CN: 存储接受任何文件。文件名对了，不一定就是备份。
  tier: service
  on: [controller2]
  uses: [store]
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
  # The script reads only the end of the backup. After many writes, the redo log there hides the cluster's uuid.
  expect: { run.output: { matches: '^ok$|galera-info$' } }
  notBegun: { run.output: no backup }
  points: 2

- id: scheduled
  task: backup
  title:
    en: The timer db-backup is running, repeats, and starts at boot
    zh-CN: 定时器 db-backup 正在运行，会反复触发，并且开机自启
  why:
    en: People forget backups that they have to start by hand.
    zh-CN: 需要手动启动的备份，总会有人忘记。
  tier: service
  on: [controller2]
  expect:
    unit(db-backup.timer).active: true
    unit(db-backup.timer).enabled: true
    unit(db-backup.timer).elapsed: false
    unit(db-backup.timer).repeats: true
  notBegun: { file(/etc/systemd/system/db-backup.timer).exists: false }
  points: 1

- id: failure-noticed
  task: backup
  title:
    en: If the backup program crashes, the unit fails, nothing is stored and the node is Synced again
    zh-CN: 备份程序意外退出时，单元报告失败，不存入文件，节点恢复同步
  why:
    en: Otherwise you find out on the day of the restore that all recent backups are broken.
    zh-CN: 否则要到恢复的那一天，你才发现最近的备份全是坏的。
  tier: experiment
  needs: [stored]
  uses: [store]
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
        zh-CN: 杀掉 mariadb-backup 后，db-backup 这个单元报告失败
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
  tier: experiment
  needs: [stored]
  uses: [store]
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
  uses: [store]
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
  uses: [store]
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
  uses: [store]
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
  uses: [store]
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
  uses: [store]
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
    agents.missingUnits: []
    agents.missingResourceAgents: []
    agents.missingFenceAgents: []
  within: 60s
  points: 1
  earlier:
    - expect:
        pacemaker.active: true
        pacemaker.enabled: true
        pacemaker.online: [controller1, controller2, controller3]
        pacemaker.strangers: []
        haproxy.startedBy: { oneOf: [pacemaker, systemd] }
        cinder.enabled: false

- id: takes-over
  task: manager
  title:
    en: The new controller serves users while the database and the broker of controller2 are stopped
    zh-CN: controller2 的数据库和 broker 停止期间，新控制节点能为用户提供服务
  why:
    en: The replacement is complete only when the cluster survives the next failure.
    zh-CN: 集群经得起下一次故障，替换才算完成。
  tier: experiment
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
