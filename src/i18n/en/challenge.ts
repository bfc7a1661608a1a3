import type { HelpKind, NamedChallenge } from '../subjects/work.ts'

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

const kinds = { build: 'Build', repair: 'Repair' } as const

const subjectOf = (p: NamedChallenge): string => (p.task ? `the task ${p.task} in ${p.lab}` : p.lab)

const helpNames = {
  controller: 'the controller to look on',
  command: 'a command to look with',
  causes: 'the cause',
  lesson: 'the lesson'
} as const

export const challenge = {
  title: 'Challenges',
  kinds,
  results: {
    open: 'not passed yet',
    givenUp: 'given up',
    passed: (date: string) => `passed on ${date}`,
    helped: (p: { outcome: string; help: number }) => `${p.outcome}, help used ${times(p.help)}`,
    causeNamed: (result: string) => `${result}, cause named (no points)`
  },
  /** Tables use these short forms. */
  short: { open: 'not passed', passed: 'passed' },
  result: (p: { kind: NamedChallenge['kind']; result: string }) => `${kinds[p.kind]}: ${p.result}`,
  name: (p: NamedChallenge) => `${kinds[p.kind]} of ${subjectOf(p)}`,
  state: (p: NamedChallenge & { result: string }) => `${kinds[p.kind]} of ${subjectOf(p)}: ${p.result}.`,
  aboutResults: 'The best run of each challenge, as your course judges its evidence.',
  openPoints: (points: number) => `${points} for challenges`,
  inRoom: (kind: NamedChallenge['kind']) => `${kind} challenge`,
  none: 'No lab of this course has a challenge.',
  notTried: 'not tried',
  builtTasks: (count: number) => `Builds of one task: ${count} passed`,
  tasks: (ids: readonly string[]) => `tasks: ${ids.join(', ')}`,
  howToBegin:
    'Build one task without the lesson: quorate challenge LAB TASK\nBuild the whole lab:               quorate challenge LAB\nFind a mistake in the lab:         quorate challenge LAB --repair',
  sheetTime: (p: { minutes: number; isOneTask: boolean }) =>
    p.isOneTask
      ? `You build one task, in about ${p.minutes} minutes. The earlier tasks are done.`
      : `The whole build takes about ${p.minutes} minutes, without its experiments.`,
  offer: (lab: string) => `Can you do it without the lesson? Try it in a few days: quorate challenge ${lab}`,
  givingUp: (p: NamedChallenge) =>
    `You have not passed the ${p.kind} of ${subjectOf(p)}. A new run deletes your work in it.`,
  giveUpQuestion: (p: NamedChallenge) =>
    `You have not passed the ${p.kind} of ${subjectOf(p)}. If you give it up, your work in it is deleted. Give it up?`,
  resuming: 'Saving your work, and bringing the challenge back',
  resumed: (p: NamedChallenge) =>
    `You are in the ${p.kind} of ${subjectOf(p)}, where you left it. To begin it again: quorate challenge --again`,
  paused: (p: NamedChallenge & { command: string }) =>
    `The ${p.kind} of ${subjectOf(p)} is kept. To go on with it: quorate ${p.command}`,
  causeEndsPoints:
    'If Quorate names the cause, this run of the repair earns no points. A new run, with a new mistake, can still earn them.',
  stepTitle: (step: HelpKind) => `Help: ${helpNames[step]}`,
  lookOn: (nodes: string) => `Look on ${nodes}.`,
  failingCheck: (title: string) => `This check does not pass: ${title}`,
  nothingToTell: 'No check has a cause to show now.',
  onward: {
    step: 'The next step of help: quorate hint',
    lesson: 'The last step of help is the lesson: quorate read --lesson'
  },
  lostBy: {
    checks: 'checks of a challenge have not passed, or have passed late',
    evidence: 'a challenge has no evidence for the checks of this course'
  },
  preparing: 'Saving your work, and preparing the controllers for the challenge',
  steps: { 'make-mistakes': 'Breaking something' },
  begun: {
    build: (p: NamedChallenge) =>
      `The challenge has begun. Build ${subjectOf(p)} as its sheet describes. You have fresh controllers and new values. It is passed when all checks and experiments pass.`,
    repair: (p: NamedChallenge) =>
      `The challenge has begun. The controllers have ${p.lab} with a mistake in it. Find the mistake with the system's own programs, and repair it. The sheet describes the right state. Its values are not those of your own cluster. After three passed repairs of a lab, there are usually two mistakes.`
  },
  complaint: {
    title: 'What was noticed',
    howToSee: 'You can see it on controller1:',
    changed: 'The first mistake did not show on these controllers, so the repair has another complaint.',
    rightState: 'What has to be true'
  },
  next: (lab: string) =>
    `  The sheet:         quorate read\n  The checks:        quorate check\n  Both, with shells: quorate learn ${lab}\n  Pause it:          quorate challenge end\n  Give it up:        quorate challenge --give-up`,
  returning: 'Bringing your own cluster back',
  returned: 'Your own cluster is back.',
  somethingWrong: 'Something is wrong: not all checks pass.',
  noAnswer: 'Not all checks got an answer from the controllers.',
  waiting: 'The checks run again, because a system is still changing.',
  patience: 'After a change, some checks need up to a minute to pass.',
  help: 'Help comes in steps: quorate hint',
  experimentsLeft: 'The experiments have to pass, too: quorate check --experiments',
  nextRepair: (lab: string) => `Repair a new mistake: quorate challenge ${lab} --repair`,
  howToEnd: 'Get your own cluster back: quorate challenge end',
  review: {
    effects: 'The checks that failed, and why they matter',
    commands: 'Commands that lead from the symptom to the cause',
    changes: 'The changed lines',
    script: (nodes: string) => `This was done on ${nodes}`,
    placeOn: (p: { place: string; nodes: string }) => `${p.place}, on ${p.nodes}`,
    settings: 'Your settings beside the reference',
    aboutSettings:
      'These are the settings of controller1. A setting that differs from the reference may be right, too.',
    labels: {
      right: 'right',
      missing: 'missing',
      wrong: 'mistake',
      own: 'yours',
      reference: 'reference'
    },
    same: (count: number) => `${count} ${count === 1 ? 'setting is' : 'settings are'} the same as in the reference.`,
    empty: 'Quorate has kept nothing of this run.'
  },
  menu: {
    title: (lab: string) => `Challenges of ${lab}`,
    task: (title: string) => `One task: ${title}`,
    build: 'Build the whole lab',
    repair: 'Repair a mistake',
    open: 'open',
    paused: 'paused',
    about: {
      task: 'You build this task without the lesson. The earlier tasks are done. It gives no points.',
      build: 'You build the lab on fresh controllers, without the lesson.',
      repair: 'You get the finished lab with a mistake in it, and repair it.',
      paused: 'You go on where you left this challenge. Your work in it is kept.'
    },
    isSaved: 'Your own cluster is saved, and comes back afterwards.',
    keys: (p: { isPaused: boolean; hasReview: boolean }) =>
      `Up, Down: choose. Enter: ${p.isPaused ? 'go on' : 'begin'}. ${p.hasReview ? 'w: last review. ' : ''}Esc: back.`
  },
  inUi: {
    sheet: 'Sheet',
    result: 'Result',
    aside: (p: { kind: NamedChallenge['kind']; help: number; passedAt?: string | undefined }) =>
      `${kinds[p.kind]} challenge${p.passedAt ? ', passed' : ''}${p.help === 0 ? '' : `, help used ${times(p.help)}`}`,
    concealed: 'Press h for help with this check.',
    noHelp: 'An exam does not show what was found.',
    nothingToTell: 'No check has a cause to show now. L opens the lesson.',
    nextStep: (kind: HelpKind) => `Press h for the next step: ${helpNames[kind]}.`,
    liveHidden: 'The live view would give the mistake away, so it is hidden for now.',
    experimentsLater: 'The experiments can run when the mistake is repaired.',
    readMore: 'Press w for the review of your work.',
    progress: (p: { doing: string; elapsed: string }) => `${p.elapsed} No shells yet. ${p.doing}…`.trim(),
    preparingKeys: 'Up, Down, Space: read the sheet. Ctrl-C: stop.',
    reviewKeys: 'Up, Down, Space: read. Enter: go on.',
    goOn: 'Go on?',
    pausing: 'This pauses the challenge, and brings your own cluster back. Your work in the challenge is kept.',
    only: 'This key works only in a challenge. B begins one.',
    offer: 'Can you do it without the lesson? Press B to build one task, or the whole lab.',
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
  'no-task-build': (p: { lab: string; task: string }) => ({
    message: `The task ${p.task} of ${p.lab} has no build of its own.`,
    fix: 'See the tasks that have one: quorate challenge'
  }),
  'repair-of-task': (p: { lab: string }) => ({
    message: 'A repair is about the whole lab, so it takes no task.',
    fix: `Leave the task out: quorate challenge ${p.lab} --repair`
  }),
  'no-review': (p: { isInChallenge: boolean }) => ({
    message: p.isInChallenge
      ? 'A review shows the reference, so you cannot read one during a challenge.'
      : 'You have not passed or given up such a challenge, so there is no review.',
    fix: p.isInChallenge ? 'Pause the challenge first: quorate challenge end' : 'See your results: quorate challenge'
  }),
  'challenge-no-solution': (_: object) => ({
    message: 'A challenge has no reference solution: it shows what you can do yourself.',
    fix: 'Ask for help: quorate hint'
  }),
  'help-nothing-to-tell': (_: object) => ({
    message: 'No check has a cause to show now: the checks pass, or their work is not begun.',
    fix: 'See what is left: quorate check. For the cause of a failed experiment: quorate check --experiments --explain'
  }),
  'help-used-up': (_: object) => ({
    message: 'You have got all steps of help with this check.',
    fix: 'Read the cause again: quorate check --explain. The last step is the lesson: quorate read --lesson'
  }),
  'challenge-no-questions': (_: object) => ({
    message: 'A challenge has no questions: only its checks count.',
    fix: 'Read its sheet: quorate read'
  }),
  'challenge-not-in-course': (_: object) => ({
    message: 'The controllers hold a challenge that this course or this progress does not have.',
    fix: 'Use the course that it was begun with, or go back to your own work: quorate challenge end'
  }),
  'challenge-not-begun': (p: NamedChallenge) => ({
    message: `You have no ${p.kind} of ${subjectOf(p)} that you could give up.`,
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
