export const handIn = {
  title: 'Hand in',
  expected: (p: { points: number; possible: number }) =>
    `By the last checks, these labs have ${p.points} of ${p.possible} points.`,
  solved: (points: number) => `Tasks that the reference solution has done give no credit. They have ${points} points.`,
  open: 'Points that are still open:',
  openIn: (p: { lab: string; parts: readonly string[] }) => `${p.lab}: ${p.parts.join(', ')}`,
  parts: {
    checks: (points: number) => `${points} for checks`,
    experiments: (points: number) => `${points} for experiments`,
    drills: (points: number) => `${points} for drills`,
    questions: (points: number) => `${points} for unanswered questions`
  },
  experiments:
    'The hand-in runs all experiments, and counts those that pass. It closes your shells, and restarts the controllers.',
  better: (p: { lab: string; now: number; points: number; snapshot: string }) =>
    `Warning: ${p.lab} has ${p.now} ${p.now === 1 ? 'point' : 'points'} now, and you had ${p.points} in snapshot ${p.snapshot}. To hand that state in: quorate snapshot restore ${p.snapshot}, then quorate submit ${p.lab}`,
  timedOut: 'Some checks got no answer in time, so these numbers may be too low. The hand-in checks again.',
  duration: (p: { experiments: number; minutes: number }) =>
    `It takes about ${p.minutes} min for ${p.experiments === 1 ? '1 experiment' : `${p.experiments} experiments`}, and longer if one fails.`,
  durationIfBusy: (p: { experiments: number; minutes: number; most: number }) =>
    `On this busy machine, it takes ${p.minutes} to ${p.most} min for ${p.experiments === 1 ? '1 experiment' : `${p.experiments} experiments`}.`,
  lateness:
    'Work is late if it first passed after its deadline. A check that first passes during the hand-in is dated to its start.',
  begun: (time: string) => `The start of this hand-in is ${time}. After an interruption, it can go on with that start.`,
  timeLeft: (minutes: number) => `About ${minutes} min ${minutes === 1 ? 'is' : 'are'} left, if no further step fails.`,
  busy: (programs: string) =>
    `Other programs keep this machine busy${programs && `, most of all ${programs}`}. Close them if you can. While they run, a failed step is repeated, and may end without a verdict.`,
  busyProgram: (p: { name: string; isContainer: boolean; percent: number }) =>
    `${p.isContainer ? 'the container ' : ''}${p.name} (${p.percent} %)`,
  portTaken: (what: string) =>
    `Warning: ${what}. Checks that need it get no verdict. To see which program has the port, and how to move it, run: quorate doctor`,
  withoutExperiments: 'No experiment can run yet. Saving and checking the controllers can still take a few minutes.',
  interrupted: (words: readonly string[]) =>
    `Your hand-in was interrupted, and no file was written. Run: ${['quorate submit', ...words].join(' ')}`,
  interruptedInUi: 'Your hand-in was interrupted, and no file was written. Press H.',
  noFile: 'No file was written',
  beginsAgain: 'Your last hand-in was interrupted, wrote no file, and cannot go on. This is a new one.',
  canResume: (p: { labs: string; time: string; hasResults: boolean }) =>
    `Your hand-in of ${p.labs || 'all labs'} from ${p.time} was interrupted, and no file was written. It can go on with the controllers as they were then, and keeps its start${p.hasResults ? ' and its finished experiments' : '. All its checks run again'}. Later work is not graded, and is restored afterwards.`,
  canResumeUnsaved: (p: { labs: string; time: string }) =>
    `Your hand-in of ${p.labs || 'all labs'} from ${p.time} was interrupted before it had saved the controllers, and no file was written. It can go on with their present state, and keeps its start unless the checks show later work. The file tells your instructor both times.`,
  startsAnew:
    'The checks show work from after the interruption, so this hand-in starts now. Checks that passed earlier keep their dates.',
  howToDiscard: 'To begin a new hand-in of your present work instead, add --discard.',
  resumeQuestion: 'Go on with that hand-in?',
  resumeKeys: 'Enter goes on, n discards it and its start, Esc goes back.',
  discards: (p: { labs: string; time: string; words: readonly string[] }) =>
    `Warning: your hand-in of ${p.labs || 'all labs'} from ${p.time} was interrupted. A new hand-in discards it, with its start. To finish it first, run: ${['quorate submit', ...p.words, '--resume'].join(' ')}`,
  discardQuestion: 'Discard it, and begin a new hand-in?',
  completeAlone: (p: { lab: string; command: string }) =>
    `${p.lab} has no verdict, because another lab's damage left it without a fair try. Repair what «quorate check --all» shows, and then complete it: quorate ${p.command} ${p.lab}`,
  lost: 'Points that you did not get:',
  lostIn: (p: { lab: string; points: number; cause: string }) => `${p.points} in ${p.lab}: ${p.cause}`,
  lostBy: {
    fail: (p: { title: string; cause: string }) => `«${p.title}» has failed. ${p.cause}`,
    error: (p: { title: string; cause: string }) => `«${p.title}» has no verdict: ${p.cause}`,
    blocked: (title: string) => `checks that wait for «${title}»`,
    notBegun: 'work that you have not begun',
    wrong: 'wrong answers',
    unanswered: 'unanswered questions',
    drills: 'drills that are not done, or not with the full score'
  },
  question: 'Hand in the present state?',
  askStudent: 'Your name or number in the roster:',
  keptEarlier: (file: string) => `The earlier file is kept as ${file}`,
  lower: (p: { file: string; points: number }) =>
    `Warning: ${p.file} has more points for the same labs (${p.points}). In this course, the newer file counts.`,
  copied: (file: string) => `Copied to this computer: ${file}`,
  copiedLater: 'The file is copied to this computer when you leave Quorate.',
  send: 'Quorate sends nothing. Give this file to your instructor.',
  working: 'Grading your work',
  keys: 'Enter writes the file, Esc goes back.',
  longKeys: 'Enter begins the grading, which takes long. Esc goes back.',
  doneKeys: 'Enter goes back.'
} as const
