import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import type { ChallengeKind, Help } from '../../src/course/challenge/kinds.ts'
import { en } from '../../src/i18n/en/index.ts'
import { appendJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner, writeLearner } from '../../src/progress/store/learner.ts'
import { addToReview } from '../../src/progress/store/reviews.ts'
import { openStudy, requireCourseLab } from '../../src/progress/study/study.ts'
import { offerHelp, offerHint } from '../../src/testbed/actions/help.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, inMinutes, openExam } from '../course/with-grading.ts'
import { passedRun, seed, writeEvidence } from '../progress/journal/challenge-evidence.ts'
import { begun, enterChallenge, help, wholeRun } from '../progress/journal/challenge-runs.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const learnerOf = async (grading = '{}') => {
  const [course, folder] = [courseWith(grading, copyFirstLabs), folderWith({})]
  const home = locateHome({ QUORATE_HOME: folder })
  await ensureLearner(home)
  const run = (...args: readonly string[]) => quorate(['--course', course, ...args], { QUORATE_HOME: folder })
  const json = async (...args: readonly string[]) => JSON.parse((await run('--json', ...args)).stdout)
  const errorOf = async (...args: readonly string[]) => (await json(...args)).error?.code
  return { course, home, run, json, errorOf }
}

describe('during a challenge', () => {
  it('`read` shows the sheet, and the lesson is counted once', async () => {
    const { home, run, json } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build')
    expect((await run('read')).stdout).toMatch(/^# A shared cache for the API services/)
    expect((await json('challenge')).challenge).toEqual({ lab: 'memcached', kind: 'build', help: 0 })
    expect((await run('read', '--lesson')).stdout).toContain('apt install')
    await run('read', '--lesson')
    expect((await json('challenge')).challenge.help).toBe(1)
  })

  it('of one task, `read` shows only the part of that task, with its time', async () => {
    const { home, run, json } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build', [], 'size')
    const { stdout } = await run('read')
    expect(stdout).toMatch(/about 5 minutes.*### The site.*### Their limits\n.*### Manuals/s)
    expect(stdout).not.toMatch(/UDP|nova\.conf|\{#/)
    expect((await json('challenge')).challenge).toEqual({ lab: 'memcached', kind: 'build', task: 'size', help: 0 })
  })

  it('a page that the lesson does not have counts as no help', async () => {
    const { home, run, json } = await learnerOf()
    await enterChallenge(home, 'memcached', 'build')
    expect((await run('read', '--lesson', '--page', '99')).stderr).toContain('has no page')
    expect((await json('challenge')).challenge.help).toBe(0)
  })

  const offersIn = async (kind: ChallengeKind) => {
    const { course, home } = await learnerOf()
    await enterChallenge(home, 'memcached', kind, kind === 'repair' ? ['default-memory'] : [])
    const offer = async (help: Help) => {
      const study = await openStudy(home, course)
      return offerHelp(home, study, study.current, help, en)
    }
    return { home, offer, readRun: async () => (await openStudy(home, course)).challenge }
  }
  const cause = { kind: 'causes', check: 'memcached.memory' } as const

  it('a build asks no question before any help', async () => {
    const { offer, readRun } = await offersIn('build')
    const { price, take } = await offer(cause)
    await take()
    expect(price).toBeUndefined()
    expect(await readRun()).toMatchObject({ help: 1, isCauseNamed: false })
  })

  it('a repair asks only before its first cause', async () => {
    const { offer, readRun } = await offersIn('repair')
    for (const help of [{ ...cause, kind: 'command' }, { kind: 'lesson' }] as const)
      expect((await offer(help)).price).toBeUndefined()
    const first = await offer(cause)
    expect(first).toMatchObject({ price: expect.stringContaining('earns no points'), needsYes: true })
    await first.take()
    expect(await readRun()).toMatchObject({ isCauseNamed: true })
    expect((await offer({ ...cause, check: 'memcached.port' })).price).toBeUndefined()
  })

  it('the cause of a repair is free in a desk for a minute after a watching instructor has typed', async () => {
    const { home, offer, readRun } = await offersIn('repair')
    writeFileSync(home.watcherTyped, '')
    expect((await offer(cause)).price).toBeDefined()
    vi.stubEnv('QUORATE_GATE', 'gate.sock')
    const { price, take } = await offer(cause)
    utimesSync(home.watcherTyped, new Date(0), new Date(Date.now() - 61_000))
    await take()
    expect([price, (await offer(cause)).price]).toEqual([undefined, undefined])
    expect((await offer({ ...cause, check: 'memcached.port' })).price).toBeDefined()
    expect(await readRun()).toMatchObject({ help: 0, isCauseNamed: false })
  })

  it('the review of an earlier run is refused, because it shows the reference', async () => {
    const { home, errorOf } = await learnerOf()
    await appendJournal(home, ...passedRun('build'))
    await enterChallenge(home, 'memcached', 'repair', ['loopback'])
    expect(await errorOf('challenge', 'memcached', '--review')).toBe('no-review')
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

it('a hint has its price only for the learner, and only until its task has passed', async () => {
  const { course, home } = await learnerOf('{ hintCost: 10 }')
  const offer = async (task: string) => {
    const study = await openStudy(home, course)
    return offerHint(home, study, { lab: requireCourseLab(study.course, 'memcached'), task, rung: 1 }, en)
  }
  const { checks } = requireCourseLab((await openStudy(home, course)).course, 'memcached')
  const passing = Object.fromEntries(
    checks.filter(({ task }) => task === 'install').map(({ id }) => [id, 'pass'] as const)
  )
  expect((await offer('install')).price).toContain('costs 10 %')
  await appendJournal(home, {
    event: 'checked',
    lab: 'memcached',
    outcome: 'fail',
    points: 3,
    possible: 24,
    checks: passing
  })
  expect((await offer('install')).price).toBeUndefined()
  vi.stubEnv('QUORATE_GATE', 'gate.sock')
  expect((await offer('address')).price).toContain('costs 10 %')
  writeFileSync(home.watcherTyped, '')
  const { price, take } = await offer('address')
  await take()
  expect(price).toBeUndefined()
  expect((await readJournal(home)).at(-1)).toMatchObject({ event: 'hint', isFree: true })
})

it('the review of a repair that was given up can be read again, with its changed lines as plain text', async () => {
  const { home, run, errorOf } = await learnerOf()
  expect(await errorOf('challenge', '--review')).toBe('no-review')
  await appendJournal(home, begun('challenge-1', 'memcached', 'repair', ['loopback']))
  const change = { place: '/etc/memcached.conf', nodes: ['controller2'], removed: ['-l 10.77.0.12'] } as const
  await addToReview(home, 'challenge-1', {
    changes: [{ ...change, added: ['-l \u001b[2J127.0.0.1'] }],
    commands: ['ss -ltn']
  })
  const { stdout } = await run('challenge', 'memcached', '--repair', '--review')
  expect(stdout).toMatch(
    /management address.*ss -ltn.*memcached.conf, on controller2\n +right +-l 10.77.0.12\n +mistake +-l .*127.0.0.1/s
  )
  expect(stdout).not.toContain('\u001b')
  expect(stdout).not.toContain('sed -')
})

describe('a challenge does not begin', () => {
  it.each([
    [['memcached', 'sise'], 'task-unknown'],
    [['memcached', 'size', '--repair'], 'repair-of-task'],
    [['memcached.repair', 'size'], 'repair-of-task']
  ])('with the arguments %j', async (args, code) => {
    expect(await (await learnerOf()).errorOf('challenge', ...args)).toBe(code)
  })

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
    expect((await run('read', 'memcached')).stdout).toContain('### The servers\n')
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
      /memcached .*\n +Build: passed on .* · Repair: passed on .*, help used once/
    )
    const [csv, html] = [join(folder, '../book.csv'), join(folder, '../book.html')]
    expect((await run('gradebook', folder, '--out', csv, '--html', html)).stdout).toMatch(
      /s1 +Build of memcached +passed\n/
    )
    expect(readFileSync(csv, 'utf8')).toMatch(
      /,galera.build,memcached.build,memcached.repair\r?\n.*,not passed,passed,help 1\r?\n/
    )
    expect(readFileSync(html, 'utf8')).toMatch(/<h2>Challenges<\/h2>.*not passed.*>passed.*help used once/s)
    const [student] = (await json('gradebook', folder)).students
    expect(student.labs.map(({ id }: { id: string }) => id)).not.toContain('challenges')
  })

  it('give the points of the course, also with help', async () => {
    const points = '{ memcached.build: 40, memcached.repair: 20, galera.build: 60 }'
    const { json, run, folder } = await handIn(`{ challenges: { points: ${points} } }`, 'challenges')
    expect((await json('gradebook', folder, '--lab', 'challenges')).students).toMatchObject([
      { standing: 'graded', credit: 60, possible: 120 }
    ])
    expect((await run('grade', 'challenges')).stdout).toMatch(/Build of galera.*60 of 120/s)
  })

  it('give no points for a pass that only the journal tells of', async () => {
    const grading = '{ challenges: { points: { memcached.build: 40, memcached.repair: 20 } } }'
    const { run } = await handIn(grading, 'challenges', ['repair'])
    expect((await run('grade', 'challenges')).stdout).toContain('20 of 60')
  })
})
