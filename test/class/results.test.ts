import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { Interrupted } from '../../src/base/errors.ts'
import { readClassAdjustments } from '../../src/class/adjustments.ts'
import {
  type ClassAttempt,
  findAttemptError,
  listClassAttempts,
  listDamagedAttempts,
  locateExamHome,
  readClassAttempt,
  refuseExamsOnOwnSeats,
  waitUntilSaved,
  writeClassAttempt
} from '../../src/class/exam/attempt.ts'
import { listUngradedExams } from '../../src/class/remove.ts'
import { addMissingResultReasons, dropUsualClassFindings, listRoster } from '../../src/class/results.ts'
import { buildBriefing } from '../../src/class/seats/briefing.ts'
import { getExamLock, locateFetchedHome, OpenClass, requireClass } from '../../src/class/store.ts'
import { updateCourse } from '../../src/class/use-cases/update-course.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import type { ComparedSubmission } from '../../src/grading/gradebook/compare.ts'
import { buildGradebook } from '../../src/grading/gradebook/gradebook.ts'
import { exportPublicKey, loadSigningKey } from '../../src/grading/submission/key.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { acquireLock } from '../../src/progress/store/lock.ts'
import { inMinutes } from '../course/with-grading.ts'
import { partOf } from '../grading/lab.ts'
import { writeSmallCourse } from '../on-request/class/crash/crash.ts'
import { folderWith } from '../support/folder.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const { signal } = new AbortController()

/** A class of version 0.5.0 with one learner, who has taken `exam-1`. Its keys and passwords are taken out. */
const releasedClass = async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  cpSync('test/fixtures/released/class-1', join(home.folder, 'class'), { recursive: true })
  const open = new OpenClass(home, await requireClass(home))
  const learner = open.register.learners[0] ?? expect.unreachable()
  const take = (attempt: Partial<ClassAttempt>) =>
    writeClassAttempt(home, learner, 'exam-2', { begunAt: inMinutes(-60), ...attempt })
  return { home, open, learner, take }
}

describe('an exam that an earlier release has saved', () => {
  it('counts as saved and not graded, and keeps its learner from nothing', async () => {
    const { home, open, learner } = await releasedClass()
    const [attempt = expect.unreachable()] = await listClassAttempts(home, learner)
    expect(findAttemptError('exam-1', attempt)).toBeUndefined()
    expect(await listUngradedExams(open, learner)).toEqual(['exam-1'])
    expect((await buildBriefing(open, learner, [])).exam).toBeUndefined()
    await waitUntilSaved(home, learner, signal)
  })
})

describe("an exam that an earlier release has begun on the learner's own seat", () => {
  it.each([{}, { stoppedAt: inMinutes(-1) }])('keeps the seat from being opened or updated: %j', async (attempt) => {
    const { home, open, learner, take } = await releasedClass()
    await take(attempt)
    await expect(waitUntilSaved(home, learner, signal)).rejects.toThrow('class-exam-too-old')
    await expect(refuseExamsOnOwnSeats(home, open.register.learners)).rejects.toThrow('class-exam-too-old')
  })
})

describe('an exam that is stopped and not saved', () => {
  const classInExam = async () => {
    const { learner, ...rest } = await releasedClass()
    return { ...rest, learner: { ...learner, seat: { ...learner.seat, exam: 'exam-2' } } }
  }

  it('keeps its learner in it after the others are done, and its seat from being opened', async () => {
    const { home, open, learner, take } = await classInExam()
    await take({ stoppedAt: inMinutes(-1), seat: learner.seat })
    expect((await buildBriefing(open, learner, [])).exam).toBe('exam-2')
    await expect(waitUntilSaved(home, learner, signal)).rejects.toThrow('class-exam-unsaved')
  })

  it('is waited for while `class exam` saves it, unless that has failed', async () => {
    const { home, learner, take } = await classInExam()
    await acquireLock(getExamLock(home), 'class exam')
    const stopped = { stoppedAt: inMinutes(-1), seat: learner.seat }
    await take(stopped)
    await expect(waitUntilSaved(home, learner, AbortSignal.abort())).rejects.toBeInstanceOf(Interrupted)
    await Promise.all([waitUntilSaved(home, learner, signal), take({ ...stopped, savedAt: inMinutes(0) })])
    await take({ ...stopped, trouble: 'The pool is full.' })
    await expect(waitUntilSaved(home, learner, signal)).rejects.toThrow('class-exam-unsaved')
  })

  it('does not hold up a learner who was moved to another machine', async () => {
    const { home, open, learner, take } = await releasedClass()
    await take({ stoppedAt: inMinutes(-1), seat: { ...learner.seat, id: '00000000' } })
    expect((await buildBriefing(open, learner, [])).exam).toBeUndefined()
    await waitUntilSaved(home, learner, signal)
  })
})

