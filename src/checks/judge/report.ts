import { escapeUnseen } from '../../base/text/unseen.ts'
import type { NodeName } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Localization } from '../../course/localization.ts'
import type { CheckDefinition, ExperimentCheck, ExperimentStep } from '../../course/schema/check.ts'
import { fillPlaceholders, findPlaceholders } from '../../course/variables.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { getProbe } from '../../probes/registry.ts'
import { type Cause, listOutputFacts } from './diagnose.ts'
import type { Judgement } from './evaluate.ts'
import {
  describeStep,
  type ExperimentEnd,
  type ExperimentJudgement,
  findLastLine,
  keepLastLines
} from './experiment.ts'
import { createFactFormatter, type FactFormatter } from './fact-formatter.ts'
import type { Diagnosis, Finding } from './finding.ts'
import { describeExpected, describeObserved, listMismatches, type ShownFact, selectFactsToShow } from './mismatches.ts'
import { findNearMiss } from './near-miss.ts'
import type { CheckReport, CheckResult, Evidence, LabResult, Outcome } from './outcome.ts'
import type { Progress } from './progress.ts'
import { createCheckWording } from './script-words.ts'
import { makeExcerpt, makeFocusedExcerpt, toOneLine } from './text.ts'

export interface JudgedCheck {
  readonly judgement: Judgement
  readonly durationMs: number
  readonly progress?: Progress | undefined
  readonly causes: readonly Cause[]
  readonly errorOutput: readonly Finding[]
}

export interface JudgedExperiment {
  readonly judgement: ExperimentJudgement
  readonly durationMs: number
}

/** Builds the result of a lab, with texts in one language. */
export const reportLab = (lab: CourseLab, judged: readonly JudgedCheck[], localization: Localization): LabResult => {
  const checks = judged.map((check) => reportCheck(lab, check, localization))
  return { id: lab.id, ...sumUp(checks), checks }
}

export const reportLabs = (labs: readonly LabResult[], durationMs: number): CheckReport => ({
  ...sumUp(labs),
  durationMs: Math.round(durationMs),
  labs
})

/** Keeps one check, with the check that it waits for, and the checks that have failed since its experiment. */
export const narrowReport = (report: CheckReport, id: string): CheckReport => {
  const labs = report.labs.flatMap((lab) => {
    const own = lab.checks.find((check) => check.id === id)
    const checks = lab.checks.filter(
      (check) => check === own || check.id === own?.blockedBy || own?.leftFailing?.includes(check.id)
    )
    return own === undefined ? [] : [{ ...lab, ...sumUp(checks), checks }]
  })
  return reportLabs(labs, report.durationMs)
}

interface Scored {
  readonly outcome: Outcome
  readonly points: number
  readonly possible: number
}

/** The first of these outcomes that occurs is the outcome of the whole. If none occurs, the whole has passed. */
const decisive: readonly Outcome[] = ['fail', 'error', 'not-yet', 'blocked']

export const sumUp = (all: readonly Scored[]): Scored => ({
  outcome: decisive.find((outcome) => all.some((one) => one.outcome === outcome)) ?? 'pass',
  points: all.reduce((sum, { points }) => sum + points, 0),
  possible: all.reduce((sum, { possible }) => sum + possible, 0)
})

/** Returns the fields that the results of both kinds of checks have. */
const commonResult = (
  lab: CourseLab,
  { check, outcome, blockedBy }: { check: CheckDefinition; outcome: Outcome; blockedBy?: string },
  durationMs: number,
  localization: Localization
): CheckResult => ({
  id: `${lab.id}.${check.id}`,
  task: check.task,
  title: localization.text(check.title),
  outcome,
  points: outcome === 'pass' ? check.points : 0,
  possible: check.points,
  durationMs: Math.round(durationMs),
  ...(blockedBy === undefined ? {} : { blockedBy: `${lab.id}.${blockedBy}` })
})

export const reportExperiment = (
  lab: CourseLab,
  { judgement, durationMs }: JudgedExperiment,
  localization: Localization
): CheckResult => ({
  ...commonResult(lab, judgement, durationMs, localization),
  ...('end' in judgement ? reportEnd(judgement.end, localization) : {}),
  ...('steps' in judgement ? reportUntested(judgement.check, judgement.steps, localization) : {})
})

