// The start of a lab is the state just before the work on it. Until that work begins, the start follows the other labs.

import { QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type CourseLab, isOfQuestions, isStandalone } from '../../course/course.ts'
import { holdsAllWorkOf } from '../../progress/score/work.ts'
import { findFreeName, findSnapshot, nameStartSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import { isOfHomework, type Milestone } from '../../progress/snapshots/timeline.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { findNextLab } from '../../progress/study/next-lab.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import { deleteSnapshots, saveSnapshot } from '../snapshots/snapshots.ts'
import { type Scan, scanWork } from './scan.ts'
import { trySaving } from './try-saving.ts'

const startsOf = ({ timeline }: Study, lab: CourseLab): readonly Milestone[] =>
  timeline.milestones.filter((milestone) => milestone.role === 'start' && milestone.lab === lab.id)

/** Tells whether the present state can be a lab's start. A standalone lab or a challenge builds its own start. */
export const isBeforeWork = ({ course, timeline, workspace }: Study, lab: CourseLab): boolean =>
  workspace.rules.savesMilestones && !isStandalone(course, lab) && timeline.present.labs[lab.id] === undefined

const isSavedIn = ({ course, timeline: { present } }: Study, milestones: readonly Milestone[]): boolean =>
  milestones.some(
    ({ holds, isChecked }) =>
      isChecked && holds && holdsAllWorkOf(course, holds, present) && holdsAllWorkOf(course, present, holds)
  )

/** Tells whether no start of this lab holds exactly what the controllers hold. */
export const lacksStart = (study: Study, lab: CourseLab): boolean => !isSavedIn(study, startsOf(study, lab))

/** Tells whether the controllers hold work that only an undo point has, or no snapshot at all. */
export const hasUnsavedWork = (study: Study): boolean =>
  !isSavedIn(
    study,
    study.timeline.milestones.filter((milestone) => isOfHomework(milestone) && milestone.role !== 'undo')
  )

/** Saves the controllers as a lab's start. An earlier start is replaced only if it is known to hold no other work. */
export const saveStart = async (open: Testbed, { study, holds }: Scan, lab: CourseLab, job: Job): Promise<Testbed> => {
  const outdated = startsOf(study, lab)
    .filter((start) => holds && start.isChecked && start.holds && holdsAllWorkOf(study.course, holds, start.holds))
    .map(({ name }) => findSnapshot(open.manifest, name))
  const cleared = await deleteSnapshots(open, outdated, job)
  const [usual, taken] = [nameStartSnapshot(lab), cleared.manifest.snapshots.map(({ name }) => name)]
  const name = taken.includes(usual) ? findFreeName(usual, taken) : usual
  return { ...cleared, manifest: await saveSnapshot(cleared, name, job, { lab: lab.id, holds }) }
}

/** Saves the start of a lab that is not begun. If that fails, `reset` takes an earlier snapshot and says so. */
export const keepStart = (open: Testbed, study: Study, lab: CourseLab, command: string, job: Job): Promise<boolean> =>
  trySaving(open, command, async (locked) => {
    const scan = await scanWork(locked, study.course.folder)
    if (scan.holds && isBeforeWork(scan.study, lab) && lacksStart(scan.study, lab))
      await saveStart(locked, scan, lab, job)
  })

/** Finds the lab that a learner without the UI begins next: the current lab, or the lab after a finished lab. */
const findLabToBegin = (study: Study): CourseLab | undefined => {
  const { course, progress, current, workspace } = study
  const isFinished = isOfQuestions(current) || progress.get(current.id)?.state === 'passed'
  const lab = isFinished ? findNextLab(course, progress, current)?.lab : current
  return lab && !isOfQuestions(lab) && workspace.labs.includes(lab.id) && isBeforeWork(study, lab) ? lab : undefined
}

/** Saves the start of the next lab, before a shell outside the UI can change the controllers. */
export const keepStartBeforeShell = async (
  open: Testbed,
  courseFolder: string,
  command: string,
  job: Job
): Promise<void> => {
  const study = await openStudy(open.home, courseFolder).catch((error: unknown) => {
    // A learner needs the shell also while the course cannot be read.
    if (!(error instanceof QuorateError)) throw error
  })
  const lab = study && findLabToBegin(study)
  if (study && lab && lacksStart(study, lab)) await keepStart(open, study, lab, command, job)
}
