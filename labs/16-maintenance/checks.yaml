# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/checks
- id: out-and-in
  task: out-and-in
  title:
    en: Your scripts take the writer out and put it back, with an outage of at most 20 s
    zh-CN: 你的脚本能摘除写节点并让它恢复服务，客户端中断不超过 20 秒
  why:
    en: >-
      If you miss a step when you put a controller back, the cluster runs without redundancy, and users notice
      nothing.
    zh-CN: 恢复服务时漏掉一步，集群就会在没有冗余的状态下运行，而用户毫无察觉。
  tier: experiment
  points: 3
  experiment:
    - says:
        en: Both scripts exist
        zh-CN: 两个脚本都存在
      on: [controller1]
      run: for file in /usr/local/sbin/controller-{out,in}; do [ -x $file ] || { echo "cannot run $file"; exit 1; }; done
    - &all-in
      says:
        en: All controllers are in service
        zh-CN: 没有控制节点处于摘除状态
      run: &is-in |
        [ "$(crm_standby --query --quiet)" != on ] || { echo 'the node is in standby'; exit 1; }
        curl -sf -m 5 "http://$(hostname):9200/" || { echo 'the database is not Synced'; exit 1; }
        nc -z "$(hostname)" 5672 || { echo 'the broker takes no clients: it is stopped or under maintenance'; exit 1; }
        states=$(echo 'show stat' | socat - /run/haproxy/admin.sock) || { echo 'HAProxy does not run'; exit 1; }
        ! cut -d, -f 1,2,18 <<< "$states" | grep -E 'MAINT|DRAIN'
      within: 15s
    - &restore
      says:
        en: Anything that the scripts leave out of service will be put back at the end
        zh-CN: 脚本没有恢复的服务，会在故障测试结束时恢复
      run: 'true'
      undo: |
        crm_standby --delete
        systemctl start mariadb rabbitmq-server keystone || exit
        nc -z "$(hostname)" 5672 || rabbitmq-upgrade revive
        for server in {galera,keystone,placement,api}/controller{1,2,3}; do
          echo "set server $server state ready" | socat - /run/haproxy/admin.sock || exit
        done
        curl -sSf -m 5 "http://$(hostname):9200/" && curl -sSf -m 5 "http://$(hostname):5000/v3"
    - &client
      says:
        en: A client writes rows, sends messages and logs in
        zh-CN: 客户端写入数据、发送消息并登录
      on: [controller2]
      client:
        database: { port: 3306, name: openstack, user: openstack, password: '{{dbPassword}}' }
        broker: { port: 5672, user: openstack, password: '{{messagePassword}}' }
        identity: { port: 5000, user: admin, password: '{{adminPassword}}', project: admin }
      run: 'true'
    - says:
        en: '`controller-out controller1` starts'
        zh-CN: 启动 `controller-out controller1`
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/controller-out controller1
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
      run: |
        systemctl is-active quorate-work && exec systemctl stop quorate-work
        journalctl _SYSTEMD_UNIT=quorate-work.service -n 2 -o cat | tr '\n' ' '; exit 1
    - says:
        en: Nothing sends work to controller1
        zh-CN: 不再有请求分配给 controller1
      on: [controller2, controller3]
      run: |
        [ "$(crm_standby --node controller1 --query --quiet)" = on ] || { echo 'controller1 is not in standby'; exit 1; }
        ! nc -z controller1 5672 || { echo 'the broker of controller1 still takes clients'; exit 1; }
        states=$(echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18)
        ! grep '^galera,controller1,DRAIN' <<< "$states" || { echo 'in DRAIN, the old writer keeps its connections'; exit 1; }
        ! grep -E '^(galera|keystone|placement),controller1,UP' <<< "$states"
    - says:
        en: '`controller-in controller1` starts'
        zh-CN: 启动 `controller-in controller1`
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/controller-in controller1
    - *ended
    - *succeeded
    - &back
      says:
        en: Every controller is back
        zh-CN: 所有控制节点都已恢复服务
      run: *is-in
      within: 20s
    - says:
        en: No write was lost, and the outage was at most 20 s
        zh-CN: 客户端没有丢失写入，中断不超过 20 秒
      on: [controller2]
      client: stop
      run: echo "outage $outage s, $lost writes lost. $errors"; ((outage <= 20 && lost == 0))

