/** The sentence of a moment may use these values. `node` and `side` are names of controllers. */
export interface MomentFacts {
  readonly node: string
  readonly side: string
  readonly votes: number
  readonly total: number
  readonly quorum: number
  readonly hasQuorum: boolean
  readonly policy: string
  readonly fencing: boolean
}

const votesOf = (p: MomentFacts): string => `${p.side} ${p.votes === 1 ? 'has' : 'have'} ${p.votes} of ${p.total} votes`

const whyActs = (p: MomentFacts): string => `${votesOf(p)}${p.hasQuorum ? '' : ', and the policy is ignore'}`

/** These texts are for the model of quorum and fencing. */
export const quorumModel = {
  title: 'A model of quorum and fencing: no real cluster, no points',
  invitation: (goal: string) => `**Play it in a model.** ${goal}`,
  howToPlay: { inUi: 'Press Enter to play.', elsewhere: 'To play, open this page in `quorate learn`.' },
  play: 'play the model',
  goal: (goal: string) => `Goal: ${goal}`,
  reached: (goal: string) => `Reached: ${goal}`,
  moment: (at: number, count: number) => `step ${at} of ${count}`,
  choose: (p: { policy: string; fencing: boolean }) =>
    `Fencing is ${p.fencing ? 'on' : 'off'}, and the policy is ${p.policy}. The end of the menu has the settings.`,
  goOn: 'Press Right to see what happens next.',
  menu: {
    cut: 'Cut the network',
    between: (node: number) => `between controller${node} and controller${node + 1}`,
    hang: 'Hang a machine',
    'switch-off': 'Switch a machine off',
    'break-bmc': 'Break a BMC',
    repair: 'Repair everything',
    nodes: (count: number) => `Nodes: ${count}`,
    quorum: (votes: number) => `Quorum: ${votes}`,
    majority: (votes: number) => `${votes} (the majority)`,
    policy: (policy: string) => `Policy without quorum: ${policy}`,
    fencing: (isOn: boolean): string => `Fencing: ${isOn ? 'on' : 'off'}`
  },
  steps: {
    start: (p: MomentFacts) =>
      `All ${p.total} controllers hear each other. A side needs ${p.quorum} of their votes to act.`,
    cut: (p: MomentFacts) => `The network is cut behind ${p.node}. No controller has noticed it yet.`,
    hang: (p: MomentFacts) => `${p.node} hangs. It answers nobody, and it stops nothing.`,
    'switch-off': (p: MomentFacts) =>
      `${p.node} has lost its power. For the others, that looks the same as a hang or a cut.`,
    'break-bmc': (p: MomentFacts) =>
      `The BMC of ${p.node} is dead. That harms nobody until ${p.node} has to be fenced.`,
    repair: (_: MomentFacts): string => 'The network is whole, every BMC works, and every machine runs.',
    count: (p: MomentFacts) =>
      `Corosync has noticed the change, and counts the members that answer. A side needs ${p.quorum} of ${p.total} votes.`,
    release: (p: MomentFacts) =>
      `${votesOf(p)}, which is no quorum. The policy is stop, so ${p.node} gives the VIP up.`,
    'stop-second': (p: MomentFacts) => `Pacemaker finds the VIP on two members, and stops it on ${p.node}.`,
    'ask-bmc': (p: MomentFacts) =>
      `${whyActs(p)}. ${p.votes === 1 ? 'It waits' : 'They wait'} until ${p.node} is switched off.`,
    fenced: (p: MomentFacts) => `The BMC confirms that ${p.node} is off. So ${p.node} certainly runs nothing.`,
    'fence-failed': (p: MomentFacts) =>
      `The BMC of ${p.node} does not answer. Nobody knows what ${p.node} does, so the others start nothing, and try again.`,
    take: (p: MomentFacts) =>
      `${whyActs(p)}. ${p.node} takes the VIP${p.fencing ? '' : ': without fencing, a silent controller counts as off'}.`
  },
  stays: {
    hung: (p: { node: string }) => `${p.node} hangs, and still has the VIP.`,
    withoutQuorum: (p: { node: string; policy: string }) =>
      `${p.node} keeps the VIP without quorum, because the policy is ${p.policy}.`,
    nobody: 'No side has quorum, so nobody takes the VIP.'
  }
} as const
