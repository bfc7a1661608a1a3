import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import type { ClusterFacts } from '../../check/evaluate.ts'
import type { CheckReport } from '../../check/outcome.ts'
import { reportLabs } from '../../check/report.ts'
import { buildTopology, mapNodes, nodeNames, type Topology } from '../../common/topology.ts'
import { version } from '../../common/version.ts'
import { createExplainer } from '../../compare/explainer.ts'
import { type CourseLab, getWrittenPoints, isExperiment, listCheckFacts } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { deriveDrillSeed, findExam, listExams, listGradedLabs } from '../../course/grading/exam.ts'
import type { Unedited } from '../../course/load/unedited.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { Values } from '../../course/variables.ts'
import { findAttempts, rewriteExamsAsLabs, splitAtExams } from '../../lab/store/attempts.ts'
import type { ChallengeResult } from '../../lab/store/challenges.ts'
import type { JournalLine, SubmittedJournal } from '../../lab/store/journal.ts'
import { describeFact, listProbes } from '../../probe/registry.ts'
import { gradeChallenges } from '../../score/challenges.ts'
import { drillsPart, gradeDrills, narrowDrillsToExam } from '../../score/drills.ts'
import { addSums, challengesPart, computeGrade, type Grade } from '../../score/grade.ts'
import type { Allowance } from '../../score/reductions.ts'
import { dropLeftOutItems, reportChangedPoints, reportOpenItems } from '../edits/open-items.ts'
import { applyTodaysIds, findFormerId, type HandedIn } from '../edits/renames.ts'
import { listUnchecked, type SubmissionFinding } from '../finding.ts'
import { toClaimedFacts } from '../hand-in/submit.ts'
import { addSubmittedErrorOutput } from '../submission/error-output.ts'
import { hasSameSections, wasAsked } from '../submission/evidence.ts'
import type { OpenedSubmission } from '../submission/seal.ts'
import { type Submission, splitByWorkspace } from '../submission/submission.ts'
import { readSubmittedJournal } from '../submission/upgrade-submission.ts'
import { judgeChallenges, listJudgedResults, reportUnprovedChallenges } from './challenges.ts'
import { restoreSubmittedChecks } from './earlier-checks.ts'
import { reportExamDoubts } from './exams.ts'
import { packHistory } from './history.ts'
import { type Judging, judgeEvidence } from './judge-evidence.ts'
import { reportRebuilds } from './rebuilt.ts'
import { isChangedByUpdate, reportEarlierVersions } from './versions.ts'

/** The context has the instructor's own course, with the language and the time of grading. */
export interface GradingContext extends Judging {
  readonly drills: readonly Drill[]
  readonly digest: string
  readonly unedited: Unedited
  /** The time of grading is in milliseconds since 1970. */
  readonly now: number
  /** An allowance is given only when all files belong to one student. */
  readonly allowance?: Allowance | undefined
}

/** Two learners have none of these values in common, unless they share work. */
export interface Fingerprints {
  readonly key: string
  readonly lab: string
  /** These are the ids of all testbeds in the journal. An import adds the ids from the other computer. */
  readonly earlierLabs?: readonly string[]
  readonly seed: string
  readonly machines: readonly string[]
  /** This fingerprint is the first line of the journal. */
  readonly journal: string
}

/** An empty journal has this fingerprint. */
export const noJournal = JSON.stringify('')

/** The result has the grade of a submission, and the contradictions that were found in the submission. */
export interface Regraded {
  readonly student: string
  readonly createdAt: string
  /** The date is the end of an exam, or else the start of the hand-in. A file with only answers may have no date. */
  readonly datedAt?: string | undefined
  /** These labs were handed in. The grade has all labs of the course, and gives the other labs no points. */
  readonly handedIn: readonly string[]
  /** This time is `datedAt`, or else the time of the last probe run on the controllers. */
  readonly at: string
  readonly values: Values
  /** Each exam has its own values. The key is the id of the exam. */
  readonly examValues?: Readonly<Record<string, Values>>
  readonly fingerprints: Fingerprints
  /** `packHistory` makes this text. */
  readonly history: string
  readonly report: CheckReport
  readonly secondLook?: Submission['secondLook']
  /** The list has the best result of each challenge that the student has tried. */
  readonly challenges?: readonly ChallengeResult[]
  readonly grade: Grade
  readonly findings: readonly SubmissionFinding[]
}

/** Clocks may differ by this many milliseconds. */
const clockTolerance = 10 * 60_000

