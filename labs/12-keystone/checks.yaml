# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: schema
  task: one
  title:
    en: Keystone's tables are complete, in Galera
    zh-CN: Keystone 的表已在 Galera 中建好
  why:
    en: If the data is in Galera from the first day, you can grow from one controller to three without migrating it.
    zh-CN: 数据从第一天起就放在 Galera 里，从一个控制节点扩到三个时就不必迁移任何东西。
  tier: foundation
  on: [controller1]
  expect: { keystone.schema: complete }
  points: 1

- id: first
  task: one
  title:
    en: Keystone on controller1 answers, and can query its database
    zh-CN: controller1 上的 Keystone 有应答，并且能查询数据库
  why:
    en: >-
      An active unit shows only that uWSGI runs. So this check tries to log in to an unknown domain. Keystone can
      answer 401 only if it has started, read its keys and queried its database.
    zh-CN: 单元处于活动状态只说明 uWSGI 在运行。所以这项检查会尝试登录一个不存在的域：Keystone 必须已经启动、读到密钥并查过数据库，才能返回 401。
  tier: service
  needs: [schema]
  on: [controller1]
  expect: { keystone.active: true, keystone.strangerStatus: 401, keystone.refusesPasswords: false }
  within: 60s
  points: 2

- id: project
  task: one
  title:
    en: The project {{projectName}} exists
    zh-CN: 项目 {{projectName}} 存在
  why:
    en: The project represents your users' data, which must not be lost when you grow to three controllers.
    zh-CN: 它代表用户的数据；扩到三个控制节点之后，这些数据必须还在。
  tier: service
  needs: [schema]
  on: [controller1]
  expect: { keystone.projects: { includes: '{{projectName}}' } }
  points: 1

- id: database
  task: three
  title:
    en: Every Keystone uses the database at the VIP
    zh-CN: 每个 Keystone 都使用虚拟 IP 上的数据库
  why:
    en: >-
      Through the VIP, all three Keystones reach the same writer (the Galera node that receives the writes), whichever
      controller is down.
    zh-CN: 这样无论哪个控制节点宕机，三个 Keystone 面对的都是同一个写节点。
  tier: cluster
  needs: [first]
  expect: { keystone.database: vip }
  points: 1

- id: on-three
  task: three
  title:
    en: Keystone runs on all three, listens on the management address and starts at boot
    zh-CN: Keystone 在三个节点上运行，监听管理地址，并且开机自启
  why:
    en: >-
      HAProxy needs the same port on the VIP, so Keystone must not listen on all addresses. And after a controller was
      fenced, Keystone has to start without an operator.
    zh-CN: HAProxy 要用虚拟 IP 上的同一个端口，所以 Keystone 不能监听所有地址。另外，控制节点被隔离之后，Keystone 必须无需人工干预就能启动。
  tier: service
  needs: [database]
  expect:
    keystone.active: true
    keystone.enabled: true
    keystone.bound: management
    keystone.strangerStatus: 401
    keystone.refusesPasswords: false
  within: 60s
  points: 2

- id: cache
  task: three
  title:
    en: All three share one cache
    zh-CN: 三个节点共用一份缓存
  why:
    en: >-
      When one Keystone disables a user, it removes that user from the cache. A Keystone with a separate cache would
      continue to accept the user.
    zh-CN: 一个 Keystone 禁用用户时会删除对应的缓存条目。另有一份缓存的 Keystone 会继续接受这个用户。
  tier: cluster
  needs: [database]
  on: cluster
  expect:
    keystone.cacheShared: true
    keystone.cacheControllers: [controller1, controller2, controller3]
    keystone.cacheServers: { same: true }
    keystone.cacheErrors: []
  within: 10s
  points: 1

