import type { Job } from '../../base/job.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { describeWorkspaces } from '../../progress/study/overview.ts'
import { findSwitchForLab, openStudy } from '../../progress/study/study.ts'
import type { OnSolve } from '../../testbed/solving/solve.ts'
import type { BackgroundWork } from '../../tui/work/background-work.ts'
import type { CliContext } from '../context.ts'

/** Says which task of which lab the reference solution is doing for a new workspace. */
export const tellSolving =
  ({ remark, messages }: CliContext): OnSolve =>
  (lab, task) =>
    remark(messages.cli.goto.solving(lab.id, task))

/**
 * Opens the workspace of a lab if needed. A switch loses nothing, so nobody is asked.
 * @param backgroundWork takes over the wait for the services, if a UI opens next
 * @returns the study there
 */
export const switchForLab = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  goesToStart = false,
  backgroundWork?: BackgroundWork
): Promise<Study> => {
  const target = findSwitchForLab(study, lab, goesToStart)
  if (target === undefined) return study
  const words = context.messages.workspace
  const left = words.name(study.workspace)
  context.remark(target.isNew ? words.building({ left, lab: lab.id }) : words.switching({ left, lab: lab.id }))
  const { switchToLab } = await import('../../testbed/workspace/open-lab.ts')
  const work = (job: Job): Promise<void> => switchToLab(context.lab, lab.id, job, tellSolving(context), goesToStart)
  await (backgroundWork ? backgroundWork.runUntilShells(context.job, work) : work(context.job))
  const there = await openStudy(context.home, context.courseFolder)
  for (const line of describeWorkspaces(there, context.messages)) context.remark(line)
  return there
}
