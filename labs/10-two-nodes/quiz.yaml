# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: failures-until-stop
  task: failures
  kind: number
  question:
    en: >-
      A cluster has {{evenNodes}} nodes. A resource has a migration-threshold of {{survivedFailures}}, and its failures never
      expire. It always starts, and always crashes a minute later. After how many crashes does it stay stopped?
    zh-CN: 一个集群有 {{evenNodes}} 个节点。某个资源的 migration-threshold 是 {{survivedFailures}}，失败记录永不过期。它每次都能启动，但总在一分钟后崩溃。崩溃多少次之后它会一直停着？
  answer: evenNodes * survivedFailures
  explain:
    en: Each node has its own count. When all have reached the threshold, the resource may run nowhere.
    zh-CN: 每个节点有自己的计数。所有节点都达到阈值之后，资源就无处可以运行了。
  misconceptions:
    - answer: survivedFailures
      explain:
        en: Then it leaves the first node, and goes on at the next one.
        zh-CN: 这时它只是离开第一个节点，换到下一个节点继续运行。
  points: 1

- id: boots-alone
  task: two
  kind: choice
  question:
    en: Two controllers use two_node. Both lose power, and only controller1 boots again. What does it do?
    zh-CN: 两个控制节点使用 two_node。两个都断电了，之后只有 controller1 重新启动。它会怎么做？
  choices:
    - text:
        en: It fences controller2, and starts the resources
        zh-CN: 隔离 controller2，然后启动资源
      explain:
        en: It would do that without wait_for_all. So would a fenced controller that boots while the network is still cut.
        zh-CN: 没有 wait_for_all 时它才会这样做。被隔离的控制节点如果在网络仍然断开时启动，也会这样做。
    - text:
        en: It waits without quorum until it has seen controller2
        zh-CN: 在见到 controller2 之前，它一直等待，未达到法定票数
      correct: true
      explain:
        en: two_node turns on wait_for_all. controller1 cannot tell a dead peer from one that works behind a cut.
        zh-CN: two_node 会启用 wait_for_all。controller1 无法分辨对方是宕机了，还是在断开的网络另一侧正常工作。
    - text:
        en: It starts the resources at once
        zh-CN: 立即启动资源
      explain:
        en: One vote keeps quorum. It does not gain quorum after a start.
        zh-CN: 一票只够保持法定票数，启动之后却不足以获得它。
  points: 1

- id: price-of-delay
  task: race
  kind: choice
  question:
    en: The device fence-controller1 has a delay of 10 s. When does that delay make an outage longer?
    zh-CN: 设备 fence-controller1 有 10 秒的延迟。这个延迟在什么情况下会延长中断？
  choices:
    - text:
        en: When controller1 crashes
        zh-CN: controller1 崩溃时
      correct: true
      explain:
        en: controller2 cannot tell a crash from a cut, so it waits before it fences controller1 and takes over.
        zh-CN: controller2 分不清崩溃和断网，所以它要先等待，再隔离 controller1 并接管。
    - text:
        en: When controller2 crashes
        zh-CN: controller2 崩溃时
      explain:
        en: controller1 then uses fence-controller2, which has no delay.
        zh-CN: 这时 controller1 使用的是 fence-controller2，它没有延迟。
    - text:
        en: Never, whichever controller crashes
        zh-CN: 哪个节点崩溃时都不会
      explain:
        en: A controller does not know whether it is in a race. The device waits every time.
        zh-CN: 控制节点并不知道自己是否处在竞争中，设备每一次都会等待。
  points: 1

- id: witness-first
  task: witness
  kind: choice
  question:
    en: The witness has been off for a week, and nobody has noticed. Now controller2 crashes. What does controller1 do?
    zh-CN: 见证节点已经关机一周，没有人发现。现在 controller2 崩溃了。controller1 会怎么做？
  choices:
    - text:
        en: It falls back to two_node, and goes on
        zh-CN: 退回到 two_node，继续工作
      explain:
        en: There is no such fallback. Three votes are expected, whether the witness runs or not.
        zh-CN: 不存在这样的回退。无论见证节点是否在运行，预期票数都是三。
    - text:
        en: It fences controller2, and then has quorum
        zh-CN: 隔离 controller2，然后达到法定票数
      explain:
        en: Fencing gives no vote, and a node without quorum does not fence.
        zh-CN: 隔离不会带来票数，而且未达到法定票数的节点不会隔离别人。
    - text:
        en: It loses quorum, and stops its resources
        zh-CN: 票数不足，停止自己的资源
      correct: true
      explain:
        en: One of three is no majority. A dead witness causes no outage by itself, so you have to monitor it.
        zh-CN: 三票中的一票不构成多数。见证节点宕机本身不会造成中断，所以你必须监控它。
  points: 1
