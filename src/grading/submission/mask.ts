// All text of the controllers passes through this module before it leaves the learner's machine.

import { isDeepStrictEqual } from 'node:util'
import { type FindDoubt, keepHarmless } from '../../base/secrets/harmless.ts'
import { keepNeeded } from '../../base/secrets/needed.ts'
import { redact } from '../../base/secrets/redact.ts'
import { buildTopology, mapNodes, nodeNames, type Topology } from '../../base/topology.ts'
import { findComparison, meetsMatcher } from '../../checks/judge/matcher.ts'
import { findNearMiss } from '../../checks/judge/near-miss.ts'
import { restoreVariables } from '../../course/asked-values.ts'
import { type Course, type CourseLab, expectationsOfChecks, listFactChecks } from '../../course/course.ts'
import type { Expectation, Matcher } from '../../course/schema/matcher.ts'
import { drawValues, fillExpectation, type Values } from '../../course/variables.ts'
import { readDoubtFinder } from '../../course/vocabulary.ts'
import { isGeneralId } from '../../probes/general/general.ts'
import { joinOutput, splitOutput } from '../../probes/output.ts'
import type { FactValue } from '../../probes/probe.ts'
import { readOutput } from '../../probes/read.ts'
import { describeFact, listProbes, listSections, nameSection, type ProbeId, probeIds } from '../../probes/registry.ts'
import { getValuesKey, listChallengeRuns } from '../../progress/journal/challenges.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { type ChallengeEvidence, maxPrinted, type RecordedOutput } from '../../progress/store/evidence.ts'
import { machineFacts } from './evidence.ts'

type Look = RecordedOutput['looks'][number]

/** The checks and diagnoses of a course ask this about the facts. */
interface Questions {
  readonly matchers: ReadonlyMap<string, readonly Matcher[]>
  /** A check expects these facts. */
  readonly expected: ReadonlySet<string>
}

const listQuestions = (course: Course, labs: readonly CourseLab[], values: Values): Questions => {
  const listEntries = (all: readonly (Expectation | undefined)[]) =>
    all.flatMap((expectation) => Object.entries(fillExpectation(expectation ?? {}, values)))
  const ofChecks = listEntries(
    [...new Set([...labs, ...course.labs])]
      .flatMap(listFactChecks)
      .flatMap((check) => [
        ...expectationsOfChecks.map((key) => check[key]),
        ...(check.earlier ?? []).map(({ expect }) => expect)
      ])
  )
  const byFact = Map.groupBy([...ofChecks, ...listEntries(course.diagnoses.map(({ when }) => when))], ([fact]) => fact)
  return {
    matchers: new Map([...byFact].map(([fact, entries]) => [fact, entries.map(([, matcher]) => matcher)])),
    expected: new Set(ofChecks.map(([fact]) => fact))
  }
}

/**
 * Returns what a grade may use of a fact's value. That is the whole value of a number, a switch, and a single word that
 * a built-in probe has picked for a check. Any other text may quote the learner, so only the answers about it count.
 */
const reduceValue = (fact: string, value: FactValue, { matchers, expected }: Questions): unknown => {
  const { type, probe } = describeFact(fact) ?? {}
  const isText = (type?.kind === 'list' ? type.of : type)?.kind === 'text'
  if (!isText || value === undefined || machineFacts.some((known) => known === fact)) return value
  if (typeof value === 'string' && !/\s/.test(value) && expected.has(fact) && !isGeneralId(probe ?? '')) return value
  const answers = (matchers.get(fact) ?? []).map(
    (matcher) => findComparison(matcher) ?? [meetsMatcher(matcher, value, []), findNearMiss(matcher, value)?.kind]
  )
  return { length: typeof value === 'string' ? undefined : Object.keys(value).length, answers }
}

