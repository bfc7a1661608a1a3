import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  findVagrantError,
  parseBoxes,
  parseMessage,
  parseMessages,
  selectValues
} from '../../../src/engines/vagrant/machine-readable.ts'
import { recorded } from './recorded.ts'

/** As Vagrant writes a field: commas, line feeds and carriage returns have other signs. */
const escaped = (text: string): string =>
  text.replaceAll(',', '%!(VAGRANT_COMMA)').replaceAll('\n', '\\n').replaceAll('\r', '\\r')

describe('parseMessage', () => {
  it('returns every value that Vagrant can write into a line', async () => {
    const field = fc.string().filter((text) => !/\\[nr]|%!\(VAGRANT_COMMA\)/.test(text))
    await fc.assert(
      fc.property(fc.nat(), field, fc.stringMatching(/^[a-z-]+$/), fc.array(field), (time, target, type, data) => {
        const line = [time, escaped(target), type, ...data.map(escaped)].join(',')
        expect(parseMessage(line)).toEqual({ target, type, data })
      })
    )
  })

  it('returns undefined for any other text', async () => {
    expect(parseMessage('WARNING: a plug-in speaks, out of turn')).toBeUndefined()
    expect(parseMessage('')).toBeUndefined()
    await fc.assert(fc.property(fc.string(), (text) => Array.isArray(parseMessages(text))))
  })

  it('reads Windows line ends', () => {
    expect(parseMessages('1,a,state,running\r\n2,b,state,poweroff\r\n').map(({ data }) => data)).toEqual([
      ['running'],
      ['poweroff']
    ])
  })
})

describe('the output of Vagrant', () => {
  it('names the state of each machine', () => {
    const { stdout } = recorded('status')
    expect([...selectValues(parseMessages(stdout), 'state')]).toEqual([
      ['controller1', 'shutoff'],
      ['controller2', 'running'],
      ['controller3', 'not_created']
    ])
    expect(selectValues(parseMessages(stdout), 'provider-name').get('controller1')).toBe('libvirt')
  })

  it('names boxes with their providers and versions', () => {
    expect(parseBoxes(parseMessages(recorded('box-list').stdout))).toEqual([
      { name: 'quorate/controller-0ebe837d11ee', provider: 'libvirt', version: '0' }
    ])
  })

  it('names the error of a failed call only', () => {
    expect(findVagrantError(parseMessages(recorded('locked').stdout))).toMatchObject({
      type: 'Vagrant::Errors::MachineActionLockedError'
    })
    expect(findVagrantError(parseMessages(recorded('up').stdout))).toBeUndefined()
  })
})
