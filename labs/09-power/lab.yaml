# yaml-language-server: $schema=../../docs/schemas/lab.json
id: power
title:
  en: 'Power: when the BMC dies with its machine'
  zh-CN: 电源：当 BMC 随机器一起断电
summary:
  en: >-
    Cut the power of a controller together with its BMC, and see the VIP stay away. Learn when you may confirm a fencing
    by hand, and add a power strip as a second level.
  zh-CN: 同时切断控制节点及其 BMC 的电源，观察虚拟 IP 迟迟不能恢复。学习何时可以手动确认隔离，并把电源插排添加为第二级隔离设备。
minutes: 50
standalone: true
needs: [pacemaker]
packages: [fence-agents-eps]
tools: [crmsh]
files: [/var/lib/pacemaker/cib/cib.xml]
needsExperiments: true
points: 16

tasks:
  - id: cut
    title:
      en: Cut the power of a controller and its BMC
      zh-CN: 切断控制节点及其 BMC 的电源
    hints:
      - en: The cluster starts nothing elsewhere until it knows that the silent controller is off.
        zh-CN: 在确知失联的控制节点已经关机之前，集群不会在别处启动任何资源。
      - en: >-
          `stonith_admin --history '*'` shows the failed attempts. `man stonith_admin` has the option with which a
          person answers.
        zh-CN: '`stonith_admin --history ''*''` 显示失败的尝试。`man stonith_admin` 里有由人来作答的选项。'
      - en: Install the agent on each controller. Confirm the fencing with `--confirm`, and switch the outlet on again.
        zh-CN: 在每个控制节点上安装隔离代理。用 `--confirm` 确认隔离，再重新打开插座。
  - id: confirm
    title:
      en: Confirm a fencing that has not happened
      zh-CN: 确认一次并未发生的隔离
    hints:
      - en: The cluster believes a confirmation without any test.
        zh-CN: 集群不做任何验证就会相信你的确认。
      - en: '`nft list tables` shows the filter of the exercise, and `ip -brief address` who has the VIP.'
        zh-CN: '`nft list tables` 显示练习用的过滤规则，`ip -brief address` 显示谁持有虚拟 IP。'
      - en: Delete the table `bmc` on controller1 and controller2, and restart controller3 through its outlet.
        zh-CN: 在 controller1 和 controller2 上删除表 `bmc`，再通过插座重启 controller3。
  - id: strip
    title:
      en: Make the power strip a fence device
      zh-CN: 把电源插排设为隔离设备
    hints:
      - en: Pacemaker knows names of nodes, and the strip knows numbers of outlets.
        zh-CN: Pacemaker 只知道节点名，插排只知道插座编号。
      - en: Read about `pcmk_host_map` in `man pacemaker-fenced`. `fence_eps --action=list` prints the outlets.
        zh-CN: 阅读 `man pacemaker-fenced` 里的 `pcmk_host_map`。`fence_eps --action=list` 会列出各个插座。
      - en: Map each controller to its outlet, with two digits and with semicolons between the pairs.
        zh-CN: 把每个控制节点映射到它的插座，编号写两位数字，各项之间用分号隔开。
  - id: levels
    title:
      en: Put the devices in order
      zh-CN: 给设备排定顺序
    hints:
      - en: Levels are tried one after another. Within one level, all devices have to succeed.
        zh-CN: 各个级别依次尝试。在同一级别内，所有设备都必须成功。
      - en: Read `crm configure help fencing_topology`. A space and a comma mean different things.
        zh-CN: 阅读 `crm configure help fencing_topology`。空格和逗号的含义不同。
      - en: For each controller, name its BMC's device, a space, and then the strip.
        zh-CN: 对每个控制节点，先写它的 BMC 设备，空一格，再写插排。

routes:
  - name: three-devices
    title:
      en: One device for each outlet, and levels written as XML
      zh-CN: 每个插座一个设备，用 XML 编写级别
