import { describe, expect, it } from 'vitest'
import type { ClassAttempt } from '../../src/class/exam/attempt.ts'
import { dateSittingEnd, findUnusedMinutes, findWantedSeat, mayStillWork } from '../../src/class/exam/clock.ts'
import { reportExamDoubts } from '../../src/grading/scoring/exams.ts'
import { findAttempts, listNewExamLines } from '../../src/progress/journal/attempts.ts'
import type { JournalEvent, JournalLine } from '../../src/progress/journal/journal-line.ts'
import { listReductions } from '../../src/progress/score/reductions.ts'
import { courseOf } from '../grading/lab.ts'

const timeAt = (minute: number) => Date.UTC(2027, 2, 1, 9, minute)
const dateAt = (minute: number) => new Date(timeAt(minute)).toISOString()
const exam = { id: 'midterm', labs: ['ntp'], opens: dateAt(0), closes: dateAt(120), minutes: 60, taught: true }
const begun: ClassAttempt = { begunAt: dateAt(0) }
const lineAt = (minute: number, event: JournalEvent): JournalLine => ({ ...event, at: dateAt(minute), previous: '' })

describe('an exam that the instructor saves 30 minutes late', () => {
  const judge = (wasOff: boolean, more = {}) => {
    const ending = { now: timeAt(90), endsAt: timeAt(60), wasOff, deskMinutes: wasOff ? 0 : undefined }
    const { begunAt, endsAt, stoppedAt } = dateSittingEnd(begun, ending)
    const journal = [
      lineAt(0, { event: 'exam-begun', exam: 'midterm' }),
      lineAt(90, { event: 'exam-stopped', exam: 'midterm', begunAt, endsAt, stoppedAt, ...more })
    ]
    const rules = { course: { ...courseOf(), exam }, journal }
    const reductions = listReductions(rules, exam, { at: dateAt(200), hints: 0, isSolved: false })
    return { reductions, findings: reportExamDoubts(journal, 'midterm') }
  }

  it('counts in full where its desk has switched the controllers off', () => {
    expect(judge(true)).toEqual({ reductions: [], findings: [] })
  })

  it('loses no point, but is in doubt, where the controllers ran on', () => {
    expect(judge(false)).toEqual({ reductions: [], findings: [{ code: 'exam-end', exam: 'midterm', lateMinutes: 30 }] })
  })

  it('is in doubt where the desk did not give its files', () => {
    expect(judge(true, { isPartial: true }).findings).toEqual([{ code: 'exam-end', exam: 'midterm' }])
  })
})

it('extra time that has not reached the desk before the end is named as unused', () => {
  const ending = { now: timeAt(75), endsAt: timeAt(90), wasOff: true, deskMinutes: 10 }
  const dated = dateSittingEnd({ ...begun, extraMinutes: 30 }, ending)
  expect(dated).toMatchObject({ endsAt: dateAt(70), stoppedAt: dateAt(70) })
  expect(findUnusedMinutes(dated, 30)).toBe(20)
})

const stopped = { ...begun, stoppedAt: dateAt(60) }
const reopened = { ...stopped, reopenings: [{ at: dateAt(200), minutes: 10, reason: 'fire alarm' }] }

it.each([
  ['who has not begun', 'exam', undefined, -15, false],
  ['who is excused', 'own', undefined, 10, true],
  ['who may have begun unseen before the closing time', undefined, undefined, 130, false],
  ['who works', 'exam', begun, 130, false],
  ['whose exam is stopped', 'own', stopped, 61, false],
  ['whose exam is reopened', 'exam', reopened, 210, false],
  ['who has not continued a reopened exam in time', undefined, reopened, 240, false]
])('a learner %s is moved to the seat: %s', (_, seat, attempt, minute, isExcused) => {
  expect(findWantedSeat(exam, attempt, { now: timeAt(minute), isExcused, mustWait: false })).toBe(seat)
})

it('a learner whose exam is stopped stays at its seat while others work', () => {
  expect(findWantedSeat(exam, stopped, { now: timeAt(61), isExcused: false, mustWait: true })).toBeUndefined()
})

it.each([
  ['who has not begun', true, undefined, 60, {}],
  ['who is excused', false, undefined, 60, { isExcused: true }],
  ['whose desk has not answered since the closing time', true, undefined, 130, { answeredAt: timeAt(119) }],
  ['who has missed the closing time', false, undefined, 130, { answeredAt: timeAt(121) }],
  ['who works past the closing time', true, begun, 130, {}],
  ['whose exam is stopped', false, stopped, 61, {}],
  ['whose exam is reopened', true, reopened, 210, {}],
  ['who has not continued a reopened exam in time', false, reopened, 260, {}]
])('a learner %s keeps the others from their own desks: %s', (_, isAtWork, attempt, minute, more) => {
  const now = timeAt(minute)
  expect(mayStillWork(exam, attempt, { now, isExcused: false, answeredAt: now, ...more })).toBe(isAtWork)
})

describe("the journal of a learner's own desk", () => {
  const created = { event: 'lab-created', id: 'aaaaaaaa', engine: 'lxd', prefix: '10.76', workspace: 'course' } as const
  const sitting = (minute: number): JournalLine[] =>
    (
      [
        { event: 'exam-begun', exam: 'midterm' },
        { event: 'opened', lab: 'ntp' },
        { event: 'exam-stopped', exam: 'midterm' },
        { event: 'exam-ended', exam: 'midterm' }
      ] as const
    ).map((event) => lineAt(minute, { ...event, workspace: 'exam/midterm' }))
  const own = [lineAt(-100, created), lineAt(-90, { event: 'opened', lab: 'power', workspace: 'lab/power' })]
  const once = [lineAt(-5, created), ...sitting(0).toSpliced(2, 0, lineAt(0, created))]
  const withExam = (journal: readonly JournalLine[], ofExam: readonly JournalLine[]) => [
    ...journal,
    ...listNewExamLines(journal, ofExam)
  ]

  it("gets the exam without its controllers, and stays in the learner's workspace", () => {
    const merged = withExam(own, once)
    expect(findAttempts(merged).get('midterm')).toMatchObject({ isEnded: true })
    expect(merged.filter(({ event }) => event === 'lab-created')).toHaveLength(1)
    expect(merged.at(-1)?.workspace).toBe('lab/power')
  })

  it('gets nothing again from a journal that an earlier release has kept with other exams', () => {
    const other = sitting(-50).map((line) => ('exam' in line ? { ...line, exam: 'quiz' } : line))
    const whole = [...own, ...other, ...sitting(0)]
    expect(listNewExamLines(whole, [...whole, ...sitting(200)])).toHaveLength(4)
  })

  it('gets each sitting once', () => {
    const twice = [...once, ...sitting(200)]
    expect(withExam(withExam(withExam(own, once), twice), twice)).toEqual(withExam(own, twice))
  })
})
