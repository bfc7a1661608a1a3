import { expect, it } from 'vitest'
import { parseFailedStarts, updateFailedStart } from '../../../src/testbed/experiment/failed-starts.ts'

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
  expect(parseFailedStarts(units.join('\n'))).toEqual([{ unit: 'mariadb' }, { unit: 'haproxy' }])
  expect(parseFailedStarts('')).toEqual([])
})

it('a daemon that systemd keeps restarting has failed after three more restarts, however many it had before', () => {
  let known: ReturnType<typeof updateFailedStart> | undefined
  const failedSince = [7, 7, 8, 9, 10, 11].map((restarts, now) => {
    const [seen] = parseFailedStarts(unit('mariadb', 'signal', 100, `ActiveState=activating\nNRestarts=${restarts}`))
    known = updateFailedStart(known, seen!, now)
    return known.since
  })
  expect(failedSince).toEqual([undefined, undefined, undefined, undefined, 4, 4])
})
