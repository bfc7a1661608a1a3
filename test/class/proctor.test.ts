// The real proctor on a simulated clock, with seats in memory. `test/e2e/class.test.ts` runs it on a real seat.

import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { assert, expect, it, vi } from 'vitest'
import type { ClassAttempt } from '../../src/class/exam/attempt.ts'
import { type ExamSeats, Proctor } from '../../src/class/exam/proctor.ts'
import type { ClassMember } from '../../src/class/store.ts'

// The times of a story are in seconds from the opening of the exam.
const [step, length, closes] = [5, 600, 900]
const opening = Date.UTC(2027, 2, 1)
const dateOf = (second: number) => new Date(opening + second * 1000).toISOString()
const exam = { id: 'midterm', labs: [], opens: dateOf(0), closes: dateOf(closes), minutes: length / 60, taught: true }

type Span = readonly [from: number, seconds: number]
const isIn = (spans: readonly Span[] | undefined, now: number) =>
  spans?.some(([from, seconds]) => now >= from && now < from + seconds) ?? false

interface Story {
  readonly begins: number
  /** Minutes, and when the instructor enters them. */
  readonly extension?: readonly [at: number, minutes: number]
  readonly outages?: readonly Span[]
  /** Calls to the server wait until it is back. Otherwise they fail. */
  readonly hangs?: boolean
  readonly brokenSavings?: readonly Span[]
  readonly damagedFile?: readonly Span[]
}

interface Room {
  readonly stories: readonly Story[]
  /** `class exam` does not run, and then starts without its memory. */
  readonly interruptions?: readonly Span[]
  /** The adjustments are damaged as a whole, or an editor has left them empty. */
  readonly wrongEntries?: readonly Span[]
  readonly emptyFile?: readonly Span[]
}

const hold = async ({ stories, interruptions, wrongEntries, emptyFile }: Room) => {
  let now = 0
  let nextStep = Promise.withResolvers<void>()
  const all = stories.map((story, index) => ({
    ...story,
    id: String(index),
    attempt: undefined as ClassAttempt | undefined,
    /** The extra minutes that a running proctor could read. */
    granted: 0,
    storedGrant: 0,
    savedAt: undefined as number | undefined
  }))
  const seatOf = (learner: ClassMember) => learner as unknown as (typeof all)[number]
  const endOf = ({ begins, granted }: (typeof all)[number]) => Math.min(begins + length, closes) + granted * 60
  const minutesOf = ({ extension }: Story) =>
    extension && now >= extension[0] && !isIn(wrongEntries, now) && !isIn(emptyFile, now) ? extension[1] : 0
  const cutShort: string[] = []
  let proctor: Proctor | undefined

  const reach = async (learner: ClassMember) => {
    const [seat, caller] = [seatOf(learner), proctor]
    while (seat.hangs && isIn(seat.outages, now)) await nextStep.promise
    return isIn(seat.outages, now) || caller !== proctor ? Promise.reject('silent') : seat
  }
  const seats: ExamSeats = {
    readAttempt: async (learner) =>
      isIn(seatOf(learner).damagedFile, now) ? Promise.reject('damaged') : seatOf(learner).attempt,
    writeAttempt: async (learner, attempt) => void Object.assign(seatOf(learner), { attempt }),
    readGrant: async (learner) => seatOf(learner).storedGrant,
    writeGrant: async (learner, storedGrant) => void Object.assign(seatOf(learner), { storedGrant }),
    ask: async (learner) => {
      const { begins } = await reach(learner)
      return { hasAnswered: true, own: now >= begins ? { sitting: 1, sittingBegunAt: dateOf(begins) } : undefined }
    },
    save: async (learner, dueAt) => {
      const seat = await reach(learner)
      if (dueAt() === undefined) return
      if (now < endOf(seat)) cutShort.push(`${seat.id} at ${now} instead of ${endOf(seat)}`)
      if (isIn(seat.brokenSavings, now)) return Promise.reject('lost')
      Object.assign(seat, {
        savedAt: now,
        attempt: { ...seat.attempt, stoppedAt: dateOf(now), savedAt: dateOf(now) }
      })
    }
  }

  for (let isOver = false; !isOver; now += step) {
    assert(now < 4000, 'the exam does not end')
    proctor = isIn(interruptions, now)
      ? undefined
      : (proctor ??
        new Proctor(
          seats,
          () => undefined,
          () => opening + now * 1000
        ))
    for (const seat of proctor ? all : [])
      if (seat.savedAt === undefined) seat.granted = Math.max(seat.granted, minutesOf(seat))
    const learners = all as unknown as ClassMember[]
    const rules = {
      examOf: () => exam,
      learners,
      extraMinutesOf: (learner: ClassMember) => minutesOf(seatOf(learner)),
      hasWrongEntries: isIn(wrongEntries, now)
    }
    isOver = (await proctor?.tick(rules)) ?? false
    nextStep.resolve()
    nextStep = Promise.withResolvers()
    await setImmediate()
  }
  return { endedAt: now, cutShort, results: all.map((seat) => ({ ...seat, end: endOf(seat) })) }
}

