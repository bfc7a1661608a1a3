import type { Challenge, ChallengeKind } from '../../course/challenge/kinds.ts'

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

const kinds = { build: 'Build', repair: 'Repair' } as const

export const challenge = {
  title: 'Challenges',
  kinds,
  results: {
    open: (help: number) => (help === 0 ? 'not passed yet' : `not passed yet, help used ${times(help)}`),
    alone: (date: string) => `passed alone on ${date}`,
    helped: (p: { help: number; date: string }) => `passed on ${p.date}, help used ${times(p.help)}`
  },
  /** For tables. */
  short: { open: 'not passed', alone: 'passed alone', helped: (help: number) => `passed, help used ${times(help)}` },
  result: (p: { kind: ChallengeKind; result: string }) => `${kinds[p.kind]}: ${p.result}`,
  name: (p: Challenge) => `${kinds[p.kind]} of ${p.lab}`,
  state: (p: Challenge & { result: string }) => `${kinds[p.kind]} of ${p.lab}: ${p.result}.`,
  aboutResults: 'The best run of each challenge, as your course judges its evidence.',
  openPoints: (points: number) => `${points} for challenges`,
  inRoom: (kind: ChallengeKind) => `${kind} challenge`,
  none: 'No lab of this course has a challenge.',
  notTried: 'not tried',
  howToBegin:
    'Build a lab without its lesson: quorate challenge LAB\nFind a mistake in it:           quorate challenge LAB --repair',
  offer: (lab: string) => `Can you do it without the lesson? Try it in a few days: quorate challenge ${lab}`,
  beginQuestion: (p: Challenge) =>
    `${p.kind === 'build' ? `You build ${p.lab} on fresh controllers, without the lesson.` : `You get ${p.lab} with a mistake in it, and repair it.`}\nYour own cluster is saved, and comes back afterwards. Begin?`,
  giveUpQuestion: (p: Challenge) =>
    `You have not passed the ${p.kind} of ${p.lab}. If you give it up, your work in it is deleted. Give it up?`,
  resuming: 'Saving your work, and bringing the challenge back',
  resumed: (p: Challenge) =>
    `You are in the ${p.kind} of ${p.lab}, where you left it. To begin it again: quorate challenge --again`,
  paused: (p: Challenge) =>
    `The ${p.kind} of ${p.lab} is kept. To go on with it: quorate challenge ${p.lab}${p.kind === 'repair' ? ' --repair' : ''}`,
  price: (percent: number) =>
    `Help is counted${percent > 0 ? `, and costs ${percent} % of the points` : ''}. This run is then not "passed alone".`,
  lostBy: {
    checks: 'checks of a challenge have not passed, or only late or with help',
    evidence: 'a challenge has no evidence for the checks of this course'
  },
  preparing: 'Saving your work, and preparing the controllers for the challenge',
  steps: { 'make-mistakes': 'Breaking something' },
  begun: {
    build: (lab: string) =>
      `The challenge has begun. Build ${lab} as its sheet describes. You have fresh controllers and new values. It is passed when all checks and experiments pass.`,
    repair: (lab: string) =>
      `The challenge has begun. Something is wrong in ${lab}. Find it with the system's own programs, and repair it. The sheet describes the right state. Its values are not those of your own cluster. After three passed repairs of a lab, there are usually two mistakes.`
  },
  next: (lab: string) =>
    `  The sheet:         quorate read\n  The checks:        quorate check\n  Both, with shells: quorate learn ${lab}\n  Pause it:          quorate challenge end\n  Give it up:        quorate challenge --give-up`,
  returning: 'Bringing your own cluster back',
  returned: 'Your own cluster is back.',
  somethingWrong: 'Something is wrong: not all checks pass.',
  noAnswer: 'Not all checks got an answer from the controllers.',
  waiting: 'The checks run again, because a system is still changing.',
  patience: 'After a change, some checks need up to a minute to pass.',
  help: 'Help is counted. The causes: quorate check --explain\nA hint: quorate hint. The lesson: quorate read --lesson',
  experimentsLeft: 'The experiments have to pass, too: quorate check --experiments',
  nextRepair: (lab: string) => `Repair a new mistake: quorate challenge ${lab} --repair`,
  howToEnd: 'Get your own cluster back: quorate challenge end',
  whatItWas: (nodes: string) => `This was done on ${nodes}:`,
  broke: 'It made these checks fail. Below each one, you read why it matters.',
  inUi: {
    sheet: 'Sheet',
    result: 'Result',
    aside: (p: { kind: ChallengeKind; help: number }) =>
      `${kinds[p.kind]} challenge${p.help === 0 ? '' : `, help used ${times(p.help)}`}`,
    concealed: 'Press i to see what was found, and why it matters. That counts as help.',
    noHelp: 'An exam does not show what was found.',
    allPass: 'All checks pass, and there are no remarks.',
    liveHidden: 'The live view would give the mistake away. It shows while you have help (i).',
    experimentsLater: 'The experiments can run when the mistake is repaired.',
    readMore: 'Press w to read more.',
    only: 'This key works only in a challenge. B begins one.',
    offer: 'Can you do it alone? In a few days, press B to build this lab without its lesson.',
    offerRepair: 'P gives you a new mistake to find and repair.',
    afterwards: 'E brings your own cluster back.',
    noQuestions: 'A challenge has no questions.',
    nothingToEnd: 'No exam is open, and you are not in a challenge.',
    end: 'leave the challenge'
  }
} as const

export const challengeErrors = {
  'no-challenge': (p: { lab: string; isRepair: boolean; others: readonly string[] }) => ({
    message: p.isRepair
      ? `The lab ${p.lab} has no repair: it needs a sheet, and a list of mistakes under «repairs».`
      : `The lab ${p.lab} has no challenge, because it has no sheet.`,
    fix: p.others.length > 0 ? `These labs have one: ${p.others.join(', ')}.` : 'See the challenges: quorate challenge'
  }),
  'challenge-no-solution': (_: object) => ({
    message: 'A challenge has no reference solution: it shows what you can do yourself.',
    fix: 'Ask for the causes, which counts as help: quorate check --explain'
  }),
  'challenge-no-questions': (_: object) => ({
    message: 'A challenge has no questions: only its checks count.',
    fix: 'Read its sheet: quorate read'
  }),
  'challenge-not-in-course': (_: object) => ({
    message: 'The controllers hold a challenge that this course or this progress does not have.',
    fix: 'Use the course that it was begun with, or go back to your own work: quorate challenge end'
  }),
  'challenge-not-begun': (p: Challenge) => ({
    message: `You have no ${p.kind} of ${p.lab} that you could give up.`,
    fix: 'See the challenges: quorate challenge'
  }),
  'site-in-challenge': (_: object) => ({
    message: 'The site has all lessons, so it is not made during a challenge.',
    fix: 'Leave the challenge first, which keeps your work in it: quorate challenge end'
  }),
  'challenge-none-running': (_: object) => ({
    message: 'You are not in a challenge.',
    fix: 'See the challenges: quorate challenge'
  }),
  'challenge-which-lab': (_: object) => ({
    message: 'This needs the name of a lab.',
    fix: 'See the labs that have challenges: quorate challenge'
  }),
  'repair-not-ready': (p: { lab: string }) => ({
    message: `The repair of ${p.lab} could not be prepared: the solved lab did not pass in time, or the mistakes had no effect. The next command brings your own cluster back.`,
    fix: `Try again when this machine is less busy: quorate challenge ${p.lab} --repair`
  })
} as const
