// A snapshot freezes the controllers. Afterwards, heartbeats and health checks need a moment, through no fault of the
// learner.

import type { SettleOptions } from '../../checks/judge/retry.ts'
import { type CourseLab, listFactChecks } from '../../course/course.ts'
import type { JournalLine } from '../../progress/journal/journal.ts'

/** A cluster gets this many milliseconds after a snapshot, times the slowness. */
const recoveryTime = 20_000

/** Finds the checks that passed before a very recent snapshot, or whose task the reference solution had done. */
export const findRecovery = (
  journal: readonly JournalLine[],
  labs: readonly CourseLab[],
  slowness: number,
  now: number
): SettleOptions['recovery'] => {
  const saved = journal.findLast(({ event }) => event === 'snapshot-saved')
  const age = now - Date.parse(saved?.at ?? '')
  if (saved === undefined || !(age >= 0 && age < recoveryTime * slowness)) return undefined
  const before = journal.slice(0, journal.indexOf(saved))
  const checks = labs.flatMap((lab) =>
    listFactChecks(lab).filter(({ id, task }) => {
      const last = before.findLast(
        (line) =>
          line.event === 'snapshot-restored' ||
          (line.event === 'checked' && line.lab === lab.id) ||
          (line.event === 'solved' && line.lab === lab.id && line.task === task)
      )
      return last?.event === 'solved' || (last?.event === 'checked' && last.checks[id] === 'pass')
    })
  )
  return { checks, until: recoveryTime * slowness - age }
}
