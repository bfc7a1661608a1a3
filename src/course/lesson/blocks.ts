// This module lists the blocks of a lesson that are typed on controllers. The command log refers to these blocks.

import { gapMark, parseCodeInfo } from '../../base/text/code-kind.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Course, CourseLab } from '../course.ts'
import { fillPlaceholders, maskValues, type Values } from '../variables.ts'
import { addBlockIds } from './block-ids.ts'
import { changesController, changesSomething } from './changes.ts'
import { fillGaps, gap } from './gaps.ts'
import { findCodeBlocks, readLessonText } from './lesson.ts'
import { parseSteps } from './lesson-steps.ts'
import { digestWords } from './shell-runs.ts'

export interface LessonBlock {
  readonly id: string
  /** The block is on this page, counted from 1, and `task` is the task of that page. */
  readonly page: number
  readonly task: string | undefined
  /** The list is empty if the learner chooses the controller. */
  readonly nodes: readonly NodeName[]
  /** The gaps in this text are empty. */
  readonly text: string
  /** These words are the result of `digestWords` for the text with filled gaps. */
  readonly words: readonly string[]
  /** With `cluster`, the block has the same effect on any controller. */
  readonly changes: 'nothing' | 'cluster' | 'controller'
  /** The proof of the lesson skips an optional block, for example a second way to the same result. */
  readonly isOptional: boolean
  /** The block is shown only after the last hint. */
  readonly isHint: boolean
  /** The lesson expects that the block fails. */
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
    const whole = fillPlaceholders(fillGaps(text), values)
    return [
      {
        id,
        page,
        task,
        nodes,
        text: fillPlaceholders(text.replace(gap, gapMark), values),
        words: digestWords(whole),
        changes: changesController(whole) ? 'controller' : changesSomething(whole) ? 'cluster' : 'nothing',
        isOptional: step.kind === 'skip',
        isHint,
        fails: step.kind === 'block' && step.fails !== undefined
      }
    ]
  })
}

/** The passwords in the blocks are replaced by their names, as they are in the command log. */
export const readBlocks = async (
  lab: CourseLab,
  { course, values }: { readonly course: Course; readonly values: Values }
): Promise<readonly LessonBlock[]> =>
  listBlocks(await readLessonText(lab, 'en'), maskValues(values, course.file.variables, 'secrets'))
