# yaml-language-server: $schema=../../docs/schemas/lab.json
id: haproxy
title:
  en: 'HAProxy: one address, three databases, one writer'
  zh-CN: HAProxy：一个地址，三个数据库，只写一个
summary:
  en: >-
    Give clients one address that survives the failure of any controller, and send them to one database at a time,
    chosen by its health check. Then cause an outage although all three databases are healthy, cut the power of the
    controller that all clients use, and measure how long they wait.
  zh-CN: >-
    给客户端一个任何控制节点宕机都不会消失的地址，同一时刻只把它们送往一个由健康检查选出的数据库。然后在三个数据库全都健康的情况下造成一次中断，再切断所有客户端正在使用的那个控制节点的电源，测量中断了多久。
minutes: 150
needs: [galera, pacemaker]
tools: [crmsh]
points: 43

tasks:
  - id: balance
    buildMinutes: 20
    title:
      en: Put HAProxy in front of the three databases
      zh-CN: 在三个数据库前面放上 HAProxy
    hints:
      - en: >-
          Galera accepts writes on every node, and rolls back one of two transactions that conflict. So HAProxy sends
          all clients to one node. An open database port does not show that this node may be used; a separate HTTP
          service on each controller reports that. Also consider that two controllers do not have the VIP.
        zh-CN: >-
          Galera 的每个节点都接受写入，两个事务冲突时会回滚其中一个。所以 HAProxy 把所有客户端送往同一个节点。数据库端口开着，并不说明这个节点可用；每个控制节点上另有一个 HTTP 服务报告这一点。还要考虑到，有两个控制节点没有虚拟 IP。
      - en: >-
          For the gap, `ss -Hltnp | grep socat` shows the port on which the health check listens. `haproxy -c -V -f
          /etc/haproxy/haproxy.cfg` validates the file, and `journalctl -u haproxy` shows why a start failed. `echo
          'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38` shows the state of each server,
          whether it is a backup, and the result of the last check.
        zh-CN: >-
          要填空缺，可以用 `ss -Hltnp | grep socat` 查看健康检查监听的端口。`haproxy -c -V -f /etc/haproxy/haproxy.cfg` 检查文件，`journalctl -u haproxy` 说明启动为什么失败，`echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38` 显示每台服务器的状态、是否备用、最近一次检查的结果。
      - en: >-
          You get a single writer if one server has no `backup` and the other two have it, the same server is active on
          all three controllers, and HAProxy checks over HTTP on the port of the health check. A process can bind an
          address that its machine does not have only if a kernel setting allows it. Change this setting in the running
          kernel, and also put it in a file for the next boot.
        zh-CN: >-
          单点写入靠三件事：一台服务器不带 `backup`、两台带；三个控制节点上选的是同一台；并且用 HTTP 去健康检查所在的端口检查。另外，只有告诉内核允许，进程才能绑定本机没有的地址，现在要允许，开机之后也要。

  - id: follow
    buildMinutes: 10
    title:
      en: Tie the VIP to HAProxy
      zh-CN: 让虚拟 IP 跟着 HAProxy 走
    hints:
      - en: >-
          On a controller without HAProxy, the VIP refuses every client. So decide which of the two resources depends on
          the other, and whether that is only a preference or a requirement.
        zh-CN: >-
          在没有 HAProxy 的控制节点上，虚拟 IP 会拒绝所有客户端。所以要想清楚：两个资源中哪一个依赖另一个？这只是倾向，还是必须满足的要求？
      - en: >-
          The location rules of your fence devices show how a mandatory score is written, but the score in those rules
          is negative. The constraint has to name the clone, not the resource inside it. `crm configure show` (or
          `pcs config`) lists resources and constraints, and `crm_mon -1rf` shows where they run and what has failed.
          `systemctl is-enabled haproxy` shows whether systemd starts HAProxy too. `ip -4 -brief address` on each
          controller shows which one really has the address.
        zh-CN: >-
          隔离设备的位置规则展示了强制性分数的写法，只是那里的分数是负的。约束里要写克隆，而不是克隆里面的资源。`crm configure show`（或 `pcs config`）列出资源和约束，`crm_mon -1rf` 显示它们在哪里运行、什么失败了。`systemctl is-enabled haproxy` 说明 systemd 是否也会启动 HAProxy。在每个控制节点上执行 `ip -4 -brief address`，可以看到地址实际在哪个节点上。
      - en: >-
          A clone runs on every controller. In a colocation constraint, the first resource is placed where the second
          one runs, so the order matters: the VIP depends on HAProxy, and not the other way round. An infinite score
          makes the constraint mandatory.
        zh-CN: >-
          克隆资源在每个控制节点上运行。同处约束（colocation）里前一个资源被放到后一个资源所在的地方，所以方向很要紧：是虚拟 IP 依赖 HAProxy，而不是反过来。分数为无穷大表示“必须”。

  - id: keepalived
    demonstration: true
    title:
      en: 'Another way: Keepalived and its limits'
      zh-CN: 另一种办法：Keepalived 及其局限
    hints:
      - en: >-
          The other controllers take over when they have missed three announcements. The holder must find out before
          then that it is cut off, so three intervals have to give it enough time. A `vrrp_script` has no effect until a
          `vrrp_instance` lists it under `track_script`. A program that manages an address does not notice when a person
          or another program adds the same address elsewhere.
        zh-CN: >-
          其他节点连续三次收不到通告就会接手，所以三个间隔加起来要等于持有者发现自己失联所需的时间。`vrrp_script` 要被某个实例跟踪才起作用。负责移动地址的程序，不知道别的途径添加的同一个地址。
      - en: >-
          The name of the test follows the word `vrrp_script` in the file. `journalctl -u keepalived` shows lines that
          Keepalived rejected. `ip -4 -brief address` on each controller shows which one really has the VIP, and
          `crm_mon -1` shows where Pacemaker has placed it. `systemctl is-active keepalived` shows whether Keepalived is
          still running.
        zh-CN: >-
          检测的名称写在文件里 `vrrp_script` 一词的后面。`journalctl -u keepalived` 显示 Keepalived 不接受的行。在每个控制节点上执行 `ip -4 -brief address`，看虚拟 IP 实际在谁那里；`crm_mon -1` 显示 Pacemaker 要它在哪里；`systemctl is-active keepalived` 说明是否还有第二个程序在管。
      - en: >-
          Only one program may manage an address. Use a separate address for tests. If you hand the VIP over to another
          program, first remove the VIP from the configuration of the old program. No program manages an address that
          was added by hand, so you have to remove it yourself.
        zh-CN: >-
          一个地址只能由一个程序来管。尝试时要用另外的地址；如果要换的是虚拟 IP 本身，就先从一个程序中去掉，再交给另一个。手工加上的地址则根本没有谁管，也就没有谁会把它收回。

  - id: statistics
    buildMinutes: 5
    title:
      en: Look at HAProxy's own page
      zh-CN: 查看 HAProxy 自己的页面
    hints:
      - en: >-
          Each HAProxy has only its own statistics. So the page needs an address that always leads to the same
          controller, and that is on the management network only.
        zh-CN: 每个 HAProxy 只有自己的统计数据。所以页面需要一个始终指向同一个控制节点的地址，而且只在管理网络上。
      - en: >-
          The first line of the block stores an address in a shell variable; print the variable to see it. `ss -Hltnp`
          shows where haproxy listens. Without a password, `curl -i http://controller1:8404/` should return status 401.
        zh-CN: >-
          这段命令的第一行把一个地址存进了 shell 变量，可以把它打印出来看看。不带密码执行 `curl -i http://controller1:8404/` 应当得到 401；`ss -Hltnp` 显示 haproxy 在哪里监听。
      - en: >-
          The page needs its own `listen` section, with `mode http`, `stats enable` and `stats auth`. Each controller
          has its own statistics, so bind the page to the controller's address, and not to the VIP.
        zh-CN: >-
          单独写一个 `listen`，使用 http 模式，加上 `stats enable` 和 `stats auth`。每个控制节点的数字各不相同，所以页面应当放在节点自己的地址上，而不是虚拟 IP 上。

  - id: api
    buildMinutes: 15
    title:
      en: Let all three controllers serve an API
      zh-CN: 让三个控制节点共同提供一个 API
    hints:
      - en: >-
          An API keeps no state between requests, so all three servers can be active. HAProxy still has to find out
          which of them work. With `check` alone, it tests only whether the port is open; one more line makes it send an
          HTTP request with a method and a path.
        zh-CN: >-
          API 在两次请求之间不保存状态，所以三台都可以主用。HAProxy 仍然需要知道哪几台正常。单写 `check`，它只测试端口是否开着；再加一行，它才会发送带方法和路径的 HTTP 请求。
      - en: >-
          For the gap, compare the output of `grep option /etc/haproxy/haproxy.cfg` with the path that the lesson names
          under "Concept" in this task. Then test each step, beginning with the API servers. On each controller, run
          `curl -i http://$(hostname):8774/healthcheck` and `systemctl is-enabled lab-api`. To see HAProxy's view, run
          `echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38 | grep api`. To see what a
          client gets, run `curl -i http://{{vip}}:8774/healthcheck`.
        zh-CN: >-
          要填空缺，请对照 `grep option /etc/haproxy/haproxy.cfg` 的输出和本任务概念部分提到的路径。从服务器一路查到客户端。在控制节点上：`curl -i http://$(hostname):8774/healthcheck` 和 `systemctl is-enabled lab-api`。HAProxy 怎么看它：`echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38 | grep api`。客户端得到什么：`curl -i http://{{vip}}:8774/healthcheck`。
      - en: >-
          Do not write `backup` here: a backup server gets no requests while an active server is up. Every server needs
          `check`, and the check has to be an HTTP request. The API listens on each controller's own address, because
          HAProxy uses the same port on the VIP.
        zh-CN: >-
          这里不写 `backup`：让另外两个数据库待命的正是这个词。每台服务器都要有 `check`，而且是用 HTTP 去问。API 监听各节点自己的地址，因为虚拟 IP 的同一个端口属于 HAProxy。

  - id: lose-database
    demonstration: true
    title:
      en: Lose the database
      zh-CN: 失去数据库
    hints:
      - en: >-
          An outage consists of the time until the failure is detected and the time until another database accepts
          writes. `systemctl stop` lets MariaDB leave the cluster cleanly, but a crash does not. A global variable of MariaDB keeps its value until you set it again.
        zh-CN: >-
          中断由两段时间组成：发现故障的时间，以及另一个数据库开始接受写入之前的时间。`systemctl stop` 会让 MariaDB 正常离开集群，崩溃则不会。MariaDB 的全局变量会一直保持原值，直到你再次设置它。
      - en: >-
          `mariadb -e 'select @@wsrep_desync'` on controller1 shows whether your setting is still in effect. Look at
          HAProxy's page on the holder of the VIP to see which servers are up and what the last check found. If all servers are up but
          writes fail, query the database itself: `mariadb -e 'select @@read_only'`.
        zh-CN: >-
          在 controller1 上执行 `mariadb -e 'select @@wsrep_desync'`，可以看到你的设置是否仍然生效。再看虚拟 IP 持有者上的 HAProxy 页面：哪台服务器是 UP，最近一次检查发现了什么？如果一切都是 UP，却一行也写不进去，就去问数据库自己：`mariadb -e 'select @@read_only'`。
      - en: >-
          HAProxy marks a server as down after several failed checks: `fall` sets their number, and `inter` sets the
          time between them. HAProxy relies only on the health check. So one check a minute is too slow, and a health
          check that cannot query its database has to report a failure.
        zh-CN: >-
          HAProxy 要连续 `fall` 次检查失败、每次间隔 `inter` 秒，才放弃一台服务器；而且健康检查说什么，它就信什么。所以每分钟检查一次就太晚了；健康检查问不到自己的数据库时，必须回答“不可以”。

  - id: lose-one
    demonstration: true
    title:
      en: Lose the controller
      zh-CN: 失去控制节点
    hints:
      - en: >-
          You need two steps: move the VIP to controller1 and remove the location rule that the move creates, and then
          switch controller1 off. The cluster does the rest. Before another controller
          may take the VIP, the cluster has to detect the failure and be certain that controller1 is off.
        zh-CN: >-
          需要两步：把虚拟 IP 移到 controller1 并删除移动留下的规则，再关掉 controller1。其余的由集群完成。集群必须先发现故障，并确定 controller1 已经关机，另一个节点才能接管虚拟 IP。
      - en: >-
          In the Pacemaker lab, you moved the VIP in the task on the first resource. Watch from a controller that stays
          on. `crm_mon -1rf` also shows unmanaged and failed resources, `stonith_admin --history '*'` shows which node
          was fenced, and HAProxy's page shows which databases are up.
        zh-CN: >-
          在 Pacemaker 实验里，你在第一个资源的任务中移动过虚拟 IP。在没有被破坏的控制节点上看：`crm_mon -1rf` 还会列出哪些资源不受管理、哪些失败了；`stonith_admin --history '*'` 说明谁被隔离过；再看那里的 HAProxy 页面。
      - en: >-
          Pacemaker waits until the token of corosync has timed out and the lost controller has been fenced. Only then
          is it certain that this controller no longer holds the VIP. Pacemaker moves only resources that it manages: an
          unmanaged resource stays where it is, even if its controller has failed. The commands below follow the order
          of the lesson.
        zh-CN: >-
          Pacemaker 要等 corosync 的令牌超时，再等失联的控制节点被隔离：只有这样，才能保证它不再同时持有虚拟 IP。而且它只移动归它管的资源：脱离管理的资源会留在原处，哪怕那个控制节点已经没了。下面的命令按讲义的顺序排列。

routes:
  - name: keepalived
    title:
      en: Keepalived instead of Pacemaker, a frontend and a backend, names instead of addresses
      zh-CN: 用 keepalived 代替 Pacemaker，用 frontend 和 backend，用主机名代替地址
