import { type Course, type CourseLab, listCheckFacts, listFactChecks } from '../../course/course.ts'
import type { Localization } from '../../course/localization.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { listProbes } from '../../probes/registry.ts'
import { canExplain, diagnoseFailures, findFollowUps } from './diagnose.ts'
import { collectErrorOutput } from './error-output.ts'
import {
  type ClusterFacts,
  evaluateChecks,
  type Judgement,
  type Overrule,
  type ProbeRun,
  type WantedFacts
} from './evaluate.ts'
import { collectLabByLab, filterByProbes } from './lab-by-lab.ts'
import type { CheckReport, LabResult } from './outcome.ts'
import type { CheckedLabs } from './plan/plan.ts'
import { type JudgedCheck, reportLab, reportLabs } from './report.ts'
import { type Clock, checkUntilSettled, type SettleOptions } from './retry.ts'
import type { Settled } from './waiting.ts'

export interface CheckRun {
  readonly course: Course
  readonly labs: readonly CourseLab[]
  readonly localization: Localization
  readonly collect: (wanted: WantedFacts) => Promise<ProbeRun>
  readonly clock: Clock
  readonly signal: AbortSignal
  /** These options control the wait for systems that still change. Without them, the controllers are asked once. */
  readonly settle?: Pick<SettleOptions, 'slowness' | 'isEnough' | 'patience'>
  readonly extendLimits?: SettleOptions['extendLimits']
  readonly recovery?: SettleOptions['recovery']
  /** This callback gets the report so far, when a wait for a changing system begins. */
  readonly onWait?: ((report: CheckReport) => unknown) | undefined
  /** This callback gets each lab as soon as it is judged. A failure may go away, so it waits for the report. */
  readonly onLab?: ((result: LabResult) => void) | undefined
  /** The overrule is for a submission whose evidence cannot judge every check. */
  readonly overruleIn?: (lab: CourseLab) => Overrule
  /** This function adds the experiments to the report. Without it, the experiments are left out. */
  readonly experiments?: ((checked: CheckedLabs) => CheckReport | Promise<CheckReport>) | undefined
}

/** Runs the checks of labs, all with the same facts. */
export const runChecks = async (run: CheckRun): Promise<CheckReport> => {
  const { course, labs, localization, clock, signal } = run
  const started = clock.now()
  const wanted = {
    ...listWantedFacts(course, labs),
    fillIn: (text: string) => fillPlaceholders(text, localization.values)
  }
  const evaluateAll = (facts: ClusterFacts): readonly (readonly Judgement[])[] =>
    labs.map((lab) => evaluateChecks(listFactChecks(lab), facts, localization.values, run.overruleIn?.(lab)))
  const judgedIn = ({ judgements, facts, knownAfter, progress }: Settled): readonly JudgedCheck[] => {
    const causes = diagnoseFailures(judgements, course.diagnoses, facts, localization.values)
    const errorOutput = collectErrorOutput(judgements, facts)
    return judgements.map((judgement, index) => ({
      judgement,
      durationMs: knownAfter[index] ?? 0,
      progress: progress[index],
      causes: causes.get(judgement) ?? [],
      errorOutput: errorOutput.get(judgement) ?? []
    }))
  }
  const reportOf = (settled: Settled): CheckReport => {
    const judged = judgedIn(settled)
    const ofLab = (lab: CourseLab): readonly JudgedCheck[] =>
      judged.filter(({ judgement }) => lab.checks.includes(judgement.check))
    return reportLabs(
      labs.map((lab) => reportLab(lab, ofLab(lab), localization)),
      clock.now() - started
    )
  }
  const { onWait, onLab } = run
  const tellLab = (lab: CourseLab, facts: ClusterFacts): void => {
    const judgements = evaluateChecks(listFactChecks(lab), facts, localization.values)
    if (judgements.some(({ outcome }) => outcome === 'fail' || outcome === 'error')) return
    const judged = judgements.map((judgement) => ({ judgement, durationMs: 0, causes: [], errorOutput: [] }))
    onLab?.(reportLab(lab, judged, localization))
  }
  const collect = (checks: 'all' | readonly FactCheck[]): Promise<ProbeRun> => {
    if (checks !== 'all') return run.collect({ ...wanted, facts: filterByProbes(wanted.facts, checks) })
    return onLab === undefined ? run.collect(wanted) : collectLabByLab(labs, wanted, run.collect, tellLab)
  }
  const settled = await checkUntilSettled({
    collect,
    evaluate: (facts) => evaluateAll(facts).flat(),
    findFollowUps: (judgements, facts) => findFollowUps(judgements, course.diagnoses, facts, localization.values),
    clock,
    signal,
    recovery: run.recovery,
    extendLimits: run.extendLimits,
    ...(onWait && { onWait: (sofar: Settled) => onWait(reportOf(sofar)) }),
    ...(run.settle ?? { slowness: 0 })
  })
  const report = reportOf(settled)
  if (run.experiments === undefined) return report
  return reportLabs((await run.experiments({ course, labs, report, localization })).labs, clock.now() - started)
}

export const listExpectedFacts = (labs: readonly CourseLab[]): readonly string[] =>
  labs.flatMap((lab) => listFactChecks(lab).flatMap(listCheckFacts))

/** Lists the facts that the checks of labs need, and the probes that may explain a failure. */
const listWantedFacts = (course: Course, labs: readonly CourseLab[]): WantedFacts => {
  const facts = listExpectedFacts(labs)
  const causes = course.diagnoses.filter((definition) => canExplain(definition, facts))
  const ofCauses = causes.flatMap(({ when }) => listProbes(Object.keys(when)))
  return { facts, toExplain: [...new Set([...listProbes(facts), ...ofCauses])] }
}
