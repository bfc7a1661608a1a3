// Only this module decides how far a task is. An outcome only says whether facts are as expected. A state also says
// whether that is a mistake, because the checks of a task also fail while the learner has not finished the task.

import { isOfShell, listErrorOutput } from './finding.ts'
import type { CheckResult, CheckState, Outcome } from './outcome.ts'

export type TaskState = CheckState | 'experiments-left'

/** This much is known of the work on a task, besides the results of its checks. */
export interface TaskWork {
  readonly id: string
  /** The command log has nothing of the task, some commands, or all blocks of a page that has no work by hand. */
  readonly typed: 'nothing' | 'some' | 'all'
  /** This block has run last in the lab. The learner may be about to type it on the other controllers. */
  readonly lastBlock?: string | undefined
  readonly isSolved: boolean
  /** The checks with these full ids have passed on the way to this state of the controllers. */
  readonly passedBefore: readonly string[]
  /** The lesson lets the checks with these full ids wait until the next task is finished. */
  readonly waiting: readonly string[]
}

const isOpen = ({ outcome }: CheckResult): boolean => outcome !== 'pass'

const hasShellMistake = ({ findings = [] }: CheckResult, { id, lastBlock }: TaskWork): boolean =>
  findings
    .filter(isOfShell)
    .some(({ source, task, block }) => task === id && (source === 'refused-command' || block?.id !== lastBlock))

/** A missing setting may be the work of an open task, so it counts only if the failure points to the setting. */
const withoutOpenWork = (check: CheckResult): CheckResult => ({
  ...check,
  ...(check.findings && {
    findings: check.findings.filter(
      ({ source, facts, lines }) =>
        source !== 'right-setups' || facts.length > 0 || lines.some(({ isMissing }) => !isMissing)
    )
  })
})

/**
 * @param checks the checks of one lab, without experiments, whose outcome is their state as the learner starts them
 * @param tasks in the order of the lesson
 */
export const addCheckStates = (checks: readonly CheckResult[], tasks: readonly TaskWork[]): readonly CheckResult[] => {
  const checksOf = ({ id }: TaskWork): readonly CheckResult[] => checks.filter(({ task }) => task === id)
  const hasPassed = (task: TaskWork): boolean => checksOf(task).every(({ id }) => task.passedBefore.includes(id))
  const usesBlocks = tasks.some(({ typed }) => typed !== 'nothing')
  const isLeftBehind = (at: number): boolean => tasks.slice(at + 1).some(({ typed }) => typed !== 'nothing')
  const isFinished = (task: TaskWork, at: number): boolean =>
    task.isSolved || task.typed === 'all' || hasPassed(task) || (task.typed === 'some' && isLeftBehind(at))
  const finished = tasks.filter(isFinished)
  const firstOpen = tasks.find((task) =>
    checksOf(task).some((check) => isOpen(check) && !task.waiting.includes(check.id))
  )

  const stateOf = (check: CheckResult, task: TaskWork, at: number): CheckState => {
    if (check.outcome === 'pass') return 'passed'
    if (hasShellMistake(check, task)) return 'failed'
    const hasSigns = checksOf(task).some(({ outcome, missingOn }) => outcome === 'fail' || missingOn !== undefined)
    const isBegun = finished.includes(task) || task.typed === 'some' || (task === firstOpen && hasSigns && !usesBlocks)
    const isByHand = task.typed === 'nothing' && task === firstOpen
    if (isByHand && check.outcome === 'fail' && listErrorOutput(check).length > 0) return 'failed'
    if (!isBegun) return 'not-begun'
    const next = tasks[at + 1]
    const mayWait = check.outcome === 'not-yet' && task.waiting.includes(check.id) && next && !finished.includes(next)
    const hasBroken = task.passedBefore.includes(check.id)
    // Right after the last block, a service may still be on its way.
    const isDue = finished.includes(task) ? hasBroken || check.underWay === undefined : hasBroken && isByHand
    return isDue && !mayWait && (check.outcome === 'fail' || check.outcome === 'not-yet') ? 'failed' : 'under-way'
  }

  return checks.map((check) => {
    const at = tasks.findIndex(({ id }) => id === check.task)
    const task = tasks[at]
    if (task === undefined) return check
    const hasOpenWork = tasks.slice(at + 1).some((later) => !finished.includes(later) && checksOf(later).some(isOpen))
    return { ...(hasOpenWork ? withoutOpenWork(check) : check), state: stateOf(check, task, at) }
  })
}

type Judged = Pick<CheckResult, 'outcome' | 'state'>

/** If nothing is known of the learner's work, as in a grade, the outcome alone decides. */
const statesOfOutcomes = {
  pass: 'passed',
  fail: 'failed',
  'not-yet': 'not-begun',
  blocked: 'not-begun',
  error: 'under-way'
} as const satisfies Record<Outcome, CheckState>

export const getCheckState = ({ outcome, state }: Judged): CheckState => state ?? statesOfOutcomes[outcome]

/** Returns the outcome that a screen shows. Only a mistake is red. */
export const getShownOutcome = (check: Judged): Outcome => {
  if (getCheckState(check) === 'failed') return check.outcome === 'error' ? 'error' : 'fail'
  return check.outcome === 'fail' ? 'not-yet' : check.outcome
}

/** @param experiments an experiment that has not run counts as `not-yet` */
export const getTaskState = (checks: readonly Judged[], experiments: readonly Judged[]): TaskState => {
  const [own, tried] = [checks.map(getCheckState), experiments.map(getCheckState)]
  if ([...own, ...tried].includes('failed')) return 'failed'
  if (own.some((state) => state !== 'passed')) return own.includes('under-way') ? 'under-way' : 'not-begun'
  if (tried.every((state) => state === 'passed')) return 'passed'
  if (own.length > 0) return 'experiments-left'
  return tried.includes('passed') ? 'under-way' : 'not-begun'
}
