import { describe, expect, it } from 'vitest'
import { drawCause } from '../../src/drill/judge/draw.ts'
import { type DrillRecording, hashRecording } from '../../src/drill/judge/recording.ts'
import { countedRecordings } from '../../src/grade/drills.ts'
import { buildDocument } from '../../src/grade/report/document.ts'
import { toHtml } from '../../src/grade/report/html.ts'
import { type Submission, submissionSchema } from '../../src/grade/submission.ts'
import { en } from '../../src/i18n/en/index.ts'
import { type JournalEvent, parseJournal } from '../../src/lab/store/journal.ts'
import { course, drillNamed, drills, recorded } from '../drill/recorded.ts'
import { honest, journalOf, regraded } from './handed-in.ts'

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
    expect(countedRecordings({ course, journal, recordings })).toEqual([recording])
  })

  it('is scored from its recording, whatever the journal says', async () => {
    expect(await itemOf(await withDrill())).toMatchObject({
      findings: [],
      item: { kind: 'drill', outcome: 'pass', credit: 9.5, possible: 10, drill: { score: 95, lostWrites: 0 } }
    })
  })

  it.each([
    ['is missing', []],
    ['was changed', [{ ...recording, answer: { ...recording.answer, evidence: 'galera_recovery' } }]]
  ] as [string, DrillRecording[]][])('earns nothing, and is remarked, if its recording %s', async (_, recordings) => {
    const { findings, item } = await itemOf({ ...(await withDrill()), drills: recordings })
    expect(findings).toContainEqual({ code: 'drill', drill: drill.id })
    expect(item?.credit).toBe(0)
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
      drills: { all: drills, messages: en },
      at
    })
    const page = toHtml(document, en, 'en')
    expect(page).toContain('Repaired: the service is back')
    expect(page).toContain('I compared the positions.')
    expect(page).not.toContain('<script>')
  })
})
