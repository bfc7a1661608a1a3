import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { outcomes } from '../../../src/checks/judge/outcome.ts'
import type { Grading } from '../../../src/course/schema/course.ts'
import type { JournalLine } from '../../../src/progress/journal/journal.ts'
import type { Grade } from '../../../src/progress/score/grade.ts'
import { inExam } from '../../course/with-grading.ts'
import { checkedLine, courseOf, gradeLabs, type LabWork, lab, line, reportWith } from '../../grading/lab.ts'

const at = '2026-03-10T00:00:00.000Z'

const grade = (work: LabWork = {}): Grade => gradeLabs({ at, ...work })

const ofExam = inExam(courseOf(), { labs: ['ring'] })
const begunAt = (minute: number): JournalLine => line(minute, { event: 'exam-begun', exam: 'midterm' })

const itemOf = ({ labs }: Grade, id: string) => labs[0]?.items.find((item) => item.id === `ring.${id}`)

const answered = (question: string, answer: string, right: boolean): JournalLine =>
  line(1, { event: 'answered', lab: 'ring', question, answer, right })
const hint = (task: string, rung: number): JournalLine => line(2, { event: 'hint', lab: 'ring', task, rung })
const solved = (...tasks: string[]) => ({ ...checkedLine(3), checks: {}, solved: tasks })

const hintsCost = (hintCost: number): Grading => ({ hintCost })
const dueAt = (due: string, perDay: number, most = 100): Grading => ({
  hintCost: 0,
  late: { due, labs: {}, perDay, most }
})

describe('a grade', () => {
  it('without rules is what the checks and the first answers came to', () => {
    const journal = [answered('votes', '5', true), answered('why', 'b', false), answered('why', 'a', true)]
    expect(grade({ journal, report: reportWith({ joined: 'fail' }) })).toMatchObject({
      points: 6,
      possible: 11,
      credit: 6
    })
  })

  it('judges answers itself, whatever the journal says of them', () => {
    const made = grade({ journal: [answered('votes', '4', true), answered('why', 'a', false)] })
    expect(itemOf(made, 'votes')).toMatchObject({ outcome: 'wrong', credit: 0 })
    expect(itemOf(made, 'why')).toMatchObject({ outcome: 'right', credit: 1 })
  })

  it('does not credit the checks of a task that the reference solution did, and says so', () => {
    const made = grade({ journal: [solved('install'), answered('votes', '5', true)] })
    expect(made).toMatchObject({ points: 10, credit: 7 })
    expect(made.labs[0]?.solved).toEqual(['install'])
    expect(itemOf(made, 'running')).toMatchObject({
      outcome: 'pass',
      points: 2,
      credit: 0,
      reductions: [{ why: 'solved' }]
    })
  })

  it('takes what each hint costs from its task, and from no other', () => {
    const made = grade({ grading: hintsCost(10), journal: [hint('install', 1), hint('install', 2)] })
    expect(itemOf(made, 'running')).toMatchObject({
      credit: 1.6,
      reductions: [{ why: 'hints', hints: 2, percent: 20 }]
    })
    expect(itemOf(made, 'joined')).toMatchObject({ credit: 4, reductions: [] })
  })

  it("takes nothing for a hint after its task has passed, or for an instructor's hint", () => {
    const creditAfter = (...journal: JournalLine[]) =>
      itemOf(grade({ grading: hintsCost(10), journal }), 'running')?.credit
    expect(creditAfter(hint('install', 1), checkedLine(5, 'running', 'enabled'), hint('install', 2))).toBe(1.8)
    expect(creditAfter(checkedLine(5, 'running'), hint('install', 1))).toBe(1.8)
    expect(
      creditAfter(
        { ...checkedLine(1, 'running', 'enabled'), solved: ['install'] } as JournalLine,
        hint('install', 1),
        checkedLine(5, 'running', 'enabled')
      )
    ).toBe(1.8)
    expect(creditAfter({ ...hint('install', 1), isFree: true } as JournalLine, hint('install', 2))).toBe(1.8)
  })

  it('counts days that have begun since the deadline, from when a check passed first', () => {
    const grading = dueAt('2026-03-01T01:00:00Z', 10, 25)
    const journal = [checkedLine(60, 'running'), checkedLine(61, 'running', 'enabled'), checkedLine(5 * 1440, 'joined')]
    const made = grade({ grading, journal })
    expect(itemOf(made, 'running')).toMatchObject({ credit: 2 })
    expect(itemOf(made, 'enabled')).toMatchObject({ credit: 0.9, reductions: [{ why: 'late', days: 1, percent: 10 }] })
    expect(itemOf(made, 'joined')).toMatchObject({ credit: 3, reductions: [{ days: 5, percent: 25 }] })
  })

  it("is not late because of the instructor's grading, only if the learner saw the check fail after the deadline", () => {
    const creditAfterFailureAt = (minute: number) => {
      const failed = { ...checkedLine(minute, 'running'), checks: { joined: 'fail' } }
      const graded = { ...checkedLine(5 * 1440, 'joined'), isByInstructor: true }
      const journal = [checkedLine(1, 'running', 'enabled'), failed, graded] as JournalLine[]
      return itemOf(grade({ grading: dueAt('2026-03-01T01:00:00Z', 10), journal }), 'joined')?.credit
    }
    expect([creditAfterFailureAt(59), creditAfterFailureAt(61)]).toEqual([4, 3.6])
  })

  it('takes a deadline of the lab before that of the course', () => {
    const grading: Grading = {
      hintCost: 0,
      late: { due: '2026-01-01T00:00:00Z', labs: { ring: '2026-03-11T00:00:00+01:00' }, perDay: 50, most: 100 }
    }
    expect(grade({ grading }).credit).toBe(7)
  })

  it('of an exam counts what was reached in its time', () => {
    const journal = [begunAt(30), checkedLine(90, 'running'), checkedLine(93, 'enabled')]
    const made = grade({ course: ofExam, journal })
    expect(itemOf(made, 'running')).toMatchObject({ credit: 2 })
    expect(itemOf(made, 'enabled')).toMatchObject({ credit: 0, reductions: [{ why: 'overtime', minutes: 3 }] })
    expect(itemOf(made, 'joined')?.credit).toBe(0)
  })

  it('follows what the instructor allows one student', () => {
    const none = { due: new Map(), extraMinutes: 0, solvedCounts: new Set<string>() }
    const late = { grading: dueAt('2026-01-01T00:00:00Z', 50) }
    const over = {
      course: ofExam,
      journal: [begunAt(0), checkedLine(80, 'running', 'enabled', 'joined')]
    }
    const given = { journal: [solved('install', 'join')] }
    expect([late, over, given].map((work) => grade({ ...work, allowance: none }).credit)).toEqual([0, 0, 0])
    expect([
      grade({ ...late, allowance: { ...none, due: new Map([['ring', at]]) } }).credit,
      grade({ ...over, allowance: { ...none, extraMinutes: 30 } }).credit,
      grade({ ...given, allowance: { ...none, solvedCounts: new Set(['ring']) } }).credit
    ]).toEqual([7, 7, 7])
  })

  it('says of a check that was left out that nobody looked', () => {
    expect(itemOf(grade({ report: { ...reportWith(), labs: [] } }), 'running')).toMatchObject({
      outcome: 'not-checked',
      credit: 0
    })
  })
})

