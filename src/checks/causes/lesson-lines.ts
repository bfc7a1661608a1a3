// This module lists the settings that a lesson asks for. A later task may change them, so right setups can lack them.

import { parseCodeInfo } from '../../base/text/code-kind.ts'
import type { NodeName } from '../../base/topology.ts'
import { fillGaps } from '../../course/lesson/gaps.ts'
import { findCodeBlocks } from '../../course/lesson/lesson.ts'

/** A variable that a block can leave empty counts as empty. Lines with other variables match no setting. */
const withEmptyVariables = (code: string): string =>
  code.replace(/\$(\w+)/g, (variable, name: string) =>
    new RegExp(`\\b${name}=(?:;|$)`, 'm').test(code) ? '' : variable
  )

const listCode = (markdown: string, node: NodeName): readonly string[] =>
  findCodeBlocks(markdown).flatMap(({ info, text }) => {
    const { kind, machines = [] } = parseCodeInfo(info) ?? {}
    return kind !== 'sh' || (machines.length > 0 && !machines.includes(node)) ? [] : withEmptyVariables(fillGaps(text))
  })

/** Lists each text in a controller's commands that may be a setting: lines, quoted parts and long options. */
export const listLessonLines = (markdown: string, node: NodeName): readonly string[] =>
  listCode(markdown, node).flatMap((code) =>
    [...code.split('\n'), ...code.split(/["'\n]|\\n|\s(?=--)/)].map((line) => line.trim()).filter(Boolean)
  )
