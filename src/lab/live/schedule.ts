// Decides when the live view asks what. Every query costs a shared server processor time. All times are in milliseconds.

import type { Sample } from '../../probe/live/sample.ts'
import { liveSystem, type QueryId, queries, type SystemQuery, systemIds } from '../../probe/live/systems.ts'

/** How often each controller is asked, and the time limit for its answer. */
const paces = {
  shown: { period: 1000, timeout: 1000 },
  hidden: { period: 5000, timeout: 3000 }
} as const

/** From this slowness of the lab host on, controllers are asked half as often. */
const slowFrom = 1.5

/** Period of the search for processes, while a service is missing and while none is. */
const searchEvery = { missing: 3000, complete: 60_000 } as const

/** After a change, more changes are expected for this long. */
const unsettledFor = 20_000

/** Maximum number of daemons that are asked together while nothing changes: more of them take more processes each. */
const maxTogether = 2

/** Period of queries to daemons while the view is hidden and nothing changes. */
const hiddenEvery = 60_000

/** After this time without a change and without anybody at work, all periods are `factor` times as long. */
const resting = { after: 30_000, factor: 3 } as const

/** Everything that the schedule depends on, but for the state of one controller. */
export interface Situation {
  readonly now: number
  readonly isShown: boolean
  /** The last change of the cluster. */
  readonly changedAt: number
  /** When the learner did something last; undefined where that is not known, and the view never rests. */
  readonly workedAt: number | undefined
  readonly slowness: number
}

/** What one controller has been asked. */
export interface History {
  /** The next script asks for everything, because something has changed. */
  readonly isHurried: boolean
  /** The last search for processes. */
  readonly processesAt: number
  readonly askedAt: ReadonlyMap<QueryId, number>
}

const isUnsettled = ({ now, changedAt }: Situation): boolean => now - changedAt < unsettledFor

export const isResting = ({ now, changedAt, workedAt }: Situation): boolean =>
  workedAt !== undefined && now - Math.max(changedAt, workedAt) >= resting.after

const stretch = (period: number, situation: Situation): number =>
  period * (isResting(situation) ? resting.factor : situation.slowness >= slowFrom ? 2 : 1)

export const choosePace = (situation: Situation): { readonly period: number; readonly timeout: number } => {
  const { period, timeout } = paces[situation.isShown ? 'shown' : 'hidden']
  return { period: stretch(period, situation), timeout }
}

/** Whether the next script searches all processes, and does not only read the states of the known ones. */
export const isSearchDue = (situation: Situation, { isHurried, processesAt }: History, last?: Sample): boolean => {
  const isMissing = systemIds.some((id) => last?.machine.services[id].kind === 'stopped')
  const period = searchEvery[isMissing || isUnsettled(situation) ? 'missing' : 'complete']
  return isHurried || situation.now - processesAt >= stretch(period, situation)
}

/** The time from which a query is due; 0 if it has to be sent at once. */
const findDueTime = (situation: Situation, own: History, all: readonly History[], query: SystemQuery): number => {
  const { id, system, name, every, calm } = query
  const askedAt = own.askedAt.get(id)
  if (askedAt === undefined || own.isHurried) return 0
  const period = isUnsettled(situation) ? every * 1000 : situation.isShown ? calm * 1000 : hiddenEvery
  // A little early is better than a whole period late.
  const pause = stretch(period, situation) - 200
  if (isUnsettled(situation) || liveSystem(system).cluster?.query !== name) return askedAt + pause
  // Every member has the same answer, so they are asked in turn.
  const times = all.flatMap((one) => one.askedAt.get(id) ?? [])
  return askedAt === Math.min(...times) ? Math.max(...times) + pause : Number.POSITIVE_INFINITY
}

/** The queries that are due on one of all controllers, the most urgent first. */
export const selectQueries = (
  situation: Situation,
  own: History,
  all: readonly History[],
  { machine }: Sample
): readonly SystemQuery[] => {
  const due = queries
    .filter(({ system }) => machine.services[system].kind === 'running')
    .map((query) => ({ query, at: findDueTime(situation, own, all, query) }))
    .filter(({ at }) => at <= situation.now)
    .toSorted((one, other) => one.at - other.at)
  const isUrgent = isUnsettled(situation) || due[0]?.at === 0
  return due.slice(0, isUrgent ? undefined : maxTogether).map(({ query }) => query)
}
