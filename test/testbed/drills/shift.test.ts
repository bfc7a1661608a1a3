import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import { drawCause } from '../../../src/checks/drills/draw.ts'
import { drawIncident, listShiftResults } from '../../../src/checks/drills/shift.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { findRecording, isOfDrill, writeRecording } from '../../../src/testbed/drills/recordings.ts'
import { readShift } from '../../../src/testbed/drills/shift.ts'
import { drillNamed, drills, judged, recorded, tallyOf } from '../../checks/drills/recorded.ts'
import { folderWith } from '../../support/folder.ts'

type Met = { drill: string; cause: string }
type Taken = Met & { kind: string; faults: unknown; incident: { number: number } }

/** Draws incidents one after another, each after the one before has ended. */
const takeIncidents = (count: number, seed: string | number, { from = drills, before = [] as Met[] } = {}) => {
  const runs: Taken[] = []
  for (let index = 0; index < count; index += 1) {
    const { number, drill, draw, faults } = drawIncident(from, [...before, ...runs], `${seed} ${index}`)!
    const { id, kind } = drawCause(drill, draw)
    runs.push({ drill: drill.id, cause: id, kind, faults, incident: { number } })
  }
  return runs
}

const faultsOf = (runs: Taken[]) =>
  runs.filter(({ kind }) => kind === 'fault').map(({ drill, cause }) => `${drill}/${cause}`)
const allFaults = drills.flatMap(({ id, causes }) =>
  causes.filter(({ kind }) => kind === 'fault').map((cause) => ({ drill: id, cause: cause.id }))
)
const forSeeds = (holds: (seed: string) => void) =>
  fc.assert(fc.property(fc.string(), holds), { seed: 54, numRuns: 50 })

describe('a shift', () => {
  it('has three incidents, at most one false alarm, and no planned work', async () => {
    await forSeeds((seed) => {
      const runs = takeIncidents(6, seed)
      expect(runs.map(({ incident }) => incident.number)).toEqual([1, 2, 3, 1, 2, 3])
      expect(faultsOf(runs.slice(0, 3)).length).toBeGreaterThanOrEqual(2)
      expect(faultsOf(runs.slice(3)).length).toBeGreaterThanOrEqual(2)
      expect(runs.map(({ kind }) => kind)).not.toContain('work')
    })
  })

  it('may have its false alarm at any place, or none', () => {
    const places = Array.from({ length: 60 }, (_, seed) =>
      takeIncidents(3, seed).findIndex(({ kind }) => kind === 'none')
    )
    expect(new Set(places)).toEqual(new Set([-1, 0, 1, 2]))
  })

  it('repeats no fault before the learner has met all, in shifts or in drills', async () => {
    await forSeeds((seed) => {
      const [before, unmet] = [allFaults.slice(0, 5), allFaults.slice(5)]
      const runs = takeIncidents(2 * allFaults.length, seed, { before })
      expect(runs[0]?.faults).toEqual({ all: allFaults.length, unmet: unmet.length })
      expect(faultsOf(runs).slice(0, unmet.length).sort()).toEqual(
        unmet.map(({ drill, cause }) => `${drill}/${cause}`).sort()
      )
    })
  })

  it('has different faults as long as there are any, even if one of them was met often', () => {
    const drill = drillNamed('failed-logins')
    const before = Array(5).fill({ drill: drill.id, cause: drill.causes[0]?.id })
    const runs = takeIncidents(3, 'seed', { from: [drill], before })
    expect(runs[1]?.cause).not.toBe(runs[0]?.cause)
    expect(runs[2]?.incident.number).toBe(3)
  })

  it('cannot be made of planned work alone', () => {
    expect(drawIncident([drillNamed('patch-night')], [], 'seed')).toBeUndefined()
  })
})

describe('the review of a shift', () => {
  const incident = (number: number, change = {}) =>
    recorded('no-primary.newest-first', {
      run: `0000000${number}`,
      startedAt: `2026-01-01T0${number}:00:00.000Z`,
      incident: { number, answeredAfter: 95_000 },
      ...change
    })

  it('gives the outage, and the time to the diagnosis only if that was right', () => {
    const right = incident(1, { answer: { isWrong: true, system: 'galera', cause: 'no-primary', nodes: nodeNames } })
    const wrong = incident(2, { answer: { ...right.answer, cause: 'other' } })
    const { outageMs } = judged(right)
    expect(outageMs).toBeGreaterThan(0)
    expect(listShiftResults([right, wrong], drills)).toMatchObject([
      { number: 1, diagnosisMs: 95_000, outageMs },
      { number: 2, diagnosisMs: null, outageMs }
    ])
  })

  it('times the last change of the diagnosis, and not evidence that is added later', () => {
    const answer = (at: number, change: object) => ({
      entry: 'answer' as const,
      at,
      answer: { isWrong: true, ...change }
    })
    const given = [answer(10, { system: 'haproxy' }), answer(20, { system: 'galera' })]
    expect(tallyOf(...given, answer(30, { system: 'galera', evidence: 'ss' })).answeredAt).toBe(20)
  })

  it('has the incidents of its own shift, and no drill that was done in between', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({}) })
    const [between, ofNextShift] = [incident(2, { incident: undefined }), incident(5, { incident: { number: 1 } })]
    const shift = [incident(1), incident(3, { incident: { number: 2 } }), incident(4, { incident: { number: 3 } })]
    for (const one of [...shift, between, ofNextShift]) await writeRecording(home, one)
    expect(await readShift(home, shift[2]!)).toEqual(shift)
    expect(await readShift(home, between)).toEqual([])
    expect(await readShift(home, await findRecording(home, 'on-call', isOfDrill))).toEqual([ofNextShift])
  })
})
