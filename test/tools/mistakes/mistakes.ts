// `npm run mistakes` does pages of lessons with mistakes on real controllers, and counts how often the first screen of
// `quorate check` points to a place that a mistake has touched.

import { appendFile, mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Command } from 'commander'
import type { LessonRun } from '../../../src/authoring/proofs/lesson/do-lesson.ts'
import { withOwnTestbed } from '../../../src/authoring/proofs/recording/own-testbed.ts'
import { preventDeadlockAtExit } from '../../../src/base/own-process/garbage.ts'
import { defaultRelease } from '../../../src/base/release.ts'
import { builtInFolder } from '../../../src/course/load/built-in.ts'
import { openEngine } from '../../../src/engines/open.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import type { TestbedContext } from '../../../src/testbed/machines/session.ts'
import { makeToolEnvironment, programFile, runProgram } from '../program.ts'
import { pickItem } from './draw.ts'
import { summarizeRuns } from './judge.ts'
import { findPages, runTrial, type Trial } from './trial.ts'

preventDeadlockAtExit()

const usualLabs = ['ntp', 'memcached', 'galera', 'rabbitmq', 'pacemaker', 'haproxy', 'grow']

const command = new Command('npm run mistakes --')
  .argument('[labs...]', 'the labs', usualLabs)
  .requiredOption('--seed <word>', 'decides the mistakes; a second call with it goes on where the first has stopped')
  .option('--runs <count>', 'the runs that count, for each lab; 0 only prepares the pages', '12')
  .option('--keep', 'keep the controllers with the snapshots of the pages, for the next call', false)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
const { seed, runs, keep } = command.opts<{ seed: string; runs: string; keep: boolean }>()
if (!/^\w+$/.test(seed) || !/^\d+$/.test(runs)) command.error('The seed has to be a word, and the runs a number.')
const [labIds] = command.processedArgs as [readonly string[]]

const environment = makeToolEnvironment('mistakes')
const home = locateHome(environment)
const resultsFile = join(home.folder, `${seed}.jsonl`)
await mkdir(home.folder, { recursive: true })
const earlierLines = (await readFile(resultsFile, 'utf8').catch(() => '')).split('\n').filter(Boolean)
const trials: Trial[] = earlierLines.map((line) => JSON.parse(line))

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interruption.abort())
const job = { report: () => undefined, signal: interruption.signal }

const measure = async (run: LessonRun, id: string): Promise<void> => {
  const own = (): readonly Trial[] => trials.filter(({ lab }) => lab === id)
  const isDone = (): boolean => own().filter(({ verdict }) => verdict !== 'unchanged').length >= Number(runs)
  if (isDone() && Number(runs) > 0) return
  const lab = requireCourseLab(run.study.course, id)
  const pages = await findPages(run, lab)
  while (!isDone()) {
    const ofRun = `${seed} ${id} ${own().length}`
    const page = pickItem(pages, `${ofRun} page`)
    if (page === undefined) throw new Error(`The lesson of ${id} has no block that changes anything.`)
    const trial = await runTrial(run, lab, page, ofRun)
    trials.push(trial)
    await appendFile(resultsFile, `${JSON.stringify(trial)}\n`)
    console.log(
      `${ofRun}: ${trial.verdict}, without the command log ${trial.withoutLog.verdict} (${trial.mistakes.map(({ kind, line }) => `${kind} at line ${line}`).join(', ')})`
    )
  }
}

await runProgram(environment, 'doctor', '--fix')
const author: TestbedContext = {
  home,
  connect: (kind) => openEngine(kind, home),
  program: programFile,
  courseFolder: builtInFolder,
  command: 'npm run mistakes',
  engine: undefined
}
try {
  await withOwnTestbed(author, { release: defaultRelease, keeps: keep }, job, async (context, study) => {
    const onPart: LessonRun['onPart'] = ({ id }, part) => console.log(`${id}: ${Object.values(part).join(' ')}`)
    for (const id of labIds) requireCourseLab(study.course, id)
    for (const id of labIds) await measure({ context, study, job, onPart, locale: 'en', records: false }, id)
  })
} catch (error) {
  if (!interruption.signal.aborted) throw error
  process.exitCode = 130
} finally {
  console.log(`\nWith the command log:\n\n${summarizeRuns(trials)}`)
  console.log(
    `\nWithout the command log:\n\n${summarizeRuns(trials.map((trial) => ({ ...trial, ...trial.withoutLog })))}`
  )
  console.log(`\nThe screens are in ${resultsFile}.`)
}
