import { environmentError } from '../../common/errors.ts'
import { buildTopology, defaultPrefix, mapNodes } from '../../common/topology.ts'
import { version } from '../../common/version.ts'
import { recordValues } from '../../course/asked-values.ts'
import { isOfQuestions } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import { computeCourseDigest } from '../../course/load/loader.ts'
import { findKnownWords } from '../../course/vocabulary.ts'
import { isOfDrill, readRecordings } from '../../drill/run/recordings.ts'
import type { Home } from '../../lab/store/home.ts'
import { readJournal, readJournalText } from '../../lab/store/journal.ts'
import { createManifest, readManifest } from '../../lab/store/manifest.ts'
import type { NodeFacts } from '../../probe/registry.ts'
import { shortenFile } from '../../probe/setup/setup.ts'
import { listCountedRecordings, narrowDrillsToExam } from '../../score/drills.ts'
import type { Grade } from '../../score/grade.ts'
import { redactStoredText } from '../../secrets/stored.ts'
import { collectErrorEntries } from '../submission/error-output.ts'
import { parseRecordedFacts } from '../submission/evidence.ts'
import { maxErrorEntries, type Submission } from '../submission/submission.ts'
import { type ExaminedStop, joinReports, makeUnexamined, readEvidenceToHandIn } from './examine.ts'
import type { GradingPlan } from './plan.ts'

export interface SubmissionParts {
  readonly home: Home
  readonly student: string
  readonly plan: Pick<GradingPlan, 'study' | 'labs'>
  readonly results: readonly ExaminedStop[]
  readonly grade: Grade
}

/** Collects what a submission has of one workspace, without secrets. */
const collectWorkspace = ({ study: { course, values, prefix }, labs, evidence, report }: ExaminedStop) => {
  const known = findKnownWords({ course, values })
  const withoutSecrets = (text: string): string => redactStoredText(text, known)
  const facts = parseRecordedFacts(evidence.looks, labs, buildTopology(prefix))
  return {
    labs: labs.map(({ id }) => id),
    looks: evidence.looks,
    files: mapNodes((node) =>
      evidence.files[node].map(({ path, text }) => ({ path, text: shortenFile(withoutSecrets(text)) }))
    ),
    facts: mapNodes((node) => toClaimedFacts(facts[node])),
    asked: recordValues(course.file.variables, values),
    witnesses: collectErrorEntries(report, withoutSecrets),
    secondLook: report.labs.flatMap(({ id, remarks = [] }) => {
      const masked = remarks
        .slice(0, maxErrorEntries)
        .map((remark) => ({ ...remark, line: withoutSecrets(remark.line) }))
      return masked.length === 0 ? [] : [[id, masked] as const]
    })
  }
}

/** The first workspace holds the homework, unless the file has only an exam. Unopened labs come last. */
const listFileWorkspaces = ({
  plan: { study, labs },
  results
}: SubmissionParts): readonly [ExaminedStop, ...ExaminedStop[]] => {
  const examined = results.filter((result) => !result.study.challenge)
  const empty = { study, labs: [], ...makeUnexamined() }
  const first = examined.find((result) => !result.study.exam || labs.length === 1) ?? empty
  const unopened = labs.filter(
    (lab) => !isOfQuestions(lab) && !examined.some((result) => result.labs.some(({ id }) => id === lab.id))
  )
  return [
    first,
    ...examined.filter((result) => result !== first),
    ...(unopened.length > 0 ? [{ ...empty, labs: unopened }] : [])
  ]
}

/** @throws environment error `lab-absent` */
export const collectSubmission = async (parts: SubmissionParts): Promise<Submission> => {
  const { home, student, plan, results, grade } = parts
  const { course, seed } = plan.study
  const [known, text, journal, digest] = await Promise.all([
    readManifest(home),
    readJournalText(home),
    readJournal(home),
    computeCourseDigest(course.folder)
  ])
  if (known === undefined && results.length > 0) throw environmentError('lab-absent', {})
  // The format names a testbed. Answers and recordings need none, so they get an id that no controllers have.
  const manifest = known ?? createManifest('lxd', defaultPrefix)
  const [firstStop, ...otherStops] = listFileWorkspaces(parts)
  const [first, others] = [collectWorkspace(firstStop), otherStops.map(collectWorkspace)]
  const evidence = [firstStop, ...otherStops].map((stop) => stop.evidence)
  const report = joinReports(results)
  const excuses = evidence.flatMap((own) => own.excuses ?? [])
  const witnesses = [first, ...others].flatMap((workspace) => workspace.witnesses).slice(0, maxErrorEntries)
  const secondLook = [first, ...others].flatMap((workspace) => workspace.secondLook)
  const recordings = (await readRecordings(home)).filter(isOfDrill)
  const drills = grade.labs
    .filter(({ items }) => items.some(({ kind }) => kind === 'drill'))
    .flatMap(({ id }) =>
      listCountedRecordings({ ...narrowDrillsToExam({ course, seed, journal }, findExam(course, id)), recordings })
    )
  const challenges = await readEvidenceToHandIn(home, journal)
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
    labs: grade.labs.map(({ id }) => id),
    journal: text,
    looks: first.looks,
    ...(others.length > 0 && { workspaces: others.map(({ witnesses: _, secondLook: __, ...workspace }) => workspace) }),
    experiments: evidence.flatMap(({ experiments }) => experiments),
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
