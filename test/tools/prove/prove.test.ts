import { describe, expect, it } from 'vitest'
import { loadDrills } from '../../../src/course/drills/read.ts'
import { original } from '../../authoring/proofs/copy.ts'
import { estimateMs, type ProofItem, type ProofJob, planShares } from './schedule.ts'
import { selectWithDependants } from './survey.ts'

const minute = 60_000
const due = (id: string, minutes: number): ProofItem => ({
  kind: 'lab',
  id,
  release: 13,
  names: [id],
  below: [],
  status: 'stale',
  isDue: true,
  at: '',
  ms: minutes * minute
})
const carried = (id: string, at: string): ProofItem => ({ ...due(id, 9), status: 'carried', isDue: false, at })
const namesIn = (jobs: readonly ProofJob[]) => jobs.flatMap(({ names }) => names)

describe('npm run prove', () => {
  it('takes a lab with the labs and drills that need it', async () => {
    const { labs, drills } = selectWithDependants(original, (await loadDrills(original)).all, ['keystone'])
    expect(labs.map(({ id }) => id)).toEqual(['keystone', 'volumes', 'monitoring', 'recovery', 'maintenance'])
    expect(drills.map(({ id }) => id)).toEqual(['failed-logins'])
  })

  it('records only what is due, the longest first, on three sets at once', () => {
    const [jobs = []] = planShares([due('a', 5), carried('b', '2026'), due('c', 20), due('d', 6), due('e', 7)], 1)
    expect(namesIn(jobs)).toEqual(['c', 'e', 'd', 'a'])
    expect(estimateMs(jobs) / minute).toBeCloseTo(20, -1)
  })

  it('plans two large clusters at a time, each with one starting point', () => {
    const [jobs = []] = planShares(
      ['x', 'y', 'z'].map((id) => ({ ...due(id, 9.5), below: [...'abcde'] })),
      1
    )
    expect(estimateMs(jobs) / minute).toBe(25)
  })

  it('refreshes the oldest carried recordings that fit beside what is due, and no fresh one', () => {
    const fresh = { ...carried('fresh', '2020'), status: 'fresh' } as const
    const items = [carried('new', '2026'), carried('oldest', '2024'), fresh, carried('old', '2025'), due('due', 9)]
    expect(planShares(items, 1, 10 * minute).map(namesIn)).toEqual([['due', 'oldest', 'old']])
  })

  it('gives each job to one share, and all shares a similar time', () => {
    expect(planShares([due('a', 5), due('b', 20), due('c', 6), due('d', 7)], 2).map(namesIn)).toEqual([
      ['b'],
      ['d', 'c', 'a']
    ])
  })
})
