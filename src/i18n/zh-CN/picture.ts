import type { SpokenNode } from '../subjects/work.ts'

const spokenStates = {
  running: '正在运行',
  outside: '不是集群成员',
  silent: '没有应答',
  hung: '已卡死',
  off: '已关机'
} as const

const spokenDatabases = { writes: '接收写入', ready: '已就绪', waits: '不提供服务', down: '不可用' } as const

export const picture = {
  states: { running: '运行', outside: '非成员', silent: '无应答', hung: '卡死', off: '已关机' },
  databases: { writes: '[写节点]', ready: 'DB 就绪', waits: 'DB 等待', down: 'DB 故障' },
  joinNames: (names: readonly string[]) => new Intl.ListFormat('zh-CN').format(names).replace('和', ' 和 '),
  beingFenced: '正被隔离',
  deadBmc: 'BMC 故障',
  votes: (votes: number, total: number) => `${votes}/${total} 票`,
  quorum: '票数足够',
  noQuorum: '票数不足',
  twoHolders: '!! 两个控制节点同时持有 VIP !!',
  users: {
    served: '用户能得到应答。',
    unserved: '用户得不到应答。',
    split: '用户得到相互矛盾的应答。'
  },
  spoken: {
    cut: '网络被切成了两侧。',
    side: (p: { number: number | undefined; votes: number; total: number; hasQuorum: boolean }) =>
      `${p.number ? `第 ${p.number} 侧` : '集群'}有 ${p.total} 票中的 ${p.votes} 票，${p.hasQuorum ? '达到' : '未达到'}法定票数。`,
    node: (p: SpokenNode) =>
      `节点 controller${p.number} ${spokenStates[p.state]}${p.holdsVip ? '，持有 VIP' : ''}${p.isBeingFenced ? '，正被隔离' : ''}${p.hasDeadBmc ? '，BMC 有故障' : ''}。${p.database ? `该节点的数据库${spokenDatabases[p.database]}。` : ''}`
  }
} as const
