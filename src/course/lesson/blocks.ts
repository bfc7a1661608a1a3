// The blocks of a lesson that are typed on controllers, as the record of the shells refers to them.

import type { NodeName } from '../../common/topology.ts'
import { gapMark, parseCodeInfo } from '../../text/code-kind.ts'
import type { Course, CourseLab } from '../course.ts'
import { fill, type Values, withPlaceholders } from '../variables.ts'
import { addBlockIds } from './block-ids.ts'
import { changesController, changesSomething } from './changes.ts'
import { fillGaps, gap } from './gaps.ts'
import { findCodeBlocks, readLessonText } from './lesson.ts'
import { parseSteps } from './lesson-steps.ts'
import { digestWords } from './shell-runs.ts'

export interface LessonBlock {
  readonly id: string
  /** The number of its page, from 1, and the task of that page. */
  readonly page: number
  readonly task: string | undefined
  /** None where the learner chooses one. */
  readonly nodes: readonly NodeName[]
  /** With empty gaps. */
  readonly text: string
  /** `digestWords` of its text with the answers. */
  readonly words: readonly string[]
  /** With `cluster`, it has the same effect on any controller. */
  readonly changes: 'nothing' | 'cluster' | 'controller'
  /** The lesson's own run leaves it out, such as another way to the same end. */
  readonly isOptional: boolean
  /** It shows only after the last hint. */
  readonly isHint: boolean
  /** The lesson expects that it fails. */
  readonly fails: boolean
}

export const listBlocks = (markdown: string, values: Values): readonly LessonBlock[] => {
  const steps = parseSteps(markdown).pages.flatMap(({ task, steps }, at) =>
    steps.map((step) => ({ step, task, page: at + 1 }))
  )
  return findCodeBlocks(addBlockIds(markdown)).flatMap(({ info, text, line }): readonly LessonBlock[] => {
    const { kind, id, machines: nodes = [], isHint = false } = parseCodeInfo(info) ?? {}
    const found = steps.find(({ step }) => step.line === line)
    if (kind !== 'sh' || id === undefined || found === undefined) return []
    const { step, task, page } = found
    const whole = fill(fillGaps(text), values)
    return [
      {
        id,
        page,
        task,
        nodes,
        text: fill(text.replace(gap, gapMark), values),
        words: digestWords(whole),
        changes: changesController(whole) ? 'controller' : changesSomething(whole) ? 'cluster' : 'nothing',
        isOptional: step.kind === 'skip',
        isHint,
        fails: step.kind === 'block' && step.fails !== undefined
      }
    ]
  })
}

/** The passwords in them are replaced by their names, as they are in the record. */
export const readBlocks = async (
  lab: CourseLab,
  { course, values }: { readonly course: Course; readonly values: Values }
): Promise<readonly LessonBlock[]> =>
  listBlocks(await readLessonText(lab, 'en'), withPlaceholders(values, course.file.variables, 'secrets'))
