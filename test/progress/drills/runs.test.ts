import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { planRehearsals } from '../../../src/authoring/proofs/prove-drills.ts'
import { drawNodes } from '../../../src/base/draw.ts'
import { drawCause, makeDraw } from '../../../src/checks/drills/draw.ts'
import { countAttempts, countsNext, findCountedRun, listRuns } from '../../../src/progress/drills/runs.ts'
import { type JournalEvent, parseJournal } from '../../../src/progress/journal/journal.ts'
import { changeAnswer } from '../../../src/testbed/drills/live.ts'
import { course, drillNamed, drills, tallyOf } from '../../checks/drills/recorded.ts'
import { inExam } from '../../course/with-grading.ts'
import { journalOf } from '../../grading/handed-in.ts'

const drill = drillNamed('api-trouble')

describe('the draw', () => {
  it('gives the next attempt another cause and another controller', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.nat(20), (seed, attempt) => {
        const [one, next] = [
          { seed, attempt },
          { seed, attempt: attempt + 1 }
        ]
        expect(drawCause(drill, one)).not.toBe(drawCause(drill, next))
        expect(drawNodes(drill.id, one)['first']).not.toBe(drawNodes(drill.id, next)['first'])
        expect(new Set(Object.values(drawNodes(drill.id, one))).size).toBe(3)
      }),
      { seed: 23 }
    )
  })

  it('has no fault about one time in five, in edition 1', () => {
    const drawn = drills
      .filter(({ causes }) => causes.some(({ kind }) => kind === 'fault'))
      .flatMap((one) =>
        Array.from({ length: 300 }, (_, seed) => drawCause(one, { seed: String(seed), attempt: 1 }).kind)
      )
    expect(drawn.filter((kind) => kind === 'none').length / drawn.length).toBeCloseTo(0.2, 1)
  })

  it('can be a false alarm in every drill that has faults', () => {
    for (const { id, causes } of drills.filter((one) => one.causes.some(({ kind }) => kind === 'fault')))
      expect(
        causes.filter(({ kind }) => kind === 'none'),
        id
      ).toHaveLength(1)
  })

  it('of an exam has each fault in turn, and never a false alarm', () => {
    for (const own of drills) {
      const faults = own.causes.filter(({ kind }) => kind !== 'none')
      const drawn = faults.map((_, attempt) => drawCause(own, makeDraw(own, { seed: 'a', attempt, isOfExam: true })))
      expect(new Set(drawn), own.id).toEqual(new Set(faults))
    }
  })

  it('of each rehearsal is the cause that its repair is for', () => {
    const rehearsals = drills.flatMap((one) => planRehearsals(one, 5, 'seed'))
    expect(rehearsals.filter((one) => drawCause(one.drill, one.draw) !== one.cause)).toEqual([])
    expect(new Set(rehearsals.map(({ cause }) => cause)).size).toBe(drills.flatMap(({ causes }) => causes).length)
  })
})

describe('the run that counts', () => {
  const begun = (run: string, isPractice = false): JournalEvent => ({
    event: 'drill-begun',
    drill: drill.id,
    run,
    isPractice
  })
  const ended = (run: string): JournalEvent => ({ event: 'drill-ended', drill: drill.id, run, score: 0, digest: '' })
  const events = [
    begun('a'),
    ended('a'),
    begun('seeded', true),
    ended('seeded'),
    begun('broken'),
    begun('b'),
    ended('b'),
    begun('c'),
    ended('c')
  ]
  const runs = listRuns(parseJournal(journalOf(events)).lines)

  it('is the second that was ended with the own seed, and no later one', () => {
    expect(findCountedRun(course, runs, drill.id)).toMatchObject({ run: 'b', attempt: 2 })
    expect(countAttempts(runs, drill.id)).toBe(4)
  })

  const falseAlarm = (run: string): JournalEvent[] => [
    begun(run),
    { event: 'drill-ended', drill: drill.id, run, score: 100, digest: '', isFalseAlarm: true }
  ]

  it.each([
    ['in place of the run for practice', [...falseAlarm('none'), begun('a'), ended('a')]],
    ['after it', [begun('a'), ended('a'), ...falseAlarm('none')]]
  ])('is not used up by a false alarm %s', (_, before) => {
    const runsOf = (all: readonly JournalEvent[]) => listRuns(parseJournal(journalOf(all)).lines)
    expect(findCountedRun(course, runsOf(before), drill.id)).toBeUndefined()
    expect(countsNext(course, runsOf(before), drill.id)).toBe(true)
    expect(findCountedRun(course, runsOf([...before, begun('b'), ended('b')]), drill.id)).toMatchObject({
      run: 'b',
      attempt: 2
    })
  })

  it('is the first in an exam', () => {
    expect(findCountedRun(inExam(course, { drills: [drill.id] }), runs, drill.id)?.run).toBe('a')
  })
})

describe('an answer', () => {
  const { timeline } = tallyOf({ entry: 'command', at: 0, node: 'controller1', text: 'ss -tn | grep 11211' })
  const answer = { isWrong: true, system: 'memcached', cause: 'silent' }
  const codeOf = (code: string) => expect.objectContaining({ code })

  it('loses its cause with its system, and both when all is well', () => {
    expect(changeAnswer(drill, { answer, timeline }, { system: 'galera' })).toEqual({
      isWrong: true,
      system: 'galera'
    })
    expect(changeAnswer(drill, { answer, timeline }, { isWrong: false })).toEqual({ isWrong: false })
  })

  it('names as evidence the whole command of which a part was given', () => {
    expect(changeAnswer(drill, { answer, timeline }, { evidence: '11211' }).evidence).toBe('ss -tn | grep 11211')
    expect(() => changeAnswer(drill, { answer, timeline }, { evidence: 'nft' })).toThrow(codeOf('drill-evidence'))
  })

  it('is refused with a cause of another system, or of none', () => {
    expect(() => changeAnswer(drill, { answer, timeline }, { cause: 'alarm' })).toThrow(codeOf('drill-name-unknown'))
    expect(() => changeAnswer(drill, { answer: {}, timeline }, { cause: 'alarm' })).toThrow(
      codeOf('drill-system-first')
    )
  })
})
