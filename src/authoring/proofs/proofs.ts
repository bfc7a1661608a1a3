// This module decides what the results of a lab's checks prove, in the same way for live runs and for recordings.

import { listAbsentLines, listPresentLines } from '../../checks/judge/finding.ts'
import type { CheckResult, LabResult, Outcome } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { listMistakes, nameRouteState, type State } from './states.ts'

export interface Proof {
  readonly ok: boolean
  /** The key is the name of the check within the lab. */
  readonly outcomes: Readonly<Record<string, Outcome>>
  /** This object has the observed facts, as text, of the checks that did not pass. */
  readonly observed: Readonly<Record<string, string>>
}

export interface MistakeProof {
  readonly name: string
  /** The checks in `caught` failed, and the checks in `expected` had to fail. */
  readonly caught: readonly string[]
  readonly expected: readonly string[]
  /** `diagnosis` had to be shown first, and `diagnosed` was shown first. */
  readonly diagnosis?: string
  readonly diagnosed?: string
  /** This text had to appear in the observed value, in error output or in a difference, and did not. */
  readonly notShown?: string
  readonly ok: boolean
}

/** The proof of a lab lacks the states that were not asked for. */
export interface LabProof {
  readonly id: string
  /** No check passes before the solution. */
  readonly red?: Proof | undefined
  /** All checks pass after the reference solution, whose scripts are run twice. */
  readonly green?: Proof | undefined
  /** Both proofs are repeated after rollbacks, which learners use to start anew. A short proof lacks this key. */
  readonly again?: { readonly red?: Proof | undefined; readonly green?: Proof | undefined }
  /** All checks pass after each route. */
  readonly routes: readonly { readonly name: string; readonly green: Proof }[]
  /** All checks pass after the blocks of the lesson. */
  readonly lesson?: Proof | undefined
  readonly mistakes: readonly MistakeProof[]
  readonly durationMs: number
  readonly ok: boolean
}

/** This result of a lab's checks belongs to one state, or to several mistakes at once. */
export interface Checked {
  readonly states: readonly State[]
  readonly result: LabResult
}

export const getCheckName = (id: string): string => id.slice(id.indexOf('.') + 1)

/** Blocked checks do not count as failed. */
export const isFailure = (outcome: Outcome): boolean => outcome === 'fail' || outcome === 'not-yet'

const proofOf = ({ checks }: LabResult, ok: boolean): Proof => ({
  ok,
  outcomes: Object.fromEntries(checks.map(({ id, outcome }) => [getCheckName(id), outcome])),
  observed: Object.fromEntries(checks.flatMap(({ id, observed }) => (observed ? [[getCheckName(id), observed]] : [])))
})

/** A check that could not be run proves nothing. */
const judgeRed = (result: LabResult): Proof =>
  proofOf(
    result,
    result.checks.every(({ outcome }) => outcome !== 'pass' && outcome !== 'error')
  )

const judgeGreen = (result: LabResult): Proof => proofOf(result, result.outcome === 'pass')

/** Lists the lines that a failed check shows beside its causes: error output, differences, and lines of files. */
export const listShownLines = ({ findings = [] }: CheckResult): readonly string[] =>
  findings.flatMap((finding) => [...listPresentLines(finding), ...listAbsentLines(finding)])

/** Each mistake of a group has to fail exactly the checks that it names, with the right diagnosis first. */
export const judgeMistakes = (
  mistakes: readonly MistakeDefinition[],
  { checks }: LabResult
): readonly MistakeProof[] => {
  const allExpected = mistakes.flatMap(({ fails }) => fails)
  const noError = checks.every(({ outcome }) => outcome !== 'error')
  const failed = checks
    .filter(({ outcome }) => isFailure(outcome))
    .map((check) => ({
      id: getCheckName(check.id),
      diagnoses: check.diagnoses,
      lines: [check.observed ?? '', ...listShownLines(check)]
    }))
  return mistakes.map(({ name, diagnosis, shows, fails }) => {
    const own = failed.filter(({ id }) => fails.includes(id) || !allExpected.includes(id))
    const caught = own.map(({ id }) => id).sort()
    const expected = [...fails].sort()
    const diagnosed = own.flatMap((check) => check.diagnoses ?? [])[0]?.code
    const isShown = shows === undefined || own.some(({ lines }) => lines.some((line) => line.includes(shows)))
    return {
      name,
      caught,
      expected,
      ...(isShown ? {} : { notShown: shows }),
      ...(diagnosis === undefined ? {} : { diagnosis }),
      ...(diagnosed === undefined ? {} : { diagnosed }),
      ok: noError && isShown && diagnosed === diagnosis && caught.join() === expected.join()
    }
  })
}

/** Judges the proof of some states of a lab. A state without a result is not proved. */
export const judgeLab = (
  lab: CourseLab,
  wanted: readonly State[],
  checked: readonly Checked[],
  durationMs = 0
): LabProof => {
  const find = (state: State): Checked | undefined =>
    wanted.includes(state) ? checked.find(({ states }) => states.includes(state)) : undefined
  const judge = (state: State, by: (result: LabResult) => Proof): Proof | undefined => {
    const found = find(state)
    return found && by(found.result)
  }
  const [red, green] = [judge('start', judgeRed), judge('solved', judgeGreen)]
  const again = { red: judge('start-again', judgeRed), green: judge('solved-again', judgeGreen) }
  const routes = lab.routes.flatMap(({ name }) => {
    const proof = judge(nameRouteState(name), judgeGreen)
    return proof === undefined ? [] : [{ name, green: proof }]
  })
  const judged = checked.flatMap(({ states, result }) => judgeMistakes(listMistakes(lab, states), result))
  const mistakes = listMistakes(lab, wanted).flatMap(({ name }) => judged.filter((proof) => proof.name === name))
  const lesson = judge('lesson', judgeGreen)
  const proofs = [red, green, lesson, again.red, again.green, ...routes.map((route) => route.green), ...mistakes]
  return {
    id: lab.id,
    red,
    green,
    ...((again.red ?? again.green) && { again }),
    routes,
    ...(lesson && { lesson }),
    mistakes,
    durationMs: Math.round(durationMs),
    ok: wanted.every(find) && proofs.every((proof) => proof?.ok !== false)
  }
}
