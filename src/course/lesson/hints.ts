import type { Locale } from '../../i18n/messages.ts'
import type { Lesson } from '../course.ts'
import type { TaskDefinition } from '../schema/lab.ts'
import { fillPlaceholders, type Values } from '../variables.ts'
import { listAnswers } from './gaps.ts'

export interface Hint {
  /** The hints count from 1. They give the meaning of the task, then where to look, then the idea of the solution. */
  readonly rung: number
  readonly of: number
  /** The text is Markdown. */
  readonly text: string
}

/** Finds the hint after `given` hints, if one is left. The last hint has the answers to the gaps in `lesson`. */
export const findNextHint = (
  task: TaskDefinition,
  given: number,
  values: Values,
  lesson: Lesson,
  locale: Locale
): Hint | undefined => {
  const text = task.hints[given]?.[locale]
  if (text === undefined) return undefined
  const section = given + 1 === task.hints.length ? lesson.find((one) => one.task === task.id) : undefined
  const answers = listAnswers(section?.markdown ?? '')
  return { rung: given + 1, of: task.hints.length, text: fillPlaceholders(`${text}\n\n${answers}`.trimEnd(), values) }
}
