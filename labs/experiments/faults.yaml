# yaml-language-server: $schema=../../docs/schemas/experiments.json#/properties/faults
# A fault that has to cause a page keeps `page`, as scripts/right-page.sh reads it.
- id: database-hangs
  menu: { title: { en: Hang a database, zh-CN: 让一个数据库卡死 }, needs: galera }
  during: { en: While a database hangs, zh-CN: 一个数据库卡死期间 }
  after: { en: After the database has continued, zh-CN: 数据库恢复运行之后 }
  inject: &hang-database
    - says:
        en: The database of the victim hangs
        zh-CN: 目标节点的数据库卡死
      on: { kept: victim }
      run: pkill -STOP -x mariadbd || exit 3
      undo: &continue-database pkill -CONT -x mariadbd; systemctl start mariadb
  repair: &end-hang
    - says:
        en: The database continues
        zh-CN: 数据库恢复运行
      on: { kept: victim }
      run: *continue-database
      within: 2m

# This fault and `cut-off-again` repeat a fault after the VIP has moved. They leave out promises that the first run has tested.
- id: database-hangs-again
  during: { en: While a database hangs behind another holder of the VIP, zh-CN: 虚拟 IP 换到另一个控制节点后，一个数据库卡死期间 }
  after: { en: After the database has continued behind another holder of the VIP, zh-CN: 虚拟 IP 换到另一个控制节点后，数据库恢复运行之后 }
  without: [logins, backups, messages]
  inject: *hang-database
  repair: *end-hang

- id: database-stops
  menu: { title: { en: Stop a database, zh-CN: 停止一个数据库 }, needs: galera }
  during: { en: While a database is stopped, zh-CN: 一个数据库停止期间 }
  after: { en: After the database has started again, zh-CN: 数据库重新启动之后 }
  inject:
    - &mute
      says:
        en: The victim cannot reach the pager
        zh-CN: 目标节点连不上寻呼器
      on: { kept: victim }
      run: |
        nft 'table inet quorate { chain out { type filter hook output priority -10; tcp dport {{pagerPort}} reject with tcp reset; }; }' || exit 3
      undo: &unmute-script nft delete table inet quorate 2>/dev/null; true
    - says:
        en: Its database stops
        zh-CN: 该节点的数据库停止
      on: { kept: victim }
      run: systemctl stop mariadb && echo "$victim"
      keep: page
      undo: systemctl start mariadb
  repair:
    - &unmute
      says:
        en: The victim reaches the pager again
        zh-CN: 目标节点重新连上寻呼器
      on: { kept: victim }
      run: *unmute-script
    - says:
        en: The database starts again
        zh-CN: 数据库重新启动
      on: { kept: victim }
      run: systemctl start mariadb
      within: 2m

- id: database-crashes
  menu: { title: { en: Crash a database, zh-CN: 让一个数据库崩溃 }, needs: galera }
  after: { en: After the database has started again, zh-CN: 数据库重新启动之后 }
  inject:
    - says:
        en: The database of the victim crashes
        zh-CN: 目标节点的数据库崩溃
      on: { kept: victim }
      run: pkill -KILL -x mariadbd || exit 3
      undo: systemctl start mariadb

- id: broker-stops
  menu: { title: { en: Stop a broker, zh-CN: 停止一个 broker }, needs: rabbitmq }
  during: { en: While a broker is stopped, zh-CN: 一个 broker 停止期间 }
  after: &broker-is-back { en: After the broker has started again, zh-CN: broker 重新启动之后 }
  inject:
    - *mute
    - says:
        en: Its broker stops
        zh-CN: 该节点的 broker 停止
      on: { kept: victim }
      run: systemctl stop rabbitmq-server && echo "$victim"
      keep: page
      undo: &start-broker-script systemctl reset-failed rabbitmq-server; systemctl start rabbitmq-server
  repair:
    - *unmute
    - &start-broker
      says:
        en: The broker starts again
        zh-CN: broker 重新启动
      on: { kept: victim }
      run: *start-broker-script
      within: 2m

