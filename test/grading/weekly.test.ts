import { partOf } from './lab.ts'
// An instructor grades one lab a week, so a student has many files, each with some of the labs.

import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { buildGradebook, findLabGrade, formatGradebookCsv } from '../../src/grading/gradebook/gradebook.ts'
import type { SubmissionResult } from '../../src/grading/gradebook/intake.ts'
import { fillCanvas } from '../../src/grading/platforms/platforms.ts'
import { parseTable } from '../../src/grading/table/table-file.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { Adjustment } from '../../src/i18n/subjects/submission-finding.ts'
import { honest, ownGradingContext, regraded } from './handed-in.ts'

const { course } = await ownGradingContext()
const whole = await regraded(await honest('s-1'))
const ids = ['concepts', 'memcached', 'galera']
const parts = ids.map((id) => partOf(id, 20))

/** The file of a week, with the credit of the labs that it has. */
const handIn = (week: number, credits: Readonly<Record<string, number>>): SubmissionResult => ({
  file: `week-${week}`,
  kind: 'graded',
  regraded: {
    ...whole,
    createdAt: new Date(Date.UTC(2026, 2, 1 + 7 * week)).toISOString(),
    handedIn: Object.keys(credits),
    grade: {
      ...whole.grade,
      labs: whole.grade.labs.map((lab) => ({ ...lab, possible: 20, points: 0, credit: credits[lab.id] ?? 0 }))
    }
  }
})

const bookOf = (files: readonly SubmissionResult[], adjustments: readonly Adjustment[] = [], asked = parts) =>
  buildGradebook(compareSubmissions(files), [{ student: 's-1' }], { parts: asked, adjustments })

const newestOf = (...files: SubmissionResult[]) =>
  buildGradebook(compareSubmissions(files), [{ student: 's-1' }], { parts, adjustments: [], counts: 'newest' })

const creditsIn = ({ rows: [row] }: ReturnType<typeof bookOf>) => ids.map((id) => row && findLabGrade(row, id)?.credit)

const canvas = (book: ReturnType<typeof bookOf>, only?: readonly string[]) => {
  const text = `Student,ID,SIS User ID,concepts (1),memcached (2),openstack-ha (3)\nPoints Possible,,,10,10,60\nAnn,9,s-1,7,8,33\n`
  return fillCanvas(parseTable('canvas.csv', Buffer.from(text)), book, course, undefined, only).table.rows[1]?.slice(3)
}

describe('the files of one student', () => {
  it('give each lab its best result, or its newest where the course says so, in whatever order they are read', async () => {
    const credits = fc.dictionary(fc.constantFrom(...ids), fc.nat(20), { minKeys: 1 })
    const files = fc
      .array(credits, { minLength: 1, maxLength: 5 })
      .chain((weeks) =>
        fc.tuple(fc.constant(weeks), fc.shuffledSubarray([...weeks.entries()], { minLength: weeks.length }))
      )
    await fc.assert(
      fc.property(files, ([weeks, shuffled]) => {
        const handedIn = shuffled.map(([week, one]) => handIn(week, one))
        const [best, newest] = [bookOf(handedIn), newestOf(...handedIn)]
        const results = ids.map((id) => weeks.flatMap((one) => one[id] ?? []))
        expect(creditsIn(best)).toEqual(results.map((all) => all.toSorted((a, b) => a - b).at(-1)))
        expect(creditsIn(newest)).toEqual(results.map((all) => all.at(-1)))
        expect([best.rows[0]?.standing, newest.rows[0]?.standing]).toEqual(['graded', 'graded'])
      })
    )
  })

  it.each([
    ['newest', 0],
    ['best', 18]
  ] as const)('mark a result that fell, and count the %s where the course says so', (counts, credit) => {
    const files = compareSubmissions([handIn(1, { galera: 18, concepts: 1 }), handIn(2, { galera: 0, concepts: 2 })])
    const book = buildGradebook(files, undefined, { parts, adjustments: [], counts })
    expect(creditsIn(book)).toEqual([2, undefined, credit])
    expect(book.rows[0]?.findings.filter(({ code }) => code === 'fell')).toMatchObject([
      { lab: 'galera', best: 18, newest: 0, file: 'week-1' }
    ])
  })

  it('need no remark if each has other labs', () => {
    const book = bookOf([handIn(1, { memcached: 20 }), handIn(2, { concepts: 4, galera: 1 })])
    expect(book.rows).toMatchObject([{ findings: [], grade: { credit: 25, possible: 60 } }])
  })

  it('leave the cell of a lab alone that none of them has', () => {
    const book = bookOf([handIn(2, { concepts: 4 })])
    expect(canvas(book)?.slice(0, 2)).toEqual(['2', '8'])
    const [row] = parse(formatGradebookCsv(book, parts, en.grade), { bom: true, columns: true })
    expect(row).toMatchObject({ concepts: '4', memcached: '', galera: '' })
  })
})

