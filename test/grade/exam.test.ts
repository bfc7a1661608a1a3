import { describe, expect, it } from 'vitest'
import type { Course } from '../../src/course/course.ts'
import { listGradedLabs } from '../../src/course/grading/exam.ts'
import { rewriteExamsAsLabs } from '../../src/lab/store/attempts.ts'
import type { JournalEvent, JournalLine } from '../../src/lab/store/journal.ts'
import { computeGrade } from '../../src/score/grade.ts'
import { lab, reportWith, values } from './lab.ts'

const at = (minute: number): string => new Date(Date.UTC(2027, 2, 1, 9, minute)).toISOString()
const exam = { id: 'midterm', labs: ['ring'], opens: at(0), closes: at(120), minutes: 60, taught: true }
const grading = { hintCost: 10, late: { due: at(-5), labs: {}, perDay: 50, most: 100 }, exams: [exam] }
const course = { file: { grading }, labs: [lab] } as unknown as Course

const begun = { event: 'exam-begun', exam: 'midterm' } as const
const stopped = { event: 'exam-stopped', exam: 'midterm' } as const
const ended = { event: 'exam-ended', exam: 'midterm' } as const
const answered = (answer: string) =>
  ({ event: 'answered', lab: 'ring', question: 'votes', answer, right: false }) as const
const running = {
  event: 'checked',
  lab: 'ring',
  outcome: 'fail',
  points: 2,
  possible: 7,
  checks: { running: 'pass' }
} as const

/** The credit of homework and exam, where all checks pass in both when they are graded, hours later. */
const creditsOf = (events: readonly (readonly [minute: number, JournalEvent])[], extraMinutes = 0) => {
  const journal = events.map(([minute, event]) => ({ at: at(minute), previous: '', ...event }) as JournalLine)
  const report = reportWith()
  const ofExam = report.labs.map((one) => ({
    ...one,
    id: 'midterm',
    checks: one.checks.map((check) => ({ ...check, id: check.id.replace('ring.', 'midterm.ring-') }))
  }))
  const { labs } = computeGrade({
    labs: listGradedLabs(course),
    grading,
    values,
    allowance: { extraMinutes, due: new Map([['ring', at(1000)]]), solvedCounts: new Set() },
    journal: rewriteExamsAsLabs(journal),
    report: { ...report, labs: [...report.labs, ...ofExam] },
    at: at(600)
  })
  return Object.fromEntries(labs.map(({ id, credit }) => [id, credit]))
}

describe('the grade of an exam on a lab that was taught', () => {
  it('has nothing of the homework: no answer, solution, hint or deadline', () => {
    const homework = [
      [-9000, { event: 'hint', lab: 'ring', task: 'install', rung: 1 }],
      [-8000, { event: 'solved', lab: 'ring', task: 'join' }],
      [-7900, { ...running, solved: ['join'] }],
      [-7000, answered('5')]
    ] satisfies [number, JournalEvent][]
    expect(creditsOf([...homework, [0, begun], [50, stopped], [51, ended]])).toEqual({ ring: 5.7, midterm: 7 })
  })

  it('has the last answer, which is not an answer to the homework', () => {
    const events = [
      [0, begun],
      [5, answered('4')],
      [6, answered('5')],
      [50, stopped],
      [51, ended]
    ] as const
    expect(creditsOf(events)).toEqual({ ring: 7, midterm: 10 })
  })

  it('has only what was seen in time, if the controllers were saved late', () => {
    expect(
      creditsOf([
        [0, begun],
        [59, running],
        [70, answered('5')],
        [80, stopped],
        [81, ended]
      ])['midterm']
    ).toBe(2)
  })

  it('has all of it with extra time, which also goes beyond the closing', () => {
    const events = [
      [100, begun],
      [140, stopped],
      [141, ended]
    ] as const
    expect([creditsOf(events)['midterm'], creditsOf(events, 20)['midterm']]).toEqual([0, 7])
  })

  it("goes by the instructor's clock, whatever start and end the learner has written", () => {
    const forged = [
      [70, begun],
      [71, stopped],
      [72, ended]
    ] as const
    expect(creditsOf([...forged, [90, { ...stopped, begunAt: at(0) }], [90, ended]])['midterm']).toBe(0)
  })
})
