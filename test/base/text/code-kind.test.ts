import { expect, it } from 'vitest'
import { parseCodeInfo } from '../../../src/base/text/code-kind.ts'
import { nodeNames } from '../../../src/base/topology.ts'

it('a block of code says its kind, and the controllers of its commands', () => {
  expect(parseCodeInfo('output')).toEqual({ kind: 'output', machines: [] })
  expect(parseCodeInfo(' sh ')).toEqual({ kind: 'sh', machines: [] })
  expect(parseCodeInfo('sh controller1 controller3')).toEqual({ kind: 'sh', machines: ['controller1', 'controller3'] })
  expect(parseCodeInfo('sh each')).toEqual({ kind: 'sh', machines: nodeNames })
  for (const wrong of ['', 'bash', 'sh controller4', 'sh each controller1', 'file controller1']) {
    expect(parseCodeInfo(wrong), wrong).toBeUndefined()
  }
})
