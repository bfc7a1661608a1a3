import { expect, it } from 'vitest'
import { isOverloadedBetween, rankPrograms } from '../../src/engines/host-load.ts'

const before = { total: 0, idle: 0, containers: new Map([['controller', 5000]]) }

it.each([
  ['other programs take half of a full machine', 0, 5500, true],
  ['the controllers fill the machine themselves', 0, 5900, false],
  ['a controller fills it after a reboot', 0, 900, false],
  ['other programs leave time unused', 300, 5100, false]
])('where %s, the lab host knows whether it is overloaded', (_, idle, used, isOverloaded) => {
  expect(isOverloadedBetween(before, { total: 1000, idle, containers: new Map([['controller', used]]) })).toBe(
    isOverloaded
  )
})

it('the busiest programs are those that have used the most since the last sample, with all their processes', () => {
  const usage = (id: string, name: string, used: number) => ({ id, name, used, isContainer: false })
  const before = [usage('1', 'firefox', 90_000), usage('2', 'cc1', 100), usage('3', 'ffmpeg', 500)]
  const after = [
    usage('1', 'firefox', 90_020),
    usage('2', 'cc1', 700),
    usage('3', 'ffmpeg', 1200),
    usage('4', 'cc1', 400)
  ]
  expect(rankPrograms(before, after, 2000)).toMatchObject([
    { name: 'cc1', percent: 50 },
    { name: 'ffmpeg', percent: 35 }
  ])
})
