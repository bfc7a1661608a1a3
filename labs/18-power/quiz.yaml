# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: safe-to-confirm
  task: confirm
  kind: choice
  question:
    en: A controller is UNCLEAN, and its BMC does not answer. When may you confirm the fencing?
    zh-CN: 一个控制节点处于 UNCLEAN 状态，它的 BMC 没有响应。什么时候可以确认隔离？
  choices:
    - text:
        en: When neither ping nor ssh reaches it
        zh-CN: ping 和 ssh 都连不上它的时候
      explain:
        en: A broken switch looks the same, and the machine may still write to its storage.
        zh-CN: 交换机故障时也是这种现象，而那台机器可能仍在写入存储。
    - text:
        en: When the automatic attempts have failed ten times
        zh-CN: 自动隔离已经失败十次的时候
      explain:
        en: Failed attempts say nothing about the machine.
        zh-CN: 尝试失败并不能说明机器的状态。
    - text:
        en: When a colleague has pulled its power cables
        zh-CN: 同事已经拔掉它的电源线的时候
      correct: true
      explain:
        en: Then it is off, and stays off. Somebody has done the work of the fence device.
        zh-CN: 这时它已经断电，而且不会自己恢复。有人替隔离设备完成了工作。
  points: 1

- id: two-supplies
  task: strip
  kind: choice
  question:
    en: A server has two power supplies, on the strips A and B. How do you add the strips to its levels?
    zh-CN: 一台服务器有两个电源，分别接在插排 A 和 B 上。应该怎样把插排加入它的隔离级别？
  choices:
    - text:
        en: A in level 2, and B in level 3
        zh-CN: A 放在第 2 级，B 放在第 3 级
      explain:
        en: A would report success while the server runs on B.
        zh-CN: A 会报告成功，而服务器仍靠 B 供电运行。
    - text:
        en: Both in level 2
        zh-CN: 两个都放在第 2 级
      correct: true
      explain:
        en: Both have to succeed. Pacemaker switches both off before it switches either on.
        zh-CN: 两个都必须成功。Pacemaker 会先把两个都关掉，再重新打开。
    - text:
        en: Only A, because one is enough
        zh-CN: 只加 A，一个就够了
      explain:
        en: One supply is enough to keep the server running.
        zh-CN: 一个电源就足以让服务器继续运行。
  points: 1

- id: outage
  task: levels
  kind: number
  question:
    en: >-
      The cluster notices a lost controller after {{startSeconds}} s. The BMC's device gives up after
      {{failoverSeconds}} s, and the strip needs 5 s. After how many seconds can the VIP move?
    zh-CN: 集群在 {{startSeconds}} 秒后发现控制节点失联。BMC 设备在 {{failoverSeconds}} 秒后放弃，插排需要 5 秒。多少秒之后虚拟 IP 才能漂移？
  answer: startSeconds + failoverSeconds + 5
  explain:
    en: The levels run one after another, so the time limit of the first is part of the outage.
    zh-CN: 各个级别依次执行，所以第一级的超时时间也算在中断时间里。
  misconceptions:
    - answer: startSeconds + 5
      explain:
        en: The strip is asked only after the BMC's device has failed.
        zh-CN: 只有 BMC 设备失败之后，才会轮到插排。
  points: 1
