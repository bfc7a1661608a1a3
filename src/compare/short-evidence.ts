// Shortens the output of commands that stands below the explanations of a failure. `--verbose` shows all of it.

import type { CheckResult, Evidence } from '../check/outcome.ts'
import type { Candidate } from './candidates.ts'
import { withoutSpace } from './words.ts'

/** Shorter lines, such as `ok`, are found in other texts by chance. */
const minRepeat = 20

/** An element of XML, or a member or a bracket of JSON. */
const isRawData = (line: string): boolean => /^\s*(?:<[/?]?[\w-]+[\s/>]|[[{]*"[^"]*":|[[\]{},]+$)/.test(line)

/**
 * The evidence of a check without the lines that stand above it. Below a cause, raw data and a second copy of a line are left out,
 * too, and so is a command of whose output nothing is left.
 */
export const shortenEvidence = (
  { observed = '', evidence = [] }: Pick<CheckResult, 'observed' | 'evidence'>,
  shown: readonly Candidate[]
): readonly Evidence[] => {
  const above = withoutSpace([observed, ...shown.flatMap(({ title, lines }) => [title, ...lines])].join())
  const isRepeat = (line: string): boolean => {
    // The parser may have left out the first word, and the excerpt the end.
    const core = withoutSpace(line.trim().replace(/^\S+ (?=.{20})|…$/g, ''))
    return core.length >= minRepeat && above.includes(core)
  }
  const hasCause = shown.some(({ kind }) => kind === 'cause')
  return evidence.flatMap((output) => {
    const fresh = output.excerpt.split('\n').filter((line) => !isRepeat(line))
    const lines = hasCause ? [...new Set(fresh)].filter((line) => !isRawData(line)) : fresh
    const isUsedUp = output.excerpt !== '' && lines.every((line) => line === '…')
    if (isUsedUp && hasCause) return []
    return [{ ...output, excerpt: isUsedUp ? '' : lines.join('\n') }]
  })
}
