// This module finds the earned tasks, which `goto` and `solve` rebuild for free (docs/reference/grading.md, "Earned
// tasks").

import { type CourseLab, getWrittenPoints, isExperiment, listFactChecks } from '../../course/course.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { listOwnRuns } from './solved.ts'

type Journal = readonly JournalLine[]

/**
 * Finds the tasks that are done if these checks pass. If all points of a task come from experiments, these experiments
 * must have passed, because the other checks of the task may pass before any work is done.
 */
export const findDoneTasks = (lab: CourseLab, passing: readonly string[]): readonly string[] =>
  lab.tasks.flatMap(({ id }) => {
    const passes = (check: { readonly id: string }): boolean => passing.includes(check.id)
    const ofFacts = listFactChecks(lab).filter(({ task }) => task === id)
    const experiments = lab.checks.filter(isExperiment).filter(({ task }) => task === id)
    const isShown =
      ofFacts.some((check) => getWrittenPoints(check) > 0) || (experiments.length > 0 && experiments.every(passes))
    return isShown && ofFacts.every(passes) ? id : []
  })

const listPassedChecks = (journal: Journal, lab: CourseLab): readonly string[] =>
  listOwnRuns(journal, lab).flatMap(({ checks }) => Object.keys(checks).filter((id) => checks[id] === 'pass'))

/** Also looks at the results of checks, because a hand-in writes its results but does not mark a lab as passed. */
export const hasPassed = (journal: Journal, lab: CourseLab): boolean => {
  if (journal.some((line) => line.event === 'passed' && line.lab === lab.id)) return true
  const needed = lab.needsExperiments ? lab.checks : listFactChecks(lab)
  if (needed.length === 0) return false
  return listOwnRuns(journal, lab).some(({ checks }) => needed.every(({ id }) => checks[id] === 'pass'))
}

/** Tells whether each check and experiment of a task has passed once on the learner's own files. */
const hasPassedAllChecks = (journal: Journal, lab: CourseLab, task: string): boolean => {
  const passed = listPassedChecks(journal, lab)
  const checks = lab.checks.filter((check) => check.task === task)
  return checks.length > 0 && checks.every(({ id }) => passed.includes(id))
}

/** Tells whether the reference solution did a task whose checks have never passed on the learner's own files. */
export const isOnlySolved = (journal: Journal, lab: CourseLab, task: string): boolean =>
  journal.some((line) => line.event === 'solved' && line.lab === lab.id && line.task === task) &&
  !findDoneTasks(lab, listPassedChecks(journal, lab)).includes(task)

/** Tells whether an import shows the task as done. Experiments need not have run, so that a move costs no points. */
export const wasDoneElsewhere = (journal: Journal, lab: CourseLab, task: string): boolean => {
  const imported = journal.filter((line) => line.isImported)
  if (isOnlySolved(journal, lab, task)) return false
  return hasPassed(imported, lab) || findDoneTasks(lab, listPassedChecks(imported, lab)).includes(task)
}

/** Tells whether an experiment's last verdict is a failure. Without a verdict, the experiments it needs decide. */
const hasLastFailed = (journal: Journal, lab: CourseLab, name: string): boolean => {
  const experiment = lab.checks.filter(isExperiment).find(({ id }) => id === name)
  if (experiment === undefined) return false
  const outcomes = listOwnRuns(journal, lab).map(({ checks }) => checks[name])
  const verdict = outcomes.findLast((outcome) => outcome === 'pass' || outcome === 'fail')
  if (verdict !== undefined) return verdict === 'fail'
  return experiment.needs.some((need) => hasLastFailed(journal, lab, need))
}

/** Such a task is not earned, because its experiment would pass on the reference files without any work. */
const hasFailedExperiment = (journal: Journal, lab: CourseLab, task: string): boolean =>
  lab.checks.some((check) => check.task === task && hasLastFailed(journal, lab, check.id))

/** Tells whether the learner has finished a task. A task without checks is finished when its questions are answered. */
export const hasPassedTask = (journal: Journal, lab: CourseLab, task: string): boolean => {
  const isAnswered = ({ id }: { readonly id: string }): boolean =>
    journal.some((line) => line.event === 'answered' && line.lab === lab.id && line.question === id)
  if (!lab.checks.some((check) => check.task === task))
    return lab.quiz.filter((question) => question.task === task).every(isAnswered)
  const isDone = findDoneTasks(lab, listPassedChecks(journal, lab)).includes(task)
  return (isDone && !hasFailedExperiment(journal, lab, task)) || hasPassedAllChecks(journal, lab, task)
}

/** Tells whether a failed experiment would cost a rebuilt lab points. */
export const hasFailedWork = (journal: Journal, lab: CourseLab): boolean =>
  lab.tasks.some(({ id }) => hasFailedExperiment(journal, lab, id))

const isEarned = (journal: Journal, lab: CourseLab, task: string): boolean => {
  if (hasFailedExperiment(journal, lab, task)) return false
  return hasPassedAllChecks(journal, lab, task) || wasDoneElsewhere(journal, lab, task)
}

export const findEarnedTasks = (journal: Journal, lab: CourseLab): readonly string[] =>
  lab.tasks.map(({ id }) => id).filter((task) => isEarned(journal, lab, task))
