import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import {
  findLastLine,
  judgeStepResults,
  keepStepOutput,
  type StepResult,
  selectNodes
} from '../../../src/checks/judge/experiment.ts'

const result = (exitCode: number | undefined, stdout = ''): StepResult => ({
  node: 'controller1',
  exitCode,
  stdout,
  printed: stdout
})

describe('a step of an experiment', () => {
  it('is so where it is so everywhere', () => {
    expect(judgeStepResults([result(0), result(0)])).toBe('passed')
  })

  it('could not be looked at where its script says so, is no command, or did not end', () => {
    for (const exitCode of [3, 126, 127, undefined])
      expect(judgeStepResults([result(0), result(exitCode)])).toBe('no-verdict')
  })

  it('is surely not so where one controller says so, whatever could not be seen on another', () => {
    expect(judgeStepResults([result(undefined), result(1), result(0)])).toBe('failed')
  })

  it('is for the controllers that it names, or for one that was found before', () => {
    expect(selectNodes('each', {})).toEqual(nodeNames)
    expect(selectNodes(['controller3', 'controller1'], {})).toEqual(['controller1', 'controller3'])
    expect(selectNodes({ kept: 'holder' }, { holder: 'controller2' })).toEqual(['controller2'])
    expect(selectNodes({ others: 'holder' }, { holder: 'controller2' })).toEqual(['controller1', 'controller3'])
  })

  it('is for nobody where nothing was found, or something that is no controller', () => {
    expect(selectNodes({ kept: 'holder' }, {})).toBeUndefined()
    expect(selectNodes({ others: 'holder' }, { holder: '$(reboot)' })).toBeUndefined()
  })

  it('keeps the last line of the first controller that printed any', () => {
    const step = { says: { en: '', 'zh-CN': '' }, on: 'each', run: 'true', keep: 'holder' } as const
    expect(keepStepOutput({ a: 'b' }, step, [result(0, '\n'), result(0, 'one\ntwo\n\n'), result(0, 'three')])).toEqual({
      a: 'b',
      holder: 'two'
    })
    expect(keepStepOutput({ a: 'b' }, step, [result(0)])).toEqual({ a: 'b' })
  })

  it('says last what stands last', () => {
    expect(findLastLine('first\n  last \n\n')).toBe('last')
    expect(findLastLine(' \n')).toBeUndefined()
  })
})
