// These rows time the long waits of a learner: building a start, and getting the shells back after a rollback.

import { openTerminal } from '../terminal.ts'
import { type Build, quorate, renewTestbed, solveCourse, thisBuild } from './builds.ts'
import { type BenchRow, timed } from './measure.ts'

const longRow = { unit: 'ms', runs: 1, isLong: true, isOnlyByName: true, isAlone: true, needsLab: true } as const

const timeCommand = (...argv: readonly string[]) => timed((build) => quorate(build, ...argv))

/** Times an undo in the UI, from its key until a shell has run a command. */
const timeUndoUntilShell = async (build: Build): Promise<number> => {
  const ui = openTerminal([build.program, 'monitoring'], { columns: 120, rows: 36 }, build.environment)
  const pressUntil = (keys: string, shown: RegExp): Promise<void> => {
    ui.press(keys)
    return ui.until((screen) => shown.test(screen), 300_000)
  }
  await pressUntil('', /✔ /)
  const took = await timed(async () => {
    await pressUntil('U', /y does it/)
    await pressUntil('y', / Lesson [─━]/)
    await pressUntil('1', /controller1:~#/)
    await pressUntil('echo back$?\r', /back0/)
  })()
  // The check waits for the end of the rollback.
  await quorate(build, 'check', 'galera')
  ui.kill('SIGTERM')
  await ui.ended
  return took
}

/** Opens a standalone lab whose start was built before, and gives that time as a share of a rollback there. */
const measureKeptStart = async (build: Build): Promise<number> => {
  await quorate(build, 'goto', 'lab-tour')
  await quorate(build, 'snapshot', 'delete', '--workspace', 'two-nodes')
  const opening = await timeCommand('goto', 'two-nodes')(build)
  return (100 * opening) / (await timeCommand('reset', 'two-nodes')(build))
}

export const startRows: readonly BenchRow[] = [
  {
    ...longRow,
    what: 'long waits: goto keystone, from untouched controllers',
    budget: 'release',
    factor: 0.5,
    before: renewTestbed,
    run: timeCommand('goto', 'keystone')
  },
  {
    ...longRow,
    what: "long waits: shells after a rollback of the whole course, beside the release's whole rollback",
    budget: 'release',
    factor: 0.3,
    // The undo point that this restore saves has the whole course, too.
    before: async (build) => {
      await solveCourse(build)
      if (build === thisBuild) await quorate(build, 'snapshot', 'restore', 'bench-keystone')
    },
    run: (build) =>
      (build === thisBuild ? timeUndoUntilShell : timeCommand('snapshot', 'restore', 'bench-keystone'))(build)
  },
  {
    ...longRow,
    what: 'long waits: first repair of keystone',
    budget: 'release',
    factor: 0.5,
    before: renewTestbed,
    run: timeCommand('challenge', 'keystone', '--repair')
  },
  {
    ...longRow,
    what: 'standalone labs: two-nodes after power',
    budget: 'release',
    before: (build) => renewTestbed(build).then(() => quorate(build, 'goto', 'power')),
    run: timeCommand('goto', 'two-nodes')
  },
  {
    ...longRow,
    what: 'standalone labs: a start that was built before, as a share of its rollback',
    unit: '%',
    budget: 120,
    before: (build) => quorate(build, 'goto', 'two-nodes'),
    run: measureKeptStart
  }
]
