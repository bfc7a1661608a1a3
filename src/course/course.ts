import { type Locale, locales } from '../i18n/locales.ts'
import type { ChallengeKind } from './challenge/kinds.ts'
import type { Part } from './grading/part.ts'
import type { CheckDefinition, ExperimentCheck, FactCheck } from './schema/check.ts'
import type { CourseFile, Exam } from './schema/course.ts'
import type { DiagnosisDefinition } from './schema/diagnosis.ts'
import type { FaultDefinition } from './schema/experiments.ts'
import type { Complaint, LabFile } from './schema/lab.ts'

/** The texts of a validated lab still contain `{{variables}}`. `fillPlaceholders` replaces them for display. */
export interface CourseLab extends LabFile {
  /** The path is absolute. */
  readonly folder: string
  /** If the course sets other points, this key keeps the author's total. Checks and questions then have it, too. */
  readonly writtenPoints?: number
  readonly hasSheet?: true
  /** This key is set while the learner has the lab as a challenge, also in an exam. */
  readonly challenge?: ChallengeKind
  /** This key is set in a build of one task. The lab then has only the checks of that build. */
  readonly builtTask?: string
  /** In a repair, these complaints describe the drawn mistakes. */
  readonly complaints?: readonly Complaint[]
}

/** Returns the author's points. A check without such points may pass before any work, whatever a course pays. */
export const getWrittenPoints = (item: { readonly points: number; readonly writtenPoints?: number }): number =>
  item.writtenPoints ?? item.points

/** A section of a lesson begins with a heading of the second level: `## <heading> {#<task id>}` in the Markdown. */
export interface LessonSection {
  /** The section teaches this task. */
  readonly task?: string
  readonly heading: string
  /** The text includes the heading. */
  readonly markdown: string
}

export type Lesson = readonly LessonSection[]

export interface Course {
  readonly folder: string
  readonly file: CourseFile
  readonly labs: readonly CourseLab[]
  /** The list also has the parts that are not graded. */
  readonly parts: readonly Part[]
  /** This key is set in the workspace of an exam. */
  readonly exam?: Exam
  /** During an exam, `labs` has only the exam's labs. The exam's drills also need the checks of the other labs. */
  readonly allLabs?: readonly CourseLab[]
  readonly diagnoses: readonly DiagnosisDefinition[]
  /** Learners can cause these faults of the experiments themselves. */
  readonly menuFaults?: readonly FaultDefinition[]
  /** This key has the time zone of this machine, if a date of the course had to be read in that zone. */
  readonly assumedZone?: string
}

export const isExperiment = (check: CheckDefinition): check is ExperimentCheck => check.tier === 'experiment'

/** Tells whether a lab has only questions. Such a lab needs no controllers, and is passed by answering them. */
export const isOfQuestions = ({ checks }: Pick<LabFile, 'checks'>): boolean => checks.length === 0

/** The packages of a set are fetched together, and the id names their archive. */
type PackageSet = Pick<LabFile, 'id' | 'packages' | 'resources'>

/** Lists the package sets of a lab. Optional packages have their own archive, so that the lab works without them. */
export const listPackageSets = (lab: LabFile): readonly PackageSet[] =>
  // No id of a lab has an underscore.
  [lab, { id: `${lab.id}_optional`, packages: lab.optionalPackages ?? [] }].filter(
    ({ packages }) => packages.length > 0
  )

/** These keys of a check contain expectations. */
export const expectationsOfChecks = ['expect', 'orExpect', 'notBegun', 'underWay', 'failsAtOnce'] as const

export const listCheckFacts = (check: FactCheck): readonly string[] =>
  expectationsOfChecks.flatMap((key) => Object.keys(check[key] ?? {}))

/** Lists the checks of a lab without its experiments. */
export const listFactChecks = ({ checks }: Pick<LabFile, 'checks'>): readonly FactCheck[] =>
  checks.filter((check): check is FactCheck => !isExperiment(check))

/** Lists all labs that a lab needs, directly or through other labs, in the order of the course. */
export const listNeededLabs = ({ labs }: Pick<Course, 'labs'>, lab: CourseLab): readonly CourseLab[] => {
  const needed = new Set(lab.needs)
  // Labs need only earlier labs, so one pass from the end finds them all.
  for (const earlier of labs.toReversed()) {
    if (needed.has(earlier.id)) for (const id of earlier.needs) needed.add(id)
  }
  return labs.filter(({ id }) => needed.has(id))
}

export const listCourseLanguages = (file: Pick<CourseFile, 'languages'> | undefined): readonly Locale[] =>
  file?.languages ?? locales

/** Tells whether a lab does not continue on the controllers of earlier labs, or needs a lab that does not. */
export const isStandalone = (course: Pick<Course, 'labs'>, lab: CourseLab): boolean =>
  [lab, ...listNeededLabs(course, lab)].some(({ standalone, defects }) => standalone === true || defects !== undefined)

/** An optional lab does not count for the grade, unless an exam names it. */
export const isOptional = ({ file }: Pick<Course, 'file'>, lab: string): boolean =>
  file.ungraded?.includes(lab) === true