const spans = (longest: number, maxLength: number) =>
  fc.array(fc.tuple(fc.nat(1500), fc.integer({ min: step, max: longest })), { maxLength })

const story = fc.record({
  begins: fc.nat(closes - 1),
  extension: fc.tuple(fc.nat(1200), fc.nat(10)),
  hangs: fc.boolean(),
  outages: spans(400, 2),
  brokenSavings: spans(200, 1),
  damagedFile: spans(400, 1)
})

const room = (learners: number) =>
  fc.record({
    stories: fc.array(story, { minLength: learners, maxLength: learners }),
    interruptions: spans(120, 3),
    wrongEntries: spans(600, 1),
    emptyFile: spans(20, 2)
  })

// In a large room, somebody else's time hides an exam that ends too early.
it.each([
  [200, 4],
  [1, 150]
])('of %i learners, nobody gets less time than was granted, and no trouble reaches another', (learners, numRuns) =>
  fc.assert(
    fc.property(room(learners), async (given) => {
      const { endedAt, cutShort, results } = await hold(given)
      expect(cutShort).toEqual([])
      for (const { id, end, savedAt, outages = [], brokenSavings = [], damagedFile = [] } of results) {
        assert(endedAt >= end, `the exam ended during the time of ${id}`)
        if (outages.length + brokenSavings.length + damagedFile.length > 0) continue
        const isWatched = !given.interruptions.some(
          ([from, seconds]) => from <= end + 4 * step && from + seconds >= end - step
        )
        assert(savedAt !== undefined, `${id} is not saved`)
        assert(!isWatched || savedAt <= end + 4 * step, `${id} was saved at ${savedAt} instead of ${end}`)
      }
    }),
    {
      seed: 68,
      plugins: [fc.unbiased()],
      endOnFailure: true,
      numRuns: numRuns * Number(process.env['QUORATE_PROCTOR_ROUNDS'] ?? 1)
    }
  )
)

it('extra time after an outage at the deadline is given in full', async () => {
  const { results } = await hold({ stories: [{ begins: 0, outages: [[590, 40]], extension: [620, 30] }] })
  expect(results).toMatchObject([{ savedAt: length + 30 * 60 }])
})

it('extra time that could not be written is written at the next tick', async () => {
  const writeGrant = vi.fn().mockRejectedValueOnce('full')
  const seats = { writeGrant, readGrant: async () => 0, readAttempt: vi.fn(), ask: async () => ({}) }
  const proctor = new Proctor(seats as unknown as ExamSeats, vi.fn(), () => opening)
  const rules = {
    examOf: () => exam,
    learners: [{ id: 'ada' } as ClassMember],
    extraMinutesOf: () => 30,
    hasWrongEntries: false
  }
  for (const _ of [1, 2, 3]) await proctor.tick(rules)
  expect(writeGrant).toHaveBeenCalledTimes(2)
})

it('an exam does not end during extra time that cannot be written', async () => {
  const seats = {
    writeGrant: () => Promise.reject('full'),
    readGrant: async () => 0,
    readAttempt: vi.fn(),
    ask: async () => ({})
  }
  const proctor = new Proctor(seats as unknown as ExamSeats, vi.fn(), () => Date.parse(dateOf(closes + 3000)))
  const rules = {
    examOf: () => exam,
    learners: [{ id: 'ada' } as ClassMember],
    extraMinutesOf: () => 60,
    hasWrongEntries: false
  }
  expect(await proctor.tick(rules)).toBe(false)
})

it("an exam is saved although the instructor's machine has slept from before its start until after its end", async () => {
  const { results } = await hold({ stories: [{ begins: 100 }], interruptions: [[50, 2000]] })
  expect(results).toMatchObject([{ attempt: { begunAt: dateOf(100) }, savedAt: expect.any(Number) }])
})
