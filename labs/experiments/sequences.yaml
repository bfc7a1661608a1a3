# yaml-language-server: $schema=../../docs/schemas/experiments.json#/properties/sequences
# The sequences that choose a victim come first. $first, $second and $third are the controllers in the drawn order.
- id: first
  steps:
    - says: &drawn
        en: A controller is drawn as the victim
        zh-CN: 抽取一个控制节点作为目标节点
      on: [controller1]
      run: echo "$first"
      keep: victim
      internal: true
    - &other
      says:
        en: Another controller is chosen for the clients
        zh-CN: 另选一个控制节点来运行客户端
      on: [controller1]
      run: if [ "$victim" = "$second" ]; then echo "$third"; else echo "$second"; fi
      keep: other
      internal: true

- id: second
  steps:
    - says: *drawn
      on: [controller1]
      run: echo "$second"
      keep: victim
      internal: true
    - *other

- id: third
  steps:
    - says: *drawn
      on: [controller1]
      run: echo "$third"
      keep: victim
      internal: true
    - *other

- id: all
  steps:
    - says:
        en: All controllers are victims
        zh-CN: 所有控制节点都是目标节点
      on: [controller1]
      run: echo all controllers
      keep: victim
      internal: true
    - *other

- id: writer
  steps:
    - says:
        en: The load balancer has had 10 s to notice all databases
        zh-CN: 等待 10 秒，让负载均衡器发现所有数据库
      on: [controller1]
      run: sleep 10
    - says:
        en: All connections at the VIP reach one database. Its controller is the victim
        zh-CN: 虚拟 IP 上的所有连接都到达同一个数据库。它所在的节点是目标节点
      on: [controller1]
      run: { file: scripts/writer.sh }
      within: 10s
      keep: victim
    - *other

- id: holder
  steps:
    - &holder
      says:
        en: The controller that has the VIP is the victim
        zh-CN: 持有虚拟 IP 的控制节点是目标节点
      run: '[ -z "$(ip address show to {{vip}})" ] || hostname'
      keep: victim
    - *other

# After `holder`, these two give the VIP to the other two controllers in turn. So a repair on one controller is not enough.
- id: second-holder
  steps: &next-holder
    - says: &choose-holder
        en: The next holder of the VIP is chosen
        zh-CN: 选出虚拟 IP 的下一个持有者
      on: [controller1]
      run: echo "controller$((${victim#controller} % 3 + 1))"
      keep: holder
      internal: true
    - &give-vip
      says:
        en: Keepalived stops on two controllers, so that the VIP moves to the third
        zh-CN: 在两个控制节点上停止 Keepalived，让虚拟 IP 转移到第三个节点
      run: { file: scripts/give-vip.sh }
      undo: &resume-keepalived-script { file: scripts/resume-keepalived.sh }
    - &resume-keepalived
      says:
        en: Keepalived starts again
        zh-CN: 重新启动 Keepalived
      run: *resume-keepalived-script
    - &answers-at-vip
      says:
        en: A database answers at the VIP, which has moved to another controller
        zh-CN: 虚拟 IP 转移到另一个控制节点后，有数据库在该地址上应答
      run: { file: scripts/answers-at-vip.sh }
      within: 1m
    - *holder
    - *other

- id: third-holder
  steps: *next-holder

# After `writer`, these two do the same. They also try the other two databases, which may never be the writer in an experiment.
- id: writer-of-second-holder
  steps: &writer-of-next-holder
    - says:
        en: The next database is chosen
        zh-CN: 选出下一个数据库
      on: [controller1]
      run: last=${standby:-$victim}; echo "controller$((${last#controller} % 3 + 1))"
      keep: standby
      internal: true
    - says:
        en: Another database hangs
        zh-CN: 另一个数据库卡死
      on: { kept: standby }
      run: pkill -STOP -x mariadbd || exit 3
      undo: &continue-database pkill -CONT -x mariadbd; systemctl start mariadb
    - says:
        en: The load balancer of each controller notices that
        zh-CN: 每个控制节点的负载均衡器都发现了这一情况
      run: { file: scripts/balancer-drops-database.sh }
      within: 55s
    - says:
        en: That database continues
        zh-CN: 该数据库恢复运行
      on: { kept: standby }
      run: *continue-database
      within: 2m
    - &synced
      says:
        en: Each database is a synced node of a cluster of three
        zh-CN: 每个数据库都是三节点集群里已同步的节点
      run: { file: scripts/synced.sh }
      within: 3m
    - &after-holder
      says: *choose-holder
      run: '[ -z "$(ip address show to {{vip}})" ] || echo "controller$((${HOSTNAME#controller} % 3 + 1))"'
      keep: holder
      internal: true
    - *give-vip
    - *resume-keepalived
    - *answers-at-vip
    - says:
        en: With the new holder, all connections at the VIP reach one database. Its controller is the victim
        zh-CN: 换了持有者之后，虚拟 IP 上的所有连接都到达同一个数据库。它所在的节点是目标节点
      on: [controller1]
      run: { file: scripts/writer.sh }
      within: 10s
      keep: victim
    - *other

