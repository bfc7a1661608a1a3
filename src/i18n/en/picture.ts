import type { SpokenNode } from '../subjects/work.ts'

const spokenStates = {
  running: 'runs',
  outside: 'is no member',
  silent: 'does not answer',
  hung: 'hangs',
  off: 'is off'
} as const

const spokenDatabases = {
  writes: 'gets the writes',
  ready: 'is ready',
  waits: 'serves nobody',
  down: 'is down'
} as const

/** In the picture of a cluster, a word in a box has at most 8 columns, and a word below a box has at most 10. */
export const picture = {
  states: { running: 'runs', outside: 'OUTSIDE', silent: 'SILENT', hung: 'HANGS', off: 'OFF' },
  databases: { writes: '[writes]', ready: 'DB ready', waits: 'DB WAITS', down: 'DB DOWN' },
  joinNames: (names: readonly string[]) => new Intl.ListFormat('en').format(names),
  beingFenced: 'FENCING',
  deadBmc: 'BMC dead',
  votes: (votes: number, total: number) => `${votes}/${total} votes`,
  quorum: 'quorum',
  noQuorum: 'NO quorum',
  twoHolders: '!! TWO CONTROLLERS HOLD THE VIP !!',
  users: {
    served: 'Users get answers.',
    unserved: 'Users get NO answer.',
    split: 'Users get conflicting answers.'
  },
  spoken: {
    cut: 'The network is cut into two sides.',
    side: (p: { number: number | undefined; votes: number; total: number; hasQuorum: boolean }) =>
      `${p.number ? `Side ${p.number}` : 'The cluster'} counts ${p.votes} of ${p.total} votes, and has ${p.hasQuorum ? '' : 'no '}quorum.`,
    node: (p: SpokenNode) =>
      `controller${p.number} ${spokenStates[p.state]}${p.holdsVip ? ', holds the VIP' : ''}${p.isBeingFenced ? ', is being fenced' : ''}${p.hasDeadBmc ? ', has a dead BMC' : ''}.${p.database ? ` Its database ${spokenDatabases[p.database]}.` : ''}`
  }
} as const