- id: notifications
  task: three
  title:
    en: Notifications go to a quorum queue, through any of the three brokers
    zh-CN: 通知经三个 broker 中的任意一个发往仲裁队列
  why:
    en: Notifications tell billing and auditing systems what was created and deleted.
    zh-CN: 计费和审计靠通知得知创建和删除了什么。
  tier: cluster
  needs: [database]
  expect:
    keystone.notifies: true
    keystone.brokers: [controller1, controller2, controller3]
    keystone.quorumQueues: true
    keystone.brokerErrors: []
  within: 20s
  points: 1

- id: loaded
  task: three
  title:
    en: Each Keystone has loaded its current configuration
    zh-CN: 每个 Keystone 都已加载当前的配置
  why:
    en: >-
      If you change a file and do not restart Keystone, the change is first tested at the next boot. That may be
      during an outage.
    zh-CN: 改了文件却不重启 Keystone，改动就要到下次开机才第一次生效，而那时可能正在出故障。
  tier: service
  needs: [on-three, cache, notifications]
  expect: { keystone.notLoaded: [] }
  points: 1

- id: same-keys
  task: keys
  title:
    en: All three have the same keys
    zh-CN: 三个节点的密钥相同
  why:
    en: A Keystone accepts only tokens that one of its own keys can decrypt.
    zh-CN: Keystone 只接受能用自己的某个密钥解密的令牌。
  tier: cluster
  needs: [on-three]
  on: cluster
  expect: { keystone.tokenKeys: { same: true }, keystone.credentialKeys: { same: true } }
  points: 2

- id: private-keys
  task: keys
  title:
    en: The keys belong to Keystone, and other users cannot access them
    zh-CN: 密钥属于 Keystone，其他用户无权访问
  why:
    en: Anybody who has a key can create an administrator's token.
    zh-CN: 有了密钥，任何人都能造出管理员的令牌。
  tier: service
  needs: [on-three]
  expect: { keystone.foreignKeys: [], keystone.lockedKeys: [], keystone.exposedKeys: [] }
  points: 1

- id: balanced
  task: vip
  title:
    en: Every HAProxy balances over three Keystones, with health checks
    zh-CN: 每个 HAProxy 都把请求分给三个受检查的 Keystone
  why:
    en: The VIP may move to any controller, and the HAProxy there has to be ready.
    zh-CN: 虚拟 IP 可能漂到任何控制节点，那里的 HAProxy 必须事先就绪。
  tier: cluster
  needs: [on-three]
  expect:
    keystone.balancerErrors: []
    keystone.listensAtVip: true
    keystone.balanced: [controller1, controller2, controller3]
    keystone.flapping: []
    keystone.answersAtVip: true
  notBegun: { keystone.servers: [], keystone.balancerErrors: [] }
  within: 30s
  points: 2

- id: endpoints
  task: vip
  title:
    en: The endpoints in the catalogue use the VIP
    zh-CN: 服务目录里写的是虚拟 IP
  why:
    en: >-
      Clients send their requests to the URLs in the catalogue. An endpoint that names one controller fails when that
      controller is down.
    zh-CN: 客户端按服务目录访问。指向某个控制节点的端点会随那个节点一起失效。
  tier: cluster
  needs: [balanced]
  on: [controller1]
  expect: { keystone.endpoints: { not: [] }, keystone.strayEndpoints: [] }
  points: 2

