# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: power.filter-left
  when: { command(nft list tables).output: { includes: inet bmc } }
  explains: ['connect({{labHost}}:{{bmcPort}}).open']
  message:
    en: >-
      The packet filter of the exercise is still loaded on {{node}}, so this controller cannot fence through a BMC.
      Delete the table bmc.
    zh-CN: '{{node}} 上仍然加载着练习用的过滤规则，所以这个控制节点无法通过 BMC 执行隔离。请删除表 bmc。'
  look: nft list table inet bmc

- code: power.one-digit
  when: { run(power.outlets).output: { matches: ': [0-9]\b' } }
  message:
    en: The agent knows the outlets only with two digits. Its monitor succeeds, but each fencing would fail.
    zh-CN: 隔离代理只认两位数字的插座编号。它的监视操作能成功，但每次隔离都会失败。
  look: crm configure show type:primitive

- code: power.other-outlet
  when: { run(power.outlets).output: { matches: '1: 0[23]|2: 0[13]|3: 0[12]' } }
  message:
    en: >-
      A controller is mapped to the outlet of another one. The cluster would cut the power of a healthy controller, and
      believe that the failed one is off.
    zh-CN: 有控制节点被映射到了另一个节点的插座。集群会切断一个健康节点的电源，却以为故障节点已经关机。
  look: crm configure show type:primitive

- code: power.not-mapped
  when: { run(power.outlets).output: { matches: 'no device|no number' } }
  message:
    en: >-
      The device has no outlet for a controller. pcmk_host_map needs a pair NAME:NUMBER for each, with semicolons
      between them, and all in quotes.
    zh-CN: 设备里缺少某个控制节点的插座。pcmk_host_map 需要为每个节点写一项“名称:编号”，各项之间用分号隔开，整体加上引号。
  look: crm configure show type:primitive

- code: power.no-login
  when: { run(power.strip-works).lines: { includes: Stopped } }
  message:
    en: >-
      The device has not started, so the agent probably cannot log in to the strip. Compare the password, and the
      address, which needs the port after a colon. After a correction, clean up the resource.
    zh-CN: 设备没有启动，多半是隔离代理无法登录插排。请核对密码和地址；地址后面要用冒号带上端口。改正之后，清理该资源的失败记录。
  look: crm_mon -1 --inactive

- code: power.one-level
  when: { run(power.levels).output: { matches: 'BMC and strip|strip and BMC' } }
  message:
    en: >-
      Both devices are in one level, so both have to succeed. With a dead BMC, fencing still fails. In crmsh, a space
      begins the next level, and a comma does not.
    zh-CN: 两个设备在同一个级别里，必须都成功才行。BMC 断电时，隔离仍然会失败。在 crmsh 里，空格表示下一个级别，逗号则不是。
  look: crm configure show type:fencing_topology

- code: power.strip-first
  when: { run(power.levels).output: { includes: 'strip, then BMC' } }
  message:
    en: The strip comes first. It reports success even if the cable is in another outlet, and then the BMC is never asked.
    zh-CN: 插排排在了前面。即使电源线插在别的插座上，它也会报告成功，这样就永远不会询问 BMC。
  look: crm configure show type:fencing_topology

- code: power.useless-device
  when: { run(power.levels).output: { matches: 'no such device|not for this controller' } }
  message:
    en: >-
      A level names a device that does not exist, or that is for another controller. Pacemaker accepts that, and skips
      the level when it has to fence.
    zh-CN: 某个级别指定的设备不存在，或者是用于其他控制节点的。Pacemaker 会接受这样的配置，但在需要隔离时跳过这个级别。
  look: crm configure show type:fencing_topology
