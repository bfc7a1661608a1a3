import { drill } from './drill.ts'
import { quorumModel } from './quorum-model.ts'

/** These values describe the votes of one side. `side` names its members, and `system` names who counts the votes. */
export interface SideFacts {
  readonly side: string
  readonly isOne: boolean
  readonly votes: number
  readonly expected?: number | undefined
  readonly verdict: 'quorum' | 'no-quorum' | 'behind'
  readonly system: string
}

const countVotes = (p: SideFacts): string =>
  p.expected === undefined ? `${p.votes} ${p.votes === 1 ? 'member' : 'members'}` : `${p.votes} of ${p.expected} votes`

const describeVotes = (p: SideFacts): string => `${p.side} ${p.isOne ? 'counts' : 'count'} ${countVotes(p)}`

const outageNames = { users: 'Outage for the users', address: 'Outage of the VIP', messages: 'Outage of the messages' }

/** These texts are for the picture of the real cluster, and for the faults that a learner causes. */
export const faults = {
  title: 'Faults on your real controllers',
  steps: {
    'wait-for-cluster': 'Waiting until the cluster has got over the snapshot',
    'cause-fault': 'Causing the fault',
    'watch-cluster': 'Watching until the cluster stops changing',
    'end-faults': 'Taking the faults away'
  },
  machineFaults: {
    hang: quorumModel.menu.hang,
    'switch-off': quorumModel.menu['switch-off'],
    'break-bmc': quorumModel.menu['break-bmc'],
    'power-cut': 'Switch all three machines off'
  },
  usage:
    'To cause a fault: quorate fault FAULT VICTIM\nVICTIM is a controller, `holder` (of the VIP) or `writer` (the database that gets the writes).',
  victim: (p: { node: string; holdsVip: boolean; isWriter: boolean }) =>
    `${p.node}${p.holdsVip ? ', holds the VIP' : ''}${p.isWriter ? ', gets the writes' : ''}`,
  caused: (p: { title: string; victim: string | undefined }) => `Fault: ${p.title}${p.victim ? ` (${p.victim})` : ''}.`,
  repaired: 'Quorate takes all faults away.',
  outage: (p: { ms: number; of: keyof typeof outageNames; before: number | undefined }) =>
    `${outageNames[p.of]}: ${drill.time(p.ms)}${p.before === undefined ? '' : ` (before: ${drill.time(p.before)})`}`,
  comparison: {
    now: 'now',
    before: (when: string) => `before (${when})`,
    outage: (operation: string) => `outage: ${operation}`,
    lost: { rows: 'rows lost', messages: 'messages lost' }
  },
  recovered: 'The cluster works as before.',
  notRecovered: {
    inCli: 'The cluster does not work as before. To bring back the state from before the fault: quorate undo',
    inUi: 'The cluster does not work as before. To bring the old state back, press q, then U.'
  },
  /** One of these prompts stands above the menu. */
  prompts: {
    idle: 'Choose a fault. Quorate saves an undo point first.',
    faulty: 'Left goes back in time. Add a fault, or repair everything.',
    past: 'This moment is past. Right goes on, and End goes to the present.',
    over: 'Left and Right step through what has happened.'
  },
  beginning: 'Checking what the controllers hold',
  busy: 'Quorate is working on the controllers. Ctrl-C stops that.',
  now: 'now',
  moment: (p: { at: number; count: number; time: string }) => `step ${p.at} of ${p.count}, after ${p.time}`,
  paneKeys: (showsEvents: boolean): string => (showsEvents ? 'V picture' : 'V events'),
  /** These statements stand below the picture. */
  states: {
    whole: (system: string) => `All three controllers hear each other, and have the quorum of ${system}.`,
    votes: (p: SideFacts) =>
      `${describeVotes(p)} in ${p.system}, ${p.verdict === 'quorum' ? 'which is quorum' : 'which is no quorum'}.`,
    unnoticed: (p: SideFacts) => `${p.side} ${p.isOne ? 'has' : 'have'} not noticed the change yet.`,
    waits: (p: SideFacts & { node: string }) =>
      `${describeVotes(p)}. ${p.isOne ? 'It waits' : 'They wait'} until a BMC confirms that ${p.node} is off.`,
    noMembers: 'No controller is a member of the cluster.',
    fenced: (node: string) => `The BMC confirms that ${node} is off, so the others may take over.`,
    unfenceable: (node: string) =>
      `Fencing ${node} has failed. Nobody knows what ${node} does, so the others start nothing.`,
    machines: {
      joining: (node: string) => `${node} has started, and looks for the other members.`,
      witness: (node: string) => `${node} is the witness, and only gives a vote.`,
      outside: (node: string) => `${node} runs, but is no member of the cluster.`,
      silent: (node: string) => `${node} does not answer.`,
      hung: (node: string) => `${node} hangs.`,
      off: (node: string) => `${node} is off.`
    },
    twoHolders: (p: { nodes: string; isWhole: boolean }) =>
      `${p.nodes} hold the VIP at the same time${p.isWhole ? '' : ', because no fencing has switched the old holder off'}.`,
    holds: (node: string) => `${node} holds the VIP.`,
    stillHolds: (node: string) => `${node} still holds the VIP.`,
    noHolder: {
      fencing: 'No controller holds the VIP, and none may take the VIP before the fencing is confirmed.',
      quorum: 'No controller holds the VIP, because no side has quorum.',
      unknown: 'No controller holds the VIP.'
    },
    trouble: (p: { node: string; services: string; isOne: boolean; isHung: boolean }) =>
      `On ${p.node}, ${p.services} ${p.isHung ? (p.isOne ? 'hangs' : 'hang') : `${p.isOne ? 'does' : 'do'} not run`}.`,
    databaseWaits: (node: string) => `The database on ${node} runs, but serves no client.`,
    brokerPaused: (node: string) => `The broker on ${node} is in a minority, and has paused itself.`,
    resource: (p: { name: string; node: string }) => `Pacemaker runs ${p.name} on ${p.node}.`,
    databasesReady: 'All three databases serve clients.',
    servicesRun: 'All services run.',
    writer: (p: { node: string; serves: boolean }) =>
      p.serves
        ? `The HAProxy at the VIP sends the writes to ${p.node}.`
        : `HAProxy still sends the writes to ${p.node}, whose database serves nobody.`
  }
} as const