describe('a gradebook of some labs', () => {
  const memcached = parts.filter(({ id }) => id === 'memcached')

  it('has their maximum, and does not pass for the grade of the course', () => {
    const book = bookOf([handIn(1, { memcached: 10, concepts: 20 })], [], memcached)
    expect(book.rows[0]?.grade).toMatchObject({ credit: 10, possible: 20 })
    expect(canvas(book, ['memcached'])).toEqual(['7', '5', '33'])
  })

  it('has no grade for a student who handed in only other labs', () => {
    expect(bookOf([handIn(1, { concepts: 20 })], [], memcached).rows[0]?.standing).toBe('missing')
  })
})

describe("the instructor's adjustment", () => {
  const common = { student: 'S-1', lab: 'galera', reason: 'ill' }

  it('takes an excused lab out of the maximum, and is shown', () => {
    const book = bookOf([handIn(1, { concepts: 20, memcached: 10 })], [{ ...common, kind: 'excused' }])
    expect(book.rows[0]?.grade).toMatchObject({ credit: 30, possible: 40 })
    expect(formatGradebookCsv(book, parts, en.grade)).toContain('excused from galera (ill)')
  })

  it('leaves a student excused, not missing, where no other lab is asked for', () => {
    for (const files of [[], [handIn(1, { galera: 2 })]])
      expect(bookOf(files, [{ ...common, kind: 'excused' }], parts.slice(2)).rows[0]?.standing).toBe('excused')
  })

  it('gives a lab its credit, with or without a file', () => {
    const given: Adjustment[] = [{ ...common, kind: 'credit', credit: 17 }]
    expect(creditsIn(bookOf([handIn(1, { concepts: 3, galera: 2 })], given))).toEqual([3, undefined, 17])
    expect(creditsIn(bookOf([], given))).toEqual([undefined, undefined, 17])
  })
})

describe('an incomplete lab', () => {
  /** A file in which a check of memcached, with 4 points, has no verdict. */
  const incomplete = (week: number, memcached: number): SubmissionResult => {
    const file = handIn(week, { concepts: 20, memcached })
    if (file.kind !== 'graded') throw new Error('not graded')
    const { grade } = file.regraded
    const item = {
      id: 'memcached.reboot',
      kind: 'check',
      outcome: 'error',
      points: 0,
      possible: 4,
      credit: 0,
      reductions: []
    } as const
    const labs = grade.labs.map((lab) => (lab.id === 'memcached' ? { ...lab, items: [item] } : lab))
    const findings = [{ code: 'incomplete', checks: [item.id] }] as const
    return { ...file, regraded: { ...file.regraded, grade: { ...grade, labs }, findings } }
  }
  const first = incomplete(1, 14)
  const exception = { student: 's-1', lab: 'memcached', reason: 'shown in class' }
  const withNewKey = (file: SubmissionResult): SubmissionResult =>
    file.kind === 'graded'
      ? { ...file, regraded: { ...file.regraded, fingerprints: { ...whole.fingerprints, key: 'new' } } }
      : file
  const bestOf = (...files: SubmissionResult[]) =>
    buildGradebook(compareSubmissions(files), undefined, { parts, adjustments: [], counts: 'best' })

  it.each([
    ['alone', bookOf([first])],
    ['after a complete result, where the newest counts', newestOf(handIn(0, { memcached: 20 }), first)],
    ['after a newer result of another lab', bookOf([first, handIn(2, { concepts: 20 })])],
    ['if it could become the best result', bestOf(handIn(0, { memcached: 16 }), first, handIn(2, { concepts: 20 }))],
    ['from a new computer, if it could have been better', newestOf(handIn(0, { memcached: 16 }), withNewKey(first))]
  ])('withholds the grade %s', (_, book) => {
    expect(book.rows[0]?.standing).toBe('withheld')
    expect(canvas(book)).toEqual(['7', '8', '33'])
  })

  it.each([
    ['a newer, complete result, where the newest counts', newestOf(first, handIn(2, { memcached: 12 })), 12],
    ['a newer, complete result that is not the best', bestOf(first, handIn(2, { memcached: 12 })), 14],
    ['a best result that it cannot exceed', bestOf(handIn(0, { memcached: 18 }), first), 18],
    [
      'a result of another computer that it cannot exceed',
      newestOf(handIn(0, { memcached: 18 }), withNewKey(first)),
      18
    ],
    ['a credit', bookOf([first], [{ ...exception, kind: 'credit', credit: 19 }]), 19],
    ['an excuse', bookOf([first], [{ ...exception, kind: 'excused' }]), undefined],
    ['a gradebook without it', bookOf([first], [], parts.slice(0, 1)), undefined]
  ])('is settled by %s', (_, book, credit) => {
    expect(book.rows[0]?.standing).toBe('graded')
    expect(creditsIn(book)[1]).toBe(credit)
    expect(canvas(book)?.[0]).toBe('10')
    expect(book.judged.flatMap(({ findings }) => findings.map(({ code }) => code))).not.toContain('incomplete')
  })
})
