import { describe, expect, it } from 'vitest'
import { listSkipped, listSlowest, summarizeTests } from './test-summary.ts'

const report = ({ passed = 0, failed = 0 }) => ({ numPassedTests: passed, numFailedTests: failed })

describe('the last line of npm test', () => {
  it.each([
    ['counts what passed', report({ passed: 12 }), 0, '12 passed, 0 failed', 0],
    ['counts what failed', report({ passed: 3, failed: 2 }), 1, '3 passed, 2 failed', 1],
    ['is a failure when a file does not load', report({ passed: 5 }), 1, '5 passed, 1 failed', 1],
    ['is a failure when no test ran', report({}), 0, '0 passed, 1 failed', 1],
    ['is a failure when there is no report', undefined, 0, '0 passed, 1 failed', 1],
    ['keeps the exit code of a run that was interrupted', undefined, 130, '0 passed, 1 failed', 130]
  ])('%s', (_, given, exitCode, line, becomes) => {
    expect(summarizeTests(given, exitCode)).toEqual({ line, exitCode: becomes })
  })
})

describe('the skipped tests', () => {
  const lacking = { status: 'skipped', meta: { skipped: 'nc is missing.' } }

  it('are counted for each reason, with their files', () => {
    const testResults = [
      { name: '/clone/b.test.ts', assertionResults: [lacking, { status: 'passed' }, lacking] },
      { name: '/clone/a.test.ts', assertionResults: [lacking, { status: 'todo', meta: {} }, { status: 'failed' }] }
    ]
    expect(listSkipped({ testResults }, '/clone')).toEqual([
      '3 skipped. nc is missing.',
      '       1  a.test.ts',
      '       2  b.test.ts',
      '',
      expect.stringMatching(/^1 skipped\. They were not selected/),
      ''
    ])
  })

  it('take no line where there are none', () => {
    expect(listSkipped({ testResults: [{ name: 'a', assertionResults: [{ status: 'passed' }] }] }, '/')).toEqual([])
    expect(listSkipped(undefined, '/')).toEqual([])
  })
})

describe('the slowest files', () => {
  const took = (seconds: number) => ({
    name: `/clone/test/${seconds}.test.ts`,
    startTime: 5000,
    endTime: 5000 + seconds * 1000
  })

  it('are the ten longest, the longest first, by their paths in the clone', () => {
    const lines = listSlowest({ testResults: [3, 12, 1, 2, 4, 5, 6, 7, 8, 9, 10, 11].map(took) }, '/clone')
    expect(lines.slice(0, 2)).toEqual(['The slowest files:', '    12.0 s  test/12.test.ts'])
    expect(lines.at(-2)).toBe('     3.0 s  test/3.test.ts')
  })

  it('are not listed for one file, or without a report', () => {
    expect(listSlowest({ testResults: [took(1)] }, '/clone')).toEqual([])
    expect(listSlowest(undefined, '/clone')).toEqual([])
  })
})
