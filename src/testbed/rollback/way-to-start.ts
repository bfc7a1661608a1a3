// This module chooses how the controllers get to the start of a lab, by what the snapshots hold.

import { environmentError } from '../../base/errors.ts'
import { type CourseLab, isOfQuestions, isStandalone, listNeededLabs } from '../../course/course.ts'
import { listGradedLabs } from '../../course/grading/parts.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import { findDoneTasks, findEarnedTasks } from '../../progress/score/earned.ts'
import { listSolvedTasks } from '../../progress/score/solved.ts'
import { countBrokenChecks, countLostWork, isGreen } from '../../progress/score/work.ts'
import { isOfHomework, type Milestone } from '../../progress/snapshots/timeline.ts'
import { type Contents, type LabWork, noContents } from '../../progress/store/contents.ts'
import { findLabsToRebuild } from '../../progress/study/resume.ts'
import type { Study } from '../../progress/study/study.ts'

/**
 * - `earlier`: All earlier labs of the course have to pass.
 * - `needed`: Only the labs that this lab needs have to pass.
 * - `reset`: The needed labs stay as the learner had them, passed or not.
 */
export type StartKind = 'earlier' | 'needed' | 'reset'

/** The reference solution is to do these tasks. */
export interface Solving {
  readonly lab: CourseLab
  readonly tasks: readonly string[]
  /** These of the tasks cost nothing, because the learner has earned their points before. */
  readonly earned: readonly string[]
}

export interface Way {
  /** This snapshot is restored. The base is undefined if the controllers are the best state to go on from. */
  readonly base: Milestone | undefined
  readonly solving: readonly Solving[]
  /** These labs have to pass at the end. */
  readonly required: readonly CourseLab[]
}

/** Lists the checks of these tasks that count for the grade. */
const gradedChecks = ({ course }: Study, lab: CourseLab, tasks: readonly string[]): readonly CheckDefinition[] =>
  listGradedLabs(course).some(({ id }) => id === lab.id) ? lab.checks.filter(({ task }) => tasks.includes(task)) : []

/** Plans the solution of tasks in a state. A task that the reference has done there already stays without points. */
export const planSolving = (
  study: Study,
  lab: CourseLab,
  tasks: readonly string[],
  state: Contents | undefined
): Solving => {
  const solved = listSolvedTasks(study, lab.id, state)
  return { lab, tasks, earned: findEarnedTasks(study.journal, lab).filter((task) => !solved.includes(task)) }
}

export const listUnearnedTasks = ({ tasks, earned }: Solving): readonly string[] =>
  tasks.filter((task) => !earned.includes(task))

export const listMissingTasks = (lab: CourseLab, work: LabWork | undefined): readonly string[] => {
  if (isGreen(lab, work)) return []
  const done = findDoneTasks(lab, work?.passing ?? [])
  return lab.tasks.flatMap(({ id }) => (done.includes(id) ? [] : id))
}

const isStartOf = (lab: CourseLab, base: Milestone | undefined): boolean =>
  base?.role === 'start' && base.lab === lab.id

const wantedLabs = (study: Study, lab: CourseLab, kind: StartKind): readonly CourseLab[] => {
  const { course, timeline } = study
  const { labs: begun } = timeline.present
  // A learner who returns to a lab has chosen an order already.
  const isFirstVisit = !isStandalone(course, lab) && !timeline.milestones.some((base) => isStartOf(lab, base))
  const earlier = course.labs.slice(
    0,
    course.labs.findIndex(({ id }) => id === lab.id)
  )
  const labs =
    kind === 'earlier' && isFirstVisit
      ? earlier.filter((other) => !isStandalone(course, other))
      : listNeededLabs(course, lab)
  const wasSkipped = ({ id }: CourseLab): boolean =>
    kind === 'reset' && begun[lab.id] !== undefined && begun[id] === undefined
  const rebuilt = kind === 'reset' || isStandalone(course, lab) ? [] : findLabsToRebuild(study, lab)
  const ids = [...labs, ...rebuilt].map(({ id }) => id)
  return course.labs.filter((other) => ids.includes(other.id) && !isOfQuestions(other) && !wasSkipped(other))
}

