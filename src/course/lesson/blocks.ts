// The blocks of a lesson that are typed on controllers, as the record of the shells refers to them.

import type { NodeName } from '../../common/topology.ts'
import { parseCodeInfo } from '../../text/code-kind.ts'
import type { CourseLab } from '../course.ts'
import { fill, type Values } from '../variables.ts'
import { withBlockIds } from './block-ids.ts'
import { fillGaps } from './gaps.ts'
import { findCodeBlocks, readLessonText } from './lesson.ts'
import { parseSteps } from './lesson-steps.ts'

export interface LessonBlock {
  readonly id: string
  /** The task of its page. */
  readonly task: string | undefined
  /** None where the learner chooses one. */
  readonly nodes: readonly NodeName[]
  /** With the learner's values, and the answers in its gaps. */
  readonly text: string
  /** The lesson's own run leaves it out, such as another way to the same end. */
  readonly isOptional: boolean
  /** It shows only after the last hint. */
  readonly isHint: boolean
  /** The lesson expects that it fails. */
  readonly fails: boolean
}

const listBlocks = (markdown: string, values: Values): readonly LessonBlock[] => {
  const steps = parseSteps(markdown).pages.flatMap(({ task, steps }) => steps.map((step) => ({ step, task })))
  return findCodeBlocks(withBlockIds(markdown)).flatMap(({ info, text, line }) => {
    const { id, machines = [], isHint = false } = parseCodeInfo(info) ?? {}
    const { step, task } = steps.find((other) => other.step.line === line) ?? {}
    if (id === undefined) return []
    const fails = step?.kind === 'block' && step.fails !== undefined
    return {
      id,
      task,
      nodes: machines,
      text: fill(fillGaps(text), values),
      isOptional: step?.kind === 'skip',
      isHint,
      fails
    }
  })
}

export const readBlocks = async (lab: CourseLab, values: Values): Promise<readonly LessonBlock[]> =>
  listBlocks(await readLessonText(lab, 'en'), values)
