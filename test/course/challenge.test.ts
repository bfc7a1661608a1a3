import { appendFileSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import {
  addComplaints,
  findBuiltTask,
  listLabChallenges,
  listTaskBuilds,
  narrowCourseToChallenge,
  turnIntoChallenge
} from '../../src/course/challenge/challenge.ts'
import { drawRepairs } from '../../src/course/challenge/draw.ts'
import { listComplaints, listRepairs } from '../../src/course/challenge/repairs.ts'
import { getSheetFile, readSheet, selectSheetText } from '../../src/course/challenge/sheet.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { getMistakeScript } from '../../src/course/scripts.ts'
import { loadMessages } from '../../src/i18n/locale.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { requireCourseLab } from '../../src/progress/study/study.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { copyFirstLabs } from './first-labs.ts'
import { courseWith, openExam } from './with-grading.ts'

const course = await loadSharedCourse('labs')
const withSheet = course.labs.filter((lab) => listLabChallenges(lab).length > 0)
const [memcached, galera] = [requireCourseLab(course, 'memcached'), requireCourseLab(course, 'galera')]

describe('the built-in course', () => {
  it('has a challenge for each lab from ntp to keystone', () => {
    expect(withSheet.map(({ id }) => id).join()).toBe('ntp,memcached,galera,rabbitmq,pacemaker,haproxy,keystone')
  })

  it('has at least 80 repairs in the four labs of its core', () => {
    const core = ['memcached', 'galera', 'rabbitmq', 'pacemaker'].map((id) => requireCourseLab(course, id))
    expect(core.flatMap(listRepairs).length).toBeGreaterThanOrEqual(80)
  })

  it.each(withSheet)('has a complaint for each repair of $id, with a command that the lab supplies', (lab) => {
    for (const { complaint } of listRepairs(lab)) {
      const [program = '', part] = complaint?.command.split(' ') ?? []
      expect(readFileSync(join(lab.folder, 'supplies', basename(program)), 'utf8')).toContain(part)
    }
  })

  it.each(withSheet)(
    'has the same mistake on all controllers, or in the cluster, in half of the repairs of $id',
    (lab) => {
      const changesOneMachine = /\/etc\/|\/usr\/|\/var\/|systemctl|stop_app/
      const repairs = listRepairs(lab)
      const foundByComparing = repairs.filter(
        ({ name, on }) => on.length < 3 && changesOneMachine.test(readFileSync(getMistakeScript(lab, name), 'utf8'))
      )
      expect(foundByComparing.length).toBeLessThanOrEqual(repairs.length / 2)
    }
  )

  it.each(withSheet)('has a sheet of $id without a block of code, and each task of it in about two screens', (lab) => {
    const text = readFileSync(getSheetFile(lab, 'en'), 'utf8')
    expect(text).not.toMatch(/^ *(```|~~~)/m)
    for (const { task } of listTaskBuilds(lab))
      expect(selectSheetText(text, task).split('\n').length).toBeLessThanOrEqual(60)
  })

  it.each(withSheet)('has a build for each task of $id', (lab) => {
    expect(lab.tasks.filter(({ id }) => findBuiltTask(lab, id) === undefined)).toEqual([])
  })

  it.each(withSheet)(
    'supplies the files that the sheets of $id name, and the programs as its lesson has them',
    (lab) => {
      const read = (name: string) => readFileSync(join(lab.folder, name), 'utf8')
      const named = (read('sheet.en.md') + read('sheet.zh-CN.md')).matchAll(/\/usr\/share\/doc\/quorate\/([\w.-]+)/g)
      const supplies = globSync('*', { cwd: join(lab.folder, 'supplies'), exclude: ['nightly-test.*'] })
      expect(new Set([...named].map(([, name]) => name))).toEqual(new Set(supplies))
      const lesson = read('lesson.en.md').replace(/\[\?(.*?)\?\]/g, '$1')
      for (const name of supplies.filter((one) => !one.endsWith('.md')))
        expect(lesson).toContain(read(`supplies/${name}`))
    }
  )
})

describe('a build of one task', () => {
  const checksOf = (lab: string, task: string) =>
    turnIntoChallenge(requireCourseLab(course, lab), 'build', task).checks.map(({ id }) => id)

  it('has the checks of its task, and the earlier checks that these need', () => {
    expect(checksOf('memcached', 'size')).toEqual(['running', 'memory', 'connections'])
  })

  it('includes a task that has no build of its own', () => {
    expect(findBuiltTask(galera, 'form')).toBe('configure')
    expect(checksOf('galera', 'configure')).toEqual(expect.arrayContaining(['members', 'cluster-size']))
  })

  it('lacks the experiments of demonstrations, and those that need a later task', () => {
    expect(checksOf('galera', 'accounts')).not.toContain('killed-node')
    expect(checksOf('pacemaker', 'fencing')).not.toContain('fenced')
    expect(checksOf('pacemaker', 'reach')).toContain('users-first')
  })
})

describe('a challenge', () => {
  // So the proofs of the solution and of the routes hold for it, too.
  it.each(withSheet)('of $id has all checks of its lab, and changes only their tasks', (lab) => {
    const withoutTasks = ({ checks }: typeof lab) => checks.map((check) => ({ ...check, task: '' }))
    expect(withoutTasks(turnIntoChallenge(lab, 'build'))).toEqual(withoutTasks(lab))
  })

  it('lists the checks of a demonstration under the task before it', () => {
    const { tasks, checks } = turnIntoChallenge(galera, 'build')
    expect(tasks.map(({ id }) => id)).not.toContain('survive')
    expect(checks.find(({ id }) => id === 'killed-node')?.task).toBe('accounts')
  })

  it('has the points of its checks in an exam, without those of the questions', async () => {
    const grading = openExam('ntp', 'challenges: [memcached]')
    const exam = listTitledParts(await loadCourse(courseWith(grading, copyFirstLabs)), {
      locale: 'en',
      messages: await loadMessages('en')
    }).at(-1)
    expect(exam?.points).toBe(requireCourseLab(course, 'ntp').points + 24)
    expect(exam?.items.filter(({ id, kind }) => kind === 'question' && id.includes('memcached'))).toEqual([])
  })

  it.each([
    ['an exam', openExam('', 'challenges: [concepts]')],
    ['points', '{ challenges: { points: { memcached.biuld: 5 } } }']
  ])('that does not exist cannot get %s', async (_, grading) => {
    const folder = courseWith(grading, copyFirstLabs)
    await expect(loadCourse(folder)).rejects.toMatchObject({ code: 'course-broken' })
    expect(await lintCourse(folder)).toContainEqual(expect.objectContaining({ code: 'unknown', of: 'challenge' }))
  })
})

describe('the mistakes of a repair', () => {
  const draw = (earlier: Parameters<typeof drawRepairs>[1]) =>
    drawRepairs(memcached, earlier, { seed: `run ${earlier.length}`, release: 13 })

  it('come again only after all others', () => {
    const earlier: { mistakes: string[] }[] = []
    for (const _ of listRepairs(memcached)) earlier.push({ mistakes: (draw(earlier)[0] ?? []).map(({ name }) => name) })
    expect(earlier.flatMap(({ mistakes }) => mistakes).sort()).toEqual(
      listRepairs(memcached)
        .map(({ name }) => name)
        .sort()
    )
  })

  it('have new complaints first', () => {
    const earlier: { mistakes: string[] }[] = []
    const complaints = listComplaints(listRepairs(memcached)).map(() => {
      const [[repair] = []] = draw(earlier)
      earlier.push({ mistakes: [repair!.name] })
      return repair!.complaint
    })
    expect(new Set(complaints).size).toBe(complaints.length)
  })

  it('are two after three passed repairs, and fail different checks', () => {
    const done = { mistakes: [], passedAt: '2027-01-01T00:00:00Z' }
    expect(draw([done, done, { mistakes: [] }])[0]).toHaveLength(1)
    const [pair = []] = draw([done, done, done])
    expect(pair).toHaveLength(2)
    const failed = pair.flatMap(({ fails }) => fails)
    expect(new Set(failed).size).toBe(failed.length)
  })

  it('are made on all controllers where the lab lists them under `everywhere`', () => {
    const findNodes = (wanted: string) =>
      listRepairs(memcached)
        .find(({ name }) => name === wanted)
        ?.on.join()
    expect(findNodes('wrong-port')).toBe('controller1,controller2,controller3')
    expect(findNodes('missing-user')).toBe('controller2')
  })

  it('open the sheet with one complaint for each symptom', async () => {
    const drawn = ['loopback', 'wrong-port', 'udp']
    const [lab] = addComplaints(narrowCourseToChallenge(course, { lab: 'memcached', kind: 'repair' }), (_, name) =>
      drawn.includes(name)
    ).labs
    const sheet = await readSheet(lab!, { locale: 'en', messages: await loadMessages('en') })
    const text = sheet.map(({ markdown }) => markdown).join('\n')
    expect(text.match(/nightly-test.*/g)).toEqual(['nightly-test.py exposure', 'nightly-test.py servers'])
    expect(text).toMatch(/What was noticed.*Logins have been slow.*What has to be true.*Our API services/s)
  })

  it('fit the release of the controllers', () => {
    const mistakes = [{ name: 'old', on: [], fails: ['running'], release: 12 as const }]
    expect(drawRepairs({ mistakes, repairs: ['old'] }, [], { seed: '', release: 13 })).toEqual([])
  })
})

describe('lint', () => {
  const problemsAfter = async (edit: (lab: string) => void) => {
    const folder = courseWith('{}', copyFirstLabs)
    edit(folder)
    return (await lintCourse(folder)).filter(({ place }) => /sheet|lab\.yaml/.test(place.file))
  }
  const without = (file: string, text: string) => writeFileSync(file, readFileSync(file, 'utf8').replaceAll(text, ''))

  it('refuses a sheet that lacks a variable of its checks', async () => {
    const problems = await problemsAfter((folder) =>
      without(join(folder, '04-memcached/sheet.zh-CN.md'), '{{deadRetry}}')
    )
    expect(problems).toMatchObject([{ code: 'sheet-lacks', name: 'deadRetry', check: 'fails-fast' }])
  })

  it('refuses a value that only the part of another task names', async () => {
    const problems = await problemsAfter((folder) => {
      const file = join(folder, '04-memcached/sheet.en.md')
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace('{{deadRetry}}', 'some').replace('UDP is off.', '{{deadRetry}}')
      )
    })
    expect(problems).toMatchObject([{ code: 'sheet-lacks', name: 'deadRetry' }])
  })

  it('refuses a build of one task without its part of the sheet', async () => {
    const problems = await problemsAfter((folder) => without(join(folder, '04-memcached/sheet.en.md'), ' {#size}'))
    expect(problems).toMatchObject([{ code: 'task-build-empty', task: 'size' }])
  })

  it('asks for a password, and not for its hash', async () => {
    const problems = await problemsAfter((folder) => without(join(folder, '05-galera/sheet.en.md'), '{{dbPassword}}'))
    expect(problems).toMatchObject([{ code: 'sheet-lacks', name: 'dbPassword' }])
  })

  it('refuses a sheet in only one of two languages', async () => {
    const problems = await problemsAfter((folder) => rmSync(join(folder, '04-memcached/sheet.zh-CN.md')))
    expect(problems).toMatchObject([{ code: 'missing-file', name: 'sheet.zh-CN.md' }])
  })

  it('refuses a repair that would begin with green checks', async () => {
    const { name } = memcached.mistakes.find(({ fails }) => fails.join() === 'loses-a-third') ?? {}
    const problems = await problemsAfter((folder) => {
      rmSync(join(folder, '04-memcached/repairs.yaml'))
      appendFileSync(join(folder, '04-memcached/lab.yaml'), `repairs: [${name}]\n`)
    })
    expect(problems).toMatchObject([{ code: 'repair-unseen', name }])
  })
})
