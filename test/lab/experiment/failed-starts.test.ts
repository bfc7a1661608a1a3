import { expect, it } from 'vitest'
import { parseFailedStarts } from '../../../src/lab/experiment/failed-starts.ts'

const unit = (id: string, result: string, activeAt: number, more = 'Type=notify') =>
  `${more}\nResult=${result}\nId=${id}.service\nInactiveExitTimestampMonotonic=500\nActiveEnterTimestampMonotonic=${activeAt}\n`

it('a daemon has failed to start if it never ran or ended with an error, but not if it was killed while it ran', () => {
  const units = [
    unit('mariadb', 'signal', 100),
    unit('haproxy', 'exit-code', 600),
    unit('killed', 'signal', 600),
    unit('backup', 'exit-code', 0, 'Type=oneshot'),
    unit('run-1', 'exit-code', 0, 'Transient=yes')
  ]
  expect(parseFailedStarts(units.join('\n'))).toEqual(['mariadb', 'haproxy'])
  expect(parseFailedStarts('')).toEqual([])
})
