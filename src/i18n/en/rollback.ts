type Names = readonly string[]

const inPoints = (points: number): string => `${points} ${points === 1 ? 'point' : 'points'}`

/** These texts are for `snapshot restore`, `reset`, `goto`, `solve`, `rebuild` and `undo`. */
export const rollback = {
  holds: {
    unknown: 'contents unknown',
    nothing: 'no lab begun',
    begun: (labs: Names) => `begun: ${labs.join(', ')}`,
    passed: (labs: Names) => `passed: ${labs.join(', ')}`,
    solved: (labs: Names) => `reference solution: ${labs.join(', ')}`,
    all: (parts: Names) => parts.join('; ')
  },
  contents: (holds: string) => `In this snapshot: ${holds}.`,
  origin: (name: string) => `It is based on ${name}.`,
  before: (command: string) => `before «${command}»`,
  restores: (name: string) => `The snapshot ${name} replaces everything on the three controllers.`,
  restoresBefore: (p: { name: string; command: string }) =>
    `The state from before «${p.command}» (${p.name}) replaces everything on the three controllers.`,
  age: (ago: string) => `It was saved ${ago}.`,
  fallen: (labs: Names) =>
    `Some checks of ${labs.join(', ')} that have passed before do not pass now, so «now» is less than you had. Services that are still starting cause that, too.`,
  stays: (lab: string) => `No check finds work on ${lab}, so nothing is rolled back. Your other work stays.`,
  loses: 'The controllers lose:',
  losesOn: (node: string) => `${node} loses its part of these labs:`,
  mayLose: 'It is not known what that snapshot holds. The controllers may lose the work on:',
  savedUnchecked: 'That snapshot was saved without a check. The controllers may lose work on:',
  losesNothing: 'They lose no work that a check has found.',
  loss: (p: { lab: string; isAll: boolean; now: number; after: number }) =>
    `${p.lab}: ${p.isAll ? 'all work' : 'the work that is not in the snapshot'}${p.now === p.after ? '' : ` (points: ${p.now} now, ${p.after} afterwards)`}`,
  unchecked: 'The controllers cannot be checked now. They may also lose work that no check has seen.',
  solves: (labs: Names) => `The reference solution does the missing tasks of ${labs.join(', ')}.`,
  earnNothing:
    'Tasks that you have not passed, with all their experiments, earn no points in this state. After a rollback, your own work on them counts.',
  undoable: 'The present state is saved first. To bring it back: quorate undo',
  inDrill: 'During a drill, the present state is not saved, so you cannot undo this.',
  unsaved: (reason: string) => `The present state cannot be saved, so you could not undo this. ${reason}`,
  questions: {
    restore: 'Restore it?',
    start: (lab: string) => `Go to the start of ${lab}?`,
    solveFromStart: (lab: string) => `Solve ${lab} from its start?`,
    unsaved: 'Go on without saving it?'
  },
  undone: (command: string) => `The controllers are as they were before «${command}».`,
  broken: (labs: Names) =>
    `These labs passed before, and do not pass now: ${labs.join(', ')}. To see why: quorate check ${labs.join(' ')}`,
  better: (p: { points: number; snapshot: string }) => `You had ${inPoints(p.points)} in snapshot ${p.snapshot}.`,
  betterIn: (p: { lab: string; points: number; snapshot: string }) =>
    `${p.lab}: you had ${inPoints(p.points)} in snapshot ${p.snapshot}.`,
  reduced: (points: number) => `Not counted, because of the reference solution, hints or lateness: ${points}`,
  ui: {
    title: 'Rollback',
    checking: 'Checking what the controllers hold',
    going: (lab: string) => `Going to the start of ${lab}`,
    keys: 'y does it, Esc goes back.',
    scrollKeys: 'Up and Down scroll.',
    undoKey: 'U undoes it.'
  }
} as const

export const rollbackErrors = {
  'nothing-to-undo': (_: object) => ({
    message: 'There is nothing to undo: no state from before a restore, reset, goto, solve or rebuild is saved.',
    fix: 'To see the states that you can restore: quorate snapshot list'
  }),
  'start-not-reached': (p: { name: string; labs: Names }) => ({
    message: `The snapshot ${p.name} is restored, but it does not hold what was expected of ${p.labs.join(', ')}. Nothing was solved.`,
    fix: 'Its contents are known now, so the same command finds another way. First bring your state back: quorate undo'
  }),
  'needs-not-passed': (p: { lab: string; labs: Names }) => ({
    message: `The start of ${p.lab} is not reached, because these labs that it needs do not pass: ${p.labs.join(', ')}.`,
    fix: `To see why: quorate check ${p.labs.join(' ')}. To bring your state back: quorate undo`
  }),
  'state-changed': (_: object) => ({
    message: 'Another command has changed the controllers since the question was asked. Nothing was done.',
    fix: 'Repeat the command to see what it would lose now.'
  })
} as const
