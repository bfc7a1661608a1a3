import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { answerFromRecording, Outputs } from '../../../../src/authoring/proofs/recording/outputs.ts'
import { splitOutput } from '../../../../src/probes/output.ts'
import { readOutput } from '../../../../src/probes/read.ts'
import { listSections, nameSection } from '../../../../src/probes/registry.ts'
import { nonce, topology } from '../../../probes/recorded.ts'

const sections = listSections(['oslo'])
const names = sections.map(nameSection)

const throughRecording = (reply: Parameters<Outputs['note']>[2]) => {
  const outputs = new Outputs()
  outputs.note('controller1', names, reply)
  return answerFromRecording(
    outputs.forRecording(topology, { labs: [], diagnoses: [] }),
    topology,
    expect.unreachable
  )('controller1', sections)
}

const printed = (name: string, text: string, code: number): string =>
  `\n${nonce} begin ${name}\n${text}\n${nonce} end ${code}\n`

describe('the reply of a controller', () => {
  it('comes out of a recording with the same text and exit code for each section', async () => {
    const text = fc.string({ unit: fc.oneof(fc.constantFrom('\n', '\r', ' '), fc.string({ unit: 'binary' })) })
    await fc.assert(
      fc.property(text, fc.nat(255), async (output, code) => {
        const reply = {
          nonce,
          output: `${names.map((name) => printed(name, output, code)).join('')}\n${nonce} exit 0\n`
        }
        const again = await throughRecording(reply)
        expect('output' in again && splitOutput(again.output, again.nonce)).toEqual(splitOutput(reply.output, nonce))
      }),
      { seed: 32, numRuns: 50 }
    )
  })

  it('is a time-out again where the script ended before its last section', async () => {
    const again = await throughRecording({ nonce, output: `${printed(names[0] ?? '', '', 0)}\n${nonce} exit 124\n` })
    const script = { sections, context: { node: 'controller1', topology } } as const
    const facts = 'output' in again && readOutput({ ...script, nonce: again.nonce }, again.output).oslo?.facts
    expect(facts).toEqual({ kind: 'unknown', reason: 'time-out' })
  })

  it('keeps the reason why there was none', async () => {
    expect(await throughRecording({ reason: 'machine-frozen' })).toEqual({ reason: 'machine-frozen' })
  })
})
