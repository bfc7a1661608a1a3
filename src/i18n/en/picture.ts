import type { SpokenNode, SpokenVote } from '../subjects/picture.ts'

const spokenStates = {
  running: 'runs',
  joining: 'joins the cluster',
  witness: 'is the witness',
  outside: 'is no member',
  silent: 'does not answer',
  hung: 'hangs',
  off: 'is off'
} as const

const spokenVerdicts = {
  quorum: 'and has quorum',
  'no-quorum': 'and has no quorum',
  behind: 'and has not noticed the change yet'
} as const

const countMembers = (votes: number): string => `${votes} ${votes === 1 ? 'member' : 'members'}`

/** In the picture of a cluster, a word about a machine or its votes has at most 9 columns. */
export const picture = {
  states: {
    running: 'runs',
    joining: 'joining',
    witness: 'witness',
    outside: 'outside',
    silent: 'SILENT',
    hung: 'HANGS',
    off: 'OFF'
  },
  services: {
    runs: 'runs',
    writes: 'gets writes',
    starts: 'starts',
    standby: 'standby',
    paused: 'paused',
    notReady: 'not ready',
    nonPrimary: 'non-Primary',
    unclean: 'UNCLEAN',
    hangs: 'HANGS',
    down: 'DOWN',
    unknown: '-'
  },
  joinNames: (names: readonly string[]) => new Intl.ListFormat('en').format(names),
  beingFenced: 'FENCING',
  deadBmc: 'BMC dead',
  votes: (p: SpokenVote) => (p.expected === undefined ? countMembers(p.votes) : `${p.votes}/${p.expected} votes`),
  verdicts: { quorum: 'quorum', 'no-quorum': 'NO quorum', behind: 'unaware' },
  cut: 'cut',
  vip: { free: 'VIP: no holder', unknown: 'VIP: holder not known' },
  holders: (count: number) => `!! ${count} CONTROLLERS HOLD THE VIP !!`,
  users: {
    served: 'Users get answers.',
    unserved: 'Users get NO answer.',
    split: 'Users get conflicting answers.',
    unknown: 'Users wait for their next answer.'
  },
  requests: 'requests',
  messages: 'messages',
  spoken: {
    cut: (sides: readonly string[]) => `The network is cut into these sides: ${sides.join('; ')}.`,
    node: (p: SpokenNode) =>
      `controller${p.number} ${spokenStates[p.state]}${p.holdsVip ? ', holds the VIP' : ''}${p.isBeingFenced ? ', is being fenced' : ''}${p.hasDeadBmc ? ', has a dead BMC' : ''}.`,
    vote: (p: SpokenVote) =>
      `It counts ${p.expected === undefined ? countMembers(p.votes) : `${p.votes} of ${p.expected} votes`}, ${spokenVerdicts[p.verdict]}.`,
    service: (p: { service: string; state: string }) => `Its ${p.service}: ${p.state}.`,
    resources: (names: string) => `It runs ${names}.`
  }
} as const
