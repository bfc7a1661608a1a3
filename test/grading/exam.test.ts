import { describe, expect, it } from 'vitest'
import { narrowCourseToExam } from '../../src/course/grading/exam.ts'
import { listExamLines, listHomeworkLines } from '../../src/progress/journal/attempts.ts'
import type { JournalEvent, JournalLine } from '../../src/progress/journal/journal.ts'
import { upgradeJournal } from '../../src/progress/journal/upgrade-journal.ts'
import { courseOf, gradeLabs, lab, reportWith } from './lab.ts'

const at = (minute: number): string => new Date(Date.UTC(2027, 2, 1, 9, minute)).toISOString()
const exam = { id: 'midterm', labs: ['ring'], opens: at(0), closes: at(120), minutes: 60, taught: true }
const grading = { hintCost: 10, late: { due: at(-5), labs: {}, perDay: 50, most: 100 }, exams: [exam] }
const course = courseOf(grading)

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
const creditsOf = (
  events: readonly (readonly [minute: number, JournalEvent])[],
  extraMinutes = 0,
  due: Record<string, string> = {}
) => {
  // These lines name no workspace, as in the oldest journals.
  const journal = upgradeJournal(
    events.map(([minute, event]) => ({ at: at(minute), previous: '', ...event }) as JournalLine)
  )
  const work = {
    at: at(600),
    allowance: {
      extraMinutes,
      due: new Map(Object.entries({ ring: at(1000), ...due })),
      solvedCounts: new Set<string>()
    }
  }
  return {
    ring: gradeLabs({ ...work, course, journal: listHomeworkLines(journal) }).credit,
    midterm: gradeLabs({ ...work, course: narrowCourseToExam(course, exam), journal: listExamLines(journal, exam.id) })
      .credit
  }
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
      ]).midterm
    ).toBe(2)
  })

  it('has all of it with extra time, which also goes beyond the closing', () => {
    const events = [
      [100, begun],
      [140, stopped],
      [141, ended]
    ] as const
    expect([creditsOf(events).midterm, creditsOf(events, 20).midterm]).toEqual([0, 7])
  })

  it("goes by the instructor's clock, whatever start and end the learner has written", () => {
    const forged = [
      [70, begun],
      [71, stopped],
      [72, ended]
    ] as const
    expect(creditsOf([...forged, [90, { ...stopped, begunAt: at(0) }], [90, ended]]).midterm).toBe(0)
  })
})

it('a line counts for the workspace that it names, wherever it stands in the journal', () => {
  const inExam = { workspace: 'exam/midterm' }
  const events = [
    [0, { ...begun, ...inExam }],
    [5, { ...answered('5'), workspace: 'course' }],
    [6, { ...answered('4'), ...inExam }],
    [50, { ...stopped, ...inExam }],
    [51, { ...ended, workspace: 'course' }]
  ] as const
  expect(creditsOf(events)).toEqual({ ring: 10, midterm: 7 })
})

it('an old answer keeps its work if the controllers held another workspace when it was given', () => {
  const [inExam, inCourse] = [{ workspace: 'exam/midterm' }, { workspace: 'course' }]
  const events = [
    [0, { ...begun, ...inExam }],
    [4, { event: 'lab-destroyed', id: '12345678', ...inCourse }],
    [5, { ...answered('5'), ...inCourse }],
    [50, { ...stopped, ...inCourse }],
    [51, { ...ended, ...inCourse }],
    [52, { ...answered('5'), ...inExam }]
  ] as const
  expect(creditsOf(events)).toEqual({ ring: 10, midterm: 10 })
})

it("a student's own deadline for an exam is its closing time", () => {
  const events = [
    [100, begun],
    [150, stopped],
    [151, ended]
  ] as const
  expect([creditsOf(events).midterm, creditsOf(events, 0, { midterm: at(180) }).midterm]).toEqual([0, 7])
})

it('a repair in an exam earns all points of its checks times the weight, or nothing', () => {
  const repair = { ...exam, challenges: ['ring.repair'] }
  const whole = courseOf({ hintCost: 0, exams: [repair], weights: { midterm: 2 } }, [
    { ...lab, hasSheet: true, repairs: ['any'] }
  ])
  const gradeWith = (joined: 'pass' | 'fail') =>
    gradeLabs({ course: narrowCourseToExam(whole, repair), report: reportWith({ joined }), at: at(30) })
  expect([gradeWith('pass'), gradeWith('fail')]).toMatchObject([
    { credit: 14, possible: 14 },
    { credit: 0, possible: 14 }
  ])
})
