import { describe, expect, it } from 'vitest'
import { slowestFiles, summaryOf } from '../../src/launch/test-summary.js'

const report = ({ passed = 0, failed = 0, skipped = 0, todo = 0 }) => ({
  numPassedTests: passed,
  numFailedTests: failed,
  numPendingTests: skipped,
  numTodoTests: todo
})

describe('the last line of npm test', () => {
  it.each([
    ['counts what passed', report({ passed: 12 }), 0, '12 passed, 0 failed', 0],
    ['counts what failed', report({ passed: 3, failed: 2 }), 1, '3 passed, 2 failed', 1],
    [
      'names the skipped ones when there are any',
      report({ passed: 3, skipped: 4 }),
      0,
      '3 passed, 0 failed, 4 skipped',
      0
    ],
    [
      'counts tests yet to be written as skipped',
      report({ passed: 1, todo: 1 }),
      0,
      '1 passed, 0 failed, 1 skipped',
      0
    ],
    ['is a failure when a file does not load', report({ passed: 5 }), 1, '5 passed, 1 failed', 1],
    ['is a failure when no test ran', report({}), 0, '0 passed, 1 failed', 1],
    ['is a failure when every test was skipped', report({ skipped: 9 }), 0, '0 passed, 1 failed, 9 skipped', 1],
    ['is a failure when there is no report', undefined, 0, '0 passed, 1 failed', 1],
    ['keeps the exit code of a run that was interrupted', undefined, 130, '0 passed, 1 failed', 130]
  ])('%s', (_, given, exitCode, line, becomes) => {
    expect(summaryOf(given, exitCode)).toEqual({ line, exitCode: becomes })
  })
})

describe('the slowest files', () => {
  /** @param {number} seconds */
  const took = (seconds) => ({
    name: `/clone/test/${seconds}.test.ts`,
    startTime: 5000,
    endTime: 5000 + seconds * 1000
  })

  it('are the ten longest, the longest first, by their paths in the clone', () => {
    const lines = slowestFiles({ testResults: [3, 12, 1, 2, 4, 5, 6, 7, 8, 9, 10, 11].map(took) }, '/clone')
    expect(lines.slice(0, 2)).toEqual(['The slowest files:', '    12.0 s  test/12.test.ts'])
    expect(lines.at(-2)).toBe('     3.0 s  test/3.test.ts')
  })

  it('are not listed for one file, or without a report', () => {
    expect(slowestFiles({ testResults: [took(1)] }, '/clone')).toEqual([])
    expect(slowestFiles(undefined, '/clone')).toEqual([])
  })
})
