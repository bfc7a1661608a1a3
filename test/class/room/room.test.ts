import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { rootFolder } from '../../../src/base/root.ts'
import { type DeskStatus, emptyStatus, readStatus } from '../../../src/class/room/desk-status.ts'
import type { RoomRow } from '../../../src/class/room/room.ts'
import { formatDetailLines, formatExamLine, formatRoomLines, sortByUrgency } from '../../../src/class/room/rows.ts'
import { summarizeLearner } from '../../../src/class/room/standing.ts'
import { listGradedParts } from '../../../src/course/grading/parts.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import type { JournalLine } from '../../../src/progress/journal/journal.ts'
import { findLabToResume } from '../../../src/progress/study/resume.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { withExam as withExamOn, withKeys } from '../../course/with-grading.ts'

const course = await loadCourse(join(rootFolder, 'labs'))
const at = (minute: number): string => new Date(Date.UTC(2027, 0, 1, 9, minute)).toISOString()
const line = (minute: number, event: object) => ({ at: at(minute), previous: '', ...event }) as JournalLine
const opened = line(0, { event: 'opened', lab: 'rabbitmq' })
const checked = (minute: number, checks: object) =>
  line(minute, { event: 'checked', lab: 'rabbitmq', outcome: 'fail', points: 0, possible: 1, checks })

describe('the standing of a learner', () => {
  it('has the task, the last green check, the hints, and since when a check has been red without a break', () => {
    const journal = [
      opened,
      checked(1, { running: 'fail', 'same-cookie': 'fail' }),
      checked(2, { running: 'pass', 'same-cookie': 'pass' }),
      checked(3, { running: 'pass', 'same-cookie': 'fail' }),
      checked(4, { running: 'error', 'same-cookie': 'error' }),
      line(5, { event: 'hint', lab: 'rabbitmq', task: 'cookie', rung: 2 }),
      checked(6, { running: 'pass', 'same-cookie': 'fail', 'node-name': 'fail' })
    ]
    expect(summarizeLearner(course, journal)).toMatchObject({
      lab: 'rabbitmq',
      isPassed: false,
      task: 'cookie',
      green: { check: 'running', at: at(2) },
      red: { check: 'same-cookie', since: at(3) },
      hints: 2
    })
  })

  const rabbitmq = requireCourseLab(course, 'rabbitmq')
  const allPass = checked(2, Object.fromEntries(rabbitmq.checks.map(({ id }) => [id, 'pass'])))
  const ofChecks = rabbitmq.checks.reduce((sum, { points }) => sum + points, 0)

  it('has the points of the present controllers, and none for the work of the reference solution', () => {
    const points = (...journal: JournalLine[]) => summarizeLearner(course, [opened, ...journal]).points?.reached
    const solved = rabbitmq.tasks.map(({ id }) => line(1, { event: 'solved', lab: 'rabbitmq', task: id }))
    const reset = line(3, { event: 'snapshot-restored', name: 'untouched' })
    expect([points(allPass), points(allPass, reset), points(...solved, allPass)]).toEqual([ofChecks, 0, 0])
    expect(summarizeLearner(course, [opened, ...solved]).solved).toEqual([
      { lab: 'rabbitmq', tasks: rabbitmq.tasks.map(({ id }) => id) }
    ])
  })

  it('begins an exam at its first lab, without the points of the homework, which stay in the total', () => {
    const exams = [{ id: 'midterm', labs: ['rabbitmq'], opens: at(0), closes: at(50), minutes: 30, taught: true }]
    const withExam = withKeys(course, { grading: { hintCost: 0, exams } })
    const journal = [opened, allPass, line(3, { event: 'exam-begun', exam: 'midterm' })]
    expect(summarizeLearner(withExam, journal)).toMatchObject({
      lab: 'rabbitmq',
      points: { reached: 0, possible: ofChecks },
      total: { reached: ofChecks, possible: listGradedParts(withExam).reduce((sum, { points }) => sum + points, 0) }
    })
  })

  it('has no name that the course does not have', () => {
    const solved = line(1, { event: 'solved', lab: 'rabbitmq', task: '\u001b[2J' })
    const journal = [
      opened,
      solved,
      checked(1, { '\u001b[2J': 'fail' }),
      line(2, { event: 'opened', lab: '\u001b[2J' })
    ]
    expect(JSON.stringify(summarizeLearner(course, journal))).not.toContain('2J')
  })
})

describe('the answer of a desk', () => {
  const text = `${JSON.stringify(opened)}\n`
  const read = (before: DeskStatus, answer: string): DeskStatus => {
    const status = readStatus(before, answer)
    return status === 'damaged' ? emptyStatus : status
  }

  it('adds whole lines of the journal, and leaves half a line for the next time', () => {
    const status = read(emptyStatus, `\n{"name":"api-trouble"}\n\n\n999\n${text}{"at":`)
    expect(status).toMatchObject({ journal: [opened], offset: text.length, drill: 'api-trouble' })
    expect(read(status, `\n\n\n\n999\n${text}`)).toMatchObject({ journal: [opened, opened], drill: undefined })
  })

  it('begins anew where the journal has become shorter', () => {
    expect(read({ journal: [opened], offset: 100 }, '\n\n\n\n0\n')).toEqual(emptyStatus)
  })

  it('has a question as one line of plain text', () => {
    const hand = JSON.stringify({ at: at(1), question: 'why\n\u001b]0;title\u0007is it \u001b[31mred' })
    expect(read(emptyStatus, `${hand}\n\n\n\n0\n`).hand?.question).toBe('why is it red')
  })

  it('has a failed command as plain text, and an idle time that is a date', () => {
    const failed = { at: at(1), lab: 'ntp', node: 'controller1', command: 'ls\n\u001b[2J-l', error: '\u009b6nno' }
    expect(read(emptyStatus, `\n\n${JSON.stringify(failed)}\n{"idle":1e99,"hasUi":0}\n0\n`)).toMatchObject({
      failed: { command: 'ls -l', error: 'no' },
      login: undefined
    })
  })

  it('may be anything', async () => {
    const answers = fc.array(fc.oneof(fc.json(), fc.string(), fc.constant(text))).map((lines) => lines.join('\n'))
    await fc.assert(
      fc.property(
        answers,
        (answer) => void expect(summarizeLearner(course, read(emptyStatus, answer).journal).hints).toBe(0)
      ),
      { seed: 24 }
    )
  })
})