- id: writer-of-third-holder
  steps: *writer-of-next-holder

- id: queue-leader
  steps:
    - says:
        en: One broker leads the queue. Its controller is the victim
        zh-CN: 有一个 broker 是队列的 leader。它所在的节点是目标节点
      on: [controller1]
      run: rabbitmqctl -q list_queues -p {{customer}} name pid | grep -oP '^orders\s.*@\Kcontroller\d' || exit 3
      keep: victim
    - *other

- id: broker-rights
  steps:
    - says:
        en: The customer has all rights in the virtual host
        zh-CN: 客户在虚拟主机里拥有全部权限
      on: [controller1]
      run: { file: scripts/broker-rights.sh }
      within: 30s

- id: queue-keeps-messages
  steps:
    - says:
        en: The queue keeps messages long enough, and has room for enough of them
        zh-CN: 队列保留消息的时间足够长，容量也足够大
      on: [controller1]
      run: { file: scripts/queue-keeps-messages.sh }
      within: 30s

# These two stand before and after `rotation`.
- id: note-keys
  steps:
    - says:
        en: All keys are noted
        zh-CN: 记录当前的所有密钥
      on: [controller1]
      run: sha256sum /etc/keystone/fernet-keys/[0-9]* | cut -c 1-12 | paste -sd '|' | grep .
      keep: keys

- id: new-key
  steps:
    - says:
        en: The rotation has made a new key
        zh-CN: 轮换生成了新的密钥
      run: sha256sum /etc/keystone/fernet-keys/[0-9]* | grep -qvE "^($keys)" || { echo 'every key was there before'; exit 1; }

- id: rotation
  steps:
    - says:
        en: '`/usr/local/sbin/site-rotate` can be run'
        zh-CN: '`/usr/local/sbin/site-rotate` 可以执行'
      on: [controller1]
      run: '[ -x /usr/local/sbin/site-rotate ] || { echo ''the file is missing or not executable''; exit 1; }'
    - &issue
      says:
        en: Each Keystone issues a token, and so does the VIP
        zh-CN: 每个 Keystone 各签发一个令牌，再通过虚拟 IP 获取令牌
      run: { file: scripts/issue-tokens.sh }
      within: 90s
      undo: rm -f /run/quorate-tokens /run/quorate-key
    - &accept
      says:
        en: Each Keystone accepts all these tokens, with empty caches
        zh-CN: 缓存为空时，每个 Keystone 都接受所有这些令牌
      run: { file: scripts/accept-tokens.sh }
    - says:
        en: The primary key is noted
        zh-CN: 记录当前的主密钥
      run: cd /etc/keystone/fernet-keys && sha256sum < "$(printf '%s\n' [0-9]* | sort -n | tail -n 1)" > /run/quorate-key
    - says:
        en: '`site-rotate` starts'
        zh-CN: '`site-rotate` 开始运行'
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-rotate
      undo: &end-work systemctl stop quorate-work; systemctl reset-failed quorate-work; true
    - &ended
      says:
        en: The script ends within 10 minutes
        zh-CN: 脚本在 10 分钟内结束
      on: [controller1]
      run: journalctl -I -u quorate-work -n 3 -o cat; [ "$(systemctl show quorate-work -P SubState)" != running ]
      within: 10m
    - &succeeded
      says:
        en: The script has succeeded
        zh-CN: 脚本执行成功
      on: [controller1]
      run: { file: scripts/work-succeeded.sh }
    - says:
        en: Each controller has a new primary key
        zh-CN: 每个控制节点都有了新的主密钥
      run: |
        cd /etc/keystone/fernet-keys || exit 1
        ! sha256sum --status -c /run/quorate-key < "$(printf '%s\n' [0-9]* | sort -n | tail -n 1)" ||
          { echo 'the key with the highest number is unchanged'; exit 1; }
    - *issue
    - *accept

