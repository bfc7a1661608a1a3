// This module decides when the live view asks what, as every query costs a shared server time. Times are in
// milliseconds.

import type { Sample } from '../../probes/live/sample.ts'
import { getLiveSystem, type QueryId, queries, type SystemQuery, systemIds } from '../../probes/live/systems.ts'

/** A pace says how often each controller is asked, and has the time limit for the answer. */
const paces = {
  shown: { period: 1000, timeout: 1000 },
  hidden: { period: 5000, timeout: 3000 }
} as const

/** From this slowness of the lab host on, controllers are asked half as often. */
const slowFrom = 1.5

/** The search for processes has one period while a service is missing, and another while all services run. */
const searchEvery = { missing: 3000, complete: 60_000 } as const

/** After a change, more changes are expected for this long. */
const unsettledFor = 20_000

/** While nothing changes, at most this many daemons are asked together, because each takes further processes. */
const maxTogether = 2

/** Daemons are asked with this period while the view is hidden and nothing changes. */
const hiddenEvery = 60_000

/** After this time without a change and without anybody at work, all periods are `factor` times as long. */
const resting = { after: 30_000, factor: 3 } as const

/** The schedule depends on this situation, and on the history of each controller. */
export interface Situation {
  readonly now: number
  readonly isShown: boolean
  /** The cluster changed last at this time. */
  readonly changedAt: number
  /** The learner last did something at this time. If the time is not known, the view never rests. */
  readonly workedAt: number | undefined
  readonly slowness: number
}

/** The history says what one controller has been asked. */
export interface History {
  /** The next script asks for everything, because something has changed. */
  readonly isHurried: boolean
  /** The processes were last searched at this time. */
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

/** Tells whether the next script searches all processes, and does not only read the known processes. */
export const isSearchDue = (situation: Situation, { isHurried, processesAt }: History, last?: Sample): boolean => {
  const isMissing = systemIds.some((id) => last?.machine.services[id].kind === 'stopped')
  const period = searchEvery[isMissing || isUnsettled(situation) ? 'missing' : 'complete']
  return isHurried || situation.now - processesAt >= stretch(period, situation)
}

/** Returns the time from which a query is due, or 0 if the query has to be sent at once. */
const findDueTime = (situation: Situation, own: History, all: readonly History[], query: SystemQuery): number => {
  const { id, system, name, every, calm } = query
  const askedAt = own.askedAt.get(id)
  if (askedAt === undefined || own.isHurried) return 0
  const period = isUnsettled(situation) ? every * 1000 : situation.isShown ? calm * 1000 : hiddenEvery
  // A little early is better than a whole period late.
  const pause = stretch(period, situation) - 200
  if (isUnsettled(situation) || getLiveSystem(system).cluster?.query !== name) return askedAt + pause
  // Every member has the same answer, so the members are asked in turn.
  const times = all.flatMap((one) => one.askedAt.get(id) ?? [])
  return askedAt === Math.min(...times) ? Math.max(...times) + pause : Number.POSITIVE_INFINITY
}

/** Selects the queries that are due on one controller, the most urgent first. */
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
