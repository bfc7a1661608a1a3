/** The sentence of a moment may use these values. `node` and `side` are names of controllers. */
export interface MomentFacts {
  readonly node: string
  readonly isOne: boolean
  /** This controller has the next number after `node`. */
  readonly next: string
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
  title: 'A model: no real cluster, no points',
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
    beginAnew: 'Begin anew',
    nodes: (count: number) => `Nodes: ${count}`,
    quorum: (votes: number) => `Quorum: ${votes}`,
    majority: (votes: number) => `${votes} (the majority)`,
    policy: (policy: string) => `Policy without quorum: ${policy}`,
    fencing: (isOn: boolean): string => `Fencing: ${isOn ? 'on' : 'off'}`
  },
  steps: {
    start: (p: MomentFacts) =>
      `All ${p.total} controllers hear each other. A side needs ${p.quorum} of their votes to act.`,
    cut: (p: MomentFacts) => `The network is cut between ${p.node} and ${p.next}. No controller has noticed it yet.`,
    hang: (p: MomentFacts) => `${p.node} hangs. It answers nobody, and it stops nothing. Nobody has noticed it yet.`,
    'switch-off': (p: MomentFacts) =>
      `${p.node} has lost its power. Nobody has noticed it yet, and it will look the same as a hang or a cut.`,
    'break-bmc': (p: MomentFacts) =>
      `The BMC of ${p.node} is dead. That harms nobody until ${p.node} has to be fenced.`,
    repair: (_: MomentFacts): string => 'The network is whole, every BMC works, and every machine runs.',
    count: (p: MomentFacts) =>
      `Corosync has noticed the change, and counts the members that answer. A side needs ${p.quorum} of ${p.total} votes.`,
    release: (p: MomentFacts) =>
      `${votesOf(p)}, which is no quorum. The policy is stop, so ${p.node} gives the VIP up.`,
    'stop-all': (p: MomentFacts) =>
      `Pacemaker finds the VIP on ${p.node}. It cannot know which copy is right, so it stops every copy.`,
    'ask-bmc': (p: MomentFacts) =>
      `${whyActs(p)}. This side cannot tell whether ${p.node} ${p.isOne ? 'is' : 'are'} off, so it asks ${p.isOne ? 'the BMC' : 'the BMCs'} to cut the power, and waits.`,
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
    nobody: 'No side has quorum, so nobody takes the VIP.',
    quorums: (count: number) =>
      `${count === 2 ? 'Both' : `All ${count} such`} sides have quorum, so each side acts alone.`,
    race: 'Both sides have asked now, and either side could win.',
    afterRace: 'That was luck: the other side could have won, or both sides could be off.'
  },
  /** These texts use no word that the first page of the course has not explained. */
  plain: {
    choose: 'Choose with Up and Down, and press Enter.',
    nobody: 'One controller alone cannot be sure what has happened, so nobody takes the VIP.',
    steps: {
      start: (p: MomentFacts) => `All ${p.total} controllers run. The users reach the controller that has the VIP.`,
      'switch-off': (p: MomentFacts) => `${p.node} has lost its power. Nobody has noticed it yet.`,
      repair: (_: MomentFacts): string => 'Every machine runs again.',
      count: (_: MomentFacts): string => 'The controllers talk to each other all the time. Now they notice the change.',
      release: (p: MomentFacts) => `${p.node} hears no other controller, and gives the VIP up.`,
      'ask-bmc': (p: MomentFacts) =>
        `${p.side} cannot tell whether ${p.node} is off or only silent. So they ask its power switch, and wait.`,
      fenced: (p: MomentFacts) => `The power switch confirms that ${p.node} is off. So ${p.node} certainly has no VIP.`,
      take: (p: MomentFacts) => `${p.node} takes the VIP. The users reach the same address as before.`
    }
  }
} as const
