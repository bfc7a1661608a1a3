// `npm run bench [-- WORD…]`: measures what has a budget on this machine, or just the rows that contain a word; a row is
// printed as soon as it is measured. Rows that need controllers use a separate lab on separate networks, which is
// removed at the end.

import { preventDeadlockAtExit } from '../../src/runtime/garbage.ts'
import { classRows, endClass } from './bench-class.ts'
import { commandRows, endLab, makeLab, openSolved, solvedCourseRows, startEngine } from './bench-commands.ts'
import { examRows } from './bench-exam.ts'
import { handInRows } from './bench-hand-in.ts'
import { journalRows } from './bench-journal.ts'
import { liveRows } from './bench-live.ts'
import { allChecksRows, galeraCheckRows } from './bench-passed-checks.ts'
import { probeRunRows } from './bench-probe-runs.ts'
import { rollbackRows } from './bench-rollback.ts'
import { startRows } from './bench-start.ts'
import { switchRows } from './bench-switch.ts'
import { uiRows } from './bench-ui.ts'
import { endWeb, webRows } from './bench-web.ts'
import { measure, tableFor } from './measure.ts'

preventDeadlockAtExit()

const words = process.argv.slice(2)
const rows = [
  ...startRows,
  ...uiRows,
  ...commandRows,
  ...journalRows,
  ...galeraCheckRows,
  ...solvedCourseRows,
  ...probeRunRows(openSolved),
  ...liveRows(openSolved),
  ...rollbackRows,
  ...switchRows,
  ...allChecksRows,
  ...handInRows,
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

const needsLab = wanted.some((row) => row.needsLab)
if (needsLab) {
  tell('making a lab')
  await startEngine()
  await makeLab()
}
const table = tableFor(wanted)
console.log(table.head)
try {
  for (const row of wanted) {
    tell(row.what)
    console.log(table.line(await measure(row)))
  }
} finally {
  await endClass()
  await endWeb()
  if (needsLab) {
    tell('removing the lab')
    await endLab()
  }
}
if (words.length === 0) {
  const left = rows.filter(({ isOnlyByName }) => isOnlyByName).map(({ what }) => what)
  tell(`done. Measured only by name, \`npm run bench -- WORD\`: ${left.join('; ')}`)
}
process.exit(0)
