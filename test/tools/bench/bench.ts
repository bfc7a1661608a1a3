// `npm run bench [-- WORD…]` measures the rows that have a budget, or only the rows that contain a word. It prints each row as soon as
// the row is measured, and ends with exit code 1 if a row is over its budget. Each build gets controllers of its own, which are removed at the end.

import { preventDeadlockAtExit } from '../../../src/base/own-process/garbage.ts'
import { classRows, endClass } from './bench-class.ts'
import { commandRows, handInRow, wholeCourseRows } from './bench-commands.ts'
import { examRows } from './bench-exam.ts'
import { gradebookRow } from './bench-gradebook.ts'
import { journalRows } from './bench-journal.ts'
import { liveRows } from './bench-live.ts'
import { probeRunRows } from './bench-probe-runs.ts'
import { startRows } from './bench-starts.ts'
import { switchRows } from './bench-switch.ts'
import { uiRows } from './bench-ui.ts'
import { endWeb, webRows } from './bench-web.ts'
import { type Build, buildRelease, destroyTestbed, quorate, releaseBuild, thisBuild } from './builds.ts'
import { type BenchRow, isOverBudget, measure, tableFor } from './measure.ts'

preventDeadlockAtExit()

const words = process.argv.slice(2)
const rows = [
  ...uiRows,
  ...commandRows,
  gradebookRow,
  ...journalRows,
  ...startRows,
  ...wholeCourseRows,
  ...probeRunRows,
  handInRow,
  ...liveRows,
  ...switchRows,
  ...classRows,
  ...examRows,
  ...webRows
]
const wanted = rows.filter(({ what, isOnlyByName }) =>
  words.length === 0 ? !isOnlyByName : words.some((word) => what.includes(word))
)
if (wanted.length === 0) {
  console.error(`No row contains ${words.join(' or ')}. The rows are:\n${rows.map(({ what }) => what).join('\n')}`)
  process.exit(2)
}

const began = performance.now()
/** Says what is under way, on standard error: the table is on standard output. */
const tell = (text: string): void => {
  process.stderr.write(`${String(Math.round((performance.now() - began) / 1000)).padStart(5)} s  ${text}\n`)
}

const table = tableFor(wanted)
const isCompared = ({ budget }: BenchRow): boolean => budget === 'release'
const builds = wanted.some(isCompared) ? [thisBuild, releaseBuild] : [thisBuild]
const withTestbed = new Set<Build>()

const measureWith = async (row: BenchRow, used: readonly Build[]) => {
  for (const build of used.filter((other) => row.needsLab && !withTestbed.has(other))) {
    tell(`making the controllers of ${build.name}`)
    // The engine does not run after a restart of a machine without an init system.
    await quorate(thisBuild, 'doctor', '--fix')
    await destroyTestbed(build)
    await quorate(build, 'up')
    withTestbed.add(build)
  }
  tell(`${row.what} (${used.map(({ name }) => name).join(', ')})`)
  return measure(row, used)
}

const removeTestbeds = async (): Promise<void> => {
  for (const build of withTestbed) await destroyTestbed(build)
  withTestbed.clear()
}

const overBudget: string[] = []
const report = (row: BenchRow, values: readonly number[] = [], valuesOfRelease?: readonly number[]): void => {
  const measured = { ...row, values, valuesOfRelease }
  console.log(table.line(measured))
  if (isOverBudget(measured)) overBudget.push(row.what)
}

if (builds.includes(releaseBuild)) {
  tell(`building the release ${releaseBuild.name}`)
  await buildRelease()
}
console.log(table.head)
try {
  const { inTurns = [], alone = [] } = Object.groupBy(wanted, ({ isAlone }) => (isAlone ? 'alone' : 'inTurns'))
  for (const row of inTurns) {
    const [values, valuesOfRelease] = await measureWith(row, isCompared(row) ? builds : [thisBuild])
    report(row, values, valuesOfRelease)
  }
  await removeTestbeds()
  const ofRelease = new Map<BenchRow, readonly number[] | undefined>()
  for (const row of alone.filter(isCompared)) ofRelease.set(row, (await measureWith(row, [releaseBuild]))[0])
  await removeTestbeds()
  for (const row of alone) report(row, (await measureWith(row, [thisBuild]))[0], ofRelease.get(row))
} finally {
  // The class has opened the engine's port first, and closes that port, which the web's class needs for its removal.
  await endWeb()
  await endClass()
  await removeTestbeds()
}
if (words.length === 0) {
  const left = rows.filter(({ isOnlyByName }) => isOnlyByName).map(({ what }) => what)
  tell(`These rows are measured only by name, with \`npm run bench -- WORD\`: ${left.join('; ')}`)
}
tell(overBudget.length === 0 ? 'All rows are within their budgets.' : `Over the budget: ${overBudget.join('; ')}`)
process.exit(overBudget.length === 0 ? 0 : 1)
