// This script runs `npm test` and `npm run test:full`. Its first argument names the default projects of Vitest.

import { readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { run } from '../../src/launch/child.js'
import { readTestArguments } from './test-arguments.ts'
import { listSkipped, listSlowest, summarizeTests, type TestReport } from './test-summary.ts'

const root = resolve(import.meta.dirname, '../..')
const reportFile = join(root, '.cache', `test-report-${process.pid}.json`)

const vitest: readonly string[] = [
  'node_modules/vitest/vitest.mjs',
  'run',
  '--config=test/vitest.config.ts',
  '--reporter=minimal',
  '--reporter=./test/support/progress.reporter.ts',
  '--reporter=json',
  `--outputFile.json=${reportFile}`
]

/** A run that has broken off writes no report. */
const readReport = (): TestReport | undefined => {
  try {
    return JSON.parse(readFileSync(reportFile, 'utf8'))
  } catch {
    return undefined
  }
}

/** The tests may need programs, an engine and an image, which are installed only with permission. */
const runTests = async (projects: readonly string[], typed: readonly string[]): Promise<number> => {
  const { extra, mayInstall, needsEngine, needsBrowser } = readTestArguments(typed, projects, process.env)
  // A run of only the unit tests asks nothing, because such a run is repeated often.
  const isPrepared = mayInstall || (needsEngine && process.stdin.isTTY)
  const options = [
    ...(mayInstall ? ['--yes'] : []),
    ...(needsEngine ? ['--engine'] : []),
    ...(needsBrowser ? ['--browser'] : [])
  ]
  const answer = isPrepared ? await run(process.execPath, ['test/support/prepare.ts', ...options], { cwd: root }) : 1
  // A signal has ended the question.
  if (answer >= 128) return answer
  const env = { ...process.env, QUORATE_TEST_MAY_INSTALL: String(mayInstall || answer === 0) }
  const exitCode = await run(process.execPath, [...vitest, ...extra], { cwd: root, env })
  const report = readReport()
  rmSync(reportFile, { force: true })
  const summary = summarizeTests(report, exitCode)
  for (const line of [...listSlowest(report, root), ...listSkipped(report, root), summary.line]) console.log(line)
  return summary.exitCode
}

const [defaultProjects = '', ...typedArguments] = process.argv.slice(2)
process.exitCode = await runTests(defaultProjects.split(','), typedArguments)