- id: notified
  task: vip
  title:
    en: A token works on all controllers, and a change sends a notification
    zh-CN: 令牌处处可用，改动会通知到 RabbitMQ
  why:
    en: 'This test uses all three classes of components: API, database and message queue.'
    zh-CN: 这一个请求贯穿了三类组件：API、数据库和消息队列。
  tier: experiment
  disturbs: []
  needs: [same-keys, loaded, endpoints, project]
  points: 2
  experiment:
    - &login
      says:
        en: admin gets a token at the VIP
        zh-CN: admin 在虚拟 IP 上取得令牌
      on: [controller1]
      run: |
        login() {
          curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
            "identity": {"methods": ["password"], "password": {"user":
              {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
            "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
        }
        login
      within: 20s
      keep: token
    - &valid
      says:
        en: Each controller accepts the token
        zh-CN: 每个控制节点都接受这个令牌
      run: |
        curl -sSf -m 10 -o /dev/null -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" "http://$(hostname):5000/v3/auth/tokens"
      within: 20s
    - says:
        en: The notifications in the queue are counted
        zh-CN: 统计现有的通知
      internal: true
      on: [controller1]
      run: |
        python3 -c "
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
        print(broker.channel().queue_declare('notifications.info', passive=True).method.message_count)
        broker.close()"
      keep: before
    - says:
        en: The project is updated, and notifications.info receives a message
        zh-CN: 更新项目后，notifications.info 收到消息
      on: [controller1]
      run: |
        id=$(mariadb -NBe "select id from keystone.project where name = '{{projectName}}' limit 1")
        curl -sSf -m 10 -o /dev/null -X PATCH -H "X-Auth-Token: $token" --json '{"project": {"enabled": true} }' \
          "http://{{vip}}:5000/v3/projects/$id" || exit 1
        now=$(python3 -c "
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
        print(broker.channel().queue_declare('notifications.info', passive=True).method.message_count)
        broker.close()")
        echo "notifications.info had $before messages, and has $now"; [ "$now" -gt "$before" ]
      within: 25s

- id: avoids-broken
  task: health
  title:
    en: A Keystone without its database gets no requests
    zh-CN: 失去数据库的 Keystone 不再收到请求
  why:
    en: Otherwise every third login fails, although HAProxy reports all three Keystones as UP.
    zh-CN: 否则每三次登录就有一次失败，而 HAProxy 却显示三个 Keystone 都是 UP。
  tier: experiment
  disturbs: [keystone]
  needs: [balanced]
  points: 3
  experiment:
    - says:
        en: Keystone on controller3 is cut off from the database
        zh-CN: 切断 controller3 上的 Keystone 与数据库的联系
      on: [controller3]
      run: |
        nft -f - <<'RULES'
        table inet quorate {
          chain output { type filter hook output priority 0; meta skuid keystone tcp dport 3306 reject with tcp reset; }
        }
        RULES
      undo: |
        nft delete table inet quorate 2>/dev/null
        curl -sSf -m 5 -o /dev/null http://controller3:5000/v3
    - says:
        en: Within 40 s, nine logins in a row succeed at the VIP
        zh-CN: 40 秒内，虚拟 IP 上连续九次登录成功
      on: [controller1]
      run: |
        login() {
          curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
            "identity": {"methods": ["password"], "password": {"user":
              {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
            "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
        }
        # A login may be answered from the cache, a list of users never.
        for round in 1 2 3 4 5 6 7 8 9; do
          token=$(login) && curl -sSf -m 5 -o /dev/null -H "X-Auth-Token: $token" http://{{vip}}:5000/v3/users ||
            { echo 'HAProxy still sends requests to the Keystone that has no database'; exit 1; }
        done
      within: 40s

- id: one-timer
  task: rotate
  title:
    en: A timer rotates the keys, on one controller at a time
    zh-CN: 有定时器轮换密钥，且同一时间只有一台控制节点轮换
  why:
    en: >-
      Without rotation, a stolen key works for ever. If two controllers rotate at the same time, they generate
      different keys.
    zh-CN: 不轮换的话，被盗的密钥永远有效。两台同时轮换会生成不同的密钥。
  tier: cluster
  needs: [on-three]
  on: any
  expect: { keystone.rotates: true, keystone.rotationTime: { distinct: true } }
  notBegun: { keystone.timers: [] }
  points: 1

- id: rotation
  task: rotate
  title:
    en: After a rotation, all three have the new keys and accept the old token
    zh-CN: 轮换之后，三个节点都有新密钥，并且仍接受旧令牌
  why:
    en: Users must not notice a rotation.
    zh-CN: 用户不应察觉到轮换。
  tier: experiment
  disturbs: [memcached, keystone]
  needs: [one-timer, same-keys, balanced]
  points: 2
  experiment:
    - says:
        en: The keys are saved, so that they can be restored at the end
        zh-CN: 先保存密钥，结束时恢复
      internal: true
      run: cp -aT /etc/keystone/fernet-keys /run/quorate-keys
      undo: |
        [ -e /run/quorate-keys/0 ] || exit 0
        rsync -a --checksum --delete /run/quorate-keys/ /etc/keystone/fernet-keys/ && rm -r /run/quorate-keys
    - &rotate
      says:
        en: The timer's service is run
        zh-CN: 运行定时器的服务
      run: |
        rotators() {
          for timer in /etc/systemd/system/*.timer; do
            systemctl is-active --quiet "${timer##*/}" || continue
            service=$(systemctl show "${timer##*/}" -p Unit --value)
            starts=$(systemctl show "$service" -p ExecStart -p ExecStartPre -p ExecStartPost)
            grep -qsI -D skip fernet_rotate - $(grep -oE '/[A-Za-z0-9_./-]+' <<< "$starts") <<< "$starts" && echo "$service"
          done
        }
        # Where controllers take turns, the first of them rotates.
        for name in controller1 controller2; do
          [ $name != "$(hostname)" ] || break
          [ -z "$(ssh -n -o BatchMode=yes $name "$(declare -f rotators); rotators")" ] || exit 0
        done
        for service in $(rotators); do
          systemctl start "$service" || { journalctl -u "$service" -n 20 -o cat | grep -v "$service" | tail -n 1; exit 1; }
        done
    - *login
    - *rotate
    - says:
        en: The keys have changed, and are the same as on controller1
        zh-CN: 密钥已经变化，并且与 controller1 上的相同
      run: |
        cd /etc/keystone/fernet-keys
        ! cmp -s 0 /run/quorate-keys/0 || { echo 'this controller still has its old keys'; exit 1; }
        theirs=$(ssh -n -o BatchMode=yes controller1 "cd $PWD && sha256sum [0-9]*") || exit 3
        echo 'keys here:' [0-9]* '- on controller1:' $(cut -c 67- <<< "$theirs"); [ "$(sha256sum [0-9]*)" = "$theirs" ]
      within: 10s
    - says:
        en: The caches are emptied
        zh-CN: 清空缓存
      run: printf 'flush_all\r\nquit\r\n' | nc -w 2 "$(hostname)" 11211
    - *valid

- id: placement-shared
  task: placement
  title:
    en: Placement reaches its database and Keystone at the VIP, and uses all three caches
    zh-CN: Placement 经虚拟 IP 访问数据库和 Keystone，并使用全部三个缓存
  why:
    en: If the configuration names a single controller, Placement fails when that controller is down.
    zh-CN: 如果配置里写的是某一个控制节点，那个节点一宕机，Placement 就不能用了。
  tier: cluster
  needs: [on-three]
  expect:
    placement.database: vip
    placement.keystone: vip
    placement.cacheControllers: [controller1, controller2, controller3]
  points: 1

- id: placement-asks
  task: placement
  title:
    en: Placement runs on all three, and can ask Keystone about a token
    zh-CN: Placement 在三个节点上运行，并能向 Keystone 验证令牌
  why:
    en: >-
      This check sends an invalid token. Placement can refuse it with 401 only after it has logged in to Keystone and
      asked Keystone to validate it.
    zh-CN: 这项检查会发送一个无效的令牌。Placement 必须先登录 Keystone 并请它验证，才能用 401 拒绝这个令牌。
  tier: service
  needs: [placement-shared]
  expect:
    placement.active: true
    placement.enabled: true
    placement.bound: management
    placement.notLoaded: []
    placement.strangerStatus: 401
    placement.lacksRole: false
  within: 60s
  points: 2

- id: placement-at-vip
  task: placement
  title:
    en: Placement is behind the VIP, and in the catalogue
    zh-CN: Placement 在虚拟 IP 后面，并已登记到服务目录
  why:
    en: Nova finds Placement through the catalogue, and cannot start an instance without it.
    zh-CN: Nova 通过服务目录找到 Placement；没有 Placement 就无法启动实例。
  tier: cluster
  needs: [placement-asks]
  expect:
    placement.balanced: [controller1, controller2, controller3]
    placement.listensAtVip: true
    placement.flapping: []
    placement.answersAtVip: true
    placement.endpoints: { not: [] }
    placement.strayEndpoints: []
  within: 30s
  points: 1

- id: one-name
  task: volume
  title:
    en: cinder-volume is named {{volumeHost}}@fake on every controller, with the shared database and brokers
    zh-CN: cinder-volume 在每个控制节点上都叫 {{volumeHost}}@fake，并使用共用的数据库和 broker
  why:
    en: With a different name, the service would run, but it would receive no requests for the existing volumes.
    zh-CN: 换了名称它照样运行，却收不到任何针对现有卷的请求。
  tier: cluster
  expect:
    cinder.names: ['{{volumeHost}}@fake']
    cinder.database: vip
    cinder.brokers: [controller1, controller2, controller3]
    cinder.brokerErrors: []
  within: 20s
  points: 2

- id: managed
  task: volume
  title:
    en: Pacemaker starts cinder-volume, and systemd does not
    zh-CN: cinder-volume 由 Pacemaker 启动，而不是 systemd
  why:
    en: If the unit is enabled, systemd starts a second cinder-volume at the next boot.
    zh-CN: 启用了的单元会在下次开机时再启动一份。
  tier: cluster
  needs: [one-name]
  expect:
    cinder.managed: true
    cinder.enabled: false
    pacemaker.failedStarts: { not: { includes: cinder-volume } }
    agents.missingUnits: { not: { includes: cinder-volume } }
  # After a boot, a start may also fail in a right setup. Pacemaker forgets that failure after two minutes.
  within: 150s
  points: 1
  earlier:
    - { before: 0.7.1, expect: { cinder.managed: true, cinder.enabled: false } }
    - expect: { cinder.managed: true, cinder.enabled: false, pacemaker.failedStarts: { not: { includes: cinder-volume } } }

- id: once
  task: volume
  title:
    en: cinder-volume runs on exactly one controller, and reports to its database
    zh-CN: cinder-volume 恰好在一个控制节点上运行，并向数据库上报状态
  why:
    en: Its locks are local files. If it ran twice, one process could delete a volume while the other clones it.
    zh-CN: 它的锁是本地文件。两份同时运行，就可能一边删除、一边克隆同一个卷。
  tier: cluster
  needs: [managed]
  on: exactly-one
  expect: { cinder.active: true, cinder.reporting: { includes: '{{volumeHost}}@fake' } }
  within: 120s
  points: 2

- id: volume-moves
  task: volume
  title:
    en: cinder-volume moves, and reads the same queue
    zh-CN: cinder-volume 迁移之后仍读取同一个队列
  why:
    en: Requests wait in the queue while the service moves, and the new process has to read them from there.
    zh-CN: 迁移期间请求在队列里等待，接手的那一份必须能找到它们。
  tier: experiment
  disturbs: [keystone]
  needs: [once]
  points: 2
  experiment:
    - says:
        en: One controller runs cinder-volume
        zh-CN: 一个控制节点运行着 cinder-volume
      run: |
        systemctl is-active --quiet cinder-volume && hostname || true
      keep: old
    - says:
        en: Pacemaker is told to move it away from that controller
        zh-CN: 让 Pacemaker 把它从那里移走
      on: { kept: old }
      run: |
        id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
        crm_resource --ban --resource "$id" --node "$old"
      undo: |
        id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
        crm_resource --clear --resource "$id" --node "$old"
    - says:
        en: Another controller starts it within 60 s
        zh-CN: 60 秒内由另一个控制节点启动
      on: { kept: old }
      run: |
        id=$(cibadmin -Q --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]' | grep -oP ' id="\K[^"]+')
        crm_resource --locate --resource "$id" | grep -v "$old" | grep 'running on' ||
          { echo 'no other controller runs it: look for constraints with crm configure show'; exit 1; }
      within: 60s
    - says:
        en: Its queue has a consumer again
        zh-CN: 它的队列重新有了消费者
      on: [controller1]
      run: |
        consumers=$(python3 -c "
        import pika
        broker = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
        print(broker.channel().queue_declare('cinder-volume.{{volumeHost}}@fake', passive=True).method.consumer_count)
        broker.close()")
        echo "consumers: $consumers"; [ "$consumers" -gt 0 ]
      within: 150s

- id: survives
  task: lose-one
  title:
    en: Tokens and logins survive the loss of the controller with the VIP, and a reboot of each controller
    zh-CN: 持有虚拟 IP 的控制节点宕机后，或任一节点重启后，令牌和登录依然可用
  why:
    en: >-
      A control plane is highly available only if users can continue to work after a controller has failed. Then each
      controller reboots once, because some mistakes show only at a boot.
    zh-CN: >-
      控制节点宕机后用户还能继续工作，控制平面才算高可用。随后每个控制节点各重启一次，因为有些错误只在启动时才会暴露。
  tier: experiment
  needs: [same-keys, endpoints, placement-at-vip]
  uses: [bmc]
  points: 3
  experiment:
    - *login
    - says:
        en: One controller holds the VIP
        zh-CN: 一个控制节点持有虚拟 IP
      run: |
        ip -4 -oneline address show | grep -q 'inet {{vip}}/' && hostname || true
      keep: holder
      undo: |
        for url in 9200/ 5000/v3 8778/; do curl -sSf -m 5 -o /dev/null "http://$(hostname):$url" || exit 1; done
        systemctl is-active haproxy && systemctl is-active rabbitmq-server
    - says:
        en: Another controller is the client
        zh-CN: 由另一个控制节点充当客户端
      internal: true
      on: { others: holder }
      run: hostname
      keep: client
    - says:
        en: The controller with the VIP is switched off
        zh-CN: 持有虚拟 IP 的控制节点断电
      on: { kept: client }
      run: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "ForceOff"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset
      undo: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset
    - says:
        en: A login at the VIP works again within 60 s
        zh-CN: 60 秒内，虚拟 IP 上的登录恢复
      on: { kept: client }
      run: |
        login() {
          curl -sSf -m 5 -o /dev/null -w '%header{x-subject-token}\n' http://{{vip}}:5000/v3/auth/tokens --json '{"auth": {
            "identity": {"methods": ["password"], "password": {"user":
              {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
            "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }'
        }
        login >/dev/null || exit 1
        crm_resource --locate --resource vip 2>/dev/null | grep "on: $holder" && { echo "the VIP has waited for $holder to boot"; exit 1; }
        true
      within: 60s
    - says:
        en: Both other controllers accept the token that was issued before the failure
        zh-CN: 另外两个控制节点都接受之前的令牌
      on: { others: holder }
      run: |
        curl -sSf -m 10 -o /dev/null -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" "http://$(hostname):5000/v3/auth/tokens"
      within: 40s
    - says:
        en: Placement accepts the token at the VIP
        zh-CN: 虚拟 IP 上的 Placement 也接受它
      on: { kept: client }
      run: |
        curl -sSf -m 10 -H "X-Auth-Token: $token" http://{{vip}}:8778/resource_providers
      within: 40s
    - says:
        en: The controller is switched on again
        zh-CN: 该控制节点重新开机
      on: { kept: client }
      run: |
        curl -sSfk -m 50 -u admin:{{bmcPassword}} --json '{"ResetType": "On"}' \
          https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/$holder/Actions/ComputerSystem.Reset
      within: 2m
  promises: [identity-servers, boot-ends]
  sharesRound: true
  faults:
    - { fault: quick-reboot, victim: first }
    - { fault: quick-reboot, victim: second }
    - { fault: quick-reboot, victim: third }
  earlier: [{ steps: 7 }]
