import { describe, expect, it } from 'vitest'
import { joinJournals, readEntries } from '../../src/grading/backup/join.ts'
import { findTopWeight } from '../../src/grading/finding.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { readSubmission } from '../../src/grading/gradebook/intake.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import type { Submission } from '../../src/grading/submission/submission.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { JournalEvent } from '../../src/progress/journal/journal-line.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { examBegun, examEnded, extend, hint, start } from './backup/journals.ts'

const home = locateHome({ QUORATE_HOME: '/nonexistent' })
const grading = {
  ...(await loadGradingContext(home, 'test/fixtures/courses/edited', en, 'en')),
  now: Date.UTC(2100, 0)
}
const real = readSubmission('test/fixtures/submissions/edited-new.quorate') ?? expect.unreachable()

const regraded = (change: Partial<Submission>, key = 'key') =>
  regradeSubmission({ submission: { ...real, ...change }, key, isSigned: true }, grading)

const findingsOf = async (journal: string, wanted: string) =>
  (await regraded({ journal })).findings.filter(({ code }) => code === wanted)

describe('the times of a journal', () => {
  const join = (here: string, there: string) => String(joinJournals(readEntries(here), readEntries(there)))
  const during = extend(start, [20, hint], [40, hint])

  it('are in order after a join with a computer that was used during an exam', async () => {
    const joined = join(extend(start, [10, examBegun], [70, examEnded]), during)
    expect(await findingsOf(joined, 'time-order')).toEqual([])
  })

  it('are in order if that exam had not ended at the join', async () => {
    const joined = extend(join(extend(start, [5, examBegun]), during), [70, examEnded])
    expect(await findingsOf(joined, 'time-order')).toEqual([])
  })

  it.each([
    ['after an exam, to before it', extend(start, [30, examBegun], [70, examEnded], [5, hint])],
    ['for an exam', extend(start, [200, hint], [10, examBegun], [70, examEnded])],
    ['in an exam', extend(start, [10, examBegun], [60, hint], [20, hint], [70, examEnded])]
  ])('still show a clock that was set back %s', async (_when, journal) => {
    expect(await findingsOf(journal, 'time-order')).toHaveLength(1)
  })
})

describe('a lab that `goto` has rebuilt', () => {
  const rebuilt = { event: 'rebuilt', lab: 'locks', task: 'cluster', controllers: real.lab.id } as const
  const passed = {
    event: 'checked',
    lab: 'locks',
    outcome: 'pass',
    points: 0,
    possible: 0,
    checks: { 'lose-leader': 'pass' }
  } as const
  const [saved, restored] = [
    { event: 'snapshot-saved', name: 'mine' },
    { event: 'snapshot-restored', name: 'mine' }
  ] as const
  const notesAfter = (...events: readonly JournalEvent[]) =>
    findingsOf(extend('', ...events.map((event, minute) => [minute, event] as const)), 'rebuilt')

  it("gets a note, with the experiments that never passed on the learner's own files", async () => {
    const notes = await notesAfter(rebuilt, passed)
    expect(notes).toEqual([{ code: 'rebuilt', labs: ['locks'], experiments: ['locks.lose-leader'] }])
    expect(findTopWeight(notes)).toBe('note')
    expect(await notesAfter(passed, rebuilt)).toMatchObject([{ experiments: [] }])
  })

  it('gets it only while the controllers have those files', async () => {
    expect(await notesAfter(saved, rebuilt, restored)).toEqual([])
    expect(await notesAfter(rebuilt, saved, restored)).toHaveLength(1)
    expect(await notesAfter({ ...rebuilt, controllers: 'other' })).toEqual([])
  })
})

it("a journal that has the controllers of another student's file holds both grades back", async () => {
  const created = (id: string) => ({ event: 'lab-created', id, engine: 'lxd', prefix: '10.77' }) as const
  const fileOf = async (student: string, id: string, journal: string) => {
    const graded = await regraded({ student, journal, lab: { ...real.lab, id } }, student)
    const fingerprints = { ...graded.fingerprints, machines: [] }
    return { file: student, kind: 'graded', regraded: { ...graded, fingerprints, findings: [] } } as const
  }
  const files = compareSubmissions([
    await fileOf('a', 'aaaaaaaa', extend('', [5, created('aaaaaaaa')])),
    await fileOf('b', 'bbbbbbbb', extend('', [1, created('bbbbbbbb')], [5, created('aaaaaaaa')]))
  ])
  expect(files.map(({ findings }) => findTopWeight(findings))).toEqual(['withheld', 'withheld'])
})
