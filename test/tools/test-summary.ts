import { relative } from 'node:path'

interface FileResult {
  readonly name: string
  readonly startTime: number
  readonly endTime: number
  readonly assertionResults?: readonly { readonly status: string; readonly meta?: { readonly skipped?: string } }[]
}

interface ReportOfFiles<Key extends keyof FileResult> {
  readonly testResults?: readonly Pick<FileResult, 'name' | Key>[]
}

/** These are the needed parts of Vitest's JSON report. */
export interface TestReport extends ReportOfFiles<keyof FileResult> {
  readonly numPassedTests: number
  readonly numFailedTests: number
}

/**
 * Makes the last line of `npm test`, for people and for tools that read only that line.
 * A run that broke without a failed test (a file that does not load, a setup that throws, no report at all)
 * counts as one failure, and so does a run without tests.
 */
export const summarizeTests = (
  report: Pick<TestReport, 'numPassedTests' | 'numFailedTests'> | undefined,
  exitCode: number
): { readonly line: string; readonly exitCode: number } => {
  const passed = report?.numPassedTests ?? 0
  const failedTests = report?.numFailedTests ?? 0
  const isBroken = exitCode !== 0 || passed + failedTests === 0
  const failed = isBroken ? Math.max(failedTests, 1) : failedTests
  return {
    line: `${passed} passed, ${failed} failed`,
    exitCode: exitCode === 0 && failed > 0 ? 1 : exitCode
  }
}

/** This text is for a test that names no reason. */
const otherReason = 'They were not selected, are for another system, or follow a failure.'

/** Lists the skipped tests by reason and file, as lines to print. */
export const listSkipped = (report: ReportOfFiles<'assertionResults'> | undefined, root: string): readonly string[] => {
  const skipped = (report?.testResults ?? []).flatMap(({ name, assertionResults = [] }) =>
    assertionResults
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      .map(({ meta }) => ({ file: relative(root, name), reason: meta?.skipped ?? otherReason }))
  )
  return [...new Set(skipped.map(({ reason }) => reason))].flatMap((reason) => {
    const files = skipped.filter((one) => one.reason === reason).map(({ file }) => file)
    const row = (file: string): string => `${String(files.filter((one) => one === file).length).padStart(8)}  ${file}`
    // With `-t`, the rows would name all files.
    const rows = reason === otherReason ? [] : [...new Set(files)].sort().map(row)
    return [`${files.length} skipped. ${reason}`, ...rows, '']
  })
}

/** Lists the files that took longest, as lines to print. A run of a single file has no such lines. */
export const listSlowest = (
  report: ReportOfFiles<'startTime' | 'endTime'> | undefined,
  root: string
): readonly string[] => {
  const files = (report?.testResults ?? [])
    .map(({ name, startTime, endTime }) => ({ name: relative(root, name), seconds: (endTime - startTime) / 1000 }))
    .sort((one, other) => other.seconds - one.seconds)
  const lines = files.slice(0, 10).map(({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`)
  return lines.length > 1 ? ['The slowest files:', ...lines, ''] : []
}
