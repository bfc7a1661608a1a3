// A report as `--json` prints it. Programs that were written for earlier versions read the findings under one key for each kind.

import { type Finding, type FoundLine, listAbsent, listPresent, withContext } from './finding.ts'
import { type CheckReport, type CheckResult, mapChecks } from './outcome.ts'

const numbered = (line: FoundLine): string => `${line.number}: ${withContext(line)}`

/** One entry for each controller of a finding. */
const listEach = <Entry extends object>(findings: readonly Finding[], make: (finding: Finding) => Entry | Entry[]) =>
  findings.flatMap((finding) =>
    finding.nodes.flatMap((node) => ([] as Entry[]).concat(make(finding)).map((entry) => ({ node, ...entry })))
  )

export const errorOutputOf = (findings: readonly Finding[]) =>
  listEach(findings, (found) =>
    found.source === 'error-output' ? { command: found.place, lines: listPresent(found) } : []
  )

export const differencesOf = (findings: readonly Finding[]) =>
  listEach(findings, (found) => {
    const { source: from, place, omitted } = found
    if (from !== 'others' && from !== 'earlier' && from !== 'start') return []
    const lines = { here: listPresent(found), there: listAbsent(found), ...(omitted && { omitted }) }
    return { from, place, ...lines, ...('since' in found && { since: found.since }) }
  })

const filesOf = (findings: readonly Finding[]) =>
  listEach(findings, (found) => {
    if (found.source !== 'file') return []
    const { problem: kind, place: path, units, pattern, resource, lines } = found
    const modes = lines.length > 0 ? listPresent(found) : undefined
    return (units.length > 0 ? units : [undefined]).map((unit) => ({ path, kind, unit, pattern, resource, modes }))
  })

const positionsOf = (findings: readonly Finding[]) =>
  listEach(findings, ({ source, place: file, lines }) =>
    lines
      .filter(({ number }) => number !== undefined && source !== 'options')
      .map((line) => ({ file, line: withContext(line), number: line.number, text: line.text }))
  )

export const withKeysOfFindings = <Check extends Pick<CheckResult, 'findings'>>(check: Check): Check => {
  const { findings = [] } = check
  const keys = {
    ownWords: errorOutputOf(findings),
    differences: differencesOf(findings),
    files: filesOf(findings),
    positions: positionsOf(findings),
    options: listEach(findings, (found) =>
      found.source === 'options' ? { file: found.place, lines: found.lines.map(numbered), absent: found.absent } : []
    ),
    settings: listEach(findings, (found) =>
      found.source === 'right-setups'
        ? { place: found.place, lines: listPresent(found), missing: listAbsent(found) }
        : []
    ),
    additions: listEach(findings, (found) =>
      found.source === 'addition' ? { place: found.place, lines: listPresent(found) } : []
    )
  }
  return { ...check, ...Object.fromEntries(Object.entries(keys).filter(([, entries]) => entries.length > 0)) }
}

export const toJson = (report: CheckReport): CheckReport => mapChecks(report, withKeysOfFindings)