/** Masks the sections of one probe. The result has the text of each section, for each controller that has answered. */
const maskProbe = (
  probe: ProbeId,
  look: Look,
  { topology, questions, findDoubt }: { topology: Topology; questions: Questions; findDoubt: FindDoubt }
) => {
  const sections = listSections([probe]).filter((section) => look.sections.includes(nameSection(section)))
  const names = sections.map(nameSection)
  const replies = nodeNames.flatMap((node) => {
    const reply = look.nodes[node]
    if (!('output' in reply)) return []
    const printed = [...splitOutput(reply.output, reply.nonce).sections].filter(([name]) => names.includes(name))
    const script = { sections, nonce: reply.nonce, context: { node, topology } }
    let last: { readonly output: string; readonly facts: unknown; readonly reduced: unknown } | undefined
    /** Most trials change the text of only one controller, so the last result is kept. */
    const judge = (texts: readonly string[]) => {
      const changed = printed.map(([name, one], index) => [name, { ...one, output: texts[index] ?? '' }] as const)
      const output = joinOutput({ sections: new Map(changed), exitCode: 0 }, reply.nonce)
      if (last?.output === output) return last
      const found = readOutput(script, output)[probe]?.facts
      const facts = found?.kind === 'known' ? found.facts : {}
      const reduced = Object.entries(facts).map(([name, value]) => reduceValue(`${probe}.${name}`, value, questions))
      last = { output, facts, reduced: { ...found, facts: reduced } }
      return last
    }
    return { node, printed, judge }
  })
  const divide = (texts: readonly string[]) => {
    const left = [...texts]
    return replies.map((reply) => ({ ...reply, texts: left.splice(0, reply.printed.length) }))
  }
  const judgeAll = (texts: readonly string[]): unknown => {
    const judged = divide(texts).map((reply) => reply.judge(reply.texts))
    // Checks compare the controllers, so equal values have to stay equal, and different values have to stay different.
    const values = judged.map(({ facts }) => Object.values(facts as object).map((value) => JSON.stringify(value)))
    const equal = values.map((own) => own.map((value, index) => values.findIndex((other) => other[index] === value)))
    return [judged.map(({ reduced }) => reduced), equal]
  }
  const texts = replies.flatMap(({ printed }) => printed.map(([, { output }]) => output))
  const original = judgeAll(texts)
  const masked = keepNeeded(texts, findDoubt, (trial) => isDeepStrictEqual(judgeAll(trial), original))
  return divide(masked).flatMap(({ node, printed, texts }) =>
    printed.map(([name], index) => [`${node} ${name}`, texts[index] ?? ''] as const)
  )
}

/** Prepares the masks for the text of one workspace, in which these labs were checked. */
export const openMask = async (
  { course, values, topology }: { readonly course: Course; readonly values: Values; readonly topology: Topology },
  labs: readonly CourseLab[]
) => {
  const findDoubt = await readDoubtFinder({ course, values }, labs)
  const questions = listQuestions(course, labs, values)
  const probes = [...new Set([...probeIds, ...listProbes([...questions.expected])])]
  const maskLook = (look: Look): Look => {
    const judged = new Map(probes.flatMap((probe) => maskProbe(probe, look, { topology, questions, findDoubt })))
    const nodes = mapNodes((node) => {
      const reply = look.nodes[node]
      if (!('output' in reply)) return reply
      const { sections, exitCode } = splitOutput(reply.output, reply.nonce)
      const masked = [...sections].map(
        ([name, one]) =>
          [name, { ...one, output: judged.get(`${node} ${name}`) ?? keepHarmless(one.output, findDoubt) }] as const
      )
      return { ...reply, output: joinOutput({ sections: new Map(masked), exitCode }, reply.nonce) }
    })
    return { ...look, nodes }
  }
  return {
    /** Masks text that people only read, such as a file, a difference, a remark or an error. */
    text: (text: string): string => keepHarmless(redact(text, course.file.variables, values), findDoubt),
    /** Masks the output of probes, from which the instructor's course judges the checks again. */
    looks: (looks: readonly Look[]): Look[] => looks.map(maskLook),
    /** Masks the output of experiments. Only the exit codes decide their verdicts. */
    experiments: <T extends RecordedOutput['experiments'][number]>(experiments: readonly T[]): T[] =>
      experiments.map((experiment) => ({
        ...experiment,
        steps: experiment.steps.map((step) =>
          step.map((result) => ({ ...result, printed: keepHarmless(result.printed, findDoubt).slice(-maxPrinted) }))
        )
      }))
  }
}

export interface ChallengeWork {
  readonly course: Course
  readonly seed: string
  readonly journal: readonly JournalLine[]
}

/** Masks the stored evidence of a challenge, which has its own values and addresses. */
export const maskChallengeEvidence = async (
  { course, seed, journal }: ChallengeWork,
  evidence: ChallengeEvidence
): Promise<ChallengeEvidence> => {
  const run = listChallengeRuns(journal).find(({ id }) => id === evidence.run)
  const topology = buildTopology(evidence.prefix)
  const { variables } = restoreVariables(course.file.variables, evidence.asked)
  const values = drawValues(variables, seed, topology, run && getValuesKey(run))
  const labs = course.labs.filter(({ id }) => id === run?.lab)
  const mask = await openMask({ course, values, topology }, labs)
  return {
    ...evidence,
    ...(evidence.start && { start: mask.looks(evidence.start) }),
    looks: mask.looks(evidence.looks),
    experiments: mask.experiments(evidence.experiments)
  }
}