/** Judges the labs of one workspace. An exam is the only lab of its workspace. */
const judgeWorkspace = async (handedIn: HandedIn, grading: GradingContext, isEdited: boolean) => {
  const { course } = grading
  const { submission } = handedIn
  const isSameCourse = submission.course.digest === grading.digest
  const topology = buildTopology(submission.lab.prefix)
  const exam = findExam(course, submission.labs[0])
  const ids = exam === undefined ? submission.labs.filter((id) => findExam(course, id) === undefined) : [exam.id]
  const current = listGradedLabs(course).filter(({ id }) => ids.includes(id))
  // A learner who had the instructor's course cannot have run an earlier version of a check.
  const submitted = isSameCourse ? current : current.map((lab) => restoreSubmittedChecks(lab, submission))
  const { values, facts, experiments, open, ...judged } = await judgeEvidence(handedIn, submitted, grading, isEdited)
  const raw = mapNodes((node) => submission.files[node].map(({ path, text }) => ['file', path, '', text]))
  const explain = createExplainer({ labs: submitted, topology, values, raw, withoutSecrets: String })
  const report = explain(addSubmittedErrorOutput(judged.report, submission.witnesses))
  const machines = listAnsweringMachines(facts)
  const unchecked = listUnchecked(report).filter(
    (id) => wasTried({ ...submission, experiments }, submitted, id) && !isDropped(submitted, report, id)
  )
  const doubts = [
    ...reportWrongMachines(machines, topology),
    ...reportWrongFacts(submission, submitted, facts, isSameCourse)
  ]
  return { exam, ids, current, submitted, values, open, report, machines, unchecked, doubts, findings: judged.findings }
}

/**
 * Grades a submission from its evidence, with the instructor's course: parses the recorded output again, judges checks
 * and answers, and adds up the score. The results that the submission claims are only compared, except for items that
 * have changed since the hand-in.
 */
