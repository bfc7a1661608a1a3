import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { ChallengeKind } from '../../src/course/challenge/kinds.ts'
import { findTaskForHint } from '../../src/lab/actions/help.ts'
import { homeOf } from '../../src/lab/store/home.ts'
import { appendJournal } from '../../src/lab/store/journal.ts'
import { ensureLearner, writeLearner } from '../../src/lab/store/learner.ts'
import { openStudy } from '../../src/lab/study/study.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, inMinutes, openExam } from '../course/with-grading.ts'
import { folderWith } from '../dev/folder.ts'
import { quorate } from '../dev/program.ts'
import { passedRun, seed, writeEvidence } from './evidence.ts'
import { begun, enterChallenge, help, wholeRun } from './runs.ts'

const learnerOf = async (grading = '{}') => {
  const [course, folder] = [courseWith(grading, copyFirstLabs), folderWith({})]
  const home = homeOf({ QUORATE_HOME: folder })
  await ensureLearner(home)
  const run = (...args: readonly string[]) => quorate(['--course', course, ...args], { QUORATE_HOME: folder })
  const json = async (...args: readonly string[]) => JSON.parse((await run('--json', ...args)).stdout)
  const errorOf = async (...args: readonly string[]) => (await json(...args)).error?.code
  return { course, home, run, json, errorOf }
}

describe('during a challenge', () => {
  it('`read` shows the sheet, and the lesson and a hint are counted', async () => {
    const { home, run, json } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build')
    expect((await run('read')).stdout).toMatch(/^# A shared cache for the API services/)
    expect((await json('challenge')).challenge).toEqual({ lab: 'memcached', kind: 'build', help: 0 })
    expect((await run('read', '--lesson')).stdout).toContain('apt install')
    await run('hint', 'memcached', 'install')
    expect((await json('challenge')).challenge.help).toBe(2)
  })

  it('a page that the lesson does not have counts as no help', async () => {
    const { home, run, json } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build')
    expect((await run('read', '--lesson', '--page', '99')).stderr).toContain('has no page')
    expect((await json('challenge')).challenge.help).toBe(0)
  })

  it('a hint in a repair is for the task that the mistake has broken', async () => {
    const { course, home } = await learnerOf()
    await enterChallenge(home, 'memcached', 'repair', ['default-memory'])
    const study = await openStudy(home, course)
    expect(findTaskForHint(study, study.current)).toBe('size')
  })

  it('there is no solution, and no other lab to read or to check', async () => {
    const { home, errorOf } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build')
    const calls = [
      ['solve', 'memcached'],
      ['read', 'ntp'],
      ['check', 'galera']
    ]
    expect(await Promise.all(calls.map((call) => errorOf(...call)))).toEqual([
      'challenge-no-solution',
      'other-workspace',
      'other-workspace'
    ])
  })

  it('whose controllers are gone, the learner is in the course again', async () => {
    const { home, run, json, errorOf } = await learnerOf()
    await appendJournal(home, begun('challenge-1', 'memcached', 'repair', ['loopback']))
    expect((await json('challenge')).challenge).toBeNull()
    expect(await run('read', 'ntp')).toMatchObject({ code: 0 })
    expect(await errorOf('challenge', 'end')).toBe('challenge-none-running')
  })
})

describe('a challenge does not begin', () => {
  it.each([
    ['without a sheet', '{}', 'lab-tour', 'no-challenge'],
    ['before its lab opens', `{ opens: { memcached: ${inMinutes(60)} } }`, 'memcached', 'lab-not-open'],
    ['while an exam on its lab is open', openExam('memcached'), 'memcached', 'lab-in-exam']
  ])('%s', async (_, grading, lab, code) => {
    expect(await (await learnerOf(grading)).errorOf('challenge', lab)).toBe(code)
  })
})

describe('an exam with a challenge', () => {
  const grading = openExam('ntp', 'challenges: [memcached]')

  it('has its sheet, and no help', async () => {
    const { home, run, errorOf } = await learnerOf(grading)
    await appendJournal(home, { event: 'exam-begun', exam: 'midterm' })
    expect((await run('read', 'memcached')).stdout).toContain('### The servers')
    expect([await errorOf('read', 'memcached', '--lesson'), await errorOf('hint', 'memcached')]).toEqual([
      'exam-no-help',
      'exam-no-help'
    ])
  })
})

describe('the results of challenges', () => {
  const handIn = async (
    grading: string,
    part: string,
    withEvidence: readonly ChallengeKind[] = ['build', 'repair']
  ) => {
    const learner = await learnerOf(grading)
    const { home, run } = learner
    await writeLearner(home, { version: 1, seed })
    await appendJournal(
      home,
      ...passedRun('build'),
      ...passedRun('repair', help('causes')),
      ...wholeRun('c', 'galera', 'build')
    )
    for (const kind of withEvidence) await writeEvidence(home, kind)
    const folder = join(folderWith({}), 'files')
    mkdirSync(folder)
    expect(await run('submit', part, '--student', 's1', '--out', join(folder, 's1.quorate'))).toMatchObject({ code: 0 })
    return { ...learner, folder }
  }

  it('stand in the list of labs, the gradebook and the class page, and give no points by default', async () => {
    const { run, json, folder } = await handIn('{}', 'concepts')
    expect((await run('labs')).stdout).toMatch(
      /memcached .*\n +Build: passed alone on .* · Repair: passed on .*, help used once/
    )
    const [csv, html] = [join(folder, '../book.csv'), join(folder, '../book.html')]
    expect((await run('gradebook', folder, '--out', csv, '--html', html)).stdout).toMatch(
      /s1 +Build of memcached +passed alone/
    )
    expect(readFileSync(csv, 'utf8')).toMatch(
      /,galera.build,memcached.build,memcached.repair\r?\n.*,not passed,alone,help 1\r?\n/
    )
    expect(readFileSync(html, 'utf8')).toMatch(/<h2>Challenges<\/h2>.*not passed.*passed alone.*help used once/s)
    const [student] = (await json('gradebook', folder)).students
    expect(student.labs.map(({ id }: { id: string }) => id)).not.toContain('challenges')
  })

  it('give the points of the course, less those for help', async () => {
    const points = '{ memcached.build: 40, memcached.repair: 20, galera.build: 60 }'
    const { json, run, folder } = await handIn(`{ challenges: { points: ${points} } }`, 'challenges')
    expect((await json('gradebook', folder, '--lab', 'challenges')).students).toMatchObject([
      { standing: 'graded', credit: 55, possible: 120 }
    ])
    expect((await run('grade', 'challenges')).stdout).toMatch(/Build of galera.*55 of 120/s)
  })

  it('give no points for a pass that only the journal tells of', async () => {
    const grading = '{ challenges: { points: { memcached.build: 40, memcached.repair: 20 } } }'
    const { run } = await handIn(grading, 'challenges', ['repair'])
    expect((await run('grade', 'challenges')).stdout).toContain('15 of 60')
  })
})