export const faultsErrors = {
  'fault-victim': (p: { fault: string; known: string | undefined }) =>
    p.known === undefined
      ? {
          message: `The fault ${p.fault} concerns all controllers, and takes no victim.`,
          fix: `Run: quorate fault ${p.fault}`
        }
      : {
          message: `The fault ${p.fault} needs one of these victims: ${p.known}.`,
          fix: `For example: quorate fault ${p.fault} controller3`
        },
  'fault-no-role': (p: { isWriter: boolean }) => ({
    message: p.isWriter ? 'No HAProxy at the VIP sends writes to a database now.' : 'No controller holds the VIP now.',
    fix: `Name a controller as the victim, or see what is missing: quorate check ${p.isWriter ? 'haproxy' : 'pacemaker'}`
  }),
  'fault-no-cluster': (_: object) => ({
    message: 'Neither Galera nor Corosync runs as a cluster on your controllers, so a fault would show nothing.',
    fix: 'Start the controllers if they are off. Then see what is missing: quorate check galera'
  }),
  'fault-unsettled': (_: object) => ({
    message:
      'The snapshot for the undo point has disturbed the cluster, which has not recovered yet. So Quorate has caused no fault. This happens on an overloaded machine.',
    fix: 'Close other programs, and try again. If the cluster stays broken: quorate undo'
  }),
  'fault-failed': (p: { node: string; detail: string | undefined }) => ({
    message:
      p.detail === undefined
        ? `This fault needs ${p.node}, which is off or hangs.`
        : `The fault could not be caused on ${p.node}${p.detail === '' ? '' : ` (${p.detail})`}. The service may not run there.`,
    fix: 'Choose another victim, or another fault.'
  }),
  'fault-refused': (_: object) => ({
    message: 'An exam and a challenge have no menu of faults, because you work without help there.',
    fix: 'Cause the fault by hand in a shell, or go back to the course first.'
  })
} as const
