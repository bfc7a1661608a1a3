import { cpSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { buildCalendar } from '../../src/cli/course/calendar.ts'
import { addDateOffsets, findDeadline } from '../../src/course/grading/due.ts'
import { findGroup, listGradedParts, listPartNames } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { isWarning } from '../../src/course/load/problem.ts'
import { findAllowance } from '../../src/grading/gradebook/adjustments.ts'
import { parseAdjustments, requireNoProblems } from '../../src/grading/gradebook/adjustments-file.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { buildGradebook, formatGradebookCsv } from '../../src/grading/gradebook/gradebook.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { type OpenedSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { en } from '../../src/i18n/en/index.ts'
import { listReductions } from '../../src/progress/score/reductions.ts'
import { sumPresentTotal } from '../../src/progress/score/total.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { buildStudy } from '../../src/progress/study/build-study.ts'
import { listOwnParts } from '../../src/progress/study/own-parts.ts'
import { readStudySources } from '../../src/progress/study/study.ts'
import { folderWith } from '../support/folder.ts'
import { term } from '../testbed/workspace/homes.ts'
import { withKeys } from './with-grading.ts'

// One real term: a lab, a build, a repair and an exam, all done on 5 January 2027 from 14:25 to 14:45 UTC.
const copy = mkdtempDisposableSync(join(tmpdir(), 'quorate-test-'))
afterAll(() => copy.remove())
cpSync(join(term, 'after'), copy.path, { recursive: true })
const [home, courseFolder] = [locateHome({ QUORATE_HOME: copy.path }), join(term, 'course')]
const sources = await readStudySources(home, courseFolder)
const context = { ...(await loadGradingContext(home, courseFolder, en, 'en')), now: Infinity }
const opened = unpackSubmission(readFileSync(join(term, 'after.quorate'))) as OpenedSubmission
const { student } = opened.submission
const language = { messages: en, locale: 'en' } as const

const zone = fc.constantFrom(
  'UTC',
  'Pacific/Honolulu',
  'Pacific/Kiritimati',
  'Europe/Berlin',
  'America/Santiago',
  'Asia/Kathmandu'
)
const date = fc
  .tuple(
    fc.integer({ min: 1, max: 8 }),
    fc.constantFrom('', ' 03:00', ' 14:35', ' 20:20', 'T14:38:00Z', 'T09:00:00+08:00')
  )
  .map(([day, time]) => `2027-01-0${day}${time}`)
const homework = listPartNames(listGradedParts(context.course)).filter((name) => name !== 'midterm')
const byName = <T>(value: fc.Arbitrary<T>, names = homework) =>
  fc.dictionary(fc.constantFrom(...names), value, { maxKeys: 6, noNullPrototype: true })

const anyPlan = fc
  .record({
    timeZone: zone,
    due: date,
    labs: byName(date),
    perDay: fc.integer({ min: 1, max: 50 }),
    weights: byName(fc.constantFrom(0, 0.25, 0.5, 3), [...homework, 'midterm']),
    extensions: byName(date)
  })
  .map(({ timeZone, due, labs, perDay, weights, extensions }) => {
    const written = { ...context.course.file.grading!, timeZone, weights, late: { due, labs, perDay, most: 100 } }
    // The labs already have their points, so the weights of this plan are those of the other parts.
    for (const { id } of context.course.labs) delete weights[id]
    const course = withKeys(context.course, { grading: addDateOffsets(written).grading })
    const text = Object.entries(extensions).map(
      ([lab, until]) => `- { student: ${student}, lab: ${lab}, due: "${until}", reason: ill }`
    )
    const { adjustments } = requireNoProblems(
      parseAdjustments('', text.join('\n'), { parts: listGradedParts(course), timeZone })
    )
    return {
      course,
      adjustments,
      allowance: findAllowance(adjustments),
      [fc.toStringMethod]: () => JSON.stringify([written, extensions])
    }
  })

describe('with any calendar, extensions and zones', () => {
  it('a part without its own date is never late before the labs that it needs are due, or before the date of the course', () =>
    fc.assert(
      fc.property(anyPlan, ({ course, allowance }) => {
        const { labs: ownDates, due } = course.file.grading!.late!
        const hasOwnDate = (name = '') => name in ownDates || allowance?.due.has(name)
        for (const part of listGradedParts(course).filter(
          (one) => one.kind !== 'exam' && !hasOwnDate(one.id) && !hasOwnDate(findGroup(one))
        )) {
          const needed = course.parts.filter(({ id }) => part.needs.includes(id))
          for (const at of [due, ...needed.map((lab) => findDeadline(lab, allowance?.due)!)])
            expect(listReductions({ course, allowance, journal: [] }, part, { at, hints: 0, isSolved: false })).toEqual(
              []
            )
        }
      }),
      { numRuns: 300 }
    ))

  it("the learner's list, the calendar, regrade and the gradebook agree, in whichever zone each machine is", () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    return fc.assert(
      fc.property(anyPlan, zone, zone, async ({ course, adjustments, allowance }, ofLearner, ofInstructor) => {
        vi.stubEnv('TZ', ofLearner)
        const briefing = { due: Object.fromEntries(allowance?.due ?? []), excused: [], extraMinutes: 0 }
        const study = buildStudy({ ...sources, course, briefing })
        const list = listOwnParts(study).filter(({ isCounted }) => isCounted)
        const calendar = buildCalendar(course, language, briefing)
        vi.stubEnv('TZ', ofInstructor)
        const regraded = await regradeSubmission(opened, { ...context, course, allowance })
        const parts = listGradedParts(course)
        const book = buildGradebook(compareSubmissions([{ kind: 'graded', file: 's', regraded }]), undefined, {
          parts,
          adjustments
        })
        const byId = <T extends { id: string }>(all: readonly T[], read: (one: T) => unknown) =>
          Object.fromEntries(all.map((one) => [one.id, read(one)]))
        const ofList = byId(list, ({ credit, points }) => [credit, points])
        for (const grade of [regraded.grade, book.rows[0]!.grade!]) {
          expect(byId(grade.labs, ({ credit, possible }) => [credit, possible])).toEqual(ofList)
          expect(grade).toMatchObject(sumPresentTotal(study.whole))
        }
        expect(byId(calendar.parts, ({ due, points }) => [due, points])).toEqual(
          byId(list, ({ due, points }) => [due, points])
        )
        expect(calendar.points).toBe(regraded.grade.possible)
      }),
      { numRuns: 30 }
    )
  })
})

const courseWith = (grading: string) =>
  folderWith({
    'course.yaml': `extends: built-in\nid: ha-term\ntitle: T\nlabs: [memcached, galera, pacemaker, haproxy]\ndrills: [database-errors]\ngrading: { timeZone: UTC, challenges: { points: { memcached.build: 60 } }, ${grading} }`
  })

const gradebookWith = async (grading: string) => {
  const own = await loadGradingContext(home, courseWith(grading), en, 'en')
  const parts = listGradedParts(own.course)
  const regraded = await regradeSubmission(opened, { ...own, now: Infinity })
  const book = buildGradebook(compareSubmissions([{ kind: 'graded', file: 's', regraded }]), undefined, {
    parts,
    adjustments: []
  })
  return parse<Record<string, string>>(formatGradebookCsv(book, parts, en.grade), { bom: true, columns: true })[0]!
}

describe('the gradebook', () => {
  it('counts a build in full before its lab is due, and has its column behind the columns of labs, groups and help', async () => {
    const row = await gradebookWith('late: { due: 2027-01-01, labs: { memcached: 2027-02-01 }, perDay: 10 }')
    expect(row).toMatchObject({ challenges: '60', 'challenges.memcached.build': '60', 'drills.database-errors': '0' })
    expect(Object.keys(row).slice(-4)).toEqual([
      'memcached.build',
      'memcached.repair',
      'challenges.memcached.build',
      'drills.database-errors'
    ])
  })

  it('counts work that passed in time, and says how long after the deadline its file was handed in', async () => {
    const row = await gradebookWith('late: { due: 2027-01-05 14:42, perDay: 100 }')
    expect(row['memcached']).toBe('24')
    expect(row['remarks']).toMatch(/handed in memcached, memcached.build 1 minute after the deadline/)
  })

  it('grades no course whose dates depend on the machine, and gives the line to add', async () => {
    const folder = folderWith({
      'course.yaml':
        'extends: built-in\nid: c\ntitle: C\nlabs: [ntp]\ngrading: { late: { due: 2027-01-08, perDay: 50 } }'
    })
    expect((await loadCourse(folder)).parts[0]?.due).toBeDefined()
    await expect(loadGradingContext(home, folder, en, 'en')).rejects.toMatchObject({ code: 'time-zone-missing' })
  })
})

describe('a calendar', () => {
  it('gives a drill the latest dates of the labs that it needs, and an exam its dates from the same keys as a lab', async () => {
    const dates =
      'opens: { haproxy: 2027-02-01, final: 2027-04-01 09:00 }, late: { due: 2027-01-20, perDay: 10, labs: { galera: 2027-03-01, final: 2027-04-01 11:00 } }'
    const { parts } = await loadCourse(
      courseWith(`${dates}, exams: [{ id: final, challenges: [galera.repair], minutes: 60 }]`)
    )
    expect(parts.slice(-2)).toMatchObject([
      { id: 'database-errors', opens: '2027-02-01T00:00:00+00:00', due: '2027-03-01T23:59:59+00:00' },
      { id: 'final', opens: '2027-04-01T09:00:00+00:00', due: '2027-04-01T11:00:00+00:00' }
    ])
  })

  it.each([
    [
      'opens: { memcached: 2027-02-01 }, late: { due: 2027-03-01, labs: { memcached: 2027-01-10 }, perDay: 1 }',
      '«memcached» is due before it opens'
    ],
    [
      'late: { due: 2027-03-01, labs: { memcached.build: 2027-02-01 }, perDay: 1 }',
      '«memcached.build» is due before the lab «memcached»'
    ],
    [
      'late: { due: 2027-03-01, labs: { drills: 2027-02-01 }, perDay: 1 }',
      '«database-errors» is due before the lab «haproxy»'
    ],
    [
      'exams: [{ id: quiz, challenges: [memcached], opens: 2027-03-01, closes: 2027-03-01, minutes: 8 }]',
      'gives 8 minutes, but the sheets of its builds say that they take 35'
    ]
  ])('with %s gets one warning', async (grading, text) => {
    const problems = await lintCourse(courseWith(grading))
    expect(problems.map(en.course.problem)).toEqual([expect.stringContaining(text)])
    expect(problems.every(isWarning)).toBe(true)
  })
})
