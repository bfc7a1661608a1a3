import { expect, it } from 'vitest'
import { isOverloadedBetween } from '../../src/engine/host-load.ts'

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