- id: broker-crashes
  menu: { title: { en: Crash a broker, zh-CN: 让一个 broker 崩溃 }, needs: rabbitmq }
  during: { en: While a broker is down after a crash, zh-CN: 一个 broker 崩溃后停止期间 }
  after: *broker-is-back
  within: { messages: 30s }
  inject:
    - says:
        en: The broker of the victim crashes, and stays down
        zh-CN: 目标节点的 broker 崩溃，并保持停止状态
      on: { kept: victim }
      run: pkill -KILL -x beam.smp; systemctl stop rabbitmq-server && echo "$victim"
      keep: page
      undo: *start-broker-script
  repair:
    - *start-broker

- id: broker-hangs
  menu: { title: { en: Hang a broker, zh-CN: 让一个 broker 卡死 }, needs: rabbitmq }
  during: { en: While a broker hangs, zh-CN: 一个 broker 卡死期间 }
  after: { en: After the broker has continued, zh-CN: broker 恢复运行之后 }
  inject:
    - says:
        en: The broker of the victim hangs
        zh-CN: 目标节点的 broker 卡死
      on: { kept: victim }
      run: pkill -STOP -x beam.smp || exit 3
      undo: &continue-broker pkill -CONT -x beam.smp; true
  repair:
    - says:
        en: The broker continues
        zh-CN: broker 恢复运行
      on: { kept: victim }
      run: *continue-broker

- id: keystone-hangs
  menu: { title: { en: Hang a Keystone, zh-CN: 让一个 Keystone 卡死 }, needs: keystone }
  during: { en: While one Keystone hangs, zh-CN: 一个 Keystone 卡死期间 }
  after: { en: After the Keystone has continued, zh-CN: Keystone 恢复运行之后 }
  within: { logins: 90s }
  inject:
    - says:
        en: The Keystone of the victim hangs
        zh-CN: 目标节点的 Keystone 卡死
      on: { kept: victim }
      run: pkill -STOP -u keystone || exit 3
      undo: &continue-keystone pkill -CONT -u keystone; true
  repair:
    - says:
        en: The Keystone continues
        zh-CN: Keystone 恢复运行
      on: { kept: victim }
      run: *continue-keystone

# Every Keystone still answers `GET /v3`, so only a monitor that logs in notices it.
- id: logins-fail
  menu: { title: { en: Take the keys from every Keystone, zh-CN: 让所有 Keystone 都读不到密钥 }, needs: keystone }
  during: { en: While all logins fail, zh-CN: 所有登录都失败期间 }
  after: { en: After Keystone has its keys again, zh-CN: Keystone 重新能读取密钥之后 }
  breaks: [logins]
  inject:
    - *mute
    - says:
        en: No Keystone can read its keys
        zh-CN: 所有 Keystone 都读不到密钥
      run: |
        stat -c %a /etc/keystone/fernet-keys > /run/quorate-mode && chmod 0 /etc/keystone/fernet-keys || exit 3
        echo login
      keep: page
      undo: &keys-back |
        [ ! -s /run/quorate-mode ] || chmod "$(< /run/quorate-mode)" /etc/keystone/fernet-keys
        rm -f /run/quorate-mode
  repair:
    - *unmute
    - says:
        en: Each Keystone can read its keys again
        zh-CN: 每个 Keystone 重新能读取密钥
      run: *keys-back

- id: proxy-stops
  menu:
    title: { en: Stop an HAProxy, zh-CN: 停止一个 HAProxy }
    needs: haproxy
    inject:
      - says: { en: The HAProxy of the victim stops, zh-CN: 目标节点的 HAProxy 停止 }
        on: { kept: victim }
        run: systemctl stop haproxy
        undo: systemctl start haproxy
  during: { en: While the service at the VIP is stopped, zh-CN: 监听虚拟 IP 的服务停止期间 }
  after: { en: After that service has started again, zh-CN: 该服务重新启动之后 }
  inject:
    - says:
        en: A systemd service listens on the port of the database there
        zh-CN: 该节点上有 systemd 服务在监听数据库的端口
      on: { kept: victim }
      run: |
        pid=$(ss -Hltnp 'sport = :{{customerDbPort}}' | grep -oP 'pid=\K\d+' | head -n 1)
        ps -o unit= -p "$pid" | grep '\.service$' || exit 3
      keep: unit
    - says:
        en: That service stops
        zh-CN: 监听该端口的服务停止
      on: { kept: victim }
      run: systemctl stop "$unit"
      undo: systemctl start "$unit"
  repair:
    - says:
        en: That service starts again
        zh-CN: 该服务重新启动
      on: { kept: victim }
      run: systemctl start "$unit"
      within: 1m

