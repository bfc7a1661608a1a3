import { expect, it } from 'vitest'
import { listStartedUnits } from '../../../src/testbed/experiment/started-units.ts'

it.each([
  ['systemctl start corosync pacemaker', ['corosync', 'pacemaker']],
  ['systemctl reset-failed chrony; systemctl restart chrony\n', ['chrony']],
  ['timeout 50 systemctl start rabbitmq-server && true', ['rabbitmq-server']],
  ['! systemctl start broken', []],
  ['systemctl start backup || echo expected', []],
  ['systemctl start --no-block mariadb', []]
])('after `%s`, the units %j have to stay up', (script, units) => {
  expect(listStartedUnits(script)).toEqual(units)
})