- id: setting
  task: roll
  title:
    en: Each database runs with a back_log of {{backLog}}
    zh-CN: 每个数据库当前的 back_log 都是 {{backLog}}
  why:
    en: A changed file has no effect until the server has been restarted.
    zh-CN: 修改文件之后，要重启服务器才会生效。
  tier: service
  finds:
    en: back_log in effect
    zh-CN: 生效的 back_log
  run: mariadb -NBe 'select @@back_log'
  expect: { galera.active: true, run.number: '{{backLog}}' }
  notBegun: { file(/etc/mysql/mariadb.conf.d/99-tuning.cnf).exists: false }
  points: 1

- id: refuses
  task: roll
  title:
    en: '`roll` refuses to begin while a controller is unavailable'
    zh-CN: 有控制节点不可用时，`roll` 拒绝执行
  why:
    en: While one controller is unavailable, planned work on a second one causes an outage.
    zh-CN: 已有一个控制节点不可用时，再维护第二个就会造成服务中断。
  tier: experiment
  needs: [setting]
  points: 2
  experiment:
    - &has-roll
      says:
        en: The script exists
        zh-CN: 脚本存在
      on: [controller1]
      run: "[ -x /usr/local/sbin/roll ] || { echo 'cannot run /usr/local/sbin/roll'; exit 1; }"
    - *all-in
    - *restore
    - says:
        en: The database of controller2 stops
        zh-CN: 停止 controller2 的数据库
      on: [controller2]
      run: systemctl stop mariadb
    - &refusal
      says:
        en: '`roll` exits with an error within 30 s, and has taken no controller out'
        zh-CN: '`roll` 在 30 秒内报错退出，没有摘除任何控制节点'
      on: [controller1]
      run: |
        timeout 30 /usr/local/sbin/roll touch /run/quorate-rolled </dev/null; code=$?
        for name in controller1 controller2 controller3; do
          ! ssh -n $name rm /run/quorate-rolled 2>/dev/null || wrong="roll has run its command on $name"
        done
        for name in controller1 controller3; do
          [ "$(crm_standby --node $name --query --quiet)" != on ] || wrong="roll has put $name in standby"
        done
        ((code != 0 && code != 124)) || : "${wrong:=roll has not exited with an error}"
        echo "$wrong"; [ -z "$wrong" ]
    - says:
        en: The database of controller2 is back, and its broker is under maintenance
        zh-CN: controller2 的数据库已恢复，broker 处于维护模式
      on: [controller2]
      run: systemctl start mariadb && curl -sSf -m 5 http://controller2:9200/ && rabbitmq-upgrade drain
      within: 90s
    - *refusal

- id: rolling
  task: roll
  title:
    en: '`roll` restarts every database, broker and Keystone, with an outage of at most {{outageBudget}} s'
    zh-CN: '`roll` 重启所有节点的数据库、broker 和 Keystone，客户端中断不超过 {{outageBudget}} 秒'
  why:
    en: You can install updates often only if users hardly notice them.
    zh-CN: 只有用户几乎察觉不到，你才能经常安装更新。
  tier: experiment
  needs: [setting]
  points: 4
  experiment:
    - *has-roll
    - *all-in
    - *restore
    - says:
        en: Each controller gets a command that restarts its services and records whether the other two are available
        zh-CN: 在每个控制节点上准备一条命令：重启本机服务，并记录另外两个节点是否可用
      run: |
        cat > /run/quorate-restart <<'SH'
        systemctl stop mariadb rabbitmq-server
        for name in controller1 controller2 controller3; do
          [ $name = "$(hostname)" ] || { nc -z $name 3306 && nc -z $name 5672; } || echo "$name was away at the same time"
        done > /run/quorate-restarted
        systemctl restart mariadb rabbitmq-server keystone
        SH
      undo: rm -f /run/quorate-restart /run/quorate-restarted
    - *client
    - says:
        en: '`roll` starts with that command'
        zh-CN: 用这条命令启动 `roll`
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/roll sh /run/quorate-restart
      undo: *end-work
    - *ended
    - *succeeded
    - says:
        en: >-
          The controllers were restarted one at a time, no write was lost, and the outage was at most {{outageBudget}}
          s
        zh-CN: 每次只重启了一个控制节点，没有丢失写入，中断不超过 {{outageBudget}} 秒
      client: stop
      run: |
        wrong=$(cat /run/quorate-restarted 2>/dev/null) || wrong='the command has not run here'
        echo "${wrong:+$wrong; }outage $outage s, $lost writes lost. $errors"
        [ -z "$wrong" ] && ((outage <= {{outageBudget}} && lost == 0))
    - *back

