// This module is the second half of `solve`. It applies the solution, and finds out whether the solution has worked.

import type { QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { Judgement } from '../../checks/judge/evaluate.ts'
import { type CourseLab, listFactChecks } from '../../course/course.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { scanWork } from '../checking/scan.ts'
import { isScriptError } from '../solving/side-by-side.ts'
import type { OnSolve } from '../solving/solve.ts'
import { solveTasks } from './build-start.ts'
import { allPass, waitForChecks } from './until-green.ts'
import type { Solving } from './way-to-start.ts'

export type SolveEnd =
  /** `waiting` means that a single task was solved, and its checks wait for another task. */
  | { readonly kind: 'passed' | 'waiting' }
  /** The list `checks` is empty if the controllers could not be asked. */
  | { readonly kind: 'failed'; readonly checks: readonly FactCheck[] }
  | { readonly kind: 'stopped'; readonly task: string; readonly error: QuorateError }

export interface SolveResult {
  /** The scripts of these tasks ran to their end. */
  readonly solved: readonly string[]
  readonly end: SolveEnd
}

/** @param task the only task that was asked for */
const judgeSolution = (judgements: readonly Judgement[], task: string | undefined): SolveEnd => {
  const own = judgements.filter(({ check }) => task === undefined || check.task === task)
  if (allPass(own)) return { kind: 'passed' }
  const causes = judgements.filter(
    (judgement) => own.includes(judgement) || own.some(({ blockedBy }) => blockedBy === judgement.check.id)
  )
  const wrong = task === undefined ? ['fail', 'error', 'not-yet'] : ['fail', 'error']
  const checks = causes.flatMap(({ check, outcome }) => (wrong.includes(outcome) ? check : []))
  return checks.length === 0 ? { kind: 'waiting' } : { kind: 'failed', checks }
}

/**
 * Solves tasks, and waits until the lab passes or its checks have had their time.
 * @param others labs that have passed before. A solution restarts their services, so they get the same time
 */
export const solveLab = async (
  open: Testbed,
  study: Study,
  solving: Solving,
  job: Job,
  { task, others, onSolve }: { task: string | undefined; others: readonly CourseLab[]; onSolve: OnSolve }
): Promise<SolveResult> => {
  const { lab } = solving
  const begun: string[] = []
  const onTask: OnSolve = (_, id) => {
    begun.push(id)
    onSolve(lab, id)
  }
  try {
    await solveTasks(open, study, solving, job, onTask, { only: task === undefined ? undefined : solving.tasks })
  } catch (error) {
    const last = begun.pop()
    if (last === undefined || !isScriptError(error)) throw error
    await scanWork(open, study.course.folder)
    return { solved: begun, end: { kind: 'stopped', task: last, error } }
  }
  await scanWork(open, study.course.folder)
  const results = await waitForChecks(open, study, [...new Set([lab, ...others])], job, {
    isReached: (checked, judgements) =>
      checked === lab ? judgeSolution(judgements, task).kind !== 'failed' : allPass(judgements),
    limit: Math.max(...listFactChecks(lab).map(({ within = 0 }) => within))
  })
  const judgements = results.get(lab) ?? (listFactChecks(lab).length === 0 ? [] : undefined)
  return { solved: begun, end: judgements ? judgeSolution(judgements, task) : { kind: 'failed', checks: [] } }
}