describe('whatever was done', () => {
  const task = fc.constantFrom('install', 'join')
  const event: fc.Arbitrary<JournalLine> = fc.oneof(
    fc
      .tuple(fc.nat(20_000), fc.subarray(['running', 'enabled', 'joined']))
      .map(([minute, ids]) => checkedLine(minute, ...ids)),
    fc
      .tuple(fc.nat(20_000), task, fc.integer({ min: 1, max: 3 }))
      .map(([minute, of, rung]) => line(minute, { event: 'hint', lab: 'ring', task: of, rung })),
    fc
      .tuple(fc.constantFrom('votes', 'why'), fc.constantFrom('5', '4', 'a', 'b', 'rubbish'))
      .map(([question, answer]) => answered(question, answer, true)),
    task.map((id) => solved(id))
  )
  const work = fc.record({
    journal: fc.array(event, { maxLength: 12 }),
    report: fc
      .record({
        running: fc.constantFrom(...outcomes),
        enabled: fc.constantFrom(...outcomes),
        joined: fc.constantFrom(...outcomes)
      })
      .map(reportWith),
    grading: fc.record({
      hintCost: fc.integer({ min: 0, max: 100 }),
      late: fc.record({
        due: fc.integer({ min: -5, max: 20 }).map((day) => new Date(Date.UTC(2026, 2, 1 + day)).toISOString()),
        labs: fc.constant({}),
        perDay: fc.integer({ min: 0, max: 100 }),
        most: fc.integer({ min: 0, max: 100 })
      })
    })
  })

  it('credit is between nothing and what was reached, and sums are what they add up', async () => {
    await fc.assert(
      fc.property(work, (given) => {
        const made = grade(given)
        const items = made.labs.flatMap(({ items: own }) => own)
        for (const { credit, points, possible, reductions } of items) {
          expect(credit).toBeGreaterThanOrEqual(0)
          expect(credit).toBeLessThanOrEqual(points)
          expect(points).toBeLessThanOrEqual(possible)
          // Lost points have a reason.
          if (reductions.length === 0) expect(credit).toBe(points)
        }
        expect(made.possible).toBe(lab.points)
        expect(made.credit).toBeCloseTo(
          items.reduce((sum, { credit }) => sum + credit, 0),
          6
        )
      })
    )
  })

  it('one more hint or a wholly solved lab never adds to the credit, and no rules take nothing', async () => {
    await fc.assert(
      fc.property(
        work,
        fc.oneof(
          fc.constant(solved('install', 'join')),
          task.map((of) => hint(of, 3))
        ),
        (given, more) => {
          const journal = [...given.journal, more]
          expect(grade({ ...given, journal }).credit).toBeLessThanOrEqual(grade(given).credit)
          const honest = given.journal.filter((one) => !('solved' in one))
          const free = grade({ ...given, journal: honest, grading: undefined })
          expect(free.credit).toBe(free.points)
        }
      )
    )
  })
})