- id: new-accounts
  task: passwords
  title:
    en: Each Keystone works with the two accounts named keystone2
    zh-CN: 每个 Keystone 都使用 keystone2 账户正常工作
  why:
    en: The old account can be removed only when no client needs it.
    zh-CN: 所有客户端都不再需要旧账户，才能删除它。
  tier: service
  finds:
    en: accounts in Keystone's connection and transport_url
    zh-CN: Keystone 的 connection 和 transport_url 中的账户
  run: |
    for option in connection transport_url; do
      cat /etc/keystone/keystone.conf /etc/keystone/keystone.conf.d/*.conf | grep "^$option *=" | tail -n 1
    done | grep -oP '[/,]\K\w+(?=:[^@]*@)' | sort -u
  expect:
    run.lines: [keystone2]
    keystone.notLoaded: []
    keystone.strangerStatus: 401
    keystone.brokerErrors: []
  notBegun: { run.lines: { not: { includes: keystone2 } } }
  within: 60s
  points: 2

- id: old-account
  task: passwords
  title:
    en: The old database account is gone
    zh-CN: 旧的数据库账户已删除
  why:
    en: A password that has become known is dangerous for as long as it works.
    zh-CN: 泄露的密码只要还能用，就一直有危险。
  tier: service
  needs: [new-accounts]
  finds:
    en: number of database accounts named keystone
    zh-CN: 名为 keystone 的数据库账户数
  run: mariadb -NBe "select count(*) from mysql.user where user = 'keystone'"
  expect: { run.number: 0 }
  points: 1

- id: reconnects
  task: passwords
  title:
    en: Logins still work after Keystone has lost all its database connections
    zh-CN: Keystone 的数据库连接全部断开后，仍然可以登录
  why:
    en: Open connections hide an account that does not work.
    zh-CN: 已经建立的连接会掩盖账户不可用的问题。
  tier: experiment
  needs: [new-accounts]
  points: 1
  experiment:
    - *client
    - says:
        en: The databases close Keystone's connections, and accept a new one with the new password
        zh-CN: 数据库关闭 Keystone 的连接，并接受使用新密码的新连接
      run: |
        mariadb -e 'kill user keystone2; kill user keystone'
        mariadb -h "$(hostname)" -u keystone2 -p{{newPassword}} keystone -e 'do 1' && sleep 3
    - &ten-seconds
      says:
        en: No write was lost, and the outage was at most 10 s
        zh-CN: 客户端没有丢失写入，中断不超过 10 秒
      on: [controller2]
      client: stop
      run: echo "outage $outage s, $lost writes lost. $errors"; ((outage <= 10 && lost == 0))

- id: certificates
  task: certificates
  title:
    en: Each controller has a private key, and a certificate from your CA for its name and the VIP
    zh-CN: 每个控制节点都有私钥，以及由你的 CA 签发、包含其主机名和虚拟 IP 的证书
  why:
    en: A client refuses a certificate that does not contain the address to which the client has connected.
    zh-CN: 证书里没有客户端所连接的地址，客户端就会拒绝这张证书。
  tier: foundation
  finds:
    en: verification of /etc/cloud-tls/cert.pem
    zh-CN: 对 /etc/cloud-tls/cert.pem 的验证
  run: |
    openssl verify -x509_strict -CAfile /etc/ssl/certs/cloud-ca.pem -no-CApath -no-CAstore \
      -verify_ip {{vip}} -verify_hostname "$(hostname)" /etc/cloud-tls/cert.pem 2>&1 | sed -n 's/.*lookup: //p; s/.*: OK$/ok/p; /^Error\|^Could/p'
  expect:
    run.output: ok
    file(/etc/cloud-tls/key.pem).mode: { oneOf: ['600', '640', '440', '400'] }
  notBegun: { file(/etc/cloud-tls/key.pem).exists: false }
  points: 1

- id: https
  task: https
  title:
    en: Keystone answers over HTTPS at the VIP, and its links and its catalogue lead there
    zh-CN: Keystone 在虚拟 IP 上通过 HTTPS 应答，链接和服务目录也指向该地址
  why:
    en: Clients follow these links. If a link uses plain HTTP, they fail or send their token in clear text.
    zh-CN: 客户端会访问这些链接。如果链接是 http，客户端要么失败，要么以明文发送令牌。
  tier: cluster
  needs: [certificates]
  finds:
    en: the link in Keystone's answer over HTTPS
    zh-CN: Keystone 通过 HTTPS 返回的链接
  run: curl -sSf -m 3 https://{{vip}}:{{httpsPort}}/v3 | jq -r '.version.links[0].href'
  expect:
    'port({{httpsPort}}).listening': true
    run.output: https://{{vip}}:{{httpsPort}}/v3/
    keystone.endpoints: { includes: 'https://{{vip}}:{{httpsPort}}/v3' }
  notBegun: { 'port({{httpsPort}}).listening': false, haproxy.configuration: valid }
  within: 20s
  points: 2

- id: database-tls
  task: database-tls
  title:
    en: Each database serves its certificate, Keystone verifies it, and Keystone's account requires TLS
    zh-CN: 每个数据库都提供证书，Keystone 验证证书，其账户强制使用 TLS
  why:
    en: Any of the three can become the writer. A client that does not verify would give its password to any server.
    zh-CN: 三个节点都可能成为写节点。不验证证书的客户端会把密码交给任何服务器。
  tier: cluster
  needs: [new-accounts, certificates]
  finds:
    en: the database's certificate, and the account keystone2
    zh-CN: 数据库的证书和账户 keystone2
  run: |
    timeout 3 openssl s_client -brief -starttls mysql -verify_ip {{vip}} -CAfile /etc/ssl/certs/cloud-ca.pem \
      "$(hostname):3306" </dev/null 2>&1 | grep ^Verification
    # MariaDB blocks a host after many connections without a login.
    mariadb -h "$(hostname)" --skip-ssl -u openstack -p{{dbPassword}} -e 'do 1' 2>/dev/null
    mariadb -NBe "select distinct if(ssl_type = '', 'TLS is optional', 'TLS is required') from mysql.user where user = 'keystone2'"
  expect:
    run.lines: ['Verification: OK', TLS is required]
    keystone.connection: { includes: ssl_ca= }
  notBegun: { run.lines: ['Verification error: self-signed certificate', TLS is optional] }
  points: 2

- id: broker-tls
  task: broker-tls
  title:
    en: Each broker serves its certificate on port 5671, and Keystone verifies it
    zh-CN: 每个 broker 都在 5671 端口提供证书，Keystone 验证证书
  why:
    en: Messages and the broker's password cross the same network as the database connections.
    zh-CN: 消息和 broker 的密码，与数据库连接走的是同一个网络。
  tier: cluster
  needs: [new-accounts, certificates]
  finds:
    en: the broker's certificate, as Keystone sees it
    zh-CN: Keystone 所见的 broker 证书
  run: |
    file=$(cat /etc/keystone/keystone.conf /etc/keystone/keystone.conf.d/*.conf |
      awk -F ' *= *' '/^\[/ { section = $0 } section ~ /oslo_messaging_rabbit/ { value[$1] = $2 }
        END { if (tolower(value["ssl"]) ~ /^(true|1|on|yes)/) print value["ssl_ca_file"] }')
    [ "$file" ] || { echo 'Keystone lacks ssl or ssl_ca_file'; exit; }
    timeout 3 setpriv --reuid keystone --regid keystone --init-groups openssl s_client -brief -CAfile "$file" \
      -no-CApath -no-CAstore "$(hostname):5671" </dev/null 2>&1 | grep -m 1 -E '^Verification|:error:'
  expect:
    port(5671).bound: management
    run.output: 'Verification: OK'
    keystone.brokers: [controller1, controller2, controller3]
  notBegun: { port(5671).listening: false }
  points: 2

- id: renewal
  task: renew
  title:
    en: Your script gives all nine servers new certificates, without a restart
    zh-CN: 你的脚本让九个服务器都换上新证书，无需重启
  why:
    en: A server that does not reload its certificate keeps using the old one, even after it expires.
    zh-CN: 没有重新加载证书的服务器会一直使用旧证书，过期了也不例外。
  tier: experiment
  needs: [https, database-tls, broker-tls]
  points: 2
  experiment:
    - says:
        en: The certificates that are served now are recorded
        zh-CN: 记下当前提供的证书
      run: |
        cat > /run/quorate-served <<'SH'
        serial() {
          shown=$(timeout 5 openssl s_client -verify_return_error "$@" </dev/null 2>/dev/null)
          if [ $? = 124 ]; then echo '(no answer)'; else echo "$shown" | openssl x509 -noout -serial 2>/dev/null; fi
        }
        ask() { echo "$*" | socat - /run/haproxy/admin.sock; }
        echo "HAProxy $(ask show ssl cert "$(ask show ssl cert | grep -m 1 ^/)" | grep -m 1 ^Serial)"
        echo "MariaDB $(serial -starttls mysql -verify_ip {{vip}} "$(hostname):3306")"
        echo "RabbitMQ $(serial "$(hostname):5671")"
        SH
        sh /run/quorate-served > /run/quorate-served.before
        # Without its old serial number, an old certificate would look new.
        if grep 'no answer' /run/quorate-served.before; then exit 124; fi
        systemctl show -P MainPID mariadb rabbitmq-server > /run/quorate-served.processes
      undo: rm -f /run/quorate-served*
    - *client
    - says:
        en: '`renew-certificates` starts'
        zh-CN: 启动 `renew-certificates`
      on: [controller1]
      run: systemd-run --unit quorate-work --uid root --remain-after-exit /usr/local/sbin/renew-certificates
      undo: *end-work
    - *ended
    - *succeeded
    - says:
        en: Each server has a new and valid certificate, and no database or broker was restarted
        zh-CN: 每个服务器都有了有效的新证书，数据库和 broker 都没有重启
      run: |
        systemctl show -P MainPID mariadb rabbitmq-server | cmp -s - /run/quorate-served.processes ||
          { echo 'the database or the broker was restarted'; exit 1; }
        now=$(sh /run/quorate-served)
        old=$(grep -xFf /run/quorate-served.before <<< "$now" | cut -d ' ' -f 1 | xargs)
        [ -z "$old" ] || { echo "the old certificate is still served by $old"; exit 1; }
        none=$(grep -vi serial <<< "$now" | xargs)
        [ -z "$none" ] || { echo "no valid certificate is served by $none"; exit 1; }
        curl -sSf -m 5 -o /dev/null https://{{vip}}:{{httpsPort}}/v3
      within: 10s
    - *ten-seconds

- id: expiry
  task: expiry
  title:
    en: A certificate at the VIP with less than {{warningDays}} days left causes a page
    zh-CN: 虚拟 IP 上的证书有效期不足 {{warningDays}} 天时发出通知
  why:
    en: When a certificate expires, all clients fail at the same moment.
    zh-CN: 证书一过期，所有客户端会同时失败。
  tier: experiment
  needs: [https]
  uses: [pager]
  points: 2
  experiment:
    - &no-page
      says:
        en: No page about a certificate is open
        zh-CN: 没有关于证书的未恢复通知
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        ! jq -r '.pages[] | select(.resolvedAt | not).what' <<< "$pages" | grep -iE 'cert|证书'
      within: 60s
    - says:
        en: Each HAProxy serves a certificate from your CA that expires soon. The certificate file is not changed
        zh-CN: 让每个 HAProxy 提供一张由你的 CA 签发、即将过期的证书，证书文件保持不变
      run: |
        pem=$(ssh -n controller1 openssl req -x509 -CA /root/ca/cloud-ca.crt -CAkey /root/ca/key.pem -newkey rsa:2048 -noenc \
          -quiet -keyout - -days $(({{warningDays}} - 1)) -subj /CN=api -addext subjectAltName=IP:{{vip}}) || exit 3
        file=$(echo 'show ssl cert' | socat - /run/haproxy/admin.sock | grep -m 1 ^/)
        printf 'set ssl cert %s <<\n%s\n\n' "$file" "$pem" | socat - /run/haproxy/admin.sock
        echo "commit ssl cert $file" | socat - /run/haproxy/admin.sock | grep Success || exit 3
      undo: systemctl reload haproxy
    - says:
        en: A page arrives within 60 s
        zh-CN: 60 秒内收到通知
      on: [controller1]
      run: |
        pages=$(curl -sSf -m 5 http://{{labHost}}:{{pagerPort}}/pages) || exit 3
        jq -r '.pages[] | select(.resolvedAt | not).what' <<< "$pages" | grep -iE 'cert|证书' ||
          { echo 'no page names a certificate. The file is unchanged, so only port {{httpsPort}} shows the fault'; exit 1; }
      within: 60s
    - says:
        en: HAProxy serves your certificate again
        zh-CN: HAProxy 重新提供你的证书
      run: systemctl reload haproxy
    - *no-page

- id: galera-tls
  task: galera-tls
  title:
    en: 'If Galera uses TLS: it accepts no other connections, and has three nodes'
    zh-CN: 如果 Galera 使用 TLS：只接受 TLS 连接，并且有三个节点
  why:
    en: As long as a node accepts connections without TLS, any machine on its network can join and get all data.
    zh-CN: 只要有节点接受非 TLS 连接，同一网络里的任何机器就都能加入集群，拿到全部数据。
  tier: cluster
  needs: [database-tls]
  finds:
    en: the option wsrep_provider_options
    zh-CN: 选项 wsrep_provider_options
  run: mariadb -NBe 'select @@wsrep_provider_options' | grep -oiE 'socket.dynamic = (true|yes|on|1)' || echo ok
  expect: { run.output: ok, galera.clusterSize: 3 }
  points: 0
