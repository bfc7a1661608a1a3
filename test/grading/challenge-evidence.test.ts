import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listGradedParts } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { readBackup } from '../../src/grading/backup/file.ts'
import { planImport } from '../../src/grading/backup/plan.ts'
import { getWeight } from '../../src/grading/finding.ts'
import { gradeExamined } from '../../src/grading/hand-in/examine.ts'
import { planGrading } from '../../src/grading/hand-in/plan.ts'
import { judgeChallenges } from '../../src/grading/scoring/challenges.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { type OpenedSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { en } from '../../src/i18n/en/index.ts'
import { listHomeworkLines } from '../../src/progress/journal/attempts.ts'
import { type ChallengeRun, hasMistake, listChallengeRuns } from '../../src/progress/journal/challenges.ts'
import { parseJournal } from '../../src/progress/journal/journal.ts'
import { upgradeJournal } from '../../src/progress/journal/upgrade-journal.ts'
import { gradeChallenges } from '../../src/progress/score/challenges.ts'
import type { ChallengeEvidence } from '../../src/progress/store/evidence.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { writeProgressFiles } from '../../src/progress/store/progress-files.ts'
import { withKeys } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { homeInTerm, term } from '../testbed/workspace/homes.ts'

const courseFolder = join(term, 'course')
const course = await loadCourse(courseFolder)
const { submission } = unpackSubmission(readFileSync(join(term, 'after.quorate'))) as OpenedSubmission
const journal = listHomeworkLines(upgradeJournal(parseJournal(submission.journal).lines))

/** A build with an easier course's one check, the real build, and a repair with one hint. */
const [easy, build, repair] = listChallengeRuns(journal) as [ChallengeRun, ChallengeRun, ChallengeRun]

const evidenceOf = ({ id }: ChallengeRun) => submission.challenges!.find(({ run }) => run === id)!

const gradeWith = (
  run: ChallengeRun,
  evidence: ChallengeEvidence | undefined,
  { grading = course.file.grading, lines = journal } = {}
) => {
  const own = lines.filter(({ workspace }) => workspace === `challenge/${run.id}`)
  const judged = judgeChallenges(course, submission.seed, own, evidence ? [evidence] : [])
  const ruled = withKeys(course, { grading })
  return gradeChallenges({ course: ruled, journal: own }, listGradedParts(ruled), judged).find(({ id }) =>
    id.endsWith(run.kind)
  )
}

describe('a build', () => {
  it('has all its points where the stored output passes all checks of the course', () => {
    expect(gradeWith(build, evidenceOf(build))).toMatchObject({ outcome: 'pass', credit: 60 })
  })

  it('that is nearly right has most of its points', () => {
    expect(gradeWith(build, { ...evidenceOf(build), experiments: [] })).toMatchObject({ outcome: 'fail', credit: 55 })
  })

  it("that was passed with an easier course's checks has no points, and no verdict", () => {
    expect(easy.passedAt).toBeDefined()
    expect(gradeWith(easy, evidenceOf(easy))).toMatchObject({ outcome: 'error', credit: 0 })
  })

  it('has no points for a line of the journal alone', () => {
    expect(gradeWith(build, undefined)).toMatchObject({ outcome: 'error', credit: 0 })
  })

  it('has no points for the output of a run with other values', () => {
    const { looks, experiments } = evidenceOf(repair)
    expect(gradeWith(build, { ...evidenceOf(build), looks, experiments })?.credit).toBeLessThan(60)
  })

  it('keeps the points that it had at the deadline when its late end would count less', () => {
    const late = { due: build.scores.at(-2)!.at, labs: {}, perDay: 50, most: 50 }
    expect(gradeWith(build, evidenceOf(build), { grading: { ...course.file.grading!, late } })?.credit).toBe(55)
  })
})

describe('a repair', () => {
  it('has its points where it began broken and all checks pass', () => {
    expect(gradeWith(repair, evidenceOf(repair))).toMatchObject({ points: 40, credit: 40 })
  })

  it('has no points while one check does not pass', () => {
    expect(gradeWith(repair, { ...evidenceOf(repair), experiments: [] })?.credit).toBe(0)
  })

  it.each([
    ['is missing', undefined],
    ['passes all checks', evidenceOf(repair).looks]
  ])('has no points if the output of its start %s', (_, start) => {
    expect(gradeWith(repair, { ...evidenceOf(repair), start })).toMatchObject({ outcome: 'error', credit: 0 })
  })

  it("has the name of its mistake in none of the learner's files", () => {
    const { folder } = homeInTerm('after')
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name))
    const texts = files.filter((file) => statSync(file).isFile()).map((file) => readFileSync(file, 'utf8'))
    const { mistakes } = course.labs.find(({ id }) => id === repair.lab)!
    const own = mistakes.filter(({ name }) => hasMistake(repair, name))
    expect(own).toHaveLength(1)
    expect(texts.join()).not.toContain(own[0]?.name)
  })
})

it('the import of a submission brings the evidence of its challenges to a new home', async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  await writeProgressFiles(home, planImport({}, (await readBackup(join(term, 'after.quorate'))).files).after)
  const plan = await planGrading({ home, courseFolder }, ['challenges'])
  expect((await gradeExamined(home, plan, [])).credit).toBe(100)
})

it('a submission with three workspaces is graded without a doubt, each lab from the output of its own', async () => {
  const grading = { ...(await loadGradingContext(homeInTerm('after'), courseFolder, en, 'en')), now: Infinity }
  const { grade, findings } = await regradeSubmission({ submission, key: '', isSigned: true }, grading)
  const credits = Object.fromEntries(grade.labs.map(({ id, credit }) => [id, credit]))
  expect(credits).toMatchObject({
    memcached: 24,
    ntp: 0,
    pacemaker: 0,
    power: 0,
    midterm: 5,
    'memcached.build': 60,
    'memcached.repair': 40
  })
  expect(findings.filter((finding) => getWeight(finding) !== 'note')).toEqual([])
})
