import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { findKeptCourse } from '../../src/class/course.ts'
import { summarizeLearner } from '../../src/class/room/standing.ts'
import { locateFetchedHome, requireClass } from '../../src/class/store.ts'
import { readBackup } from '../../src/grading/backup/file.ts'
import { planImport } from '../../src/grading/backup/plan.ts'
import { findTopWeight } from '../../src/grading/finding.ts'
import { gradeSubmission } from '../../src/grading/gradebook/intake.ts'
import { findResumableHandIn } from '../../src/grading/hand-in/resume.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { exportPublicKey, loadSigningKey } from '../../src/grading/submission/key.ts'
import { type OpenedSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { en } from '../../src/i18n/en/index.ts'
import { findCountedRun, listRuns } from '../../src/progress/drills/runs.ts'
import { listChallengeRuns } from '../../src/progress/journal/challenges.ts'
import { appendJournal, parseJournal, readAllLines, readJournal } from '../../src/progress/journal/journal.ts'
import { sumPresentTotal } from '../../src/progress/score/total.ts'
import { type Home, locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner } from '../../src/progress/store/learner.ts'
import { getTestbedIdentity, readManifest, writeManifest } from '../../src/progress/store/manifest.ts'
import { openStudy } from '../../src/progress/study/study.ts'
import { readRecordings } from '../../src/testbed/drills/recordings.ts'
import { findDebianRelease } from '../../src/testbed/machines/release.ts'
import { upgradeHome } from '../../src/testbed/workspace/upgrade-home.ts'
import { ownGradingContext } from '../grading/handed-in.ts'

/** Samples from the first release of each format: a home with a lab on LXD and its snapshots, and a file that was handed in. */
const released = 'test/fixtures/released'

let home: Home
beforeEach(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-released-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await cp(join(released, 'state-1'), folder, { recursive: true })
  home = locateHome({ QUORATE_HOME: folder })
})

describe('state of format 1', () => {
  it('has the lab that is on the engine, with its snapshots', async () => {
    const manifest = await readManifest(home)
    expect(manifest).toMatchObject({ engine: 'lxd', prefix: '10.88' })
    expect(manifest?.snapshots.map(({ name }) => name)).toEqual(['untouched', 'mine'])
    expect(manifest && getTestbedIdentity(manifest)).toMatchObject({ id: '9f931f27', generations: { controller2: 1 } })
  })

  it('has controllers with Debian 12, as all labs had then, and keeps them when it is written again', async () => {
    const manifest = await readManifest(home)
    expect(manifest && getTestbedIdentity(manifest).release).toBe(12)
    if (manifest) await writeManifest(home, manifest)
    expect((await readManifest(home))?.release).toBe(12)
    expect(await findDebianRelease({ home, courseFolder: 'labs' })).toBe(12)
  })

  it('has the learner, with hints, answers, points and help', async () => {
    expect((await ensureLearner(home)).seed).toMatch(/^[0-9a-f]{32}$/)
    const { current, progress } = await openStudy(home, 'labs')
    expect(current.id).toBe('memcached')
    // The checks reached 9 points, of which 3 are of a task that `solve` did.
    expect(progress.get('memcached')).toMatchObject({ points: 6, solved: ['install'], opened: true })
    const events = (await readJournal(home)).map(({ event }) => event)
    expect(events).toEqual(expect.arrayContaining(['hint', 'answered', 'solved', 'checked', 'snapshot-restored']))
  })

  it('is gone on with where it ended, and its journal stays one chain', async () => {
    await appendJournal(home, { event: 'opened', lab: 'galera' })
    expect(parseJournal(await readFile(home.journal, 'utf8'))).not.toHaveProperty('brokenAt')
    const before = (await readFile(join(released, 'state-1/journal.jsonl'), 'utf8')).trimEnd().split('\n')
    expect(await readJournal(home)).toHaveLength(before.length + 1)
  })
})

