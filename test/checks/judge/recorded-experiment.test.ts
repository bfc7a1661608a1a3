import { describe, expect, it } from 'vitest'
import { judgeRecordedExperiment } from '../../../src/checks/judge/recorded-experiment.ts'
import type { ExperimentCheck } from '../../../src/course/schema/check.ts'

const says = { en: 'A step', 'zh-CN': '一步' }
const check = { title: says, experiment: [{ says, on: ['controller1'], run: 'true' }] } as ExperimentCheck

describe('a recorded experiment ends as the live one did', () => {
  it.each([
    [0, true, 'passed'],
    [1, true, 'failed'],
    [null, true, 'no-verdict'],
    [0, false, 'not-undone'],
    [1, false, 'not-undone']
  ])('exit code %s, undone %s: %s', (exitCode, undone, kind) => {
    const steps = [[{ node: 'controller1', exitCode, printed: '' } as const]]
    expect(judgeRecordedExperiment(check, { steps, undone }, {})?.kind).toBe(kind)
  })
})