const reportUntested = (
  { experiment }: ExperimentCheck,
  run: readonly ExperimentStep[] | undefined,
  { locale, values }: Localization
): Partial<CheckResult> => {
  const left = experiment.flatMap((step) => (step.waitsFor && !run?.includes(step) ? [step.waitsFor] : []))
  const promises = new Map(left.map(({ promise, check }) => [fillPlaceholders(promise[locale], values), check]))
  return promises.size === 0 ? {} : { untested: [...promises].map(([promise, until]) => ({ promise, until })) }
}

/** The report names the controller itself, and the general exceptions of Python tell a learner nothing. */
const withoutPreamble = (line: string, node: NodeName): string =>
  line.replace(new RegExp(`^(?:${node}: )?(?:(?:(?:Value|Runtime|Assertion)Error|Exception):? (?=\\S))?`), '')

/** Describes the failed step of an experiment, by the last line that its script printed on each controller. */
const reportEnd = (end: ExperimentEnd, localization: Localization): Partial<CheckResult> => {
  const { messages } = localization
  const words = messages.check.experiment
  if (end.kind === 'passed') return end.measured ? { observed: words.measured(end.measured) } : {}
  if (end.kind === 'excused') {
    const { expected, observed } = end.lastFailure ? reportEnd(end.lastFailure, localization) : {}
    const why = end.excuse === 'other-lab' ? words.afterOtherLab : words.troubles[end.excuse]
    return { observed: expected && observed ? words.lastFailure({ why, step: expected, printed: observed }) : why }
  }
  const says = describeStep(end.says, end.victim, localization)
  const answers = end.results.map(({ node, exitCode, printed }) => {
    const said = withOwnCommands(toOneLine(withoutPreamble(findLastLine(printed) ?? '', node), 400))
    const value = said === '' ? words.silent : said
    return { node, value: exitCode === undefined ? words.unanswered({ value }) : value }
  })
  const needed = end.kind === 'not-undone' && end.stepsPassed === undefined ? words.undone : says
  const found = [...Map.groupBy(answers, ({ value }) => value)].map(([value, same]) => ({
    value,
    nodes: same.map(({ node }) => node)
  }))
  const fenced = (end.fencings ?? []).map((one) => ({ value: toOneLine(words.fenced(one), 400), nodes: [one.origin] }))
  const mismatches = [{ found, needed }, ...(fenced.length > 0 ? [{ name: words.fencing, found: fenced }] : [])]
  return {
    ...(end.stepsPassed === undefined ? {} : { stepsPassed: end.stepsPassed }),
    expected: needed,
    ...(found.length > 0 && { mismatches }),
    observed:
      answers.length === 0
        ? end.kind === 'not-undone'
          ? words.notBack
          : words.nobody
        : messages.check.statements(answers.map(words.printed)),
    evidence: end.results.map(({ node, printed }) => ({
      node,
      // A longer script needs what earlier steps have kept, so nobody could paste that script.
      command: /[\n$]/.test(end.script) ? `# ${says}` : end.script,
      excerpt: makeExcerpt(keepLastLines(printed))
    }))
  }
}

const reportCheck = (
  lab: CourseLab,
  { judgement, durationMs, progress, causes, errorOutput }: JudgedCheck,
  localization: Localization
): CheckResult => {
  const format = createFactFormatter(localization.messages, localization.locale, localization.values)
  const shown = selectFactsToShow(judgement)
  const wording = createCheckWording(format, judgement.check, localization)
  const evidence = evidenceOf(shown)
  const known = causes.map((cause) => diagnosisOf(cause, format, localization))
  const diagnoses = [
    ...known.filter(({ fallback }) => !fallback),
    ...diagnoseNearMiss(shown, localization),
    ...known.filter(({ fallback }) => fallback)
  ]
  const { check: words } = localization.messages
  const missingOn = nodesWith(judgement, 'not-yet')
  const isHalfDone = judgement.outcome === 'not-yet' && missingOn.length > 0 && nodesWith(judgement, 'pass').length > 0
  const tally = judgement.tally === undefined ? [] : [words.tally(judgement.tally)]
  return {
    ...commonResult(lab, judgement, durationMs, localization),
    ...(shown.length === 0 ? {} : { expected: describeExpected(judgement, shown, wording, localization) }),
    ...(shown.length === 0
      ? {}
      : { observed: words.statements([describeObserved(shown, wording, localization), ...tally]) }),
    ...(shown.length === 0 ? {} : { mismatches: listMismatches(judgement, shown, wording, localization) }),
    ...(evidence.length === 0 ? {} : { evidence }),
    ...(judgement.outcome === 'fail'
      ? { failedOn: nodesWith(judgement, 'fail'), failedFacts: shown.map(({ fact }) => fact) }
      : {}),
    ...(isHalfDone ? { missingOn } : {}),
    ...(diagnoses.length === 0 ? {} : { diagnoses }),
    ...(errorOutput.length === 0 ? {} : { findings: errorOutput }),
    ...(progress && { underWay: { kind: progress.kind, message: describeProgress(progress, judgement, localization) } })
  }
}

