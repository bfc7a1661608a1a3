// What all pages of a site have in common.

import type { Course, CourseLab } from '../course/course.ts'
import { inOwnOrder } from '../course/quiz.ts'
import type { Values } from '../course/variables.ts'
import type { Language } from '../i18n/messages.ts'

/** A course in one language, for learners or for the instructor. */
export interface Edition extends Language {
  readonly course: Course
  /** Placeholders, because each learner has other values. */
  readonly values: Values
  readonly hasAnswers: boolean
}

/** Authors often write the right choice first. Both editions and all languages get the same other order. */
export const withShuffledChoices = (course: Course, lab: CourseLab): CourseLab => ({
  ...lab,
  quiz: lab.quiz.map((question) => inOwnOrder(question, course.file.id))
})