it('a class takes no course that has lost an exam without a grade', async () => {
  const { open, take } = await releasedClass()
  await take({ savedAt: inMinutes(0) })
  const courseFolder = folderWith({})
  writeSmallCourse(courseFolder, 1)
  await expect(updateCourse({ courseFolder, isCourseNamed: true }, open, async () => true)).rejects.toThrow(
    'class-exam-dropped'
  )
})

it('a class takes a new course although its present course has a time zone that is refused today', async () => {
  const { home, open } = await releasedClass()
  const [kept, courseFolder] = [join(home.folder, 'class', 'course'), folderWith({})]
  writeSmallCourse(courseFolder, 1)
  cpSync(folderWith({ 'course.yaml': 'extends: built-in\ngrading: { timeZone: CET }\n' }), kept, { recursive: true })
  expect(await updateCourse({ courseFolder, isCourseNamed: true }, open, async () => true)).toBe(true)
  expect((await loadCourse(kept)).labs).toMatchObject([{ id: 'small' }])
})

describe("a damaged record of a learner's exam", () => {
  it('is read from its second copy', async () => {
    const { home, learner, take } = await releasedClass()
    await take({ extraMinutes: 30 })
    writeFileSync(join(locateExamHome(home, learner, 'exam-2').folder, 'attempt.json'), '{"begu')
    expect(await readClassAttempt(home, learner, 'exam-2')).toMatchObject({ extraMinutes: 30 })
  })

  it('without a second copy is named, and keeps nobody from the next exam', async () => {
    const { home, open, learner } = await releasedClass()
    writeFileSync(join(locateExamHome(home, learner, 'exam-1').folder, 'attempt.json'), '')
    await open.change({ exam: 'exam-2' })
    expect(await listDamagedAttempts(home, learner)).toMatchObject([{ exam: 'exam-1' }])
    expect(await listClassAttempts(home, learner)).toEqual([])
    const atExam = { ...learner, seat: { ...learner.seat, exam: 'exam-2' } }
    expect((await buildBriefing(open, atExam, [])).exam).toBe('exam-2')
  })
})

describe('the gradebook of a class', () => {
  it('has its learners without their secrets, and says why each result is missing', async () => {
    const { home, open, learner, take } = await releasedClass()
    await take({ trouble: 'The pool is full.' })
    await writeClassAttempt(home, learner, 'exam-3', { begunAt: inMinutes(-9), isLost: true })
    await open.changeLearner(learner, () => ({ ungraded: { small: 'The desk is gone.' } }))
    const folder = join(folderWith({}), 'course')
    writeSmallCourse(folder, 4, { closes: inMinutes(-1) })
    const labs = ['small', 'exam-1', 'exam-2', 'exam-3', 'exam-4']
    const scope = { parts: labs.map((id) => partOf(id, 1)), adjustments: [] }
    const asked = { home, course: await loadCourse(folder), labs, messages: en }
    const { rows } = await addMissingResultReasons(
      buildGradebook([], listRoster(open.register), scope),
      open.register,
      asked
    )
    expect(rows.map(({ enrolled }) => enrolled)).toEqual([{ student: learner.student }])
    expect(rows[0]?.findings).toMatchObject([
      { labs: ['small'], why: 'The desk is gone.' },
      { labs: ['exam-2'], why: expect.stringContaining('The pool is full.') },
      { labs: ['exam-3'], why: expect.stringContaining('removed the controllers') },
      { labs: ['exam-4'], why: 'did not take the exam' }
    ])
  })

  it("does not blame a learner for the course of a file that the instructor's machine wrote", async () => {
    const { home, learner } = await releasedClass()
    const own = exportPublicKey(await loadSigningKey(locateFetchedHome(home, learner)))
    const files = [own, 'another key'].map((key) => ({
      kind: 'graded',
      regraded: { fingerprints: { key } },
      findings: [{ code: 'other-content' }]
    }))
    const judged = await dropUsualClassFindings(home, files as unknown as ComparedSubmission[])
    expect(judged.map(({ findings }) => findings.length)).toEqual([0, 1])
  })
})

it('an exception for a learner who has left is no mistake, but one with a mistyped id is', async () => {
  const { home, open } = await releasedClass()
  await open.change({ left: [{ student: 'gone' }] })
  const entries = ['gone', 'typo'].map((student) => `- { student: ${student}, extraMinutes: 5, reason: approved }\n`)
  writeFileSync(join(home.folder, 'class', 'adjustments.yaml'), entries.join(''))
  const { problems } = await readClassAdjustments(
    { home, register: await requireClass(home) },
    await loadSharedCourse('labs')
  )
  expect(problems.map((problem) => problem.render(en).message)).toEqual([expect.stringContaining('line 2')])
})
