export const live = {
  pages: { none: 'quiet', open: (count: number) => `${count} open` },
  rows: { pager: 'Pager', machine: 'Machine', links: 'Network', vip: 'VIP' },
  /** This text stands above a table that lacks room for some rows. The text gets at least seven columns. */
  moreRows: (count: number) => `${count} more`,
  onAll: (text: string) => `${text} (all three)`,
  machine: {
    unseen: 'asking',
    up: 'up',
    silent: (seconds: number) => `silent ${seconds}s`,
    running: 'no answer',
    stopped: 'off',
    frozen: 'frozen',
    absent: 'none'
  },
  links: {
    up: 'up',
    cut: { management: 'management cut', cluster: 'cluster cut', both: 'both cut' },
    noAddress: { management: 'no management IP', cluster: 'no cluster IP', both: 'no IP' }
  },
  services: { absent: '', installed: 'installed', running: 'runs', stopped: 'stopped', suspended: 'halted' },
  answers: {
    silent: 'hangs',
    unclear: 'unclear',
    waiting: 'asking',
    refuses: 'refuses',
    joining: 'joining',
    starting: 'starting'
  },
  /** This word describes a machine that is frozen for a snapshot. */
  saving: 'saving',
  vip: { here: 'here', twice: 'also here', last: 'last here' },
  noEvents: 'No change since this was opened.',
  about: (p: { who: string; what: string }) => `${p.who}: ${p.what}`,
  events: {
    answers: (answers: boolean) => (answers ? 'answers again' : 'does not answer'),
    power: { running: 'switched on', stopped: 'is off', frozen: 'is frozen', absent: 'is gone' },
    saving: 'saving a snapshot',
    booted: 'has booted',
    link: (p: { network: 'management' | 'cluster'; state: 'up' | 'cut' | 'no-address' }) =>
      `${p.network} network ${p.state === 'up' ? 'is back' : p.state === 'cut' ? 'is cut' : 'has lost its address'}`,
    services: (p: {
      services: string
      state: 'absent' | 'stopped' | 'suspended' | 'running' | 'restarted' | 'installed'
    }) =>
      ({
        absent: `${p.services} removed`,
        installed: `${p.services} installed`,
        stopped: `${p.services} stopped`,
        suspended: `${p.services} halted by a signal`,
        running: `${p.services} started`,
        restarted: `${p.services} restarted`
      })[p.state],
    daemon: (p: { service: string; answers: boolean }) =>
      p.answers ? `${p.service} answers` : `${p.service} does not answer`,
    vipMoved: (p: { from: string; to: string }) => `VIP ${p.from} → ${p.to}`,
    vipFound: (to: string) => `VIP is on ${to}`,
    vipLost: (from: string) => `VIP is gone from ${from}`,
    vipTwice: (to: string) => `VIP is on ${to} at once`,
    page: (p: { what: string; isResolved: boolean }) => `${p.isResolved ? 'Resolved' : 'PAGE'}: ${p.what}`,
    fenced: (p: { action: 'on' | 'off' | 'restart'; by: string; outcome: 'done' | 'refused' | 'busy' | 'failed' }) =>
      p.outcome === 'done'
        ? `${{ on: 'switched on', off: 'switched off', restart: 'restarted' }[p.action]} by ${p.by}`
        : `${p.by} could not ${{ on: 'switch it on', off: 'switch it off', restart: 'restart it' }[p.action]} (${p.outcome})`
  }
} as const
