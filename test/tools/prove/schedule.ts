// This module divides the work of a proof among sets of controllers and machines, and estimates its time.

import type { RecordingStatus } from '../../../src/authoring/proofs/recording/status.ts'
import type { Release } from '../../../src/base/release.ts'

/** An item is one recording, which may be missing. */
export interface ProofItem {
  readonly kind: 'lab' | 'drill'
  /** The id names the item's lab or drill. */
  readonly id: string
  readonly release: Release
  /** The command line takes these names, such as `galera/solved`. */
  readonly names: readonly string[]
  /** These labs are solved at the item's starting point. */
  readonly below: readonly string[]
  readonly status: RecordingStatus | 'missing'
  /** A due item has to be recorded before a change can land. */
  readonly isDue: boolean
  readonly at: string
  readonly ms: number
}

/** A job is one call of `quorate`. */
export type ProofJob = Pick<ProofItem, 'kind' | 'id' | 'release' | 'names' | 'below' | 'ms'>

/** A proof spends much time waiting for clusters. A drill measures time, and two cores carry at most two drills. */
export const setsFor = { lab: 3, drill: 2 } as const

/** With three large clusters on two cores, a right solution misses the time limits of its experiments. */
export const setsForLargeJobs = 2

/** Tells whether the cluster of a job has all that Keystone needs. */
export const isLarge = ({ kind, below }: ProofJob): boolean => kind === 'lab' && below.length >= 5

const minute = 60_000
/** Starting a set of controllers and rolling it back takes this long. */
const startMs = minute / 2
/** Solving one lab of a starting point takes this long. */
const solveMs = minute
/** Short items of a lab share a job up to this time, because mistakes can follow each other without a rollback. */
const longestJobMs = 10 * minute

/** The longest job comes first, so that all sets finish together. */
const jobsOf = (items: readonly ProofItem[]): readonly ProofJob[] => {
  const jobs: ProofJob[] = []
  for (const { kind, id, release, names, below, ms } of items) {
    const at = jobs.findIndex(
      (job) => job.kind === kind && job.id === id && job.release === release && job.ms + ms <= longestJobMs
    )
    const job = jobs[at]
    if (job === undefined) jobs.push({ kind, id, release, names, below, ms: startMs + ms })
    else
      jobs[at] = {
        ...job,
        names: [...job.names, ...names],
        below: [...new Set([...job.below, ...below])],
        ms: job.ms + ms
      }
  }
  return jobs.toSorted((first, second) => sumTimeOnOneSet([second]) - sumTimeOnOneSet([first]))
}

/** Each lab of the starting points is solved once. */
export const sumTimeOnOneSet = (jobs: readonly ProofJob[]): number =>
  jobs.reduce((sum, { ms }) => sum + ms, 0) +
  solveMs * new Set(jobs.flatMap(({ release, below }) => below.map((lab) => `${release} ${lab}`))).size

/** Gives each job to the share that has the least work so far. */
const divideJobs = (jobs: readonly ProofJob[], count: number): readonly (readonly ProofJob[])[] => {
  const shares = Array.from({ length: count }, (): ProofJob[] => [])
  for (const job of jobs) {
    const times = shares.map(sumTimeOnOneSet)
    shares[times.indexOf(Math.min(...times))]?.push(job)
  }
  return shares
}

/** Estimates the elapsed time on one machine, which does the labs first and then the drills. */
export const estimateMs = (jobs: readonly ProofJob[]): number => {
  const timeOn = (sets: number, isIncluded: (job: ProofJob) => boolean): number =>
    Math.max(...divideJobs(jobs.filter(isIncluded), sets).map(sumTimeOnOneSet))
  const timeOf = (kind: ProofJob['kind']): number => timeOn(setsFor[kind], (job) => job.kind === kind)
  return Math.max(timeOf('lab'), timeOn(setsForLargeJobs, isLarge)) + timeOf('drill')
}

/** Plans the jobs of each machine: all due items, and the oldest carried recordings that fit into `refreshMs`. */
export const planShares = (
  items: readonly ProofItem[],
  machines: number,
  refreshMs = 0
): readonly (readonly ProofJob[])[] => {
  const chosen = items.filter(({ isDue }) => isDue)
  const carried = refreshMs === 0 ? [] : items.filter(({ isDue, status }) => !isDue && status !== 'fresh')
  for (const item of carried.toSorted((first, second) => first.at.localeCompare(second.at))) {
    if (divideJobs(jobsOf([...chosen, item]), machines).every((share) => estimateMs(share) <= refreshMs))
      chosen.push(item)
  }
  return divideJobs(jobsOf(chosen), machines)
}
