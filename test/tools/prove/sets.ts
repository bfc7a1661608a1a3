// The sets of controllers of `npm run prove` stay between runs, stopped, with the snapshots of their starting points.

import { appendFileSync, existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runProgram } from '../../../src/base/programs/run.ts'
import { type Release, releases } from '../../../src/base/release.ts'
import { rootFolder } from '../../../src/base/root.ts'
import { makeToolEnvironment, programFile } from '../program.ts'
import { isLarge, type ProofJob, setsFor, setsForLargeJobs, sumTimeOnOneSet } from './schedule.ts'

const cache = join(rootFolder, '.cache')
const sets = Array.from({ length: setsFor.lab }, (_, at) => `prove-${at + 1}`)

/** Controllers run one release, so a set has a home for each release. */
const homeOf = (set: string, release: Release): string => `${set}-debian-${release}`
const logOf = (set: string): string => join(cache, `${set}.log`)

export const addElapsedTime = (text: string): string =>
  `${String(Math.round(performance.now() / 1000)).padStart(5)} s  ${text}`

const quorate = (set: string, home: string, call: readonly string[]): ReturnType<typeof runProgram> =>
  runProgram(process.execPath, [programFile, ...call, '--yes'], {
    environment: makeToolEnvironment(home) as Record<string, string>,
    onLine: (line) => appendFileSync(logOf(set), `${addElapsedTime(line)}\n`)
  })

const endSet = async (set: string, command: 'down' | 'destroy'): Promise<void> => {
  for (const release of releases) {
    const home = join(homeOf(set, release), 'recording')
    if (existsSync(join(cache, home))) await quorate(set, home, [command])
  }
}

export const destroySets = (): Promise<unknown> => Promise.all(sets.map((set) => endSet(set, 'destroy')))

/**
 * @param mayStart is asked before each job, with the time that the job needs on the free set
 * @returns whether all jobs that started have succeeded
 */
export const runJobs = async (
  jobs: readonly ProofJob[],
  mayStart: (job: ProofJob, ms: number) => boolean
): Promise<boolean> => {
  mkdirSync(cache, { recursive: true })
  for (const set of sets) rmSync(logOf(set), { force: true })
  let hasSucceeded = true
  let fixed: Promise<unknown> = Promise.resolve()
  const work = async (set: string, waiting: ProofJob[]): Promise<void> => {
    const done: ProofJob[] = []
    const takeJob = (): ProofJob | undefined => {
      const at =
        sets.indexOf(set) < setsForLargeJobs
          ? Math.max(0, waiting.findIndex(isLarge))
          : waiting.findIndex((job) => !isLarge(job))
      return at < 0 ? undefined : waiting.splice(at, 1)[0]
    }
    for (let job = takeJob(); job !== undefined; job = takeJob()) {
      if (!mayStart(job, sumTimeOnOneSet([...done, job]) - sumTimeOnOneSet(done))) continue
      const home = homeOf(set, job.release)
      // The sets take turns, as the first may install the engine, and each further set may need higher kernel limits.
      fixed = fixed.then(() => quorate(set, home, ['doctor', '--fix']))
      await fixed
      const command = job.kind === 'lab' ? ['verify', '--release', String(job.release)] : ['drill', 'verify']
      const ended = await quorate(set, home, [...command, '--record', '--keep', ...job.names])
      const isRecorded = ended.kind === 'ended' && ended.exitCode === 0
      const result = isRecorded ? 'ok' : `NOT OK, see ${logOf(set)}`
      console.log(addElapsedTime(`${job.names.join(', ')} on Debian ${job.release}: ${result}`))
      hasSucceeded &&= isRecorded
      done.push(job)
    }
    if (done.length > 0) await endSet(set, 'down')
  }
  for (const kind of ['lab', 'drill'] as const) {
    const waiting = jobs.filter((job) => job.kind === kind)
    await Promise.all(sets.slice(0, setsFor[kind]).map((set) => work(set, waiting)))
  }
  return hasSucceeded
}
