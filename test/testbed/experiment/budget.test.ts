import { describe, expect, it } from 'vitest'
import { judgeStepResults } from '../../../src/checks/judge/experiment.ts'
import { judgeOutage } from '../../../src/testbed/experiment/budget.ts'

const judge = (seconds: number, slowness: number, ofProcessor: number, lost = 0) =>
  judgeOutage(seconds * 1000, { slowness, ofProcessor }, async (outage) => [
    {
      node: 'controller1',
      exitCode: Number(outage) <= 10 && lost === 0 ? 0 : 1,
      stdout: '',
      printed: `outage ${outage} s.\n`
    }
  ])

describe('an outage with a budget of 10 s', () => {
  it.each([
    [10, 1, 1, 'passed'],
    [10.1, 1, 1, 'failed'],
    [10, 8, 1, 'passed'],
    [40, 4, 4, 'passed'],
    [40, 8, 1, 'no-verdict'],
    [81, 8, 1, 'failed']
  ])(
    'of %d s, at a slowness of %d by the clock and %d by processor time, ends as %s',
    async (seconds, clock, processor, verdict) => {
      expect(judgeStepResults(await judge(seconds, clock, processor))).toBe(verdict)
    }
  )

  it('is shown with its real length when the lab host was too busy for a verdict', async () => {
    expect((await judge(40, 8, 1))[0]?.printed).toMatch(/^outage 40 s\. The lab host was too busy/)
  })

  it('fails with a lost write, however busy the lab host was', async () => {
    expect(judgeStepResults(await judge(40, 8, 1, 1))).toBe('failed')
  })
})
