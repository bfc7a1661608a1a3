import { type Locale, locales } from '../i18n/locales.ts'
import type { ChallengeKind } from './challenge/kinds.ts'
import type { CheckDefinition, ExperimentCheck, FactCheck } from './schema/check.ts'
import type { CourseFile } from './schema/course.ts'
import type { DiagnosisDefinition } from './schema/diagnosis.ts'
import type { FaultDefinition } from './schema/experiments.ts'
import type { Complaint, LabFile } from './schema/lab.ts'

/** A validated lab. Its texts still contain `{{variables}}`, which `fill` replaces where a text is shown. */
export interface CourseLab extends LabFile {
  /** Absolute path. */
  readonly folder: string
  /** The total in its own file, if the course sets other points. Its checks and questions then have this key, too. */
  readonly writtenPoints?: number
  readonly hasSheet?: true
  /** Set while the learner has this lab as a challenge, also in an exam. */
  readonly challenge?: ChallengeKind
  /** Set in a build of one task. The lab then has only the checks of that build. */
  readonly builtTask?: string
  /** Set in a repair: the complaints about its mistakes. */
  readonly complaints?: readonly Complaint[]
}

/** The points that the author gave. A check without any may pass before work is done, whatever a course pays for it. */
export const writtenPointsOf = (item: { readonly points: number; readonly writtenPoints?: number }): number =>
  item.writtenPoints ?? item.points

/** A part of a lesson that begins with a heading of the second level: `## <heading> {#<task id>}` in the Markdown. */
export interface LessonSection {
  /** The task that the section teaches, if any. */
  readonly task?: string
  readonly heading: string
  /** Markdown, the heading included. */
  readonly markdown: string
}

export type Lesson = readonly LessonSection[]

export interface Course {
  readonly folder: string
  readonly file: CourseFile
  readonly labs: readonly CourseLab[]
  /** During an exam, `labs` has only its own. Its drills also need the checks of others. */
  readonly allLabs?: readonly CourseLab[]
  readonly diagnoses: readonly DiagnosisDefinition[]
  /** The faults of the experiments that learners can cause themselves. */
  readonly menuFaults?: readonly FaultDefinition[]
  /** The time zone of this machine, if a date of the course had to be read in it. */
  readonly assumedZone?: string
}

export const isExperiment = (check: CheckDefinition): check is ExperimentCheck => check.tier === 'experiment'

/** Whether a lab has only questions. It needs no controllers, and is passed by answering them. */
export const isOfQuestions = ({ checks }: Pick<LabFile, 'checks'>): boolean => checks.length === 0

/** Packages that are fetched together, and the name of their archive. */
type PackageSet = Pick<LabFile, 'id' | 'packages' | 'resources'>

/** All packages of a lab. The optional ones have an archive of their own, so that the lab works without them. */
export const packageSetsOf = (lab: LabFile): readonly PackageSet[] =>
  // No id of a lab has an underscore.
  [lab, { id: `${lab.id}_optional`, packages: lab.optionalPackages ?? [] }].filter(
    ({ packages }) => packages.length > 0
  )

/** The keys of a check that contain expectations. */
export const expectationsOfChecks = ['expect', 'orExpect', 'notBegun', 'underWay', 'failsAtOnce'] as const

/** The facts that a check needs. */
export const factsOfCheck = (check: FactCheck): readonly string[] =>
  expectationsOfChecks.flatMap((key) => Object.keys(check[key] ?? {}))

/** The checks of a lab without its experiments. */
export const factChecksOf = ({ checks }: Pick<LabFile, 'checks'>): readonly FactCheck[] =>
  checks.filter((check): check is FactCheck => !isExperiment(check))

/** All labs that a lab needs, directly or through others, in the order of the course. */
export const neededFor = ({ labs }: Pick<Course, 'labs'>, lab: CourseLab): readonly CourseLab[] => {
  const needed = new Set(lab.needs)
  // Labs need only earlier ones, so one pass from the end finds all.
  for (const earlier of labs.toReversed()) {
    if (needed.has(earlier.id)) for (const id of earlier.needs) needed.add(id)
  }
  return labs.filter(({ id }) => needed.has(id))
}

export const languagesOf = (file: Pick<CourseFile, 'languages'> | undefined): readonly Locale[] =>
  file?.languages ?? locales

/** Whether a lab does not continue on the controllers of the labs before it. That also holds if it needs such a lab. */
export const isStandalone = (course: Pick<Course, 'labs'>, lab: CourseLab): boolean =>
  [lab, ...neededFor(course, lab)].some(({ standalone, defects }) => standalone === true || defects !== undefined)

/** Whether a lab does not count for the grade, unless an exam names it. */
export const isOptional = ({ file }: Pick<Course, 'file'>, lab: string): boolean =>
  file.ungraded?.includes(lab) === true
