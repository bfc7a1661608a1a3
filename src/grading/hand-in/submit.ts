import { environmentError } from '../../base/errors.ts'
import { buildTopology, defaultPrefix, mapNodes } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import { recordValues } from '../../course/asked-values.ts'
import { isOfQuestions } from '../../course/course.ts'
import { addExamToId } from '../../course/grading/exam-ids.ts'
import { listGradedParts, nameParts } from '../../course/grading/parts.ts'
import { computeCourseDigest } from '../../course/load/loader.ts'
import type { NodeFacts } from '../../probes/registry.ts'
import { shortenFile } from '../../probes/setup/setup.ts'
import { listExamLines, listHomeworkLines } from '../../progress/journal/attempts.ts'
import { readAllLines, readJournalText } from '../../progress/journal/journal.ts'
import { listCountedRecordings } from '../../progress/score/drills.ts'
import type { Grade } from '../../progress/score/grade.ts'
import type { Home } from '../../progress/store/home.ts'
import { createManifest, readManifest } from '../../progress/store/manifest.ts'
import { isOfDrill, readRecordings } from '../../testbed/drills/recordings.ts'
import { collectErrorEntries } from '../submission/error-output.ts'
import { parseRecordedFacts } from '../submission/evidence.ts'
import { maskChallengeEvidence, openMask } from '../submission/mask.ts'
import { maxErrorEntries, type Submission } from '../submission/submission.ts'
import { type ExaminedStop, joinReports, makeUnexamined, readEvidenceToHandIn } from './examine.ts'
import type { GradingPlan } from './plan.ts'

export interface SubmissionParts {
  readonly home: Home
  readonly student: string
  readonly plan: Pick<GradingPlan, 'study' | 'parts' | 'labs' | 'exams'>
  readonly results: readonly ExaminedStop[]
  readonly grade: Grade
}

/** Collects what a submission has of one workspace, without secrets. */
const collectWorkspace = async (stop: ExaminedStop) => {
  const {
    study: { course, values, prefix, exam },
    labs,
    evidence
  } = stop
  const report = joinReports([stop])
  const withWholeId = <T extends { readonly check: string }>(entry: T): T =>
    exam ? { ...entry, check: addExamToId(exam.id, entry.check) } : entry
  const topology = buildTopology(prefix)
  const mask = await openMask({ course, values, topology }, labs)
  const looks = mask.looks(evidence.looks)
  const facts = parseRecordedFacts(looks, labs, topology)
  return {
    labs: exam ? [exam.id] : labs.map(({ id }) => id),
    looks,
    files: mapNodes((node) =>
      evidence.files[node].map(({ path, text }) => ({ path, text: shortenFile(mask.text(text)) }))
    ),
    facts: mapNodes((node) => toClaimedFacts(facts[node])),
    asked: recordValues(course.file.variables, values),
    experiments: mask.experiments(evidence.experiments).map(withWholeId),
    excuses: evidence.excuses?.map(withWholeId) ?? [],
    witnesses: collectErrorEntries(report, mask.text),
    secondLook: report.labs.flatMap(({ id, remarks = [] }) => {
      const masked = remarks.slice(0, maxErrorEntries).map((remark) => ({
        ...remark,
        ...(remark.context && { context: mask.text(remark.context) }),
        line: mask.text(remark.line)
      }))
      return masked.length === 0 ? [] : [[id, masked] as const]
    })
  }
}

/** The first workspace holds the homework, unless the file has only an exam. Unopened labs come last. */
const listFileWorkspaces = ({
  plan: { study, parts, labs, exams },
  results
}: SubmissionParts): readonly [ExaminedStop, ...ExaminedStop[]] => {
  const examined = results.filter((result) => !result.study.challenge)
  const empty = { study, labs: [], ...makeUnexamined() }
  const first = examined.find((result) => !result.study.exam || parts.length === 1) ?? empty
  const withoutChecks = exams.filter(
    (exam) => !examined.some((result) => result.study.workspace.id === exam.workspace.id)
  )
  const unopened = labs.filter(
    (lab) =>
      !isOfQuestions(lab) &&
      !examined.some((result) => !result.study.exam && result.labs.some(({ id }) => id === lab.id))
  )
  return [
    first,
    ...examined.filter((result) => result !== first),
    ...withoutChecks.map((exam) => ({ ...empty, study: exam })),
    ...(unopened.length > 0 ? [{ ...empty, labs: unopened }] : [])
  ]
}

