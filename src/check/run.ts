import { type Course, type CourseLab, factChecksOf, factsOfCheck, isBehaviour } from '../course/course.ts'
import { isInExam } from '../course/exam.ts'
import type { Localization } from '../course/localization.ts'
import type { BehaviourCheck, FactCheck } from '../course/schema/check.ts'
import { fill } from '../course/variables.ts'
import { probesOf } from '../probe/registry.ts'
import { canExplain, diagnose, findFollowUps } from './diagnose.ts'
import { collectErrorOutput } from './error-output.ts'
import { type ClusterFacts, evaluate, type Judgement, type ProbeRun, type WantedFacts } from './evaluate.ts'
import { type BehaviourJudgement, type ExperimentEnd, outcomeOf, stepsToRun } from './experiment.ts'
import type { CheckReport, CheckResult, LabResult, Outcome } from './outcome.ts'
import { type JudgedBehaviour, type JudgedCheck, reportBehaviour, reportLab, reportLabs } from './report.ts'
import { type Clock, type SettleOptions, settle } from './retry.ts'
import { findUnusual } from './unusual.ts'
import type { Settled } from './waiting.ts'

export interface CheckRun {
  readonly course: Course
  readonly labs: readonly CourseLab[]
  readonly localization: Localization
  readonly collect: (wanted: WantedFacts) => Promise<ProbeRun>
  readonly clock: Clock
  readonly signal: AbortSignal
  /** How to wait for systems that are still changing; without it, the controllers are asked once. */
  readonly settle?: Pick<SettleOptions, 'slowness' | 'isEnough' | 'patience'>
  readonly extendLimits?: SettleOptions['extendLimits']
  readonly recovery?: SettleOptions['recovery']
  /** Called when a wait for a system that is still changing begins, with what is known by then. */
  readonly onWait?: ((report: CheckReport) => unknown) | undefined
  /** Without it, behaviour checks are left out. */
  readonly experiments?: ExperimentOptions
}

/** The experiments to run, and how. */
export interface ExperimentOptions {
  /** Names of behaviour checks, which are run with those that they need; without it, all. */
  readonly only?: readonly string[]
  /** Names of behaviour checks that are known to pass, and not run when others need them. */
  readonly passed?: readonly string[]
  /** @param position its place among the experiments of the lab that are to run, from 1 */
  readonly run: (
    lab: CourseLab,
    check: BehaviourCheck,
    position: { readonly at: number; readonly of: number }
  ) => Promise<ExperimentEnd>
  /** Called as soon as an experiment has ended, or was skipped. */
  readonly onVerdict?: (lab: CourseLab, result: CheckResult) => void
}

/** The behaviour checks to run, in the order of the lab. */
const selected = (lab: CourseLab, { only, passed = [] }: ExperimentOptions): readonly BehaviourCheck[] => {
  const all = lab.checks.filter(isBehaviour)
  if (only === undefined) return all
  const wanted = new Set(only)
  // A check stands after those that it needs.
  for (const { id, needs } of all.toReversed())
    if (wanted.has(id)) for (const need of needs) if (!passed.includes(need)) wanted.add(need)
  return all.filter(({ id }) => wanted.has(id))
}

/** Runs the checks of labs, all with the same facts. */
export const runChecks = async (run: CheckRun): Promise<CheckReport> => {
  const { course, labs, localization, clock, signal } = run
  const started = clock.now()
  const wanted = { ...wantedFor(course, labs), fillIn: (text: string) => fill(text, localization.values) }
  const evaluateAll = (facts: ClusterFacts): readonly (readonly Judgement[])[] =>
    labs.map((lab) => evaluate(factChecksOf(lab), facts, localization.values))
  const inExam = labs.filter(({ id }) => isInExam(course, id)).flatMap(factChecksOf)
  const judgedIn = ({ judgements, facts, knownAfter, progress }: Settled): readonly JudgedCheck[] => {
    const causes = diagnose(judgements, course.diagnoses, facts, localization.values)
    const ownWords = collectErrorOutput(judgements, facts)
    return judgements.map((judgement, index) => ({
      judgement,
      durationMs: knownAfter[index] ?? 0,
      progress: progress[index],
      unusual: inExam.includes(judgement.check) ? [] : findUnusual(judgement, facts),
      causes: causes.get(judgement) ?? [],
      ownWords: ownWords.get(judgement) ?? []
    }))
  }
  const ofLab = (lab: CourseLab, judged: readonly JudgedCheck[]): readonly JudgedCheck[] =>
    judged.filter(({ judgement }) => lab.checks.includes(judgement.check))
  const { onWait } = run
  const settled = await settle({
    collect: (checks) =>
      run.collect(checks === 'all' ? wanted : { ...wanted, facts: fromSameProbes(wanted.facts, checks) }),
    evaluate: (facts) => evaluateAll(facts).flat(),
    findFollowUps: (judgements, facts) => findFollowUps(judgements, course.diagnoses, facts, localization.values),
    clock,
    signal,
    recovery: run.recovery,
    extendLimits: run.extendLimits,
    ...(onWait === undefined
      ? {}
      : {
          onWait: (sofar: Settled) => {
            const judged = judgedIn(sofar)
            const known = labs.map((lab) => reportLab(lab, ofLab(lab, judged), localization))
            return onWait(reportLabs(known, clock.now() - started))
          }
        }),
    ...(run.settle ?? { slowness: 0 })
  })
  const judged = judgedIn(settled)
  const results: LabResult[] = []
  for (const lab of labs) {
    const ofFacts = ofLab(lab, judged)
    const ofBehaviour = await runExperiments(run, lab, ofFacts)
    const inOrder = lab.checks.flatMap((check) =>
      [...ofFacts, ...ofBehaviour].filter(({ judgement }) => judgement.check === check)
    )
    results.push(reportLab(lab, inOrder, localization))
  }
  return reportLabs(results, clock.now() - started)
}

