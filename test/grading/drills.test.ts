import { describe, expect, it } from 'vitest'
import { drawCause, listEditionCauses, makeDraw } from '../../src/checks/drills/draw.ts'
import { type DrillRecording, hashRecording } from '../../src/checks/drills/recording.ts'
import { listDrillLabs } from '../../src/course/drills/drills.ts'
import { loadDrills, readDrills } from '../../src/course/drills/read.ts'
import { deriveDrillSeed, listStartingLabs, narrowCourseToExam } from '../../src/course/grading/exam.ts'
import { findTopWeight, getWeight } from '../../src/grading/finding.ts'
import { buildDocument } from '../../src/grading/report/document.ts'
import { toHtml } from '../../src/grading/report/html.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { type Submission, submissionSchema } from '../../src/grading/submission/submission.ts'
import { en } from '../../src/i18n/en/index.ts'
import { findCountedRun, listRuns } from '../../src/progress/drills/runs.ts'
import { type JournalEvent, parseJournal } from '../../src/progress/journal/journal.ts'
import { gradeDrills, listCountedRecordings } from '../../src/progress/score/drills.ts'
import { course, drillNamed, drills, recorded } from '../checks/drills/recorded.ts'
import { withKeys } from '../course/with-grading.ts'
import { honest, journalOf, ownGradingContext, regraded } from './handed-in.ts'

const drill = drillNamed('database-errors')
const recording = recorded('no-primary.newest-first', {
  answer: {
    isWrong: true,
    system: 'galera',
    cause: 'no-primary',
    nodes: ['controller1', 'controller2', 'controller3']
  },
  notes: '<script>alert(1)</script> I compared the positions.'
})

/** A submission with a practice run, and then a run of this recording. Runs that were broken off lead to its cause. */
const withDrill = (isItsCause = true): Promise<Submission> =>
  honest('s-1', (bare) => {
    const attempt = [1, 2, 3].find(
      (one) => (drawCause(drill, { seed: bare.seed, attempt: one }).id === recording.cause) === isItsCause
    )!
    const begun = (run: string): JournalEvent => ({ event: 'drill-begun', drill: drill.id, run, isPractice: false })
    const journal = journalOf([
      { event: 'lab-created', id: bare.lab.id, engine: 'lxd', prefix: bare.lab.prefix },
      begun('practice'),
      { event: 'drill-ended', drill: drill.id, run: 'practice', score: 100, digest: '' },
      ...Array.from({ length: attempt - 1 }, (_, index) => begun(`broken-${index}`)),
      begun(recording.run),
      { event: 'drill-ended', drill: drill.id, run: recording.run, score: 100, digest: hashRecording(recording) }
    ])
    return submissionSchema.parse({ ...bare, journal, drills: [recording] })
  })

const itemOf = async (submission: Submission) => {
  const { grade, findings } = await regraded(submission)
  return { findings, item: grade.labs.flatMap(({ items }) => items).find(({ id }) => id === 'drills.database-errors') }
}

