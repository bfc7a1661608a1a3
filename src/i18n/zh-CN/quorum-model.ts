import type { MomentFacts } from '../en/quorum-model.ts'

const votesOf = (p: MomentFacts): string => `${p.side} 有 ${p.total} 票中的 ${p.votes} 票`

const whyActs = (p: MomentFacts): string => `${votesOf(p)}${p.hasQuorum ? '' : '，而策略是 ignore'}`

export const quorumModel = {
  title: '模型：不是真实集群，不计分',
  invitation: (goal: string) => `**在模型里试一试。** ${goal}`,
  howToPlay: { inUi: '按 Enter 开始。', elsewhere: '在 `quorate learn` 中打开本页即可开始。' },
  play: '进入模型',
  goal: (goal: string) => `目标：${goal}`,
  reached: (goal: string) => `已达成：${goal}`,
  moment: (at: number, count: number) => `第 ${at} 步，共 ${count} 步`,
  choose: (p: { policy: string; fencing: boolean }) =>
    `隔离已${p.fencing ? '开启' : '关闭'}，策略是 ${p.policy}。设置项在菜单的末尾。`,
  goOn: '按右方向键，看接下来发生什么。',
  menu: {
    cut: '切断网络',
    between: (node: number) => `在 controller${node} 和 controller${node + 1} 之间`,
    hang: '让一台机器卡死',
    'switch-off': '关掉一台机器',
    'break-bmc': '弄坏一个 BMC',
    repair: '修复全部故障',
    beginAnew: '重新开始',
    nodes: (count: number) => `节点数：${count}`,
    quorum: (votes: number) => `法定票数：${votes}`,
    majority: (votes: number) => `${votes}（过半数）`,
    policy: (policy: string) => `票数不足时的策略：${policy}`,
    fencing: (isOn: boolean): string => `隔离：${isOn ? '开' : '关'}`
  },
  steps: {
    start: (p: MomentFacts) => `${p.total} 个控制节点彼此都能通信。一侧至少要有 ${p.quorum} 票才能行动。`,
    cut: (p: MomentFacts) => `${p.node} 和 ${p.next} 之间的网络被切断了。还没有控制节点察觉。`,
    hang: (p: MomentFacts) => `${p.node} 卡死了。它不应答任何人，也不会停止任何服务。还没有节点察觉。`,
    'switch-off': (p: MomentFacts) => `${p.node} 断电了。还没有节点察觉；在其他节点看来，这和卡死或断网没有区别。`,
    'break-bmc': (p: MomentFacts) => `${p.node} 的 BMC 坏了。在需要隔离 ${p.node} 之前，这不会造成任何影响。`,
    repair: (_: MomentFacts): string => '网络已恢复，每个 BMC 都正常，每台机器都在运行。',
    count: (p: MomentFacts) => `Corosync 察觉了变化，重新清点有应答的成员。一侧需要 ${p.total} 票中的 ${p.quorum} 票。`,
    release: (p: MomentFacts) => `${votesOf(p)}，未达到法定票数。策略是 stop，所以 ${p.node} 放弃 VIP。`,
    'stop-all': (p: MomentFacts) => `Pacemaker 发现 ${p.node} 都持有 VIP。它无法知道哪一份是对的，所以把每一份都停掉。`,
    'ask-bmc': (p: MomentFacts) =>
      `${whyActs(p)}。这一侧无法判断 ${p.node} 是否已关机，所以请求 BMC 切断电源，并等待结果。`,
    fenced: (p: MomentFacts) => `BMC 确认 ${p.node} 已关机。所以 ${p.node} 上肯定没有服务在运行。`,
    'fence-failed': (p: MomentFacts) =>
      `${p.node} 的 BMC 没有应答。谁也不知道 ${p.node} 在做什么，所以其他节点不启动任何服务，只是不断重试。`,
    take: (p: MomentFacts) =>
      `${whyActs(p)}。${p.node} 接管 VIP${p.fencing ? '' : '：没有隔离时，沉默的控制节点被当作已关机'}。`
  },
  stays: {
    hung: (p: { node: string }) => `${p.node} 卡死了，仍然持有 VIP。`,
    withoutQuorum: (p: { node: string; policy: string }) =>
      `${p.node} 未达到法定票数，却继续持有 VIP，因为策略是 ${p.policy}。`,
    nobody: '没有哪一侧达到法定票数，所以没有节点接管 VIP。',
    quorums: (count: number) => `${count === 2 ? '两' : `这 ${count} `}侧都达到了法定票数，所以各自为政。`,
    race: '现在两侧都发出了请求，哪一侧都可能获胜。',
    afterRace: '这只是运气：获胜的也可能是另一侧，甚至两侧都可能被关机。'
  },
  plain: {
    choose: '用上、下方向键选择，再按 Enter。',
    nobody: '单独一个控制节点无法确定发生了什么，所以没有节点接管 VIP。',
    steps: {
      start: (p: MomentFacts) => `${p.total} 个控制节点都在运行。用户访问的是持有 VIP 的那个控制节点。`,
      'switch-off': (p: MomentFacts) => `${p.node} 断电了。还没有节点察觉。`,
      repair: (_: MomentFacts): string => '每台机器都重新运行了。',
      count: (_: MomentFacts): string => '控制节点之间一直在互相通信。现在它们察觉了变化。',
      release: (p: MomentFacts) => `${p.node} 联系不上任何其他控制节点，于是放弃 VIP。`,
      'ask-bmc': (p: MomentFacts) =>
        `${p.side} 无法判断 ${p.node} 是已关机，还是只是没有应答。所以它们询问该节点的电源开关，并等待结果。`,
      fenced: (p: MomentFacts) => `电源开关确认 ${p.node} 已关机。所以 ${p.node} 肯定不再持有 VIP。`,
      take: (p: MomentFacts) => `${p.node} 接管 VIP。用户访问的地址和之前一样。`
    }
  }
} as const
