import { expect, it } from 'vitest'
import { parseHistory } from '../../../src/class/seats/history.ts'

it('a history has the times that bash has noted, and failed commands with their output as plain text', () => {
  const failure = { command: 'systemctl start x', errorOutput: ['Unit \u001b[2Jx not found.'] }
  const run = JSON.stringify({ at: 1_800_000_001_000, lab: 'ntp', failure })
  expect(parseHistory(`${run}\nnot a run\n\nls\n#1800000000\n# a comment\n\u001b]0;x\u0007pwd\n`)).toEqual({
    commands: ['ls', '# a comment', 'pwd'],
    times: [null, '2027-01-15T08:00:00.000Z', null],
    failures: [{ at: '2027-01-15T08:00:01.000Z', command: 'systemctl start x', output: ['Unit x not found.'] }]
  })
})