describe('a drill in a submission', () => {
  it('is the run that counts, and neither the one for practice nor a later one', async () => {
    const { lines: journal } = parseJournal((await withDrill()).journal)
    const recordings = ['practice', recording.run, 'later'].map((run) => ({ ...recording, run }))
    expect(listCountedRecordings({ course, journal }, recordings)).toEqual([recording])
  })

  it('is scored from its recording, whatever the journal says', async () => {
    const { findings, item } = await itemOf(await withDrill())
    expect(findTopWeight(findings) ?? 'note').toBe('note')
    expect(item).toMatchObject({
      kind: 'drill',
      outcome: 'pass',
      credit: 9.5,
      possible: 10,
      drill: { score: 95, lostWrites: 0 }
    })
  })

  it.each([
    ['the practice run', 'x..', 0],
    ['the run that counts, twice', '.xx.', 2],
    ['the run that counts, with no later run', '.x', 1],
    ['a run after the one that counts', '..x', 0]
  ])('has a note only if a run that would count is broken off: %s', (_, pattern, runs) => {
    const events = [...pattern].flatMap((mark, index): JournalEvent[] => [
      { event: 'drill-begun', drill: drill.id, run: `${index}`, isPractice: false },
      ...(mark === 'x'
        ? []
        : [{ event: 'drill-ended', drill: drill.id, run: `${index}`, score: 0, digest: '' } as const])
    ])
    const journal = parseJournal(journalOf(events)).lines
    const { findings } = gradeDrills({ course, journal }, course.parts, { drills, seed: '', recordings: [] })
    expect(findings.filter(({ code }) => code === 'drill-broken-off')).toEqual(
      runs === 0 ? [] : [{ code: 'drill-broken-off', drill: drill.id, runs }]
    )
  })

  it('is still handed in after the learner has got a course in which it has another id', async () => {
    const submission = await withDrill()
    const own = await ownGradingContext()
    const renamed = withKeys(own.course, { drills: ['sql-errors'] })
    const { lines: journal } = parseJournal(submission.journal)
    expect(listCountedRecordings({ course: renamed, journal }, [recording])).toEqual([recording])
    const context = { ...own, course: renamed, drills: [{ ...drill, id: 'sql-errors' }] }
    const { grade, findings } = await regradeSubmission({ submission, key: '', isSigned: true }, context)
    expect(grade.labs.find(({ id }) => id === 'sql-errors')?.credit).toBe(9.5)
    expect(findings.filter((finding) => getWeight(finding) !== 'note')).toEqual([
      { code: 'edited-item', why: 'renamed', item: 'drills.database-errors', to: 'drills.sql-errors' }
    ])
  })

  it.each([
    ['is missing', []],
    ['was changed', [{ ...recording, answer: { ...recording.answer, evidence: 'galera_recovery' } }]]
  ] as [string, DrillRecording[]][])('earns nothing, and is remarked, if its recording %s', async (_, recordings) => {
    const { findings, item } = await itemOf({ ...(await withDrill()), drills: recordings })
    expect(findings).toContainEqual({ code: 'drill', drill: drill.id })
    expect(item?.credit).toBe(0)
  })

  it('keeps its grade when a later edition of the drill draws another cause', async () => {
    const { seed, journal: text } = await withDrill()
    const work = { course, seed, journal: parseJournal(text).lines, recordings: [recording] }
    const { attempt = 0 } = findCountedRun(course, listRuns(work.journal), drill.id) ?? {}
    const added = Array.from({ length: 200 }, (_, index) => ({ ...drill.causes[0]!, id: `new-${index}`, since: 2 }))
    const grown = { ...drill, causes: [...drill.causes, ...added] }
    expect(drawCause(grown, { seed, attempt, edition: 2 }).id).not.toBe(recording.cause)
    const { credits } = gradeDrills(work, course.parts, { ...work, drills: [grown] })
    expect(credits).toEqual(gradeDrills(work, course.parts, { ...work, drills: [drill] }).credits)
    expect(credits).toMatchObject([{ credit: 9.5 }])
  })

  it('earns nothing with another cause than the seed draws', async () => {
    expect((await itemOf(await withDrill(false))).findings).toContainEqual({ code: 'drill', drill: drill.id })
  })

  it("shows its verdict and the learner's notes, as text, on the page of the grade", async () => {
    const { grade, report, values, at } = await regraded(await withDrill())
    const document = buildDocument({
      grade,
      report,
      course,
      values,
      locale: 'en',
      messages: en,
      at
    })
    const page = toHtml(document, en, 'en')
    expect(page).toContain('Repaired: the service is back')
    expect(page).toContain('I compared the positions.')
    expect(page).not.toContain('<script>')
  })
})