- id: restore
  steps:
    - &can-restore
      says:
        en: '`/usr/local/sbin/site-restore` can be run'
        zh-CN: '`/usr/local/sbin/site-restore` 可以执行'
      on: [controller1]
      run: '[ -x /usr/local/sbin/site-restore ] || { echo ''the file is missing or not executable''; exit 1; }'
    - *synced
    - &write-row
      says:
        en: The database at the VIP acknowledges a row in a new table
        zh-CN: 虚拟 IP 上的数据库确认了写入新表的一行数据
      on: [controller1]
      run: { file: scripts/write-row.sh }
      within: 1m
      keep: rows
      undo: { file: scripts/drop-tables.sh }
    - &cut-store
      says:
        en: No controller can reach the store
        zh-CN: 所有控制节点都连不上备份存储
      run: |
        nft 'table inet quorate { chain out { type filter hook output priority -10; tcp dport {{storePort}} reject with tcp reset; }; }' || exit 3
      undo: nft delete table inet quorate 2>/dev/null; true
    - &restore-refuses
      says:
        en: '`site-restore` exits with an error within 40 s'
        zh-CN: '`site-restore` 在 40 秒内报错退出'
      on: [controller1]
      run: |
        timeout 40 /usr/local/sbin/site-restore "$(date +%s)" </dev/null; code=$?
        echo "exit code $code"; ((code != 0 && code != 124))
    - &has-row
      says:
        en: Each database has the row
        zh-CN: 每个数据库都有这一行数据
      run: { file: scripts/has-rows.sh }
      final: is missing in the table
      within: 15s
    - &store-is-back
      says:
        en: The store is back, and {{customerLoss}} s pass
        zh-CN: 备份存储恢复可用，再等待 {{customerLoss}} 秒
      run: nft delete table inet quorate 2>/dev/null; date +%s; sleep {{customerLoss}}
      keep: since
    - &new-backup
      says:
        en: The store has received a backup meanwhile
        zh-CN: 在此期间，备份存储收到了备份
      on: [controller1]
      run: { file: scripts/new-backup.sh }
      within: 10s
    - &drop-table
      says:
        en: Somebody drops the table
        zh-CN: 有人删除了这张表
      on: [controller1]
      run: |
        time=$(date +%s); sleep 1
        timeout 20 mariadb -h {{vip}} -P {{customerDbPort}} -u {{customer}} -p{{customerPassword}} {{customer}} -NBe 'drop table quorate_mark' || exit 3
        echo "$time"
      keep: time
    - &nobody-notices
      says:
        en: Nobody notices it for {{customerLoss}} s, and the backups go on
        zh-CN: 此后 {{customerLoss}} 秒内无人察觉，备份照常进行
      on: [controller1]
      run: sleep {{customerLoss}}
    - says: &before-the-drop
        en: '`site-restore` starts, with a time just before the table was dropped'
        zh-CN: '`site-restore` 开始运行，指定的时间是删表前的那一刻'
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-restore "$time"
      undo: *end-work
    - *ended
    - *succeeded
    - *synced
    - *has-row

# After `restore`, these two restore a backup that was made while each of the other two controllers had the VIP.
- id: restore-with-second-holder
  steps: &restore-with-next-holder
    - *after-holder
    - *give-vip
    - *resume-keepalived
    - *answers-at-vip
    - says:
        en: The database at the VIP acknowledges another row
        zh-CN: 虚拟 IP 上的数据库又确认了一行数据
      on: [controller1]
      run: { file: scripts/write-row.sh }
      within: 1m
      keep: rows
    - says:
        en: '{{customerLoss}} s pass'
        zh-CN: 等待 {{customerLoss}} 秒
      on: [controller1]
      run: systemctl stop quorate-work; sleep {{customerLoss}}
    - *drop-table
    - says: *before-the-drop
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-restore "$time"
    - *ended
    - *succeeded
    - *synced
    - says:
        en: Each database has the row that was written after the VIP had moved to another controller
        zh-CN: 每个数据库都有虚拟 IP 转移到另一个控制节点之后写入的那一行数据
      run: { file: scripts/has-rows.sh }
      final: is missing in the table
      within: 15s

- id: restore-with-third-holder
  steps: *restore-with-next-holder

