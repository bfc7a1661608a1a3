import type { CheckReport, LabResult } from '../../check/outcome.ts'
import { QuorateError } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { doneSnapshotName } from '../snapshots/snapshot-names.ts'
import { saveSnapshot } from '../snapshots/snapshots.ts'
import type { Home } from '../store/home.ts'
import { appendJournal, type JournalEvent } from '../store/journal.ts'
import { acquire } from '../store/lock.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { readRecord } from '../store/record.ts'
import { experimentsOwed } from './progress.ts'
import { requireCourseLab, type Study } from './study.ts'

const eventOf = ({ id, outcome, points, possible, checks }: LabResult): JournalEvent => ({
  event: 'checked',
  lab: id,
  outcome,
  points,
  possible,
  checks: Object.fromEntries(checks.map((check) => [check.id.slice(id.length + 1), check.outcome]))
})

/** Records the results of checks without marking labs as passed. */
export const noteChecked = (home: Home, report: CheckReport): Promise<void> =>
  appendJournal(home, ...report.labs.map(eventOf))

/** Whether a lab still needs experiments after this result. */
export const owesExperiments = ({ course, progress }: Study, { id, checks }: LabResult): boolean =>
  experimentsOwed(requireCourseLab(course, id), progress.get(id)).some(
    (name) => !checks.some((check) => check.id === `${id}.${name}` && check.outcome === 'pass')
  )

/** A lab that was passed for the first time. */
export interface PassedLab {
  readonly id: string
  /** Whether the controllers were saved as the snapshot `<lab>/done`. */
  readonly isKept: boolean
}

/**
 * Records the results of checks. The first time that a lab is passed, the controllers are saved as `<lab>/done`. If
 * several are passed at once, only the last one gets this snapshot: in one for an earlier lab, the later ones would be
 * done already.
 * @returns the labs that were passed for the first time
 */
export const noteResults = async (
  open: OpenLab,
  study: Study,
  report: CheckReport,
  command: string,
  job: Job
): Promise<readonly PassedLab[]> => {
  const { home } = open
  const passed = report.labs
    .filter(
      ({ id, outcome, checks }) => checks.length > 0 && outcome === 'pass' && study.progress.get(id)?.state !== 'passed'
    )
    .filter((result) => !owesExperiments(study, result))
  await appendJournal(
    home,
    ...report.labs.map(eventOf),
    ...passed.map(({ id }): JournalEvent => ({ event: 'passed', lab: id }))
  )
  const last = study.course.labs.findLast((lab) => passed.some(({ id }) => id === lab.id))
  const isKept = last !== undefined && (await keepDone(open, last.id, command, job))
  return passed.map(({ id }) => ({ id, isKept: isKept && id === last?.id }))
}

/** @returns whether the snapshot exists */
const keepDone = async (open: OpenLab, id: string, command: string, job: Job): Promise<boolean> => {
  const name = doneSnapshotName({ id })
  try {
    const lock = await acquire(open.home.lock, command)
    try {
      const record = (await readRecord(open.home)) ?? open.record
      if (record.snapshots.some((snapshot) => snapshot.name === name)) return true
      await saveSnapshot({ ...open, record }, name, job, { lab: id })
      return true
    } finally {
      await lock.release()
    }
  } catch (error) {
    // The lab is passed without the snapshot, too. `goto` then solves the lab instead.
    if (!(error instanceof QuorateError)) throw error
    return false
  }
}
