import type { SideFacts } from '../en/faults.ts'
import { drill } from './drill.ts'
import { quorumModel } from './quorum-model.ts'

const countVotes = (p: SideFacts): string =>
  p.expected === undefined ? `${p.votes} 个成员` : `${p.expected} 票中的 ${p.votes} 票`

const outageNames = { users: '用户的请求', address: 'VIP ', messages: '消息' }

export const faults = {
  title: '在你的真实控制节点上制造故障',
  steps: {
    'wait-for-cluster': '正在等待集群从快照的短暂冻结中恢复',
    'cause-fault': '正在制造故障',
    'watch-cluster': '正在观察，直到集群不再变化',
    'end-faults': '正在撤除故障'
  },
  machineFaults: {
    hang: quorumModel.menu.hang,
    'switch-off': quorumModel.menu['switch-off'],
    'break-bmc': quorumModel.menu['break-bmc'],
    'power-cut': '同时关掉三台机器'
  },
  usage: '制造故障：quorate fault FAULT VICTIM\nVICTIM 是一个控制节点、`holder`（VIP 的持有者）或 `writer`（写节点）。',
  victim: (p: { node: string; holdsVip: boolean; isWriter: boolean }) =>
    `${p.node}${p.holdsVip ? '，持有 VIP' : ''}${p.isWriter ? '，是写节点' : ''}`,
  caused: (p: { title: string; victim: string | undefined }) =>
    `制造故障：${p.title}${p.victim ? `（${p.victim}）` : ''}。`,
  repaired: 'Quorate 撤除全部故障。',
  outage: (p: { ms: number; of: keyof typeof outageNames; before: number | undefined }) =>
    `${outageNames[p.of]}中断了 ${drill.time(p.ms)}${p.before === undefined ? '' : `（上次：${drill.time(p.before)}）`}`,
  comparison: {
    now: '本次',
    before: (when: string) => `上次（${when}）`,
    outage: (operation: string) => `中断：${operation}`,
    lost: { rows: '丢失的记录', messages: '丢失的消息' }
  },
  recovered: '集群已恢复到故障之前的工作状态。',
  notRecovered: {
    inCli: '集群没有恢复。回到故障之前的状态：quorate undo',
    inUi: '集群没有恢复。要回到故障之前的状态，先按 q，再按 U。'
  },
  prompts: {
    idle: '请选择一种故障。Quorate 会先保存一个撤销点。',
    faulty: '按左方向键回看。可以再加一种故障，也可以修复全部故障。',
    past: '这是过去的时刻。按右方向键前进，按 End 回到现在。',
    over: '按左、右方向键，逐步回看刚才发生的事。'
  },
  beginning: '正在检查控制节点上已有的内容',
  busy: 'Quorate 正在操作控制节点。按 Ctrl-C 可以停止。',
  now: '现在',
  moment: (p: { at: number; count: number; time: string }) => `第 ${p.at} 步，共 ${p.count} 步，故障后 ${p.time}`,
  paneKeys: (showsEvents: boolean): string => (showsEvents ? 'V 集群图' : 'V 事件'),
  states: {
    whole: (system: string) => `三个控制节点彼此都能通信，并达到了 ${system} 的法定票数。`,
    votes: (p: SideFacts) =>
      `${p.side} 在 ${p.system} 中数到 ${countVotes(p)}，${p.verdict === 'quorum' ? '达到' : '未达到'}法定票数。`,
    unnoticed: (p: SideFacts) => `${p.side} 还没有察觉变化。`,
    waits: (p: SideFacts & { node: string }) =>
      `${p.side} 数到 ${countVotes(p)}。这一侧要等 BMC 确认 ${p.node} 已关机。`,
    noMembers: '没有任何控制节点是集群成员。',
    fenced: (node: string) => `BMC 确认 ${node} 已关机，所以其他节点可以接管。`,
    unfenceable: (node: string) => `隔离 ${node} 失败了。谁也不知道 ${node} 在做什么，所以其他节点不启动任何服务。`,
    machines: {
      joining: (node: string) => `${node} 已启动，正在寻找其他成员。`,
      witness: (node: string) => `${node} 是见证节点，只提供一票。`,
      outside: (node: string) => `${node} 在运行，但不是集群成员。`,
      silent: (node: string) => `${node} 没有应答。`,
      hung: (node: string) => `${node} 卡死了。`,
      off: (node: string) => `${node} 已关机。`
    },
    twoHolders: (p: { nodes: string; isWhole: boolean }) =>
      `${p.nodes} 同时持有 VIP${p.isWhole ? '' : '，因为原来的持有者没有被隔离关机'}。`,
    holds: (node: string) => `${node} 持有 VIP。`,
    stillHolds: (node: string) => `${node} 仍然持有 VIP。`,
    noHolder: {
      fencing: '没有控制节点持有 VIP。在隔离得到确认之前，任何节点都不能接管 VIP。',
      quorum: '没有控制节点持有 VIP，因为没有哪一侧达到法定票数。',
      unknown: '没有控制节点持有 VIP。'
    },
    trouble: (p: { node: string; services: string; isOne: boolean; isHung: boolean }) =>
      `${p.node} 上的 ${p.services} ${p.isHung ? '卡死了' : '没有运行'}。`,
    databaseWaits: (node: string) => `${node} 上的数据库在运行，但不为客户端提供服务。`,
    brokerPaused: (node: string) => `${node} 上的 broker 处于少数派，已自行暂停。`,
    resource: (p: { name: string; node: string }) => `Pacemaker 在 ${p.node} 上运行 ${p.name}。`,
    databasesReady: '三个数据库都在为客户端提供服务。',
    servicesRun: '所有服务都在运行。',
    writer: (p: { node: string; serves: boolean }) =>
      p.serves
        ? `VIP 上的 HAProxy 把写入发往 ${p.node}。`
        : `HAProxy 仍把写入发往 ${p.node}，而该节点的数据库已不提供服务。`
  }
} as const