- id: patching
  during: { en: After `site-patch`, zh-CN: '`site-patch` 结束之后' }
  after: { en: After `site-patch`, zh-CN: '`site-patch` 结束之后' }
  inject:
    - says:
        en: Each controller gets a command that restarts its database and its broker
        zh-CN: 在每个控制节点上准备一条命令，用来重启该节点的数据库和 broker
      run: { file: scripts/restart-command.sh }
      undo: rm -f /run/quorate-restart /run/quorate-restarted; systemctl start --no-block mariadb rabbitmq-server
    - says:
        en: '`site-patch` starts with that command'
        zh-CN: '`site-patch` 以这条命令为参数开始运行'
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/site-patch sh /run/quorate-restart
      undo: systemctl stop quorate-work; systemctl reset-failed quorate-work; true
    - says:
        en: The script ends within 10 minutes
        zh-CN: 脚本在 10 分钟内结束
      on: [controller1]
      run: journalctl -I -u quorate-work -n 3 -o cat; [ "$(systemctl show quorate-work -P SubState)" != running ]
      within: 10m
    - says:
        en: The script has succeeded
        zh-CN: 脚本执行成功
      on: [controller1]
      run: { file: scripts/work-succeeded.sh }
    - says:
        en: The command has run on each controller, one at a time
        zh-CN: 命令已在每个控制节点上执行，每次只有一个节点在执行
      run: |
        [ -e /run/quorate-restarted ] || { echo 'the command has not run here'; exit 1; }
        ! grep . /run/quorate-restarted

- id: cut-off
  menu:
    title: { en: Cut a controller off, zh-CN: 切断一个控制节点的网络 }
    # Behind the filter of cut-off.sh, Corosync blocks while it sends. So the victim would never count its own votes.
    inject:
      - says: { en: The victim is cut off from the two others, zh-CN: 切断目标节点与另外两个节点的联系 }
        on: { kept: victim }
        run: { file: scripts/drop-peers.sh }
        undo: nft delete table inet quorate_cut 2>/dev/null; true
  during: { en: While a controller is cut off, zh-CN: 一个控制节点失联期间 }
  after: { en: After the controller was connected again, zh-CN: 控制节点恢复连接之后 }
  inject: &cut-off
    - says:
        en: The victim is cut off from the two others, on both networks
        zh-CN: 在两个网络上都切断目标节点与另外两个节点的联系
      on: { kept: victim }
      run: { file: scripts/cut-off.sh }
      undo: { file: scripts/reconnect.sh }
    - says:
        en: The others have to notice that. They may switch the victim off
        zh-CN: 其他节点必须发现这一情况。它们可以关闭目标节点的电源
      on: { kept: other }
      run: echo "$victim cut"
      keep: page
      undo: &switch-on-script |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$victim/Actions/ComputerSystem.Reset"
  repair: &reconnect
    - &switch-on
      says:
        en: The victim has power
        zh-CN: 目标节点已通电
      id: switch-on
      internal: true
      on: { kept: other }
      run: *switch-on-script
      within: 2m
    - says:
        en: The database that was cut off has taken no write
        zh-CN: 失联的数据库没有接受任何写入
      final: has accepted a write
      on: { kept: victim }
      run: '[ ! -e /var/tmp/quorate-wrote ] || { echo ''it has accepted a write without a majority''; exit 1; }'
      within: 1m
    - says:
        en: The victim is connected again
        zh-CN: 目标节点恢复连接
      on: { kept: victim }
      run: { file: scripts/reconnect.sh }
      within: 2m

- id: cut-off-again
  during: { en: While another holder of the VIP is cut off, zh-CN: 虚拟 IP 的另一个持有者失联期间 }
  after: { en: After another holder of the VIP was connected again, zh-CN: 虚拟 IP 的另一个持有者恢复连接之后 }
  without: [logins, backups]
  inject: *cut-off
  repair: *reconnect

