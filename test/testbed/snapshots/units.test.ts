import { describe, expect, it } from 'vitest'
import { parseUnits } from '../../../src/testbed/snapshots/units.ts'

const unit = (service: string, state: string, job = ''): string =>
  `Id=${service}.service\nActiveState=${state}\nSubState=dead\nUnitFileState=disabled\nJob=${job}\n`

const resource = '<primitive id="balancer" class="systemd" type="haproxy"\n'

const left = (units: readonly string[], hasPacemaker = true): readonly string[] =>
  parseUnits(units.join('\n') + resource, hasPacemaker).flatMap(({ service, isLeft }) => (isLeft ? service : []))

describe('a missing service is left for Quorate to start', () => {
  it('where it is inactive or has failed, and not where systemd starts it or will', () => {
    const units = [unit('a', 'inactive'), unit('b', 'failed'), unit('c', 'activating', '7'), unit('d', 'inactive', '8')]
    expect(left(units)).toEqual(['a', 'b'])
  })

  it('unless it is a resource of a Pacemaker that ran', () => {
    expect([left([unit('haproxy', 'inactive')]), left([unit('haproxy', 'inactive')], false)]).toEqual([[], ['haproxy']])
  })

  it('never with a name that would be code in a script', () => {
    expect(left([unit("a'; reboot; '", 'inactive')])).toEqual([])
  })
})
