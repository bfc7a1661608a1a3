// `npm run prove` records what a change of the course needs, on several sets of controllers at once.

import { join } from 'node:path'
import { Command, InvalidArgumentError } from 'commander'
import { countStatuses } from '../../../src/authoring/proofs/recording/status.ts'
import { preventDeadlockAtExit } from '../../../src/base/own-process/garbage.ts'
import { rootFolder } from '../../../src/base/root.ts'
import { loadDrills } from '../../../src/course/drills/read.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { recordings } from '../../../src/i18n/en/recordings.ts'
import { estimateMs, type ProofItem, planShares } from './schedule.ts'
import { addElapsedTime, destroySets, runJobs } from './sets.ts'
import { selectWithDependants, surveyRecordings } from './survey.ts'

preventDeadlockAtExit()

const parseMinutes = (text: string): number => {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Give a number of minutes, such as 60.')
  return Number(text)
}

const parseShare = (text: string): readonly [number, number] => {
  const [index = 0, count = 0] = /^\d{1,2}\/\d{1,2}$/.test(text) ? text.split('/').map(Number) : []
  if (index < 1 || index > count) throw new InvalidArgumentError('Give 2/4 for the second of four shares.')
  return [index, count]
}

const command = new Command('npm run prove --')
  .argument('[names...]', 'labs and drills, with all that needs them; without names, the whole course')
  .option(
    '--refresh <minutes>',
    'also record what is carried or has old explanations, oldest first, within this time',
    parseMinutes
  )
  .option('--share <i/n>', 'take one of several shares of the work', parseShare)
  .option('--dry-run', 'only list the work and its time')
  .option('--clean', 'only destroy the controllers that earlier runs have kept')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
const options = command.opts<{ refresh?: number; share?: readonly [number, number]; dryRun?: true; clean?: true }>()

if (options.clean) {
  await destroySets()
  process.exit(0)
}

const survey = async (): Promise<readonly ProofItem[]> => {
  const course = await loadCourse(join(rootFolder, 'labs'))
  const drills = (await loadDrills(course)).all
  const known = [...course.labs, ...drills].map(({ id }) => id)
  const unknown = command.args.filter((id) => !known.includes(id))
  if (unknown.length > 0) command.error(`No labs or drills: ${unknown.join(', ')}. Those are: ${known.join(', ')}.`)
  const items = await surveyRecordings(course, selectWithDependants(course, drills, command.args))
  console.log(recordings.counts(countStatuses(items.flatMap(({ status }) => (status === 'missing' ? [] : status)))))
  return items
}

const minutes = (ms: number): string => `${Math.ceil(ms / 60_000)} min`
const dueIn = (items: readonly ProofItem[]): readonly string[] =>
  items.flatMap(({ isDue, names }) => (isDue ? names : []))

const before = await survey()
const [share, machines] = options.share ?? [1, 1]
const refreshMs = (options.refresh ?? 0) * 60_000
const jobs = planShares(before, machines, refreshMs)[share - 1] ?? []
for (const { ms, names, release } of jobs)
  console.log(`${minutes(ms).padStart(7)}  ${names.join(', ')} on Debian ${release}`)
console.log(
  jobs.length === 0
    ? 'There is nothing to record.'
    : `This takes about ${minutes(estimateMs(jobs))}. The files .cache/prove-*.log show the progress.`
)
if (options.dryRun || jobs.length === 0) process.exit(0)

const deadline = performance.now() + refreshMs
const due = dueIn(before)
const hasSucceeded = await runJobs(
  jobs,
  ({ names }, ms) => names.some((name) => due.includes(name)) || performance.now() + ms <= deadline
)
const left = dueIn(await survey())
console.log(addElapsedTime(left.length === 0 ? 'Nothing is left to record.' : `Left to record: ${left.join(', ')}`))
process.exit(hasSucceeded && (machines > 1 || left.length === 0) ? 0 : 1)
