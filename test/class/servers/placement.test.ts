import { describe, expect, it } from 'vitest'
import { type Capacity, countCopies, countSeatsLeft, placeLearners } from '../../../src/class/servers/placement.ts'

const each = { memory: 5, disk: 7 }
const machine = (memory: number, more: Partial<Capacity> = {}): Capacity => ({
  memory,
  available: memory,
  disk: undefined,
  reserved: { memory: 0, disk: 0 },
  ...more
})

describe('a machine', () => {
  it('takes as many learners as its memory has room for beside the system', () => {
    expect(countSeatsLeft(machine(128), each)).toBe(25)
  })

  it('keeps the memory of seats that are stopped, and does not count what other programs use', () => {
    expect(countSeatsLeft(machine(128, { disk: 500, freeDisk: 2 * each.disk }), each)).toBe(2)
    expect(countSeatsLeft(machine(128, { reserved: { memory: 100, disk: 0 } }), each)).toBe(5)
    expect(countSeatsLeft(machine(128, { available: 11 }), each)).toBe(2)
  })

  it('takes no more than its pool has room for, and never fewer than none', () => {
    expect(countSeatsLeft(machine(128, { disk: 30 }), each)).toBe(4)
    expect(countSeatsLeft(machine(1), each)).toBe(0)
  })
})

describe('learners', () => {
  const machines = new Map([
    ['small', machine(12)],
    ['large', machine(22)]
  ])

  it('each go where the most memory is free', () => {
    expect(placeLearners(machines, 6, each)).toEqual(['large', 'large', 'small', 'large', 'small', 'large'])
  })

  it('are not placed at all if one does not fit', () => {
    expect(placeLearners(machines, 7, each)).toBeUndefined()
  })
})

it.each([
  [{ cores: 2, available: 100 }, 1],
  [{ cores: 16, available: 100 }, 8],
  [{ cores: 16, available: 12 }, 2],
  [{ cores: 16, available: 100, freeDisk: 22 }, 3],
  [{ cores: 1, available: 0 }, 1],
  [{ cores: 128, available: 1000 }, 16]
])('a machine with %j grades %i copies at once', (capacity, count) => {
  expect(countCopies(capacity, { memory: 5, disk: 7 })).toBe(count)
})