export const faultsErrors = {
  'fault-victim': (p: { fault: string; known: string | undefined }) =>
    p.known === undefined
      ? { message: `故障 ${p.fault} 作用于所有控制节点，不需要指定目标节点。`, fix: `请运行：quorate fault ${p.fault}` }
      : {
          message: `故障 ${p.fault} 需要从这些目标中指定一个：${p.known}。`,
          fix: `例如：quorate fault ${p.fault} controller3`
        },
  'fault-no-role': (p: { isWriter: boolean }) => ({
    message: p.isWriter ? 'VIP 上目前没有向数据库转发写入的 HAProxy。' : '目前没有控制节点持有 VIP。',
    fix: `请直接指定一个控制节点，或查看还缺什么：quorate check ${p.isWriter ? 'haproxy' : 'pacemaker'}`
  }),
  'fault-no-cluster': (_: object) => ({
    message: '你的控制节点上既没有 Galera 集群，也没有 Corosync 集群在运行，所以故障不会带来可看的变化。',
    fix: '如果控制节点已关机，请先启动。然后查看还缺什么：quorate check galera'
  }),
  'fault-unsettled': (_: object) => ({
    message: '保存撤销点的快照干扰了集群，集群还没有恢复，所以 Quorate 没有制造故障。本机负载过高时会出现这种情况。',
    fix: '请关闭其他程序后重试。如果集群一直没有恢复：quorate undo'
  }),
  'fault-failed': (p: { node: string; detail: string | undefined }) => ({
    message:
      p.detail === undefined
        ? `这种故障需要用到 ${p.node}，但该节点已关机或卡死。`
        : `无法在 ${p.node} 上制造这种故障${p.detail === '' ? '' : `（${p.detail}）`}。相应的服务可能没有在该节点上运行。`,
    fix: '请换一个目标节点，或换一种故障。'
  }),
  'fault-refused': (_: object) => ({
    message: '考试和挑战中没有故障菜单，因为这时你要独立完成。',
    fix: '请在 shell 中手动制造故障，或先回到课程。'
  })
} as const
