// How much a long journal slows commands down. Each value compares two calls that follow each other.

import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { builtInFolder } from '../../../src/course/load/built-in.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { appendJournal } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { openTerminal } from '../terminal.ts'
import { quorate, solveMemcached, thisBuild } from './builds.ts'
import { listHeavyTerms } from './heavy-term.ts'
import { type BenchRow, timed } from './measure.ts'

const home = locateHome(thisBuild.environment)
const journals = { short: join(home.folder, 'short.jsonl'), long: join(home.folder, 'long.jsonl') }

const makeJournals = async (): Promise<void> => {
  await solveMemcached(thisBuild)
  await cp(home.journal, journals.short)
  await appendJournal(home, ...listHeavyTerms(await loadCourse(builtInFolder), 1))
  // This records the present results, so that no measured call has news.
  await quorate(thisBuild, 'check', 'memcached')
  await cp(home.journal, journals.long)
}

const removeJournals = async (): Promise<void> => {
  await cp(journals.short, home.journal)
  for (const path of Object.values(journals)) await rm(path)
}

const timeFirstFrame = async (): Promise<number> => {
  const start = performance.now()
  const ui = openTerminal([thisBuild.program], { columns: 120, rows: 36 }, thisBuild.environment)
  await ui.until((screen) => screen.includes('Memcached'), 60_000)
  const took = performance.now() - start
  ui.kill('SIGTERM')
  await ui.ended
  return took
}

const ratioRow = (what: string, time: () => Promise<number>): BenchRow => {
  const timeWith = async (journal: string): Promise<number> => {
    await cp(journal, home.journal)
    return time()
  }
  return {
    what: `${what} after a heavy term, against a short journal`,
    unit: '%',
    budget: 150,
    runs: 11,
    needsLab: true,
    before: makeJournals,
    run: async () => (100 * (await timeWith(journals.long))) / (await timeWith(journals.short)),
    after: removeJournals
  }
}

export const journalRows: readonly BenchRow[] = [
  ratioRow(
    'labs',
    timed(() => quorate(thisBuild, 'labs'))
  ),
  ratioRow(
    'check memcached',
    timed(() => quorate(thisBuild, 'check', 'memcached'))
  ),
  ratioRow('first frame', timeFirstFrame)
]
