import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { drawCause } from '../../src/checks/drills/draw.ts'
import { hashRecording } from '../../src/checks/drills/recording.ts'
import { reportLabs } from '../../src/checks/judge/report.ts'
import { prepareCourseForDesks } from '../../src/class/exam/withheld.ts'
import { countFiles } from '../../src/class/grade-learner.ts'
import { summarizeLearner } from '../../src/class/room/standing.ts'
import { removeExamFromId } from '../../src/course/grading/exam-ids.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { getLabId } from '../../src/grading/finding.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { buildGradebook } from '../../src/grading/gradebook/gradebook.ts'
import { gradeSubmission } from '../../src/grading/gradebook/intake.ts'
import { sumGrade } from '../../src/grading/hand-in/examine.ts'
import { sealSubmission } from '../../src/grading/hand-in/hand-in.ts'
import { planGrading } from '../../src/grading/hand-in/plan.ts'
import { renderFeedbackPage } from '../../src/grading/report/feedback.ts'
import { packResult } from '../../src/grading/report/packed.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { type GradingContext, regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { type OpenedSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { mapItemIds, splitByWorkspace } from '../../src/grading/submission/submission.ts'
import { en } from '../../src/i18n/en/index.ts'
import { appendJournal, parseJournal, readAllLines, readJournalText } from '../../src/progress/journal/journal.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { sumPresentTotal, sumTotal } from '../../src/progress/score/total.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { readLearner } from '../../src/progress/store/learner.ts'
import { openStudy } from '../../src/progress/study/study.ts'
import { writeRecording } from '../../src/testbed/drills/recordings.ts'
import { drillNamed, judged, recorded } from '../checks/drills/recorded.ts'
import { folderWith } from '../support/folder.ts'
import { homeInTerm, term } from '../testbed/workspace/homes.ts'

const courseFolder = join(term, 'course')
const language = { messages: en, locale: 'en' } as const

const nodes = ['controller1', 'controller2', 'controller3'] as const
const recording = recorded('no-primary.newest-first', {
  answer: { isWrong: true, system: 'galera', cause: 'no-primary', nodes: [...nodes] }
})

/** Adds a real run of the drill to the homework, after its practice run. Runs that were broken off lead to its cause. */
const addDrill = async (home: Home) => {
  const drill = drillNamed(recording.drill)
  const { seed } = await readLearner(home)
  const attempt = [...Array(50).keys()].find(
    (one) => one > 0 && drawCause(drill, { seed, attempt: one }).id === recording.cause
  )!
  const begun = (run: string) =>
    ({ event: 'drill-begun', drill: drill.id, run, isPractice: false, workspace: 'course' }) as const
  const ended = (run: string, digest: string) =>
    ({
      event: 'drill-ended',
      drill: drill.id,
      run,
      score: judged(recording).total,
      digest,
      workspace: 'course'
    }) as const
  const brokenOff = Array.from({ length: attempt - 1 }, (_, index) => begun(`broken-${index}`))
  await writeRecording(home, recording)
  await appendJournal(
    home,
    begun('practice'),
    ended('practice', ''),
    ...brokenOff,
    begun(recording.run),
    ended(recording.run, hashRecording(recording))
  )
}

/** The home of a stage, in which the drill was done before the exam began. */
const homeWithDrill = async (stage: 'before' | 'during' | 'after') => {
  const home = homeInTerm(stage)
  const later = (await readAllLines(home)).slice((await readAllLines(homeInTerm('before'))).length)
  writeFileSync(home.journal, readFileSync(join(term, 'before', 'journal.jsonl')))
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse((await readAllLines(home)).at(-1)!.at) })
  await addDrill(home)
  vi.useRealTimers()
  await appendJournal(home, ...later.map(({ previous: _, ...line }) => line))
  return home
}

/** Hands in again, with the output that the controllers really gave at that stage. */
const handIn = async (home: Home, stage: 'before' | 'after', grading: GradingContext) => {
  const opened = unpackSubmission(readFileSync(join(term, `${stage}.quorate`))) as OpenedSubmission
  const { works, at } = await regradeSubmission(opened, grading)
  const plan = await planGrading({ home, courseFolder }, [])
  const results = plan.stops.map((stop) => {
    const ids = stop.labs.map(({ id }) => id)
    const { exam } = stop.study
    const own = splitByWorkspace(opened.submission).find(({ labs }) => labs.includes(exam?.id ?? ids[0]!))!
    const { report } = works.find((work) => work.exam === exam?.id)!
    const { experiments } = mapItemIds(own, (id) =>
      exam ? removeExamFromId(exam.id, exam, id) : ids.includes(getLabId(id)) ? id : undefined
    )
    return {
      ...stop,
      at,
      report: reportLabs(
        report.labs.filter(({ id }) => ids.includes(id)),
        0
      ),
      evidence: { ...own, experiments }
    }
  })
  const { grade, sealed } = await sealSubmission(home, plan, results, 's2')
  const file = join(folderWith({}), 's2.quorate')
  writeFileSync(file, sealed)
  return { file, total: sumGrade(plan, grade) }
}

const onScreens = async (home: Home) => {
  const { whole, seed } = await openStudy(home, courseFolder)
  const { total } = summarizeLearner(whole.course, parseJournal(await readJournalText(home)).lines, { seed })
  return [sumPresentTotal(whole), { credit: total?.reached, possible: total?.possible }]
}

describe('a course with labs, a drill, challenges and an exam', () => {
  it.each([
    ['before', 133.5],
    ['after', 138.5]
  ] as const)(
    'has one total %s the exam: in the UI, the room, a hand-in, a class, the gradebook and the feedback',
    async (stage, credit) => {
      const home = await homeWithDrill(stage)
      // The output of the controllers is from an earlier course, so the earlier versions of the checks judge it.
      const grading = { ...(await loadGradingContext(home, courseFolder, en, 'en')), now: Infinity, digest: 'later' }
      const { file, total } = await handIn(home, stage, grading)
      const parts = listTitledParts(grading.course, language)
      const graded = packResult(await gradeSubmission(file, grading), grading, false)
      const [row] = buildGradebook(compareSubmissions([graded]), undefined, { parts, adjustments: [] }).rows
      const totals = [...(await onScreens(home)), total, (await countFiles([file], [], grading)).total, row?.grade]
      for (const shown of totals) expect(shown).toMatchObject({ credit, possible: 506 })
      const page = renderFeedbackPage(row!, { ...language, course: grading.course, parts, at: row!.submittedAt! })
      expect(page).toContain(en.grade.of({ credit, possible: 506 }))
    }
  )

  it('has the same maximum during the exam, and the homework keeps its points', async () => {
    expect(await onScreens(await homeWithDrill('during'))).toEqual(Array(2).fill({ credit: 138.5, possible: 506 }))
  })

  it('has the same maximum on a desk that does not get the labs of an exam', async () => {
    const text = readFileSync(join(courseFolder, 'course.yaml'), 'utf8').replace(
      'labs: [ntp]',
      'labs: [power], taught: false'
    )
    const course = await loadCourse(folderWith({ 'course.yaml': text }))
    const onDesk = await loadCourse(await prepareCourseForDesks(homeInTerm('before'), course))
    expect(onDesk.folder).not.toBe(course.folder)
    expect(sumTotal(onDesk, () => 0)).toEqual(sumTotal(course, () => 0))
  })
})
