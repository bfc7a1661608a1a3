// This module finds the contradictions in a submission: in its machines, its times and its claimed results.

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import { nodeNames, type Topology } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import type { ClusterFacts } from '../../checks/judge/evaluate.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { describeFact } from '../../probes/registry.ts'
import { findExamOfLine } from '../../progress/journal/attempts.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import type { LabGrade } from '../../progress/score/grade.ts'
import { toClaimedFacts } from '../hand-in/submit.ts'
import { hasSameSections } from '../submission/evidence.ts'
import type { Submission } from '../submission/submission.ts'

/** Clocks may differ by this many milliseconds. */
const clockTolerance = 10 * 60_000

/** Lists the names, ids and addresses of the machines that answered. */
export const listAnsweringMachines = (facts: ClusterFacts) =>
  nodeNames.flatMap((node) => {
    const host = facts[node].host?.facts
    if (host?.kind !== 'known') return []
    const { name, machineId, addresses } = host.facts
    return [{ node, name: String(name), id: String(machineId), addresses: Array.isArray(addresses) ? addresses : [] }]
  })

export const reportWrongMachines = (
  machines: ReturnType<typeof listAnsweringMachines>,
  topology: Topology
): readonly SubmissionFinding[] => {
  const findings = machines.flatMap(({ node, name, addresses }): readonly SubmissionFinding[] => [
    ...(name === node ? [] : [{ code: 'machine-name', node, found: name.slice(0, 64) } as const]),
    ...(addresses.includes(topology.nodes[node].management) ? [] : [{ code: 'machine-address', node } as const])
  ])
  const alike = machines.filter(({ id }) => machines.filter((other) => other.id === id).length > 1)
  return alike.length === 0 ? findings : [...findings, { code: 'machines-alike', nodes: alike.map(({ node }) => node) }]
}

/** Imports of earlier versions kept an exam in one block, and put another computer's lines of that time behind it. */
const withoutJoinedLines = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const sittings = journal.flatMap((begun, index) => {
    if (begun.event !== 'exam-begun') return []
    const ended = journal.slice(index).find(({ event }) => event === 'exam-ended') ?? begun
    return { exam: begun.exam, from: Date.parse(begun.at), to: Date.parse(ended.at) }
  })
  return journal.filter(
    (line) =>
      !sittings.some(
        ({ exam, from, to }) =>
          from <= Date.parse(line.at) && Date.parse(line.at) <= to && findExamOfLine(line) !== exam
      )
  )
}

const findStepBack = (lines: readonly JournalLine[]): JournalLine | undefined => {
  let latest = 0
  return lines.find(({ at }) => {
    latest = Math.max(latest, Date.parse(at))
    return Date.parse(at) < latest - clockTolerance
  })
}

export const reportWrongTimes = (
  { createdAt, lab, looks }: Submission,
  journal: readonly JournalLine[],
  now: number
): readonly SubmissionFinding[] => {
  const findings: SubmissionFinding[] = []
  const end = Date.parse(createdAt) + clockTolerance
  if (end > now + 2 * clockTolerance) findings.push({ code: 'time-future' })
  const misplaced = findStepBack(withoutJoinedLines(journal)) ?? journal.find(({ at }) => Date.parse(at) > end)
  if (misplaced !== undefined) findings.push({ code: 'time-order', what: 'journal', at: misplaced.at })
  const begin = Date.parse(lab.createdAt)
  const stray = looks.find(({ at }) => Date.parse(at) > end || Date.parse(at) < begin - clockTolerance)
  if (stray !== undefined) findings.push({ code: 'time-order', what: 'looks', at: stray.at })
  const created = journal.find((line) => line.event === 'lab-created' && line.id === lab.id)
  // A learner of a class may have only answers, and no controllers.
  if (created === undefined && looks.length > 0) findings.push({ code: 'lab-not-created', lab: lab.id })
  else if (created !== undefined && Math.abs(Date.parse(created.at) - begin) > 6 * clockTolerance) {
    findings.push({ code: 'time-order', what: 'lab', at: created.at })
  }
  return findings
}

const withFacts = z.looseObject({ facts: z.record(z.string(), z.unknown()) })

/** Filters the facts in the result of a probe. */
const keepFacts = (result: unknown, isKept: (name: string) => boolean): unknown => {
  const { data } = withFacts.safeParse(result)
  if (data === undefined) return result
  return { ...data, facts: Object.fromEntries(Object.entries(data.facts).filter(([name]) => isKept(name))) }
}

/** Compares the facts that a submission claims with its evidence, if the same version of Quorate has read both. */
export const reportWrongFacts = (
  { claimed, quorate, looks }: Submission,
  labs: readonly CourseLab[],
  facts: ClusterFacts,
  isSameCourse: boolean
): readonly SubmissionFinding[] => {
  if (quorate !== version) return []
  return nodeNames.flatMap((node) => {
    const found: Record<string, unknown> = JSON.parse(JSON.stringify(toClaimedFacts(facts[node])))
    const others = Object.keys(claimed.facts[node]).filter((probe) => !Object.hasOwn(found, probe))
    const different = Object.entries(found).filter(([probe, known]) => {
      const said = Object.entries(claimed.facts[node]).find(([name]) => name === probe)?.[1]
      const saidFacts = withFacts.safeParse(said).data?.facts ?? {}
      // A later course may need a fact that the learner's program did not read, and a deleted fact judges nothing.
      return !isDeepStrictEqual(
        keepFacts(known, (name) => isSameCourse || name in saidFacts),
        keepFacts(said, (name) => describeFact(`${probe}.${name}`) !== undefined)
      )
    })
    return [...different.map(([probe]) => probe), ...others]
      .filter((probe) => isSameCourse || hasSameSections(probe, looks, labs))
      .map((probe) => ({ code: 'facts', node, probe }) as const)
  })
}

/** Compares the results that a submission claims with its evidence, if the version and the course are the same. */
export const reportWrongResults = (
  { claimed, quorate }: Submission,
  report: CheckReport,
  submitted: readonly LabGrade[],
  journal: readonly JournalLine[]
): readonly SubmissionFinding[] => {
  if (quorate !== version) return []
  const findings: SubmissionFinding[] = []
  const results = report.labs.flatMap(({ checks }) => checks)
  for (const { id, outcome: found } of results) {
    const said = claimed.outcomes[id]
    if (said !== found) findings.push({ code: 'outcome', check: id, claimed: said, found })
  }
  const credit = submitted.reduce((sum, lab) => sum + lab.credit, 0)
  if (Math.abs(credit - claimed.credit) > 0.005) {
    findings.push({ code: 'points', claimed: claimed.credit, found: Math.round(credit * 100) / 100 })
  }
  const answers = submitted.flatMap(({ items }) => items.filter(({ kind }) => kind === 'question'))
  for (const { id, outcome } of answers) {
    const line = journal.find((one) => one.event === 'answered' && `${one.lab}.${one.question}` === id)
    // A line that says what was asked may be from before a correction of the key.
    if (line?.event !== 'answered' || line.asked !== undefined) continue
    if (line.right !== (outcome === 'right')) findings.push({ code: 'answer', question: id })
  }
  return findings
}