/** @throws environment error `lab-absent` */
export const collectSubmission = async (parts: SubmissionParts): Promise<Submission> => {
  const { home, student, plan, results, grade } = parts
  const { course, seed } = plan.study
  const [known, text, lines, digest] = await Promise.all([
    readManifest(home),
    readJournalText(home),
    readAllLines(home),
    computeCourseDigest(course.folder)
  ])
  if (known === undefined && results.length > 0) throw environmentError('lab-absent', {})
  // The format names a testbed. Answers and recordings need none, so they get an id that no controllers have.
  const manifest = known ?? createManifest('lxd', defaultPrefix)
  const [firstStop, ...otherStops] = listFileWorkspaces(parts)
  const [first, others] = [await collectWorkspace(firstStop), await Array.fromAsync(otherStops, collectWorkspace)]
  const journal = listHomeworkLines(lines)
  const report = joinReports(results)
  const excuses = [first, ...others].flatMap((workspace) => workspace.excuses)
  const witnesses = [first, ...others].flatMap((workspace) => workspace.witnesses).slice(0, maxErrorEntries)
  const secondLook = [first, ...others].flatMap((workspace) => workspace.secondLook)
  const recordings = (await readRecordings(home)).filter(isOfDrill)
  const works = [
    ...(plan.parts.some(({ kind }) => kind === 'drill') ? [{ course, journal }] : []),
    ...plan.exams.map((exam) => ({ course: exam.course, journal: listExamLines(lines, exam.workspace.name) }))
  ]
  const drills = works.flatMap((work) => listCountedRecordings(work, recordings))
  const challenges = await Array.fromAsync(await readEvidenceToHandIn(home, journal), (evidence) =>
    maskChallengeEvidence({ course, seed, journal }, evidence)
  )
  const items = grade.labs
    .flatMap((lab) => lab.items)
    .map(({ id, kind, task, points, possible, credit }) => ({
      id,
      kind,
      points,
      possible,
      credit,
      ...(task && { task })
    }))
  return {
    version: 1,
    student,
    createdAt: new Date().toISOString(),
    quorate: version,
    course: { id: course.file.id, digest },
    seed,
    lab: { id: manifest.id, engine: manifest.engine, prefix: manifest.prefix, createdAt: manifest.createdAt },
    labs: nameParts(plan.parts, listGradedParts(course)),
    journal: text,
    looks: first.looks,
    ...(others.length > 0 && {
      workspaces: others.map(({ labs, looks, files, facts, asked }) => ({ labs, looks, files, facts, asked }))
    }),
    experiments: [first, ...others].flatMap(({ experiments }) => experiments),
    ...(excuses.length > 0 && { excuses }),
    ...(drills.length > 0 && { drills }),
    ...(challenges.length > 0 && { challenges }),
    ...(witnesses.length > 0 && { witnesses }),
    ...(secondLook.length > 0 && { secondLook: Object.fromEntries(secondLook) }),
    files: first.files,
    asked: { ...first.asked, items },
    claimed: {
      points: grade.points,
      possible: grade.possible,
      credit: grade.credit,
      outcomes: Object.fromEntries(report.labs.flatMap(({ checks }) => checks.map(({ id, outcome }) => [id, outcome]))),
      facts: first.facts
    }
  }
}

/** Returns the facts without their evidence, which a submission has in `looks`. */
export const toClaimedFacts = (facts: NodeFacts): Record<string, unknown> =>
  Object.fromEntries(Object.entries(facts).map(([probe, observation]) => [probe, observation.facts]))
