// This module counts the points that a hand-in would get, in the present state of the controllers or in a snapshot.

import { remember } from '../../base/remember.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { isOfHomework, type Timeline } from '../snapshots/timeline.ts'
import type { Briefing } from '../store/classroom.ts'
import { type Contents, noContents } from '../store/contents.ts'
import { countPoints } from './points.ts'
import type { LabProgress } from './progress.ts'
import { extractScreenRules } from './reductions.ts'
import { listSolvedTasks } from './solved.ts'
import { listCountedChecks } from './work.ts'

interface CreditInput {
  readonly course: Course
  readonly journal: readonly JournalLine[]
  readonly timeline: Timeline
  readonly briefing: Briefing | undefined
}

/** @returns a function that gives the points of a lab, with its questions, in a state of the controllers */
const createCreditCounter = (
  learner: CreditInput,
  lab: CourseLab,
  { answers }: Pick<LabProgress, 'answers'>
): ((state: Contents) => number) => {
  const rules = extractScreenRules(learner)
  const countItems = remember(
    (solved: readonly string[]) =>
      countPoints(rules, lab, {
        passes: () => true,
        solved,
        // During an exam, the journal has no verdicts.
        isRight: ({ id }) => answers[id] === true,
        at: new Date().toISOString()
      }).items,
    String
  )
  return (state) => {
    const checks = listCountedChecks(lab, state.labs[lab.id]?.passing)
    if (lab.challenge === 'repair' && checks.length < lab.checks.length) return 0
    const items = countItems(listSolvedTasks(learner, lab.id, state))
    const counted = items.filter(({ kind, name }) => kind === 'question' || checks.includes(name))
    return roundToHundredths(counted.reduce((sum, { credit }) => sum + credit, 0))
  }
}

/** Counts the points of a lab in one state of the controllers. */
export const countCreditInState = (
  study: CreditInput & { readonly progress: ReadonlyMap<string, LabProgress> },
  lab: CourseLab,
  state: Contents
): number => {
  const progress = study.progress.get(lab.id)
  return progress === undefined ? 0 : createCreditCounter(study, lab, progress)(state)
}

/** Computes the part of a lab's progress that depends on what the controllers hold. */
export const findPresentProgress = (
  learner: CreditInput,
  lab: CourseLab,
  progress: Pick<LabProgress, 'answers'>
): Pick<LabProgress, 'pointsNow' | 'better' | 'passing' | 'solved'> => {
  const { present, milestones } = learner.timeline
  const countCredit = createCreditCounter(learner, lab, progress)
  const passing = listCountedChecks(lab, present.labs[lab.id]?.passing)
  const pointsNow = countCredit(present)
  // If several snapshots have equal points, the newest snapshot wins.
  const better = milestones
    .filter((milestone) => isOfHomework(milestone) && milestone.holds?.labs[lab.id] !== undefined)
    .map(({ name, holds = noContents }) => ({ snapshot: name, points: countCredit(holds) }))
    .filter(({ points }) => points > pointsNow)
    .toSorted((first, second) => first.points - second.points)
    .at(-1)
  return { pointsNow, better, passing, solved: listSolvedTasks(learner, lab.id) }
}
