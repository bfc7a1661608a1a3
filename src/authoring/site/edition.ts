// This module has the parts that all pages of a site share.

import type { Course, CourseLab, Lesson } from '../../course/course.ts'
import { shuffleChoices } from '../../course/quiz.ts'
import type { Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'

/** An edition is a course in one language, for learners or for the instructor. */
export interface Edition extends Language {
  readonly course: Course
  /** These values are of an imagined learner, because each real learner has other values. */
  readonly values: Values
  /** The samples are the same values with the signs of `markSamples`. */
  readonly samples: Values
  readonly hasAnswers: boolean
}

/** Authors often write the right choice first. Both editions and all languages get the same other order. */
export const shuffleQuiz = (course: Course, lab: CourseLab): CourseLab => ({
  ...lab,
  quiz: lab.quiz.map((question) => shuffleChoices(question, course.file.id))
})

/** The page of a task has the task's name, so a link to it survives a new part before it. @param index of the part */
export const nameLessonFile = (lab: CourseLab, lesson: Lesson, index: number): string =>
  index === 0 ? `${lab.id}.lesson.html` : `${lab.id}.lesson.${lesson[index]?.task ?? index + 1}.html`
