// The settings that a lesson tells the learner to write. A later task may change them, so the right setups need not have them.

import { fillGaps } from '../course/gaps.ts'
import { findCodeBlocks } from '../course/lesson.ts'
import { parseCodeInfo } from '../text/code-kind.ts'
import type { NodeName } from '../topology.ts'

/** A variable that a block can leave empty counts as empty. Lines with other variables match no setting. */
const withEmptyVariables = (code: string): string =>
  code.replace(/\$(\w+)/g, (variable, name: string) =>
    new RegExp(`\\b${name}=(?:;|$)`, 'm').test(code) ? '' : variable
  )

/** The lines of the commands for a controller, and their quoted parts and long options, each of which may be one setting. */
export const listLessonLines = (markdown: string, node: NodeName): readonly string[] =>
  findCodeBlocks(markdown).flatMap(({ info, text }) => {
    const { kind, machines = [] } = parseCodeInfo(info) ?? {}
    if (kind !== 'sh' || (machines.length > 0 && !machines.includes(node))) return []
    const code = withEmptyVariables(fillGaps(text))
    return [...code.split('\n'), ...code.split(/["'\n]|\s(?=--)/)].map((line) => line.trim()).filter(Boolean)
  })