const describeProgress = (progress: Progress, { check }: Judgement, { messages, values }: Localization): string => {
  const words = messages.check.progress
  if (!('system' in progress)) return words[progress.kind](Math.ceil((check.within ?? 0) / 1000))
  const unit = fillPlaceholders(progress.system.replace(/^unit\((.*)\)$/s, '$1'), values)
  const system = getProbe(progress.system).health?.service ?? unit
  return words[progress.kind]({ system, nodes: messages.check.list(progress.nodes) })
}

const nodesWith = ({ nodes }: Judgement, wanted: Outcome): readonly NodeName[] =>
  nodes.flatMap(({ node, outcome }) => (outcome === wanted ? [node] : []))

/** Lists the output of each command once, because one command may show several facts. */
const evidenceOf = (shown: readonly ShownFact[]): readonly Evidence[] => {
  const all = shown.flatMap(({ judgements }) => judgements)
  const byCommand = Map.groupBy(all, ({ node, judged }) => `${node} ${judged.evidence?.command}`)
  return [...byCommand.values()]
    .flatMap((same): readonly Evidence[] => {
      const { node, judged } = same[0] ?? {}
      if (node === undefined || judged?.evidence === undefined) return []
      const facts = same.map((one) => one.judged.fact)
      const values = same.flatMap(({ judged: { state } }) => (state.kind === 'value' ? [state.value].flat() : []))
      const texts = values.filter((value) => typeof value === 'string')
      const { command, output } = judged.evidence
      return [{ node, command, excerpt: makeFocusedExcerpt(output, facts, texts) }]
    })
    .sort((one, other) => (one.node < other.node ? -1 : one.node > other.node ? 1 : 0))
}

/** Turns the first value that is nearly right into a diagnosis, which needs no rule. */
const diagnoseNearMiss = (shown: readonly ShownFact[], { messages }: Localization): readonly Diagnosis[] =>
  shown
    .flatMap(({ judgements }) => judgements)
    .flatMap(({ judged: { matcher, state, outcome } }) =>
      outcome === 'fail' && state.kind === 'value' ? (findNearMiss(matcher, state.value) ?? []) : []
    )
    .slice(0, 1)
    .map(({ kind, found, wanted }) => ({
      code: `value.${kind}`,
      message: messages.check.nearMiss[kind]({ found: escapeUnseen(found).slice(0, 160), wanted })
    }))

const diagnosisOf = (
  { definition, nodes, mentioned }: Cause,
  format: FactFormatter,
  localization: Localization
): Diagnosis => {
  const facts = Object.fromEntries(Object.entries(mentioned).map(([fact, value]) => [fact, format.value(fact, value)]))
  const message = localization.text(definition.message, {
    ...facts,
    node: localization.messages.check.concerned(nodes)
  })
  // The command is for one machine.
  const look =
    definition.look && fillPlaceholders(definition.look, { ...localization.values, ...facts, node: nodes[0] ?? '' })
  return {
    code: definition.code,
    message: [message, ...listOutputFacts(definition).map((fact) => facts[fact])].join(' '),
    ...(findPlaceholders(definition.message.en).includes('node') && { nodes }),
    ...(look === undefined ? {} : { look }),
    ...((definition.fallback || definition.unspecific) && { fallback: true }),
    ...(definition.symptom && { symptom: true })
  }
}
