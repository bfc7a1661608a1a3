import type { SpokenNode, SpokenVote } from '../subjects/picture.ts'

const spokenStates = {
  running: '正在运行',
  joining: '正在加入集群',
  witness: '是见证节点',
  outside: '不是集群成员',
  silent: '没有应答',
  hung: '已卡死',
  off: '已关机'
} as const

const spokenVerdicts = { quorum: '达到法定票数', 'no-quorum': '未达到法定票数', behind: '还没有察觉变化' } as const

export const picture = {
  states: {
    running: '运行',
    joining: '正在加入',
    witness: '见证节点',
    outside: '非成员',
    silent: '无应答',
    hung: '卡死',
    off: '已关机'
  },
  services: {
    runs: '运行',
    writes: '接收写入',
    starts: '正在启动',
    standby: '待机',
    paused: '已暂停',
    notReady: '未就绪',
    nonPrimary: 'non-Primary',
    unclean: 'UNCLEAN',
    hangs: '卡死',
    down: '已停止',
    unknown: '-'
  },
  joinNames: (names: readonly string[]) => new Intl.ListFormat('zh-CN').format(names).replace('和', ' 和 '),
  beingFenced: '正被隔离',
  deadBmc: 'BMC 故障',
  votes: (p: SpokenVote) => (p.expected === undefined ? `${p.votes} 个成员` : `${p.votes}/${p.expected} 票`),
  verdicts: { quorum: '票数足够', 'no-quorum': '票数不足', behind: '尚未察觉' },
  cut: '断网',
  vip: { free: 'VIP：无人持有', unknown: 'VIP：持有者未知' },
  holders: (count: number) => `!! ${count} 个控制节点同时持有 VIP !!`,
  users: {
    served: '用户能得到应答。',
    unserved: '用户得不到应答。',
    split: '用户得到相互矛盾的应答。',
    unknown: '用户正在等待下一个应答。'
  },
  requests: '请求',
  messages: '消息',
  spoken: {
    cut: (sides: readonly string[]) => `网络被切成了这几侧：${sides.join('；')}。`,
    node: (p: SpokenNode) =>
      `节点 controller${p.number} ${spokenStates[p.state]}${p.holdsVip ? '，持有 VIP' : ''}${p.isBeingFenced ? '，正被隔离' : ''}${p.hasDeadBmc ? '，BMC 有故障' : ''}。`,
    vote: (p: SpokenVote) =>
      `该节点数到${p.expected === undefined ? ` ${p.votes} 个成员` : ` ${p.expected} 票中的 ${p.votes} 票`}，${spokenVerdicts[p.verdict]}。`,
    service: (p: { service: string; state: string }) => `该节点的 ${p.service}：${p.state}。`,
    resources: (names: string) => `该节点运行着 ${names}。`
  }
} as const
