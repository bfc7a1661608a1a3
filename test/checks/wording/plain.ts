// Findings as tests write and read them.

import type { NodeName } from '../../../src/base/topology.ts'
import { toFinding } from '../../../src/checks/causes/differences.ts'
import { isSetupPlace } from '../../../src/checks/causes/rank.ts'
import { addDecidedFacts, type Failed } from '../../../src/checks/causes/relevance.ts'
import { type Finding, formatWithContext } from '../../../src/checks/judge/finding.ts'
import { chooseLookCommand } from '../../../src/checks/wording/commands.ts'
import { type QuotedLine, quoteFinding } from '../../../src/checks/wording/quotations.ts'
import { listRankedFindings, selectFindings } from '../../../src/checks/wording/selection.ts'
import { en } from '../../../src/i18n/en/index.ts'

const at = (node: NodeName, place: string, ...texts: readonly string[]) => ({
  nodes: [node],
  place,
  lines: texts.map((text) => ({ text })),
  facts: []
})

export const differs = (node: NodeName, place: string, here: readonly string[], there: readonly string[] = []) =>
  toFinding({ source: 'others' }, node, { place, here, there })[0]!

export const logs = (node: NodeName, ...lines: readonly string[]): Finding => ({
  source: 'error-output',
  ...at(node, 'journalctl', ...lines)
})

/** A difference from the right setups. */
export const deviates = (
  node: NodeName,
  place: string,
  lines: readonly string[],
  missing: readonly string[] = []
): Finding => ({
  source: 'right-setups',
  ...at(node, place),
  lines: [...lines.map((text) => ({ text })), ...missing.map((text) => ({ text, isMissing: true as const }))]
})

export const inEffect = (node: NodeName, place: string, lines: Readonly<Record<number, string>>): Finding => ({
  source: 'options',
  ...at(node, place),
  lines: Object.entries(lines).map(([number, text]) => ({ number: Number(number), text }))
})

export const hasNoEffect = (node: NodeName, place: string, problem: 'newer' | 'untried' | 'misplaced'): Finding => ({
  source: 'file',
  problem,
  units: ['mariadb'],
  ...at(node, place)
})

/** As the explainer leaves a check: each finding knows the facts that it bears on. */
export const linked = <Check extends Failed>(check: Check): Check => ({
  ...check,
  findings: (check.findings ?? []).map((finding) => addDecidedFacts(finding, check))
})

const plainLines = (line: QuotedLine): string[] => [
  [line.absence ?? line.number, formatWithContext(line)].filter(Boolean).join(': '),
  ...(line.replaces ? plainLines(line.replaces) : [])
]

/** The ranked evidence of a check, with each quoted line as a text. `others` are only in the details of any screen. */
export const rank = (check: Failed) => {
  const ranked = listRankedFindings(check)
  const { hints } = selectFindings(ranked, () => false)
  const all = ranked.map((finding) => {
    const { title, lines } = quoteFinding(finding, { messages: en, locale: 'en' })
    const kinds: Record<string, string> = { diagnosis: 'cause', options: 'options', file: 'file' }
    return {
      kind: kinds[finding.source] ?? (isSetupPlace(finding) ? 'difference' : finding.source),
      title,
      lines: lines.flatMap(plainLines),
      look: chooseLookCommand(finding),
      isHint: finding.rank === 'hint',
      isHidden: finding.rank === 'hint' && !hints.includes(finding)
    }
  })
  return { best: all.filter(({ isHidden }) => !isHidden), others: all.filter(({ isHidden }) => isHidden) }
}
