import { expect, it } from 'vitest'
import { kinds } from '../../../src/probes/general/kinds.ts'
import { topology } from '../recorded.ts'

const now = `now 1 (sh) S ${'0 '.repeat(18)}100 0`
const usual = 'ActiveState=active\nUnitFileState=enabled\nStateChangeTimestampMonotonic=5'

it.each([
  ['waiting', false],
  ['running', false],
  ['elapsed', true]
])('an active timer that is %s will never fire again: %s', (state, elapsed) => {
  const section = { output: `${now}\n${usual}\nSubState=${state}`, exitCode: 0 }
  expect(kinds.unit.read(section, { node: 'controller1', topology })).toMatchObject({ active: true, elapsed })
})

const calendar = 'TimersCalendar={ OnCalendar=*-*-* 00/4:00:00 ; next_elapse=(null) }'
const after = (...kinds: string[]) =>
  kinds.map((kind) => `TimersMonotonic={ ${kind}USec=4h ; next_elapse=0 }`).join('\n')

it.each([
  ['times of the day', `${calendar}\nRemainAfterExit=no`, true],
  ['a first run and an interval', `${after('OnActive', 'OnUnitActive')}\nRemainAfterExit=no`, true],
  ['only a first run', `${after('OnBoot')}\nRemainAfterExit=no`, false],
  ['only an interval, which does not count after a boot', `${after('OnUnitActive')}\nRemainAfterExit=no`, false],
  ['a service that stays active', `${calendar}\nRemainAfterExit=yes`, false],
  ['the output in a submission of an earlier version', '', true]
])('a timer with %s repeats or not', (_, lines, repeats) => {
  const section = { output: `${now}\n${usual}\nSubState=waiting\n${lines}`, exitCode: 0 }
  expect(kinds.unit.read(section, { node: 'controller1', topology })).toMatchObject({ repeats })
})