const wayFrom = (study: Study, wanted: readonly CourseLab[], kind: StartKind, base: Milestone | undefined): Way => {
  const holds = base === undefined ? study.timeline.present : base.holds
  const required = wanted.filter(({ id }) => kind !== 'reset' || holds?.labs[id] === undefined)
  // The apparent contents of an unchecked snapshot are believed here, and are checked after its restore.
  const solving = (holds === undefined ? [] : required).flatMap((lab) => {
    const work = holds?.labs[lab.id]
    const believed = base === undefined || base.isChecked ? [] : (work?.solved ?? [])
    const tasks = listMissingTasks(lab, work).filter((task) => !believed.includes(task))
    return tasks.length === 0 ? [] : planSolving(study, lab, tasks, holds)
  })
  return { base, solving, required }
}

const isUsable = (lab: CourseLab, base: Milestone): boolean => {
  if (base.holds === undefined) return isStartOf(lab, base)
  return isOfHomework(base) && base.holds.labs[lab.id] === undefined
}

const sumOver = <T>(items: readonly T[], count: (item: T) => number): number =>
  items.reduce((sum, item) => sum + count(item), 0)

/** Lists the disadvantages of a way, the most important first. */
const costsOf = (study: Study, lab: CourseLab, { base, solving, required }: Way): readonly number[] => {
  const { course, timeline } = study
  const holds = base === undefined ? timeline.present : (base.holds ?? noContents)
  const uncounted = required.flatMap((other) =>
    gradedChecks(study, other, [
      ...listSolvedTasks(study, other.id, holds),
      ...solving.filter((step) => step.lab === other).flatMap(listUnearnedTasks)
    ])
  )
  return [
    sumOver(uncounted, ({ points }) => points),
    // A solution expects a clean start, and may fail on a service that is broken.
    sumOver(required, (other) => countBrokenChecks(other, holds.labs[other.id])),
    sumOver(course.labs, (other) => countLostWork(other, timeline.present, holds)),
    sumOver(solving, ({ tasks }) => tasks.length),
    sumOver(Object.values(holds.labs), ({ solved }) => solved.length),
    // The present state and undo points may hold damage that no check sees.
    base === undefined ? 3 : base.role === 'undo' ? 2 : isStartOf(lab, base) ? 0 : 1,
    base?.isPassed ? 0 : 1,
    // A snapshot from the middle of this lab, before its first check passed, may hold such damage, too.
    base?.role === 'learner' && base.lab === lab.id ? 1 : 0
  ]
}

/** @param isChecked whether the present state has just been checked */
export const findWayToStart = (study: Study, lab: CourseLab, kind: StartKind, isChecked: boolean): Way => {
  const {
    course,
    timeline: { milestones, present }
  } = study
  const [first] = milestones
  if (first === undefined) throw environmentError('lab-absent', {})
  if (isStandalone(course, lab)) {
    const start = milestones.findLast((base) => isStartOf(lab, base))
    return start
      ? { base: start, solving: [], required: [] }
      : wayFrom(study, wantedLabs(study, lab, 'needed'), 'needed', first)
  }
  const isDamaged =
    kind === 'reset' && course.labs.some((other) => countBrokenChecks(other, present.labs[other.id]) > 0)
  const mayStay = isChecked && !isDamaged && present.labs[lab.id] === undefined
  const wanted = wantedLabs(study, lab, kind)
  return [...milestones.filter((base) => isUsable(lab, base)), ...(mayStay ? [undefined] : [])]
    .map((base) => wayFrom(study, wanted, kind, base))
    .map((way) => ({ way, costs: costsOf(study, lab, way) }))
    .reduce((best, newer) => {
      const difference = newer.costs.map((cost, index) => cost - (best.costs[index] ?? 0)).find(Boolean) ?? 0
      return difference > 0 ? best : newer
    }).way
}