describe('a submission of format 1', () => {
  const file = join(released, 'submission-1.quorate')

  it('opens, with its signature, and was signed by the key that the home still has', async () => {
    const opened = unpackSubmission(await readFile(file))
    expect(opened).toMatchObject({ isSigned: true, submission: { student: 's1234' } })
    expect((opened as OpenedSubmission).key).toBe(exportPublicKey(await loadSigningKey(home)))
  })

  it('is graded by what its evidence shows', async () => {
    const taken = await gradeSubmission(file, await ownGradingContext())
    expect(taken).toMatchObject({ kind: 'graded' })
    const lab = taken.kind === 'graded' ? taken.regraded.grade.labs.find(({ id }) => id === 'memcached') : undefined
    const outcomes = new Map(lab?.items.map(({ id, outcome }) => [id, outcome]))
    expect(outcomes.get('memcached.not-exposed')).toBe('pass')
    expect(outcomes.get('memcached.memory')).toBe('fail')
  })

  it('passes every check where the whole course was solved, and is not taken for a forgery', async () => {
    const grading = { ...(await ownGradingContext()), now: Date.UTC(2027, 0, 1) }
    const taken = await gradeSubmission(join(released, 'submission-1-solved.quorate'), grading)
    if (taken.kind !== 'graded') throw new Error('not graded')
    const checks = taken.regraded.report.labs.flatMap((lab) => lab.checks)
    expect(checks.length).toBeGreaterThan(120)
    expect(checks.filter(({ outcome }) => outcome !== 'pass')).toEqual([])
    expect(taken.regraded.findings.map(({ code }) => code)).toEqual([
      'earlier-checks',
      'other-total',
      'other-content',
      'other-version',
      'labs-missing',
      'points-changed'
    ])
  })
})

describe('the work of a learner of version 0.7.0', () => {
  const interrupted = join(released, 'interrupted-0.7.0')
  const withLostPoints = (items: readonly { id: string; points: number; possible: number }[]) =>
    items.flatMap(({ id, points, possible }) => (points < possible ? id.split('.')[1] : []))

  it('keeps the points of its submission, without a doubt', async () => {
    const grading = { ...(await ownGradingContext()), now: Date.UTC(2027, 1, 1) }
    const taken = await gradeSubmission(join(released, 'submission-0.7.0.quorate'), grading)
    if (taken.kind !== 'graded') throw new Error('not graded')
    const lab = taken.regraded.grade.labs.find(({ id }) => id === 'memcached')
    expect(lab).toMatchObject({ credit: 26, possible: 32, hints: { size: 1 } })
    expect(withLostPoints(lab?.items ?? [])).toEqual([
      'connections',
      'removed',
      'pools',
      'order',
      'exposed',
      'measured'
    ])
    expect([findTopWeight(taken.regraded.findings), taken.regraded.at]).toEqual(['note', '2027-01-03T13:40:23.764Z'])
  })

  it('comes back from its backup, with its key, hint and answers', async () => {
    const { files } = await readBackup(join(released, 'backup-0.7.0.quorate-backup'))
    expect(files['signing-key.json']).toBe(await readFile(join(interrupted, 'signing-key.json'), 'utf8'))
    await rm(home.manifest)
    for (const [name, text] of Object.entries(planImport({}, files).after))
      await writeFile(join(home.folder, name), text)
    const { progress, values } = await openStudy(home, 'labs')
    expect(values['memcachedMemory']).toBe(192)
    expect(progress.get('memcached')).toMatchObject({ points: 26, hints: { size: 1 } })
    expect(Object.keys(progress.get('memcached')?.answers ?? {})).toHaveLength(5)
  })

  it('goes on with its interrupted hand-in, from its snapshot and with its time', async () => {
    await cp(interrupted, home.folder, { recursive: true })
    await upgradeHome(home, 'labs')
    expect(await findResumableHandIn(home, (await openStudy(home, 'labs')).course)).toEqual({
      labs: ['memcached'],
      startedAt: '2027-01-03T13:45:36.336Z',
      // Another version's results are not used.
      graded: [{ workspace: 'course', key: 's-5f78d66ebb', results: undefined }]
    })
  })
})

describe('the work of a learner of version 0.8.0', () => {
  const interrupted = join(released, 'interrupted-0.8.0')
  const withExam = 'test/fixtures/courses/with-exam'
  const gradeWith = async (course: string, file: string) => {
    const grading = { ...(await loadGradingContext(home, course, en, 'en')), now: Date.UTC(2027, 1, 1) }
    const taken = await gradeSubmission(join(released, file), grading)
    if (taken.kind !== 'graded') throw new Error('not graded')
    const { grade, handedIn, findings } = taken.regraded
    const credits = grade.labs.flatMap(({ id, credit }) => (handedIn.includes(id) ? [[id, credit]] : []))
    return { credits: Object.fromEntries(credits), weight: findTopWeight(findings) }
  }

  it('keeps the points of its submission, also those of a false alarm that has counted', async () => {
    expect(await gradeWith('labs', 'submission-0.8.0.quorate')).toMatchObject({
      credits: { memcached: 20, 'stuck-messages': 10 },
      weight: 'note'
    })
  })

  it('keeps the points of its exam', async () => {
    expect(await gradeWith(withExam, 'exam-0.8.0.quorate')).toEqual({ credits: { midterm: 7 }, weight: 'note' })
  })

  it('comes back from its backup, with its hint, answers and drill', async () => {
    const { files } = await readBackup(join(released, 'backup-0.8.0.quorate-backup'))
    expect(files['signing-key.json']).toBe(await readFile(join(interrupted, 'signing-key.json'), 'utf8'))
    await rm(home.manifest)
    await mkdir(home.recordings, { recursive: true })
    for (const [name, text] of Object.entries(planImport({}, files).after))
      await writeFile(join(home.folder, name), text)
    const { course, progress } = await openStudy(home, 'labs')
    expect(progress.get('memcached')).toMatchObject({ points: 20, hints: { size: 1 } })
    const counted = findCountedRun(course, listRuns(await readJournal(home)), 'stuck-messages')
    expect(await readRecordings(home)).toContainEqual(expect.objectContaining({ run: counted?.run, cause: 'all-well' }))
  })

  it('has its ended exam, and goes on with its interrupted hand-in', async () => {
    await cp(interrupted, home.folder, { recursive: true })
    await upgradeHome(home, withExam)
    const { course, attempts } = await openStudy(home, withExam)
    expect(attempts.get('midterm')).toMatchObject({ isEnded: true, stoppedAt: '2027-01-05T02:49:20.401Z' })
    expect(await findResumableHandIn(home, course)).toMatchObject({
      labs: ['memcached'],
      startedAt: '2027-01-05T02:52:10.010Z',
      graded: [{ workspace: 'course', key: 's-e49316246b' }]
    })
  })
})

