import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseDamage } from '../../../src/probes/live/damage.ts'

it('damage is listed by kind, with a cause before its effect', () => {
  expect(parseDamage('controller2', 'address 10.77.0.12\nnoise\npackages iproute2\npackages dbus\n')).toMatchObject([
    { kind: 'packages', subjects: ['iproute2', 'dbus'] },
    { kind: 'address', subjects: ['10.77.0.12'] }
  ])
})

it('a name from a controller stays one word in the command that is advised', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary-ascii' }), (name) => {
      expect(parseDamage('controller2', `keys /${name}`)[0]?.subjects[0]).toMatch(/^[\w./:@+-]+$/)
    }),
    { seed: 1 }
  )
})
