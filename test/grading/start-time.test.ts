import { describe, expect, it } from 'vitest'
import type { Grading } from '../../src/course/schema/course.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { buildGradebook } from '../../src/grading/gradebook/gradebook.ts'
import { readSubmission } from '../../src/grading/gradebook/intake.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { en } from '../../src/i18n/en/index.ts'
import { appendJournal, type JournalLine, parseJournal, readJournalText } from '../../src/progress/journal/journal.ts'
import { countCreditInState } from '../../src/progress/score/credit.ts'
import { computeProgress } from '../../src/progress/score/progress.ts'
import { buildTimeline } from '../../src/progress/snapshots/timeline.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { makeCheckedEvent } from '../../src/testbed/checking/results.ts'
import { withKeys } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { honest, ownGradingContext, regraded } from './handed-in.ts'
import { checkedLine, courseOf, gradeLabs, lab, line, partOf } from './lab.ts'

const own = await ownGradingContext()
const courseWith = (grading: Grading) => withKeys(own.course, { grading })
const dueAt = (due: string): Grading => ({ hintCost: 0, late: { due, labs: {}, perDay: 50, most: 50 } })

const opened = line(0, { event: 'opened', lab: 'ring' })
const timeOf = (minute: number): string => new Date(Date.parse(opened.at) + minute * 60_000).toISOString()
const late = dueAt(timeOf(60))
const passing = lab.checks.map(({ id }) => id)
const passed = (minute: number): JournalLine => checkedLine(minute, ...passing)
const handIn = (start: number, end: number) => ({ ...passed(end), startedAt: timeOf(start) })

const creditOf = (grading: Grading, ...lines: JournalLine[]): number =>
  gradeLabs({ grading, journal: [opened, ...lines], at: timeOf(999) }).credit

describe('a hand-in is dated by its start', () => {
  it.each([
    ['that ends after the deadline', [checkedLine(10), handIn(50, 90)], 7],
    ['that starts after the deadline', [handIn(61, 90)], 3.5],
    ['that is resumed after other checks', [checkedLine(70), passed(80), handIn(50, 90)], 7]
  ])('in the grade and on the screens, for a hand-in %s', (_, journal, credit) => {
    const study = {
      course: courseOf(late),
      journal,
      timeline: buildTimeline({ snapshots: [] }, journal),
      briefing: undefined,
      progress: computeProgress([lab], journal)
    }
    expect(creditOf(late, ...journal)).toBe(credit)
    expect(countCreditInState(study, lab, { labs: { ring: { passing, reached: {}, solved: [] } } })).toBe(credit)
  })

  it('but not by a pass on the files that goto has made', () => {
    const solved = [...new Set(lab.checks.map(({ task }) => task))]
    const onSolution = (run: JournalLine) => Object.assign(run, { solved })
    expect(creditOf(late, onSolution(passed(10)), handIn(61, 90))).toBe(3.5)
    expect(creditOf(late, passed(10), onSolution(handIn(50, 90)))).toBe(0)
  })

  it('in a class, unless the journal has late results of the same checks', () => {
    const graded = { ...handIn(200, 210), isByInstructor: true } as const
    const credits = [checkedLine(10), checkedLine(70), passed(70)].map((before) =>
      creditOf(late, before, handIn(50, 90), graded)
    )
    expect(credits).toEqual([7, 3.5, 3.5])
  })

  it('for the instructor, with a note if the controllers were saved only later', async () => {
    const base = await honest('s-1')
    const times = { startedAt: '2026-03-01T12:58:00.000Z', savedAt: '2026-03-04T08:00:00.000Z' }
    const home = locateHome({ QUORATE_HOME: folderWith({ 'journal.jsonl': base.journal }) })
    await appendJournal(
      home,
      ...(await regraded(base)).report.labs.map((one) => ({ ...makeCheckedEvent(one), ...times }))
    )
    const submission = { ...base, createdAt: new Date().toISOString(), journal: await readJournalText(home) }
    expect(
      await regradeSubmission({ submission, key: 'key', isSigned: true }, { ...own, now: Date.now() })
    ).toMatchObject({
      at: times.startedAt,
      findings: [{ code: 'saved-later', ...times }]
    })
  })

  it('for the instructor, without a remark, although it was resumed days later', async () => {
    const base = await honest('s-1')
    const startedAt = '2026-03-01T12:58:00.000Z'
    const between = await regraded(base)
    const home = locateHome({ QUORATE_HOME: folderWith({ 'journal.jsonl': base.journal }) })
    await appendJournal(home, { event: 'snapshot-restored', name: 'grade/before' })
    const results = between.report.labs.map(makeCheckedEvent)
    await appendJournal(home, ...results, ...results.map((result) => ({ ...result, startedAt })))
    const submission = { ...base, createdAt: new Date().toISOString(), journal: await readJournalText(home) }
    expect(parseJournal(submission.journal).lines.at(-1)).toMatchObject({ startedAt })
    const grading = { ...own, course: courseWith(dueAt('2026-03-01T12:59:00Z')), now: Date.now() }
    const resumed = await regradeSubmission({ submission, key: 'key', isSigned: true }, grading)
    expect(resumed).toMatchObject({ findings: [], at: startedAt, grade: { credit: base.claimed.credit } })

    const files = compareSubmissions([
      { kind: 'graded', file: 'resumed', regraded: resumed },
      { kind: 'graded', file: 'between', regraded: between }
    ])
    const { rows } = buildGradebook(files, undefined, { parts: [partOf('memcached', 24)], adjustments: [] })
    expect(rows).toMatchObject([{ file: 'between', findings: [{ code: 'twice', counts: 'between' }] }])
  })
})

describe('an exam is dated by its end', async () => {
  const home = locateHome({ QUORATE_HOME: '/nonexistent' })
  const grading = {
    ...(await loadGradingContext(home, 'test/fixtures/courses/with-exam', en, 'en')),
    now: Date.UTC(2100, 0)
  }
  const submission = readSubmission('test/fixtures/released/exam-0.8.0.quorate') ?? expect.unreachable()
  const end = '2027-01-05T02:49:20.401Z'
  const fileOf = async (file: string, createdAt = submission.createdAt) => {
    const opened = { submission: { ...submission, createdAt }, key: 'key', isSigned: true }
    return { kind: 'graded', file, regraded: await regradeSubmission(opened, grading) } as const
  }
  const scope = { parts: [partOf('midterm', 32)], adjustments: [] }

  it('in the gradebook and in its grade, and not by its grading', async () => {
    const file = await fileOf('exam')
    expect(buildGradebook(compareSubmissions([file]), undefined, scope).rows).toMatchObject([{ submittedAt: end }])
    expect(file.regraded.at).toBe(end)
  })

  it('and its newest grading counts', async () => {
    const files = compareSubmissions([await fileOf('first'), await fileOf('again', '2027-01-06T00:00:00.000Z')])
    expect(buildGradebook(files, undefined, scope).rows).toMatchObject([{ file: 'again', submittedAt: end }])
  })
})
