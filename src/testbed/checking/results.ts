import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { CheckReport, LabResult } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import { type JournalEvent, readAllLines } from '../../progress/journal/journal.ts'
import { listOwedExperiments } from '../../progress/score/progress.ts'
import { leftPoint, nameDoneSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { Home } from '../../progress/store/home.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { requireCourseLab, type Study } from '../../progress/study/study.ts'
import { saveSnapshot } from '../snapshots/snapshots.ts'
import { appendResults } from './append-results.ts'
import { isRepeat } from './repeats.ts'
import { scanWork } from './scan.ts'
import { trySaving } from './try-saving.ts'

export const makeCheckedEvent = ({ id, outcome, points, possible, checks }: LabResult): JournalEvent => ({
  event: 'checked',
  lab: id,
  outcome,
  points,
  possible,
  checks: Object.fromEntries(checks.map((check) => [check.id.slice(id.length + 1), check.outcome]))
})

/** Tells whether a lab still needs experiments after this result. */
export const owesExperiments = ({ course, progress }: Study, { id, checks }: LabResult): boolean =>
  listOwedExperiments(requireCourseLab(course, id), progress.get(id)).some(
    (name) => !checks.some((check) => check.id === `${id}.${name}` && check.outcome === 'pass')
  )

/** This lab was passed for the first time. */
export interface PassedLab {
  readonly id: string
  /** The value is true if the controllers were saved as the snapshot `<lab>/done`. */
  readonly isKept: boolean
}

/**
 * Records the results of checks. When a lab is passed for the first time, the controllers are saved as `<lab>/done`. If
 * several labs are passed at once, only the last lab gets this snapshot, because the snapshot of an earlier lab would
 * already hold the work of the later labs.
 * @returns the labs that were passed for the first time
 */
export const noteResults = async (
  open: Testbed,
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
  await appendResults(
    home,
    ...report.labs.map(makeCheckedEvent).filter((event) => !isRepeat(study, event)),
    ...passed.map(({ id }): JournalEvent => ({ event: 'passed', lab: id }))
  )
  const last = study.course.labs.findLast((lab) => passed.some(({ id }) => id === lab.id))
  const keepDone = (lab: CourseLab): Promise<boolean> =>
    trySaving(open, command, async (locked) => {
      const name = nameDoneSnapshot(lab)
      if (locked.manifest.snapshots.some((snapshot) => snapshot.name === name)) return
      const { holds } = await scanWork(locked, study.course.folder, { known: report.labs.map(({ id }) => id) })
      await saveSnapshot(locked, name, job, { lab: lab.id, holds })
    })
  const isKept = last !== undefined && study.workspace.rules.savesMilestones && (await keepDone(last))
  return passed.map(({ id }) => ({ id, isKept: isKept && id === last?.id }))
}

/** Tells whether another command may have replaced the state that checks saw. `began` is in ms since 1970. */
export const isOutdated = async (home: Home, began: number): Promise<boolean> => {
  const restored = (await readAllLines(home)).findLast(({ event }) => event === 'snapshot-restored')
  const at = Date.parse(restored?.at ?? '')
  return (began < at && at <= Date.now()) || (await findHolder(home.gradeLock)) !== undefined
}

/** A study is valid for one workspace only. @throws environment error `workspace-changed` */
export const requireSameWorkspace = async ({ home, manifest }: Testbed): Promise<void> => {
  const { workspace, snapshots } = (await readManifest(home)) ?? manifest
  const isLeft = snapshots.some(({ name }) => name === leftPoint)
  if (workspace !== manifest.workspace || isLeft) throw environmentError('workspace-changed', {})
}
