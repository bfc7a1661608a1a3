import { toFinding } from '../../checks/causes/differences.ts'
import { type Finding, listAbsentLines, listPresentLines } from '../../checks/judge/finding.ts'
import { type CheckReport, mapChecks } from '../../checks/judge/outcome.ts'
import { toOneLine } from '../../checks/judge/text.ts'
import { maxErrorEntries, type Submission } from './submission.ts'

type ErrorEntry = NonNullable<Submission['witnesses']>

const clean = (text: string): string => toOneLine(text, 400)

/** Makes one entry for each controller of a finding. */
const listEach = <Entry extends object>(findings: readonly Finding[], make: (finding: Finding) => Entry | Entry[]) =>
  findings.flatMap((finding) =>
    finding.nodes.flatMap((node) => ([] as Entry[]).concat(make(finding)).map((entry) => ({ node, ...entry })))
  )

const listErrorOutputs = (findings: readonly Finding[]) =>
  listEach(findings, (found) =>
    found.source === 'error-output' ? { command: found.place, lines: listPresentLines(found) } : []
  )

export const listDifferences = (findings: readonly Finding[]) =>
  listEach(findings, (found) => {
    const { source: from, place, omitted } = found
    if (from !== 'others' && from !== 'earlier' && from !== 'start') return []
    const lines = { here: listPresentLines(found), there: listAbsentLines(found), ...(omitted && { omitted }) }
    return { from, place, ...lines, ...('since' in found && { since: found.since }) }
  })

/** Collects the error output and the differences of failed checks, which only the learner's machine can find. */
export const collectErrorEntries = ({ labs }: CheckReport, withoutSecrets: (text: string) => string): ErrorEntry => {
  const line = (text: string): string => clean(withoutSecrets(text))
  const lines = (all: readonly string[]): string[] => all.slice(0, maxErrorEntries).map(line)
  return labs
    .flatMap(({ checks }) => checks)
    .filter(({ outcome }) => outcome === 'fail')
    .map(({ id, findings = [] }) => ({
      check: id,
      ownWords: listErrorOutputs(findings)
        .slice(0, maxErrorEntries)
        .map((one) => ({ ...one, command: clean(one.command), lines: lines(one.lines) })),
      differences: listDifferences(findings)
        .slice(0, maxErrorEntries)
        // Released programs refuse a submission with a key that they do not know.
        .map(({ omitted: _, ...one }) => ({
          ...one,
          place: clean(one.place),
          here: lines(one.here),
          there: lines(one.there)
        }))
    }))
    .filter(({ ownWords, differences }) => ownWords.length + differences.length > 0)
    .slice(0, maxErrorEntries)
}

const restoreFindings = ({ ownWords, differences }: ErrorEntry[number]): readonly Finding[] => [
  ...ownWords.map(
    ({ node, command, lines }): Finding => ({
      source: 'error-output',
      nodes: [node],
      place: clean(command),
      lines: lines.map((line) => ({ text: clean(line) })),
      facts: []
    })
  ),
  ...differences.flatMap(({ from: source, node, since = '', ...difference }) =>
    toFinding(source === 'others' ? { source } : { source, since }, node, difference)
  )
]

/** Adds the error output and the differences of a submission to its failed checks. These findings decide nothing. */
export const addSubmittedErrorOutput = (report: CheckReport, witnesses: ErrorEntry = []): CheckReport =>
  mapChecks(report, (check) => {
    const given = check.outcome === 'fail' ? witnesses.find((entry) => entry.check === check.id) : undefined
    if (given === undefined) return check
    // The learner's machine has seen the same error output, and also the error output of the units.
    return {
      ...check,
      findings: [...restoreFindings(given), ...(given.ownWords.length > 0 ? [] : (check.findings ?? []))]
    }
  })
