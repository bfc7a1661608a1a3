export const live = {
  pages: { none: '无告警', open: (count: number) => `${count} 条告警` },
  rows: { pager: '寻呼器', machine: '机器', links: '网络', vip: '虚拟 IP' },
  moreRows: (count: number) => `另 ${count} 行`,
  onAll: (text: string) => `${text}（三台相同）`,
  machine: {
    unseen: '查询中',
    up: '运行',
    silent: (seconds: number) => `无应答 ${seconds}s`,
    running: '无应答',
    stopped: '已关机',
    frozen: '已冻结',
    absent: '不存在'
  },
  links: {
    up: '连通',
    cut: { management: '管理网断开', cluster: '集群网断开', both: '全部断开' },
    noAddress: { management: '管理网无 IP', cluster: '集群网无 IP', both: '无 IP' }
  },
  services: { absent: '', installed: '已安装', running: '运行', stopped: '已停止', suspended: '被挂起' },
  answers: {
    silent: '无响应',
    unclear: '读不懂',
    waiting: '查询中',
    refuses: '被拒绝',
    joining: '正在加入',
    starting: '正在启动'
  },
  saving: '保存中',
  vip: { here: '在此', twice: '重复', last: '原在此' },
  noEvents: '打开以来没有变化。',
  about: (p: { who: string; what: string }) => `${p.who}：${p.what}`,
  events: {
    answers: (answers: boolean) => (answers ? '恢复应答' : '没有应答'),
    power: { running: '已开机', stopped: '已关机', frozen: '已冻结', absent: '已不存在' },
    saving: '暂停片刻，正在保存快照',
    booted: '已重新启动',
    link: (p: { network: 'management' | 'cluster'; state: 'up' | 'cut' | 'no-address' }) =>
      `${p.network === 'management' ? '管理网' : '集群网'}${p.state === 'up' ? '恢复' : p.state === 'cut' ? '断开' : '丢失地址'}`,
    services: (p: {
      services: string
      state: 'absent' | 'stopped' | 'suspended' | 'running' | 'restarted' | 'installed'
    }) =>
      ({
        absent: `${p.services} 已卸载`,
        installed: `${p.services} 已安装`,
        stopped: `${p.services} 已停止`,
        suspended: `${p.services} 被信号挂起`,
        running: `${p.services} 已启动`,
        restarted: `${p.services} 已重启`
      })[p.state],
    daemon: (p: { service: string; answers: boolean }) => (p.answers ? `${p.service} 已响应` : `${p.service} 没有响应`),
    vipMoved: (p: { from: string; to: string }) => `虚拟 IP ${p.from} → ${p.to}`,
    vipFound: (to: string) => `虚拟 IP 在 ${to}`,
    vipLost: (from: string) => `${from} 不再持有虚拟 IP`,
    vipTwice: (to: string) => `虚拟 IP 同时在 ${to}`,
    page: (p: { what: string; isResolved: boolean }) => `${p.isResolved ? '已恢复' : '告警'}：${p.what}`,
    fenced: (p: { action: 'on' | 'off' | 'restart'; by: string; outcome: 'done' | 'refused' | 'busy' | 'failed' }) =>
      `由 ${p.by} 发起${{ on: '开机', off: '断电', restart: '重启' }[p.action]}${{ done: '', refused: '：被拒绝', busy: '：忙', failed: '：失败' }[p.outcome]}`
  }
} as const
