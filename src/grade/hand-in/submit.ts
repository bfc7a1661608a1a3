import { environmentError } from '../../common/errors.ts'
import { defaultPrefix, topologyOf } from '../../common/topology.ts'
import { version } from '../../common/version.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import { courseDigest } from '../../course/load/loader.ts'
import type { Values } from '../../course/variables.ts'
import { isOfDrill, readRecordings } from '../../drill/run/recordings.ts'
import type { Home } from '../../lab/store/home.ts'
import { readJournal, readJournalText } from '../../lab/store/journal.ts'
import { readLearner } from '../../lab/store/learner.ts'
import { newRecord, readRecord } from '../../lab/store/record.ts'
import type { NodeFacts } from '../../probe/registry.ts'
import { countedRecordings, ofExam } from '../../score/drills.ts'
import type { Grade } from '../../score/grade.ts'
import { redact } from '../../secrets/redact.ts'
import { recordAsked } from '../submission/asked.ts'
import { collectErrorEntries } from '../submission/error-output.ts'
import { parseRecordedFacts } from '../submission/evidence.ts'
import { maxErrorEntries, type Submission } from '../submission/submission.ts'
import type { Examined } from './examine.ts'

export interface SubmissionParts {
  readonly home: Home
  readonly student: string
  readonly course: Course
  readonly values: Values
  readonly labs: readonly CourseLab[]
  readonly examined: Examined
  readonly grade: Grade
}

/** Collects the content of a submission. @throws environment error `lab-absent` */
export const collectSubmission = async ({
  home,
  student,
  course,
  values,
  labs,
  examined,
  grade
}: SubmissionParts): Promise<Submission> => {
  const [known, learner, journal, digest] = await Promise.all([
    readRecord(home),
    readLearner(home),
    readJournalText(home),
    courseDigest(course.folder)
  ])
  if (known === undefined && examined.evidence.looks.length > 0) throw environmentError('lab-absent', {})
  // The format names a lab. Answers and recordings need none, so they get an id that no controllers have.
  const record = known ?? newRecord('lxd', defaultPrefix)
  const { evidence, report } = examined
  const files = (of: Submission['files'][keyof Submission['files']]) =>
    of.map(({ path, text }) => ({ path, text: redact(text, course.file.variables, values) }))
  const facts = parseRecordedFacts(evidence.looks, labs, topologyOf(record.prefix))
  const witnesses = collectErrorEntries(report, (text) => redact(text, course.file.variables, values))
  const secondLook = report.labs.flatMap(({ id, remarks = [] }) =>
    remarks.length === 0 ? [] : [[id, remarks.slice(0, maxErrorEntries)] as const]
  )
  const drills = grade.labs.some(({ items }) => items.some(({ kind }) => kind === 'drill'))
    ? countedRecordings({
        ...ofExam({ course, seed: learner.seed, journal: await readJournal(home) }, findExam(course, labs[0]?.id)),
        recordings: (await readRecordings(home)).filter(isOfDrill)
      })
    : []
  return {
    version: 1,
    student,
    createdAt: new Date().toISOString(),
    quorate: version,
    course: { id: course.file.id, digest },
    seed: learner.seed,
    lab: { id: record.id, engine: record.engine, prefix: record.prefix, createdAt: record.createdAt },
    labs: grade.labs.map(({ id }) => id),
    journal,
    looks: evidence.looks,
    experiments: evidence.experiments,
    ...(evidence.excuses && { excuses: evidence.excuses }),
    ...(drills.length > 0 && { drills }),
    ...(witnesses.length > 0 && { witnesses }),
    ...(secondLook.length > 0 && { secondLook: Object.fromEntries(secondLook) }),
    files: {
      controller1: files(evidence.files.controller1),
      controller2: files(evidence.files.controller2),
      controller3: files(evidence.files.controller3)
    },
    asked: recordAsked(course.file.variables, values, grade),
    claimed: {
      points: grade.points,
      possible: grade.possible,
      credit: grade.credit,
      outcomes: Object.fromEntries(report.labs.flatMap(({ checks }) => checks.map(({ id, outcome }) => [id, outcome]))),
      facts: {
        controller1: claimedFacts(facts.controller1),
        controller2: claimedFacts(facts.controller2),
        controller3: claimedFacts(facts.controller3)
      }
    }
  }
}

/** Facts without their evidence, which a submission has in `looks`. */
export const claimedFacts = (facts: NodeFacts): Record<string, unknown> =>
  Object.fromEntries(Object.entries(facts).map(([probe, observation]) => [probe, observation.facts]))
