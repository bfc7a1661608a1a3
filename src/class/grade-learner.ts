// This module grades one learner of a class. It checks a copy of each workspace in turn, and makes one submission.

import { deskPrefix } from '../base/desk.ts'
import type { Job } from '../base/job.ts'
import { findAllowance, findGivenCredit } from '../grading/gradebook/adjustments.ts'
import { findCountedResult } from '../grading/gradebook/counted.ts'
import { gradeSubmission } from '../grading/gradebook/intake.ts'
import { type ExaminedStop, noteExamined } from '../grading/hand-in/examine.ts'
import { examineStop } from '../grading/hand-in/hand-in.ts'
import { type GradingPlan, planGrading, type Stop } from '../grading/hand-in/plan.ts'
import type { CheckOptions } from '../grading/hand-in/run-all-checks.ts'
import type { GradingContext } from '../grading/scoring/regrade.ts'
import type { Adjustment, SubmissionFinding } from '../i18n/subjects/submission-finding.ts'
import { sumTotal } from '../progress/score/total.ts'
import type { Home } from '../progress/store/home.ts'
import { writeLearner } from '../progress/store/learner.ts'
import { createManifest, readManifest, writeManifest } from '../progress/store/manifest.ts'
import { upgradeHome } from '../testbed/workspace/upgrade-home.ts'
import type { ClassAttempt } from './exam/attempt.ts'
import type { Grader } from './grade.ts'
import type { SeatOnMachine } from './seats/seat.ts'
import type { ClassMember } from './store.ts'

export interface LearnerGrading extends Pick<CheckOptions, 'locale' | 'onEvent'> {
  readonly grader: Grader
  readonly courseFolder: string
  readonly job: Job
  /** The instructor named these parts. An empty list stands for all homework. */
  readonly ids: readonly string[]
}

/** This callback gets the instructor's copy of the learner's home, with the results, before the copy is removed. */
type Finish<T> = (home: Home, plan: GradingPlan, results: readonly ExaminedStop[]) => Promise<T>

/** Plans the grading of a copied home. The seed and the addresses come from the instructor, not from the desk. */
const planCopy = async (
  home: Home,
  { seed }: ClassMember,
  { courseFolder, ids }: LearnerGrading
): Promise<GradingPlan> => {
  await writeLearner(home, { version: 1, seed })
  const manifest = await readManifest(home).catch(() => undefined)
  await writeManifest(home, { ...(manifest ?? createManifest('lxd', deskPrefix)), prefix: deskPrefix })
  await upgradeHome(home, courseFolder)
  return planGrading({ home, courseFolder, isInClass: true }, ids)
}

export const gradeHomework = async <T>(
  seat: SeatOnMachine,
  learner: ClassMember,
  grading: LearnerGrading,
  finish: Finish<T>
): Promise<T> => {
  const results: ExaminedStop[] = []
  const startedAt = new Date().toISOString()
  const listOpen = ({ stops }: GradingPlan): readonly Stop[] =>
    stops.filter(({ study }) => !results.some((done) => done.study.workspace.id === study.workspace.id))
  // The learner keeps working, and may switch workspaces. So each copy is planned with the files fetched for it.
  for (;;) {
    const planned = Promise.withResolvers<GradingPlan>()
    const choose = async (home: Home): Promise<string | undefined> => {
      planned.resolve(await planCopy(home, learner, grading))
      return listOpen(await planned.promise)[0]?.study.workspace.id
    }
    const done = await grading.grader.homework(seat, learner, choose, async (home, boot) => {
      const plan = await planned.promise
      const [stop, next] = listOpen(plan)
      if (stop)
        results.push({
          ...stop,
          ...(await boot((testbed, restore) => examineStop(testbed, stop, { ...grading, startedAt }, { restore })))
        })
      if (next) return undefined
      for (const result of results) await noteExamined(home, result, true)
      return { value: await finish(home, plan, results) }
    })
    if (done) return done.value
  }
}

export const gradeSavedExam = <T>(
  seat: SeatOnMachine,
  learner: ClassMember,
  { exam, attempt }: { readonly exam: string; readonly attempt: ClassAttempt },
  grading: LearnerGrading,
  finish: Finish<T>
): Promise<T> =>
  grading.grader.exam(seat, learner, exam, attempt, async (home, boot) => {
    const plan = await planGrading({ home, courseFolder: grading.courseFolder }, [exam])
    const options = { ...grading, startedAt: new Date().toISOString() }
    const results: ExaminedStop[] = []
    for (const stop of plan.stops)
      results.push({ ...stop, ...(await boot((testbed, restore) => examineStop(testbed, stop, options, { restore }))) })
    for (const result of results) await noteExamined(home, result)
    return finish(home, plan, results)
  })

/** Counts one learner's files as the gradebook will: the total, and the findings about results that have fallen. */
export const countFiles = async (files: readonly string[], own: readonly Adjustment[], grading: GradingContext) => {
  const { course } = grading
  const results = await Promise.all(
    files.map((file) => gradeSubmission(file, { ...grading, allowance: findAllowance(own) }))
  )
  const graded = results.filter((result) => result.kind === 'graded')
  const findResult = (part: string) => findCountedResult(graded, part, course.file.grading?.counts)
  const excused = own.flatMap((adjustment) => (adjustment.kind === 'excused' ? adjustment.lab : []))
  return {
    total: sumTotal(course, ({ id }) => findGivenCredit(own, id) ?? findResult(id)?.lab.credit, excused),
    findFallen: (part: string): readonly SubmissionFinding[] =>
      findGivenCredit(own, part) === undefined && !excused.includes(part) ? (findResult(part)?.findings ?? []) : []
  }
}
