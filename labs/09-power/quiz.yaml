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

- id: predict-dead-bmc
  task: cut
  kind: choice
  question:
    en: >-
      controller3 has the VIP, and loses its power together with its BMC. The other two have quorum. When does the VIP
      answer again?
    zh-CN: 持有虚拟 IP 的 controller3 和它的 BMC 一起断电。另外两个节点达到法定票数。虚拟 IP 什么时候恢复？
  choices:
    - text:
        en: After about ten seconds, as usual
        zh-CN: 和平时一样，大约十秒之后
      explain:
        en: Quorum allows the cluster to fence. To take over, the fencing has to succeed.
        zh-CN: 达到法定票数，集群才可以隔离；而要接管资源，隔离必须成功。
    - text:
        en: After the time limit of the fencing
        zh-CN: 隔离超时之后
      explain:
        en: A time-out is a failed fencing. It does not show that the machine is off.
        zh-CN: 超时就是隔离失败，不能说明机器已经关机。
    - text:
        en: Not by itself
        zh-CN: 不会自己恢复
      correct: true
      explain:
        en: No device can tell the cluster that controller3 is off.
        zh-CN: 没有设备能告诉集群 controller3 已经关机。
  points: 0

- id: predict-false-confirm
  task: confirm
  kind: choice
  question:
    en: Corosync hangs on controller3, which runs and has the VIP. You confirm its fencing. Who has the VIP then?
    zh-CN: controller3 还在运行并持有虚拟 IP，但它的 Corosync 卡死了。你确认了对它的隔离。之后谁持有虚拟 IP？
  choices:
    - text:
        en: Only another controller
        zh-CN: 只有另一个控制节点
      explain:
        en: Nothing has removed the address from controller3.
        zh-CN: 没有谁把地址从 controller3 上去掉。
    - text:
        en: controller3 and another controller
        zh-CN: controller3 和另一个控制节点
      correct: true
      explain:
        en: The cluster starts the VIP elsewhere, and the kernel of controller3 keeps it.
        zh-CN: 集群在别处启动虚拟 IP，而 controller3 的内核仍然保留着它。
    - text:
        en: Only controller3, because the agent finds the address in use
        zh-CN: 只有 controller3，因为资源代理会发现地址已被占用
      explain:
        en: The agent looks only at the interfaces of its own controller.
        zh-CN: 资源代理只查看本节点的网卡。
  points: 0

- id: predict-levels
  task: levels
  kind: choice
  question:
    en: >-
      The levels are set. You switch off the outlet of controller3, which has the VIP, and do nothing else. What do you
      find two minutes later?
    zh-CN: 级别已经设好。你关闭持有虚拟 IP 的 controller3 的插座，此外什么也不做。两分钟后是什么情况？
  choices:
    - text:
        en: The VIP has moved, and controller3 runs again
        zh-CN: 虚拟 IP 已经漂移，controller3 又在运行了
      correct: true
      explain:
        en: Fencing is a reboot by default, so the strip switches the outlet off and then on.
        zh-CN: 隔离默认是重启，所以插排先关闭插座，再把它打开。
    - text:
        en: The VIP has moved, and controller3 is still off
        zh-CN: 虚拟 IP 已经漂移，controller3 仍然关着
      explain:
        en: Fencing is a reboot by default, and that ends with the outlet on.
        zh-CN: 隔离默认是重启，结束时插座是打开的。
    - text:
        en: The VIP is still gone, because level 1 has failed
        zh-CN: 虚拟 IP 仍然不通，因为第 1 级失败了
      explain:
        en: One level that succeeds is enough.
        zh-CN: 有一个级别成功就够了。
  points: 0