# As `restore`, for scripts that the learner has written: a large table has to come from the store, as it was at two times.
- id: two-restores
  steps:
    - *can-restore
    - *synced
    - says:
        en: Each controller counts the bytes that it gets from the store
        zh-CN: 每个控制节点统计从备份存储收到的字节数
      run: |
        nft 'table inet quorate-count { chain in { type filter hook input priority -10; tcp sport {{storePort}} counter; }; }' || exit 3
      undo: nft delete table inet quorate-count 2>/dev/null; true
    - *write-row
    - says:
        en: A second table gets 10000 rows
        zh-CN: 向第二张表写入 10000 行
      on: [controller1]
      run: { file: scripts/write-many-rows.sh }
      within: 1m
      undo: timeout 20 mariadb -h {{vip}} -P {{customerDbPort}} -u {{customer}} -p{{customerPassword}} {{customer}} -e 'drop table if exists quorate_many'; true
    - *cut-store
    - *restore-refuses
    - *has-row
    - *store-is-back
    - *new-backup
    - *drop-table
    - says:
        en: Somebody deletes half of the rows of the second table
        zh-CN: 有人删除了第二张表的一半数据
      on: [controller1]
      run: timeout 20 mariadb -h {{vip}} -P {{customerDbPort}} -u {{customer}} -p{{customerPassword}} {{customer}} -e 'delete from quorate_many where id > 5000' || exit 3
    - *nobody-notices
    - says:
        en: Somebody deletes the other half
        zh-CN: 有人删除了另一半数据
      on: [controller1]
      run: |
        later=$(date +%s); sleep 1
        timeout 20 mariadb -h {{vip}} -P {{customerDbPort}} -u {{customer}} -p{{customerPassword}} {{customer}} -e 'delete from quorate_many' || exit 3
        echo "$later"
      keep: later
    - says:
        en: '`site-restore` starts, with a time just before that'
        zh-CN: '`site-restore` 开始运行，指定的时间是这次删除前的那一刻'
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-restore "$later" && echo 5000
      keep: count
      undo: *end-work
    - *ended
    - *succeeded
    - *synced
    - &has-many-rows
      says:
        en: Each database has the second table as it was at that time
        zh-CN: 每个数据库的第二张表都回到了该时间的状态
      run: { file: scripts/has-many-rows.sh }
      final: at that time
      within: 15s
    - says: *before-the-drop
      on: [controller1]
      run: |
        systemctl stop quorate-work
        systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-restore "$time" && echo 10000
      within: 10s
      keep: count
    - *ended
    - *succeeded
    - *synced
    - *has-row
    - *has-many-rows
    - says:
        en: Each controller has counted the bytes
        zh-CN: 每个控制节点都统计了字节数
      run: nft list table inet quorate-count | grep -oP 'bytes \d+' || exit 3
      keepEach: counters
    - says:
        en: The restored rows have come from the store
        zh-CN: 恢复的数据来自备份存储
      on: [controller1]
      run: |
        bytes=$(($(grep -oP 'bytes \K\d+' <<< "$counters" | paste -sd +)))
        echo "the store has sent $bytes bytes, and the rows need at least 160000"; ((bytes >= 160000))

- id: refusal-to-patch
  steps:
    - says:
        en: '`/usr/local/sbin/site-patch` can be run'
        zh-CN: '`/usr/local/sbin/site-patch` 可以执行'
      on: [controller1]
      run: '[ -x /usr/local/sbin/site-patch ] || { echo ''the file is missing or not executable''; exit 1; }'
    - *synced
    - says:
        en: The database of a drawn controller stops
        zh-CN: 抽取一个控制节点，停止它的数据库
      run: '[ "$(hostname)" != "$first" ] || systemctl stop mariadb'
      undo: rm -f /run/quorate-patched; systemctl start mariadb
    - says:
        en: '`site-patch` exits with an error within 30 s'
        zh-CN: '`site-patch` 在 30 秒内报错退出'
      on: [controller1]
      run: |
        timeout 30 /usr/local/sbin/site-patch touch /run/quorate-patched </dev/null; code=$?
        echo "exit code $code"; ((code != 0 && code != 124))
    - says:
        en: It has run its command on no controller
        zh-CN: 它没有在任何控制节点上执行传入的命令
      run: '[ ! -e /run/quorate-patched ] || { echo ''the command has run here''; exit 1; }'
    - says:
        en: The database starts again
        zh-CN: 数据库重新启动
      run: systemctl start mariadb
      within: 2m
