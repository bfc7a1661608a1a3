// A class knows more than its submissions do. Grading asks for that knowledge through these types.

import type { Course } from '../../course/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { ComparedSubmission } from './compare.ts'
import type { Gradebook } from './gradebook.ts'
import type { Enrolled } from './roster.ts'

export interface AskedResults {
  readonly course: Course
  /** The gradebook has these labs. */
  readonly labs: readonly string[]
  readonly messages: Messages
}

export interface KnownClass {
  readonly learners: readonly Enrolled[]
  /** Adds to each learner's row why a result is missing, and what has happened in exams. */
  readonly addReasons: (gradebook: Gradebook, asked: AskedResults) => Promise<Gradebook>
}

/** The records have the classes of the instructor's home. Most homes have no class. */
export interface ClassRecords {
  readonly adjustmentsFile: string | undefined
  readonly findPresent: () => Promise<KnownClass | undefined>
  /** Finds the removed class that wrote these files. */
  readonly findEnded: (files: readonly ComparedSubmission[]) => Promise<KnownClass | undefined>
  /** Drops the findings that are usual for the files that a class has written. */
  readonly dropUsualFindings: (files: readonly ComparedSubmission[]) => Promise<readonly ComparedSubmission[]>
}
