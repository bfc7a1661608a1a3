// Several computers of one student, the instructor's decisions, and what the student reads of them.

import { describe, expect, it } from 'vitest'
import { hostTroubles } from '../../src/checks/judge/experiment.ts'
import { multiplyPoints } from '../../src/course/grading/weights.ts'
import { parseAdjustments, requireNoProblems } from '../../src/grading/gradebook/adjustments-file.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { applyDecisions, makeFileId, suggestDecisions } from '../../src/grading/gradebook/decisions.ts'
import { buildGradebook } from '../../src/grading/gradebook/gradebook.ts'
import type { SubmissionResult } from '../../src/grading/gradebook/intake.ts'
import { fillCanvas, fillMoodleWorksheet } from '../../src/grading/platforms/platforms.ts'
import { nameFeedback, renderFeedbackPage } from '../../src/grading/report/feedback.ts'
import { packResult } from '../../src/grading/report/packed.ts'
import { sumHelp } from '../../src/grading/scoring/help.ts'
import { packHistory } from '../../src/grading/scoring/history.ts'
import { type Regraded, regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { parseTable } from '../../src/grading/table/table-file.ts'
import { type JournalEvent, parseJournal } from '../../src/progress/journal/journal.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { honest, journalOf, ownGradingContext, regraded } from './handed-in.ts'

const grading = await ownGradingContext()
const submission = await honest('s1')
const whole = await regraded(submission)
const lab = 'memcached'
const parts = listTitledParts(grading.course, grading).filter(({ id }) => [lab, 'galera'].includes(id))

interface Origin extends Partial<Regraded> {
  readonly file?: string
  readonly key?: string
  readonly seed?: string
  readonly events?: readonly JournalEvent[]
}

const handIn = (
  week: number,
  credits: Record<string, number>,
  { file = `week-${week}`, key = 'first', seed = 'own', events = [], ...change }: Origin = {}
): SubmissionResult => ({
  file,
  fileId: makeFileId(file, Buffer.of(week)),
  kind: 'graded',
  regraded: {
    ...whole,
    createdAt: new Date(Date.UTC(2026, 2, 1 + 7 * week)).toISOString(),
    handedIn: Object.keys(credits),
    fingerprints: { key, seed, journal: seed, lab: key, machines: [] },
    history: packHistory(parseJournal(journalOf(events)).lines),
    grade: { ...whole.grade, labs: whole.grade.labs.map((own) => ({ ...own, credit: credits[own.id] ?? 0 })) },
    ...change
  }
})

const bookOf = (files: readonly SubmissionResult[], yaml = '', hintCost = 0) => {
  const { adjustments, decisions } = requireNoProblems(parseAdjustments('a.yaml', yaml, { parts }))
  const book = buildGradebook(compareSubmissions(applyDecisions(files, decisions)), [{ student: 's1' }], {
    parts,
    adjustments,
    hintCost
  })
  const row = book.rows[0] ?? expect.unreachable()
  const [accept = '', reject = ''] = book.judged
    .flatMap(suggestDecisions)
    .slice(-2)
    .map((line) => line.replace('reason: ""', 'reason: suspicious'))
  return {
    ...book,
    row,
    accept,
    reject,
    result: [row.standing, row.grade?.credit],
    codes: row.findings.map(({ code }) => code)
  }
}

const first = handIn(1, { memcached: 20 })
const anew = { key: 'second', seed: 'other' }

describe('a file with a new key', () => {
  it('counts with a note if it continues the work, and so does the next one from the first computer', () => {
    const files = [first, handIn(2, { galera: 5 }, { key: 'second' })]
    expect(bookOf(files)).toMatchObject({ result: ['graded', 25], codes: ['continues'] })
    expect(bookOf([...files, handIn(3, { galera: 9 })]).result).toEqual(['graded', 29])
  })

  it.each(['own', 'other'])('and the %s seed lowers no result', (seed) => {
    expect(bookOf([first, handIn(2, { memcached: 0 }, { key: 'second', seed })])).toMatchObject({
      result: ['graded', 20],
      accept: ''
    })
  })

  it('needs one decision if it begins anew, and none in the weeks after that', () => {
    const files = [first, handIn(2, { memcached: 0, galera: 5 }, anew)]
    const { result, accept, reject } = bookOf(files)
    expect(result).toEqual(['withheld', 25])
    expect(bookOf(files, reject).result).toEqual(['graded', 20])
    const later = [...files, handIn(3, { galera: 9 }, anew)]
    expect([bookOf(later).result, bookOf(later, accept).result]).toEqual([
      ['withheld', 29],
      ['graded', 29]
    ])
  })
})

const hint = { event: 'hint', lab, task: 'install', rung: 3 } as const

describe('two histories', () => {
  const answer = { event: 'answered', lab, question: 'order', answer: 'a', right: false } as const
  const exam = { event: 'exam-begun', exam: lab } as const
  const pair = (before: JournalEvent[], after: JournalEvent[]) => [
    handIn(1, { memcached: 5 }, { events: before }),
    handIn(2, { memcached: 9 }, { events: after })
  ]

  it.each<[string, JournalEvent[], JournalEvent[]]>([
    ['answer', [answer], [{ ...answer, answer: 'b', right: true }]],
    ['hint', [hint], []],
    ['exam', [exam], [{ event: 'opened', lab }, exam]]
  ])(
    'need a look if the later one takes back an event of the kind %s, but not once they are joined',
    (kind, before, after) => {
      const { row } = bookOf(pair(before, after), '', 10)
      expect(row.standing).toBe('withheld')
      expect(row.findings.find(({ code }) => code === 'histories-differ')).toMatchObject({
        file: 'week-1',
        events: [{ kind }]
      })
      expect(bookOf(pair(before, [...before, ...after]), '', 10).codes).not.toContain('histories-differ')
    }
  )

  it('need a look if they disagree on the run of a drill that counts after a false alarm', () => {
    const run = (run: string, mark = {}): JournalEvent[] => [
      { event: 'drill-begun', drill: 'slow', run, isPractice: false },
      { event: 'drill-ended', drill: 'slow', run, score: 0, digest: '', ...mark }
    ]
    const before = [...run('practice'), ...run('none', { isFalseAlarm: true })]
    const files = [1, 2].map((week) => handIn(week, { slow: 5 }, { events: [...before, ...run(`try-${week}`)] }))
    expect(compareSubmissions(files)[1]?.findings).toContainEqual(expect.objectContaining({ code: 'histories-differ' }))
  })

  it('get only a note if they disagree on free hints', () => {
    expect(bookOf(pair([hint], []))).toMatchObject({
      result: ['graded', 9],
      codes: expect.arrayContaining(['histories-differ'])
    })
  })
})

const foreign = { findings: [{ code: 'other-course', found: 'a', expected: 'b' }] } as const
const doubted = handIn(1, { memcached: 20, galera: 5 }, foreign)
const credit = `- { student: s1, lab: ${lab}, credit: 16, reason: suspicious }\n`

describe('the instructor', () => {
  it('accepts one file, and not the next with the same doubt', () => {
    const { accept } = bookOf([doubted])
    expect(bookOf([doubted], accept).result).toEqual(['graded', 25])
    expect(bookOf([doubted, handIn(2, { galera: 9 }, foreign)], accept).result).toEqual(['withheld', 29])
  })

  it('gives a file with a mistyped id to its student', () => {
    const files = [handIn(1, { galera: 5 }, { student: 'S-1' })]
    expect(bookOf(files, bookOf(files).accept).rows).toMatchObject([{ standing: 'graded' }])
  })

  it('clears a student by rejecting the copy', () => {
    const files = [first, handIn(2, { memcached: 20 }, { student: 'x", reason: }' })]
    const { result, accept, reject } = bookOf(files)
    expect([result[0], bookOf(files, accept).result[0], bookOf(files, reject).result[0]]).toEqual([
      'withheld',
      'withheld',
      'graded'
    ])
  })

  it('gets a credit to the platform, even while another lab is in doubt', () => {
    const table = parseTable(
      'c.csv',
      Buffer.from('Student,ID,SIS User ID,memcached (1),galera (2)\nPoints Possible,,,10,10\nS,9,s1,,\n')
    )
    expect(fillCanvas(table, bookOf([doubted], credit), grading.course).table.rows[1]?.slice(3)).toEqual(['5', ''])
    expect(bookOf([doubted], credit + credit.replace(lab, 'galera'))).toMatchObject({
      result: ['graded', 32],
      accept: ''
    })
  })

  it.each([
    ['', '[Quorate: new]'],
    ['[Quorate: old]', '[Quorate: new]'],
    ['[Quorate: old] Well done', '[Quorate: old] Well done']
  ])('finds the comment «%s» in Moodle as «%s»', (before, after) => {
    const table = parseTable(
      'm.csv',
      Buffer.from(`Identifier,ID number,Grade,Maximum grade,Feedback comments\nParticipant 1,s1,,100,${before}\n`)
    )
    expect(fillMoodleWorksheet(table, bookOf([first]), () => 'new').table.rows[0]?.[4]).toBe(after)
  })
})

describe('feedback', () => {
  const pageOf = (file: SubmissionResult, yaml = '') =>
    renderFeedbackPage(bookOf([packResult(file, grading, false)], yaml).row, { ...grading, parts, at: whole.at })

  it('tells neither a doubt nor the reason of a decision', () => {
    expect(pageOf(doubted)).toContain('There is no grade yet')
    const page = pageOf(doubted, credit + bookOf([doubted]).accept)
    expect(page).toContain('21 of 73 points')
    expect(page).not.toMatch(/suspicious|about the course|week-1/)
  })

  it("hides the learner's password wherever a controller has printed it", () => {
    const observed = `bad line ${whole.values['dbPassword']}`
    const labs = whole.report.labs.map((own) => ({
      ...own,
      checks: own.checks.map((check) => ({ ...check, observed }))
    }))
    expect(pageOf(handIn(1, { galera: 5 }, { report: { ...whole.report, labs } }))).toContain('bad line ***')
  })

  it('begins with what was handed in, and only counts the other labs', () => {
    expect(pageOf(handIn(1, { galera: 5 }))).toMatch(
      /What you handed in<(?:(?!Memcached).)*5 of 41 points.*1 other part of the course has no result. In all, you have 5 of 73/s
    )
  })

  it('goes to no account while two have uploaded the same file', () => {
    const files = ['a_1_5_s1', 'b_2_6_s1'].map((file) => handIn(1, { galera: 5 }, { file }))
    const namesWith = (yaml: string) => [...nameFeedback(bookOf(files, yaml).rows).values()]
    expect([namesWith(''), namesWith(bookOf(files).reject)]).toEqual([['feedback-s1.html'], ['a_1_5_feedback.html']])
  })
})

it('a check counts as revealed only if the last hint came before its first pass, and `solve` did not do it', async () => {
  const checks = Object.fromEntries(
    grading.course.labs.flatMap((own) => (own.id === lab ? own.checks : [])).map(({ id }) => [id, 'pass' as const])
  )
  const passed = { event: 'checked', lab, outcome: 'pass', points: 0, possible: 0, checks } as const
  const tasksAfter = async (...events: JournalEvent[]) =>
    sumHelp((await regraded({ ...submission, labs: [lab], journal: journalOf(events) })).grade.labs).revealedTasks
  expect([
    await tasksAfter(hint, passed),
    await tasksAfter(passed, hint),
    await tasksAfter({ ...hint, rung: 2 }, passed),
    await tasksAfter(hint, { event: 'solved', lab, task: 'install' }, passed)
  ]).toEqual([['memcached.install'], [], [], []])
})

it('a dropped experiment holds back no grade, even if it has no verdict', async () => {
  const experiments = [{ check: 'memcached.loses-a-third', steps: [], undone: true, noAnswer: hostTroubles[0] }]
  const isIncomplete = async (points: number) => {
    const labs = grading.course.labs.map((own) => multiplyPoints(own, 1, { 'memcached.loses-a-third': points }))
    const opened = { submission: { ...submission, labs: [lab], experiments }, key: '', isSigned: true }
    const { findings } = await regradeSubmission(opened, { ...grading, course: { ...grading.course, labs } })
    return findings.some(({ code }) => code === 'incomplete')
  }
  expect([await isIncomplete(1), await isIncomplete(0)]).toEqual([true, false])
})
