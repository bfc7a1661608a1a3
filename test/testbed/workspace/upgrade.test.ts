import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { summarizeLearner } from '../../../src/class/room/standing.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { readBackup } from '../../../src/grading/backup/file.ts'
import { planImport } from '../../../src/grading/backup/plan.ts'
import { findTopWeight } from '../../../src/grading/finding.ts'
import { gradeSubmission } from '../../../src/grading/gradebook/intake.ts'
import { loadGradingContext } from '../../../src/grading/scoring/grading-context.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { parseJournal, readAllLines, readJournalText } from '../../../src/progress/journal/journal.ts'
import { sumPresentTotal } from '../../../src/progress/score/total.ts'
import { findReturnPoint } from '../../../src/progress/snapshots/snapshot-names.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { findWorkspaceSnapshots, listAllSnapshots, readManifest } from '../../../src/progress/store/manifest.ts'
import { getPassedSetupsFile } from '../../../src/progress/store/passed-setups.ts'
import { readProgressFiles, writeProgressFiles } from '../../../src/progress/store/progress-files.ts'
import { summarizeWorkspaces } from '../../../src/progress/study/overview.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { readReview } from '../../../src/testbed/challenge/review.ts'
import { isRollbackDue } from '../../../src/testbed/snapshots/rollback.ts'
import { upgradeHome, upgradeManifest } from '../../../src/testbed/workspace/upgrade-home.ts'
import { folderWith } from '../../support/folder.ts'
import { copyHome, released } from './homes.ts'

const homes = join(released, 'homes-0.9.0')
const course = join(homes, 'course')

const upgraded = async (name: string) => {
  const home = copyHome(join(homes, name))
  const old = (await readManifest(home))!
  await upgradeHome(home, course)
  return { home, old, manifest: (await readManifest(home))!, study: await openStudy(home, course) }
}

describe.each([
  ['after-power', 'course', ['power']],
  ['in-power', 'power', ['course']],
  ['in-exam', 'midterm', ['course', 'power']],
  ['after-exam', 'course', ['midterm', 'power']],
  ['in-challenge', 'memcached.repair', ['course', 'midterm', 'power']]
])('the home %s of version 0.9.0', (name, open, others) => {
  it('opens in the workspace that was on its controllers, with each other one saved', async () => {
    const { study, manifest } = await upgraded(name)
    const [first, ...saved] = summarizeWorkspaces(study).map((workspace) => workspace.name)
    expect([first, saved.toSorted()]).toEqual([open, others])
    for (const { snapshots } of manifest.parked) expect(findReturnPoint(snapshots)).toBeDefined()
    expect(isRollbackDue(manifest)).toBe(false)
  })

  it('keeps every snapshot', async () => {
    const { old, manifest } = await upgraded(name)
    const keys = (snapshots: readonly { key: string }[]) => new Set(snapshots.map(({ key }) => key))
    expect(keys(listAllSnapshots(manifest))).toEqual(keys([...old.snapshots, ...(old.homework ?? [])]))
    expect(manifest.solvedStarts).toEqual(old.solvedStarts)
  })

  it('has the points of its lab and of its passed build, on the desk and in the room', async () => {
    const { home, study } = await upgraded(name)
    expect(study.whole.progress.get('memcached')?.pointsNow).toBe(24)
    expect(sumPresentTotal(study.whole).credit).toBe(84)
    const standing = summarizeLearner(study.whole.course, parseJournal(await readJournalText(home)).lines)
    expect(standing.total?.reached).toBe(84)
  })

  it('is upgraded only once, and keeps the hashes of its journal', async () => {
    const { home } = await upgraded(name)
    const read = () => [home.manifest, home.journal].map((file) => readFileSync(file, 'utf8'))
    const before = read()
    await upgradeHome(home, course)
    expect(read()).toEqual(before)
    expect(parseJournal(await readJournalText(home)).brokenAt).toBeUndefined()
  })
})

it('the cluster that a standalone lab has replaced is the one that the course goes on with', async () => {
  const { old, manifest } = await upgraded('in-power')
  const saved = old.snapshots.find(({ name }) => name === 'before-power')
  const own = findWorkspaceSnapshots(manifest, 'course')
  expect(findReturnPoint(own)?.key).toBe(saved?.key)
  expect(own).toContainEqual(saved)
})

it('a cluster of a standalone lab on which the learner went on with the course stays that of the course', async () => {
  const home = copyHome(join(homes, 'in-power'))
  const line = {
    event: 'checked',
    lab: 'ntp',
    outcome: 'fail',
    points: 1,
    possible: 9,
    checks: { running: 'pass' }
  } as const
  const lines = [...(await readAllLines(home)), { ...line, at: new Date().toISOString(), previous: '' }]
  const { manifest } = upgradeManifest(await loadCourse(course), (await readManifest(home))!, lines)
  expect(manifest).toMatchObject({ workspace: 'course', parked: [] })
})

it('the setups of the homework stay out of an exam that runs', async () => {
  const { home } = await upgraded('in-exam')
  expect([getPassedSetupsFile(home, 'course'), getPassedSetupsFile(home, 'exam/midterm')].map(existsSync)).toEqual([
    true,
    false
  ])
})

it('a repair that runs still knows its mistake', async () => {
  const { home, study } = await upgraded('in-challenge')
  const place = { home, courseFolder: study.course.folder }
  expect((await readReview(place, study.challenge!, { locale: 'en', messages: en })).mistakes).toHaveLength(1)
})

it('a challenge in a submission of version 0.9.0 keeps its points, with a note that it has no evidence', async () => {
  const grading = await loadGradingContext(locateHome({ QUORATE_HOME: folderWith({}) }), course, en, 'en')
  const result = await gradeSubmission(join(released, 'submission-0.9.0.quorate'), {
    ...grading,
    now: Date.UTC(2030, 0)
  })
  const { grade, findings } = result.kind === 'graded' ? result.regraded : expect.fail()
  expect(grade.credit).toBe(84)
  expect(findings).toContainEqual({ code: 'no-evidence', checks: ['challenges.memcached.build'] })
  expect(findTopWeight(findings)).toBe('note')
})

it('a backup of version 0.9.0 joins a home that is inside a challenge, and leaves that challenge as it is', async () => {
  const { home, manifest, study } = await upgraded('in-challenge')
  const { files } = await readBackup(join(released, 'backup-0.9.0.quorate-backup'))
  await writeProgressFiles(home, planImport(await readProgressFiles(home), files, manifest.id).after)
  const after = await openStudy(home, course)
  expect([after.challenge, sumPresentTotal(after.whole)]).toEqual([study.challenge, sumPresentTotal(study.whole)])
})