- id: power-loss
  during: { en: While a controller has no power, zh-CN: 一个控制节点断电期间 }
  after: &booted { en: After the controller has booted, zh-CN: 控制节点启动之后 }
  inject:
    - says:
        en: The victim loses its power
        zh-CN: 目标节点断电
      on: { kept: other }
      run: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceOff"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$victim/Actions/ComputerSystem.Reset" || exit 3
        echo "$victim off"
      within: 1m
      keep: page
      undo: *switch-on-script
  repair:
    - *switch-on

# A real server needs minutes for a reboot, and a container seconds. So the victim stays off while the promises are tested.
- id: reboot
  menu: { title: { en: Shut a controller down, zh-CN: 正常关闭一个控制节点 } }
  during: { en: While a controller reboots, zh-CN: 一个控制节点重启期间 }
  after: *booted
  inject:
    - &shut-down
      says:
        en: The victim shuts down
        zh-CN: 目标节点正常关机
      id: shut-down
      on: { kept: other }
      run: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "GracefulShutdown"}' \
          "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$victim/Actions/ComputerSystem.Reset" || exit 3
        echo "$victim off"
      within: 1m
      keep: page
      undo: *switch-on-script
    - &is-off
      says:
        en: The victim is off
        zh-CN: 目标节点已关机
      id: is-off
      internal: true
      on: { kept: other }
      run: |
        curl -sSfk -m 10 -u admin:{{bmcPassword}} "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$victim" |
          jq -r .PowerState | grep -x Off || exit 3
      within: 3m
  repair:
    - *switch-on

# For a lab that shares its controllers with other labs. It tests the promises only after the boot.
- id: quick-reboot
  round: reboot
  after: *booted
  inject:
    - &note-disabled
      says:
        en: The services of the victim that are not enabled are noted
        zh-CN: 记下目标节点上没有设为开机自启的服务
      id: note-disabled
      internal: true
      on: { kept: victim }
      run: { file: scripts/note-disabled.sh }
      undo: { file: scripts/start-disabled.sh }
    - *shut-down
    - *is-off
  repair: &boot
    - *switch-on
    - says:
        en: The victim boots
        zh-CN: 目标节点启动
      id: boot
      on: { kept: victim }
      run: { file: scripts/start-disabled.sh }
      within: 2m

- id: reboot-without-data
  round: reboot
  after: { en: After the controller has booted without its copy of the database, zh-CN: 控制节点在丢失数据库副本的情况下启动之后 }
  inject:
    - *note-disabled
    - says:
        en: The database of the victim crashes, and loses its position in the cluster
        zh-CN: 目标节点的数据库崩溃，并丢失它在集群中的位置
      on: { kept: victim }
      run: { file: scripts/forget-position.sh }
      undo: { file: scripts/put-data-back.sh }
    - says:
        en: The other two databases keep their majority, and serve clients
        zh-CN: 另外两个数据库仍是多数派，并继续为客户端提供服务
      on: { others: victim }
      # With wsrep_sync_wait, the answer comes only after the cluster has noticed the loss.
      run: timeout 20 mariadb -NBe 'set session wsrep_sync_wait = 1; select count(*) from mysql.global_priv'
      within: 30s
    - *shut-down
    - *is-off
  repair: *boot

- id: power-cut
  after: { en: After the power cut, zh-CN: 全部断电之后 }
  # Their clients run on a controller.
  without: [outage, one-writer]
  inject:
    - says:
        en: All databases and brokers stop at the same moment
        zh-CN: 所有数据库和 broker 同时停止
      run: touch /run/quorate-before-cut; pkill -STOP -x 'mariadbd|beam.smp'
      undo: rm -f /run/quorate-before-cut; pkill -CONT -x 'mariadbd|beam.smp'; true
    - says:
        en: Each controller loses its power, and gets it back
        zh-CN: 每个控制节点都断电，再恢复供电
      run: |
        systemd-run --on-active=3 --timer-property=AccuracySec=100ms \
          curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceRestart"}' \
            "https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$(hostname)/Actions/ComputerSystem.Reset"
  repair:
    - says:
        en: All three have booted
        zh-CN: 三个节点都已完成启动
      run: '[ ! -e /run/quorate-before-cut ] || exit 3'
      within: 3m