describe('the room', () => {
  it('says who has handed in, and who has no result and why', async () => {
    const screen = { messages: await loadMessages('en'), paint: createPaint(false, true), columns: 200 }
    const rows = [
      row('a', { handedIn: { exam: 'midterm', state: 'saved' } }),
      row('b', { handedIn: { exam: 'midterm', state: 'unsaved', why: 'The pool is full.' }, desk: 'stopped' }),
      row('c', { ungraded: { ntp: 'The desk is gone.' } })
    ]
    expect(formatRoomLines(rows, screen, 0).join('\n')).toMatch(
      /a .* midterm is handed in\nb +midterm is NOT saved: The pool is full.\nc .* not graded: The desk is gone./
    )
  })

  it('shows points, solved work, idle time, a failed command, and the state of an exam', async () => {
    const messages = await loadMessages('en')
    const ntp = { lab: 'ntp', points: { reached: 0, possible: 9 }, activeAt: at(29) }
    const failed = { at: at(28), lab: 'ntp', node: 'controller2', command: 'chronyc x', error: 'Unrecognized' } as const
    const stuck = row('c', { ...ntp, failed, isUnchecked: true, exam: { id: 'quiz', endsAt: at(34), isSaved: false } })
    const learners = [
      row('a', { ...ntp, isPassed: true, solved: [{ lab: 'ntp', tasks: ['install'] }], activeAt: at(5) }),
      row('b', { notBegun: 'quiz' }),
      stuck
    ]
    const lines = formatRoomLines(
      sortByUrgency(learners, now),
      { messages, paint: createPaint(false, true), columns: 78 },
      now
    )
    expect(lines.slice(1).map((text) => text.split(/ {2,}/))).toEqual([
      ['b', 'offline', 'exam: NOT begun'],
      ['a', 'ntp/solved', '0/9 solved', '25 min'],
      ['c', 'ntp', '0/9?', '1 min', 'exam: 4 min left, failed: chronyc x']
    ])
    expect(formatDetailLines(stuck, messages, now).join('\n')).toMatch(
      /controller2, 2 min ago: chronyc x\n +Unrecognized/
    )
    expect(
      formatExamLine({ learners, warnings: [], exam: { id: 'quiz', opens: at(0), closes: at(45) } }, messages, now)
    ).toBe('Exam quiz, closes in 15 min: 1 working, 0 handed in, 1 not begun')
  })

  const row = (student: string, more: Partial<RoomRow> = {}): RoomRow => ({
    student,
    desk: 'running',
    isPassed: false,
    hints: 0,
    ...more
  })
  const rows = [
    row('fine', { name: '欧阳 修'.repeat(9), lab: 'rabbitmq', task: 'three-queues' }),
    row('just-red', { red: { check: 'running', since: at(25) } }),
    row('stuck', { red: { check: 'partition-handling', since: at(1) } }),
    row('second', { hand: { at: at(9), question: 'why '.repeat(50) } }),
    row('first', { hand: { at: at(8), question: '' } })
  ]
  const now = Date.parse(at(30))

  it('lists raised hands in their order, then those who are stuck, then the others', () => {
    expect(sortByUrgency(rows, now).map(({ student }) => student)).toEqual([
      'first',
      'second',
      'stuck',
      'fine',
      'just-red'
    ])
  })

  it.each(['en', 'zh-CN'] as const)(
    'fits 78 columns in %s, and still says since when a check is red',
    async (locale) => {
      const lines = formatRoomLines(
        rows,
        { messages: await loadMessages(locale), paint: createPaint(false, true), columns: 78 },
        now
      )
      expect(Math.max(...lines.map(measureWidth))).toBeLessThanOrEqual(78)
      expect(lines[3]).toContain('29')
    }
  )
})

describe('a learner who has lost the controllers', () => {
  const passed = (...labs: readonly string[]) => labs.map((lab) => line(1, { event: 'passed', lab }))

  it('goes on after the last lab that was passed', () => {
    expect([[], ['lab-tour', 'ntp'], ['maintenance']].map((labs) => findLabToResume(course, passed(...labs)))).toEqual([
      'lab-tour',
      'memcached',
      'maintenance'
    ])
  })

  it('does not get a lab of an exam solved', () => {
    const exam = withExamOn(course, { labs: ['ntp'] })
    expect(findLabToResume(exam, passed('lab-tour', 'ntp', 'memcached'))).toBe('lab-tour')
  })
})
