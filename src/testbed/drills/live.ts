import { callError, environmentError } from '../../base/errors.ts'
import type { DrillAnswer } from '../../checks/outages/log.ts'
import type { Tally } from '../../checks/outages/tally.ts'
import { type Drill, type Drills, requireDrillItem } from '../../course/drills/drills.ts'
import { otherCause } from '../../course/drills/schema.ts'
import { listRuns } from '../../progress/drills/runs.ts'
import { readJournal } from '../../progress/journal/journal.ts'
import { type CurrentDrill, readLiveDrill } from '../../progress/store/drill.ts'
import type { Home } from '../../progress/store/home.ts'
import { appendLog, followLog, type ReadLog } from './log-file.ts'

/** The learner works on this drill now. */
export interface LiveDrill {
  readonly drill: Drill
  readonly current: CurrentDrill
  readonly read: ReadLog
}

export const findLiveDrill = async (home: Home, { all }: Drills): Promise<LiveDrill | undefined> => {
  const current = await readLiveDrill(home)
  return current && { drill: requireDrillItem('drill', all, current.name), current, read: followLog(home, current) }
}

/** @throws environment error `drill-broken-off` if the last drill has not come to its end, else `drill-absent` */
export const requireLiveDrill = async (home: Home, drills: Drills): Promise<LiveDrill> => {
  const live = await findLiveDrill(home, drills)
  if (live !== undefined) return live
  const last = listRuns(await readJournal(home)).at(-1)
  throw last !== undefined && last.ended === undefined
    ? environmentError('drill-broken-off', { drill: last.drill })
    : environmentError('drill-absent', {})
}

/**
 * Changes an answer. Parts that no longer fit are dropped, and the evidence becomes the learner's latest command that
 * contains it. @throws call errors for a system, a cause or a command that does not exist
 */
export const changeAnswer = (
  { common }: Drill,
  { answer: before, timeline }: Pick<Tally, 'answer' | 'timeline'>,
  change: DrillAnswer
): DrillAnswer => {
  const { cause: lastCause, ...rest } = before
  const isOtherSystem = change.system !== undefined && change.system !== before.system
  const blames = change.nodes !== undefined || change.system !== undefined || change.cause !== undefined
  const answer: DrillAnswer = {
    ...rest,
    ...(isOtherSystem || lastCause === undefined ? {} : { cause: lastCause }),
    ...(blames ? { isWrong: true } : {}),
    ...change
  }
  const system = answer.system === undefined ? undefined : requireDrillItem('system', common.systems, answer.system)
  if (answer.cause !== undefined) {
    if (system === undefined) throw callError('drill-system-first', {})
    // A hidden cause is accepted, but the error for a wrong name must not offer it.
    const known = system.causes.filter(({ id, hidden }) => hidden !== true || id === answer.cause)
    requireDrillItem('cause', [...known, { id: otherCause }], answer.cause)
  }
  if (change.evidence !== undefined) {
    const { evidence: part } = change
    const commands = timeline.commands.map(({ text }) => text)
    answer.evidence = commands.find((text) => text === part) ?? commands.findLast((text) => text.includes(part))
    if (answer.evidence === undefined) throw callError('drill-evidence', { text: part.slice(0, 80) })
  }
  if (answer.isWrong !== false) return answer
  return { isWrong: false, ...(answer.evidence === undefined ? {} : { evidence: answer.evidence }) }
}

export const noteAnswer = (home: Home, answer: DrillAnswer): Promise<void> =>
  appendLog(home, [{ entry: 'answer', at: Date.now(), answer }])