export const regradeSubmission = async (opened: OpenedSubmission, grading: GradingContext): Promise<Regraded> => {
  const { course, edits: decisions = [] } = grading
  const findings: SubmissionFinding[] = opened.isSigned ? [] : [{ code: 'signature' }]
  const chained = readJournalOrReport(opened.submission, findings)
  const labs = listGradedLabs(course)
  const isSameCourse = opened.submission.course.digest === grading.digest
  const isEdited = !isSameCourse && opened.submission.course.id === course.file.id
  const original = { submission: opened.submission, journal: rewriteExamsAsLabs(chained.lines) }
  const renamed = applyTodaysIds(original, { course, drills: grading.drills, isEdited, decisions })
  const { submission, journal } = renamed
  const workspaces = await Promise.all(
    splitByWorkspace(submission).map((own) => judgeWorkspace({ ...renamed, submission: own }, grading, isEdited))
  )
  const all = <Key extends 'ids' | 'current' | 'submitted' | 'open' | 'machines' | 'unchecked' | 'doubts' | 'findings'>(
    key: Key
  ) => workspaces.flatMap((workspace): readonly (typeof workspace)[Key][number][] => workspace[key])
  const [handedIn, current, open] = [all('ids'), all('current'), all('open')]
  const exams = workspaces.flatMap(({ exam }) => exam ?? [])
  const values = workspaces[0]?.values ?? {}
  const examValues = Object.fromEntries(workspaces.flatMap((one) => (one.exam ? [[one.exam.id, one.values]] : [])))
  findings.push(...all('findings'))
  const report = reportLabs(
    workspaces.flatMap((workspace) => workspace.report.labs),
    0
  )
  const looks = [...submission.looks, ...(submission.workspaces ?? []).flatMap((workspace) => workspace.looks)]
  const { startedAt, savedAt } = findOwnResult(looks, chained.lines) ?? {}
  const at = startedAt ?? looks.at(-1)?.at ?? submission.createdAt
  const judgedRuns = judgeChallenges(course, submission.seed, journal, submission.challenges)
  const ofChallenges = handedIn.includes(challengesPart) ? journal : []
  const challenges = gradeChallenges(
    course,
    { grading: course.file.grading, allowance: grading.allowance, journal: ofChallenges },
    judgedRuns
  )
  const drillsOf = (of: ScheduledExam | undefined) => {
    const isHandedIn = of ? exams.includes(of) : submission.labs.includes(drillsPart)
    const { seed, drills: recordings = [] } = submission
    const part = of?.id ?? drillsPart
    return gradeDrills({
      ...narrowDrillsToExam(
        { course, drills: grading.drills, seed, journal: isHandedIn ? journal : [], recordings },
        of
      ),
      seed: deriveDrillSeed(seed, of && { id: findFormerId(renamed, 'lab', of.id) }),
      findFormerId: (drill) => findFormerId(renamed, 'drill', `${part}.${drill}`).slice(part.length + 1)
    })
  }
  const drills = drillsOf(undefined)
  const examDrills = listExams(course).map((one) => ({ id: one.id, ...drillsOf(one) }))
  const grade = computeGrade({
    labs: labs.map((lab) => dropLeftOutItems(lab, open)),
    drills: drills.graded,
    challenges,
    examDrills: new Map(examDrills.map(({ id, graded }) => [id, graded])),
    grading: course.file.grading,
    values,
    examValues,
    keptVerdicts: new Map(open.flatMap(({ id, wasRight }) => (wasRight === undefined ? [] : [[id, wasRight]]))),
    // The journal has the answers of all labs.
    journal: journal.filter((line) => line.event !== 'answered' || handedIn.includes(line.lab)),
    allowance: grading.allowance,
    report,
    at
  })
  const unchecked = all('unchecked')
  if (unchecked.length > 0) findings.push({ code: 'incomplete', checks: unchecked })
  if (startedAt && savedAt) findings.push({ code: 'saved-later', startedAt, savedAt })
  const repeated = submission.experiments.flatMap(({ check, wasRepeated }) => (wasRepeated ? check : []))
  if (repeated.length > 0) findings.push({ code: 'second-try', checks: repeated })
  findings.push(...exams.flatMap(({ id }) => reportExamDoubts(chained.lines, id, findFormerId(renamed, 'lab', id))))
  const isAsHandedIn = isSameCourse && !renamed.hasRenames && open.length === 0
  findings.push(
    ...[drills, ...examDrills].flatMap((one) => one.findings),
    ...reportCourseDifferences(submission, grade.labs, grading),
    ...reportEarlierVersions(submission, current, all('submitted'), course.file.grading?.minVersion),
    ...all('doubts'),
    ...reportWrongTimes({ ...submission, looks }, chained.lines, grading.now),
    ...reportUnprovedChallenges(journal, challenges),
    ...(isAsHandedIn ? reportWrongResults(submission, report, grade, chained.lines) : []),
    ...reportRebuilds(journal, submission.lab.id, current, grade),
    ...renamed.findings,
    ...reportOpenItems(open, decisions, (item) => isChangedByUpdate(item, submission, grading.unedited)),
    ...(isEdited
      ? reportChangedPoints(
          renamed,
          grade.labs.filter(({ id }) => handedIn.includes(id))
        )
      : [])
  )
  const { student, createdAt, lab, seed } = submission
  const [exam] = handedIn.length === 1 ? exams : []
  const datedAt = z.iso.datetime().safeParse(exam && findAttempts(journal).get(exam.id)?.stoppedAt).data ?? startedAt
  const tried = listJudgedResults(course, journal, judgedRuns)
  const fingerprints = {
    key: opened.key,
    lab: lab.id,
    earlierLabs: chained.lines.flatMap((line) => (line.event === 'lab-created' ? line.id : [])),
    seed,
    machines: [...new Set(all('machines').map(({ id }) => id))],
    journal: JSON.stringify(chained.lines[0] ?? '')
  }
  return {
    student,
    createdAt,
    datedAt,
    handedIn,
    at: datedAt ?? at,
    values,
    examValues,
    fingerprints,
    history: packHistory(original.journal),
    report,
    secondLook: submission.secondLook,
    ...(tried.length > 0 && { challenges: tried }),
    grade,
    findings
  }
}

/** Finds a result of this hand-in. Unlike earlier hand-ins, it has a journal line after its first probe run. */
const findOwnResult = ([first]: Submission['looks'], journal: readonly JournalLine[]) => {
  const line = journal.filter((line) => line.event === 'checked').findLast(({ startedAt }) => startedAt !== undefined)
  return first && line && Date.parse(line.at) >= Date.parse(first.at) ? line : undefined
}

/** A check that the course has dropped needs no verdict, unless it blocks another check. */
const isDropped = (labs: readonly CourseLab[], report: CheckReport, id: string): boolean =>
  labs.some((lab) =>
    lab.checks.some((check) => `${lab.id}.${check.id}` === id && check.points === 0 && getWrittenPoints(check) > 0)
  ) && !report.labs.some(({ checks }) => checks.some(({ blockedBy }) => blockedBy === id))