/** The facts that the checks of labs expect something of. */
export const expectedFacts = (labs: readonly CourseLab[]): readonly string[] =>
  labs.flatMap((lab) => factChecksOf(lab).flatMap(factsOfCheck))

/** The facts that the checks of labs need, and the probes that may explain a failure. */
const wantedFor = (course: Course, labs: readonly CourseLab[]): WantedFacts => {
  const facts = expectedFacts(labs)
  const causes = course.diagnoses.filter((definition) => canExplain(definition, facts))
  const ofCauses = causes.flatMap(({ when }) => probesOf(Object.keys(when)))
  return { facts, toExplain: [...new Set([...probesOf(facts), ...ofCauses])] }
}

/** Of some facts, those that come from the probes of these checks: a probe is always asked for the same facts. */
const fromSameProbes = (facts: readonly string[], checks: readonly FactCheck[]): readonly string[] => {
  const probes = probesOf(checks.flatMap(factsOfCheck))
  return facts.filter((fact) => probesOf([fact]).some((probe) => probes.includes(probe)))
}

/**
 * Runs the experiments of a lab one after another, in its order. One whose needs did not pass is skipped: it would
 * disturb the cluster only to fail for the same reason.
 */
const runExperiments = async (
  { experiments, clock, localization }: CheckRun,
  lab: CourseLab,
  ofFacts: readonly JudgedCheck[]
): Promise<readonly JudgedBehaviour[]> => {
  if (experiments === undefined) return []
  const known = new Map<string, { readonly outcome: Outcome; readonly blockedBy?: string }>([
    ...(experiments.passed ?? []).map((id) => [id, { outcome: 'pass' }] as const),
    ...ofFacts.map(({ judgement }) => [judgement.check.id, judgement] as const)
  ])
  const judged: JudgedBehaviour[] = []
  /** An experiment after which the cluster did not come back blocks all others. */
  let notUndone: string | undefined
  const all = selected(lab, experiments)
  for (const [index, check] of all.entries()) {
    const started = clock.now()
    const judgement: BehaviourJudgement =
      notUndone === undefined
        ? await judgeBehaviour(check, known, (now) => experiments.run(lab, now, { at: index + 1, of: all.length }))
        : { check, outcome: 'blocked', blockedBy: notUndone }
    if ('end' in judgement && judgement.end.kind === 'not-undone') notUndone = check.id
    known.set(check.id, judgement)
    const one = { judgement, durationMs: clock.now() - started }
    judged.push(one)
    experiments.onVerdict?.(lab, reportBehaviour(lab, one, localization))
  }
  return judged
}

const judgeBehaviour = async (
  check: BehaviourCheck,
  known: ReadonlyMap<string, { readonly outcome: Outcome; readonly blockedBy?: string }>,
  run: (check: BehaviourCheck) => Promise<ExperimentEnd>
): Promise<BehaviourJudgement> => {
  const obstacle = check.needs.find((id) => known.get(id)?.outcome !== 'pass')
  if (obstacle !== undefined) {
    return { check, outcome: 'blocked', blockedBy: known.get(obstacle)?.blockedBy ?? obstacle }
  }
  const now = stepsToRun(check, (id) => known.get(id)?.outcome === 'pass')
  const end = await run(now)
  return { check, outcome: outcomeOf(end), end, steps: now.experiment }
}