describe('a class of version 0.9.0, whose course has room, tier: behaviour and grading.exam', () => {
  const fixture = join(released, 'class-0.9.0')
  const openClass = async () => {
    await cp(join(fixture, 'class'), join(home.folder, 'class'), { recursive: true })
    const courseFolder = findKeptCourse(home) ?? expect.unreachable()
    return { courseFolder, grading: await loadGradingContext(home, courseFolder, en, 'en') }
  }

  it('has the points of its submission in an ordinary exam, which gives a check two minutes more to pass', async () => {
    const taken = await gradeSubmission(join(fixture, 's1.quorate'), (await openClass()).grading)
    if (taken.kind !== 'graded') throw new Error('not graded')
    expect(taken.regraded.grade).toMatchObject({ credit: 7, possible: 7, labs: [{ id: 'exam' }] })
    expect(taken.regraded.findings.map(({ code }) => code)).toEqual(['other-version'])
  })

  it('has its learner, with the fetched snapshots and results', async () => {
    const { courseFolder, grading } = await openClass()
    const [learner = expect.unreachable()] = (await requireClass(home)).learners
    const fetched = locateFetchedHome(home, learner)
    await upgradeHome(fetched, courseFolder)
    expect((await readManifest(fetched))?.snapshots.map(({ name }) => name)).toContain('hosts/done')
    expect(summarizeLearner(grading.course, await readAllLines(fetched))).toMatchObject({
      lab: 'hosts',
      isPassed: true
    })
  })
})

describe('the work of a learner of version 0.13.0', () => {
  const [folder, course] = [join(released, 'home-0.13.0'), join(released, 'home-0.13.0/course')]

  it('keeps its workspaces, the points of its exam, and the steps of help of a repair that can still earn its points', async () => {
    await cp(join(folder, 'home'), home.folder, { recursive: true })
    const study = await openStudy(home, course)
    expect(study.workspaces.map(({ name }) => name).sort()).toEqual(['course', 'memcached.repair', 'midterm'])
    expect(sumPresentTotal(study.whole)).toEqual({ credit: 6, possible: 96 })
    expect(listChallengeRuns(await readAllLines(home))).toMatchObject([{ help: 3, isCauseNamed: false }])
  })

  it('keeps the points of its submission, without a doubt', async () => {
    const grading = { ...(await loadGradingContext(home, course, en, 'en')), now: Date.UTC(2027, 1, 1) }
    const taken = await gradeSubmission(join(folder, 's1.quorate'), grading)
    if (taken.kind !== 'graded') throw new Error('not graded')
    expect(taken.regraded.grade).toMatchObject({ credit: 6, possible: 96 })
    expect(findTopWeight(taken.regraded.findings)).toBe('note')
  })
})

it('every format that was released has a sample', async () => {
  expect((await readdir(released)).sort()).toEqual([
    'backup-0.7.0.quorate-backup',
    'backup-0.8.0.quorate-backup',
    'backup-0.9.0.quorate-backup',
    'backup-1.quorate-backup',
    'class-0.9.0',
    'class-1',
    'exam-0.8.0.quorate',
    'home-0.13.0',
    'homes-0.9.0',
    'interrupted-0.7.0',
    'interrupted-0.8.0',
    'proof-1',
    'state-1',
    'submission-0.7.0.quorate',
    'submission-0.8.0.quorate',
    'submission-0.9.0.quorate',
    'submission-1-solved.quorate',
    'submission-1-unchecked.quorate',
    'submission-1.quorate',
    'term-0.10.0'
  ])
})
