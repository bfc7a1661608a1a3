// A snapshot freezes the controllers. After it, health checks and heartbeats need a moment, and that is not the learner's fault.

import type { SettleOptions } from '../../check/retry.ts'
import { type CourseLab, factChecksOf } from '../../course/course.ts'
import type { JournalLine } from '../store/journal.ts'

/** The time that a cluster gets after a snapshot, ms, times the machine's slowness. */
const recoveryTime = 20_000

/** The checks that passed before a snapshot of the last seconds, or whose task the reference solution had done. */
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
    factChecksOf(lab).filter(({ id, task }) => {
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