describe('a drill in a scheduled exam', () => {
  const exam = {
    id: 'midterm',
    labs: [],
    drills: [drill.id],
    opens: '2020-01-01T00:00Z',
    closes: '2099-01-01T00:00Z',
    minutes: 60,
    taught: true
  }
  const withExam = withKeys(course, { grading: { hintCost: 0, exams: [exam] } })
  const earlierSeed = ['a', 'b', 'c', 'd', 'e', 'f'].find(
    (one) => drawCause(drill, { seed: deriveDrillSeed(one, exam.id), attempt: 0 }).id === recording.cause
  )!
  const run = (id: string): JournalEvent[] => [
    { event: 'drill-begun', drill: drill.id, run: id, isPractice: false },
    { event: 'drill-ended', drill: drill.id, run: id, score: 100, digest: hashRecording(recording) }
  ]
  const [begun, stopped, ended] = (['exam-begun', 'exam-stopped', 'exam-ended'] as const).map((event) => ({
    event,
    exam: exam.id
  }))
  const gradeOf = async (lab: string, events: readonly (JournalEvent | undefined)[], seed = earlierSeed) => {
    const submission = await honest('s-1', (bare) => {
      const created: JournalEvent = { event: 'lab-created', id: bare.lab.id, engine: 'lxd', prefix: bare.lab.prefix }
      const journal = journalOf([created, ...events.flatMap((event) => event ?? [])])
      return { ...bare, quorate: '0.0.1', seed, labs: [lab], journal, drills: [recording] }
    })
    const context = { ...(await ownGradingContext()), course: withExam }
    const { grade, findings } = await regradeSubmission({ submission, key: '', isSigned: true }, context)
    return { ...grade.labs.find(({ id }) => id === lab), findings: findings.map(({ code }) => code) }
  }

  it('counts for the exam with its first run there', async () => {
    expect(await gradeOf('midterm', [...run('homework'), begun, ...run(recording.run), stopped, ended])).toMatchObject({
      credit: 9.5,
      possible: 10,
      items: [{ id: 'midterm.database-errors', kind: 'drill' }]
    })
  })

  it('keeps its points after both the exam and the drill have got other ids', async () => {
    const submission = await honest('s-1', (bare) => {
      const created: JournalEvent = { event: 'lab-created', id: bare.lab.id, engine: 'lxd', prefix: bare.lab.prefix }
      const journal = journalOf([created, begun!, ...run(recording.run), stopped!, ended!])
      const course = { ...bare.course, digest: '0'.repeat(64) }
      return { ...bare, course, seed: earlierSeed, labs: ['midterm'], journal, drills: [recording] }
    })
    const exams = [{ ...exam, id: 'spring', drills: ['sql-errors'] }]
    const context = {
      ...(await ownGradingContext()),
      course: withKeys(course, { drills: ['sql-errors'], grading: { hintCost: 0, exams } }),
      drills: [{ ...drill, id: 'sql-errors' }],
      edits: [
        { action: 'renamed', item: 'midterm', to: 'spring', reason: '' },
        { action: 'renamed', item: 'spring.database-errors', to: 'spring.sql-errors', reason: '' }
      ] as const
    }
    const { grade, findings } = await regradeSubmission({ submission, key: '', isSigned: true }, context)
    expect([grade.labs.find(({ id }) => id === 'spring')?.credit, findTopWeight(findings)]).toEqual([9.5, 'note'])
  })

  it('counts with the fault that a learner gets in place of a false alarm', async () => {
    const causeOf = (seed: string, isOfExam: boolean) =>
      drawCause(drill, makeDraw(drill, { seed: deriveDrillSeed(seed, exam.id), attempt: 0, isOfExam }))
    const seed = Array.from({ length: 999 }, (_, number) => `${number}`).find(
      (seed) =>
        causeOf(seed, true).id === recording.cause &&
        listEditionCauses(drill, { seed: deriveDrillSeed(seed, exam.id), attempt: 0 }).every(
          ({ kind }) => kind === 'none'
        )
    )
    const graded = await gradeOf(
      'midterm',
      [begun, ...run(recording.run), stopped, ended],
      seed ?? expect.unreachable()
    )
    expect(graded.credit).toBe(9.5)
  })

  it('is no run of the homework', async () => {
    const graded = await gradeOf(drill.id, [...run('homework'), begun, ...run(recording.run), stopped, ended])
    expect([graded.credit, graded.findings.includes('drill')]).toEqual([0, false])
  })

  it('has its labs solved at the start, and can be checked although they are not in the exam', async () => {
    const inExam = narrowCourseToExam(withExam, exam)
    const [loaded] = (await loadDrills(inExam)).all
    expect(listStartingLabs(withExam, exam, [drill]).map(({ id }) => id)).toContain('haproxy')
    expect(loaded && listDrillLabs(inExam, loaded)).toEqual(listDrillLabs(course, drill))
  })

  it('is a mistake where the learner has yet to build what its labs stand on', async () => {
    const grading = { hintCost: 0, exams: [{ ...exam, labs: ['galera'] }] }
    const { problems } = await readDrills({ ...course, file: { ...course.file, grading } })
    expect(problems).toContainEqual(expect.objectContaining({ code: 'exam-gap', lab: 'haproxy' }))
  })

  it('says so where the learner got other controllers during the exam', async () => {
    const other: JournalEvent = { event: 'lab-created', id: '12345678', engine: 'lxd', prefix: '10.77' }
    expect((await gradeOf('midterm', [begun, other, stopped, ended])).findings).toContain('other-controllers')
    expect((await gradeOf('midterm', [begun, stopped, ended, other])).findings).not.toContain('other-controllers')
  })
})