/** A check without any evidence was not in the learner's version of the course. Another finding reports that case. */
const wasTried = ({ experiments, looks }: Submission, labs: readonly CourseLab[], id: string): boolean => {
  const check = labs.flatMap((lab) => lab.checks.filter((one) => `${lab.id}.${one.id}` === id))[0]
  if (check === undefined || isExperiment(check)) return experiments.some((one) => one.check === id)
  return listProbes(listCheckFacts(check)).every((probe) => wasAsked(probe, looks))
}

const readJournalOrReport = (submission: Submission, findings: SubmissionFinding[]): SubmittedJournal => {
  try {
    const chained = readSubmittedJournal(submission)
    if (chained.brokenAt !== undefined) findings.push({ code: 'journal', line: chained.brokenAt })
    return chained
  } catch {
    findings.push({ code: 'journal-unreadable' })
    return { lines: [] }
  }
}

const reportCourseDifferences = (
  { course: { id, digest }, quorate, labs: submitted, claimed }: Submission,
  labs: Grade['labs'],
  grading: GradingContext
): readonly SubmissionFinding[] => {
  const expected = grading.course.file.id
  const missing = labs.map((lab) => lab.id).filter((lab) => !submitted.includes(lab))
  if (id !== expected) return [{ code: 'other-course', found: id, expected }]
  const { possible } = addSums(labs.filter((lab) => submitted.includes(lab.id)))
  return [
    ...(digest === grading.digest || possible === claimed.possible
      ? []
      : [{ code: 'other-total', found: claimed.possible, expected: possible } as const]),
    ...(digest === grading.digest ? [] : [{ code: 'other-content' } as const]),
    ...(quorate === version ? [] : [{ code: 'other-version', found: quorate, expected: version } as const]),
    ...(missing.length === 0 ? [] : [{ code: 'labs-missing', labs: missing } as const])
  ]
}

/** Lists the names, ids and addresses of the machines that answered. */
const listAnsweringMachines = (facts: ClusterFacts) =>
  nodeNames.flatMap((node) => {
    const host = facts[node].host?.facts
    if (host?.kind !== 'known') return []
    const { name, machineId, addresses } = host.facts
    return [{ node, name: String(name), id: String(machineId), addresses: Array.isArray(addresses) ? addresses : [] }]
  })

const reportWrongMachines = (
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

/** An import keeps an exam in one block, so another computer's lines from that time stand outside the block. */
const withoutJoinedLines = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const parts = splitAtExams(journal)
  const sittings = parts.filter(({ exam }) => exam !== undefined)
  const isDuring = (lines: readonly JournalLine[], { at }: JournalLine): boolean =>
    Date.parse(lines[0]?.at ?? '') <= Date.parse(at) && Date.parse(at) <= Date.parse(lines.at(-1)?.at ?? '')
  return parts.flatMap((part) =>
    part.lines.filter((line) => !sittings.some((sitting) => sitting !== part && isDuring(sitting.lines, line)))
  )
}

const findStepBack = (lines: readonly JournalLine[]): JournalLine | undefined => {
  let latest = 0
  return lines.find(({ at }) => {
    latest = Math.max(latest, Date.parse(at))
    return Date.parse(at) < latest - clockTolerance
  })
}

const reportWrongTimes = (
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
const reportWrongFacts = (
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
const reportWrongResults = (
  { claimed, quorate, labs: submitted }: Submission,
  report: CheckReport,
  grade: Grade,
  journal: readonly JournalLine[]
): readonly SubmissionFinding[] => {
  if (quorate !== version) return []
  const findings: SubmissionFinding[] = []
  const results = report.labs.flatMap(({ checks }) => checks)
  for (const { id, outcome: found } of results) {
    const said = claimed.outcomes[id]
    if (said !== found) findings.push({ code: 'outcome', check: id, claimed: said, found })
  }
  const credit = grade.labs.filter(({ id }) => submitted.includes(id)).reduce((sum, lab) => sum + lab.credit, 0)
  if (Math.abs(credit - claimed.credit) > 0.005) {
    findings.push({ code: 'points', claimed: claimed.credit, found: Math.round(credit * 100) / 100 })
  }
  const answers = grade.labs.flatMap(({ items }) => items.filter(({ kind }) => kind === 'question'))
  for (const { id, outcome } of answers) {
    const line = journal.find((one) => one.event === 'answered' && `${one.lab}.${one.question}` === id)
    // A line that says what was asked may be from before a correction of the key.
    if (line?.event !== 'answered' || line.asked !== undefined) continue
    if (submitted.includes(line.lab) && line.right !== (outcome === 'right'))
      findings.push({ code: 'answer', question: id })
  }
  return findings
}
