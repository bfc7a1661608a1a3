import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'
import { on, quorate, upUntouched } from '../support/program.ts'

/** The journal of the tests' home remembers the labs of earlier runs. */
const [main, side] = [`main-${Date.now()}`, `side-${Date.now()}`]

const check = (id: string, expectation: object, points: number) => ({
  id,
  task: 'work',
  title: id,
  why: id,
  tier: 'service',
  points,
  expect: expectation
})

const realChecks = [
  check('running', { 'memcached.active': true }, 2),
  check('marked', { 'file(/root/mark).exists': true }, 1)
]

/** Two labs with the same checks, of which the second is standalone. The build of the first has 60 points. */
const makeCourse = (checks: readonly object[]) => {
  const grading = { challenges: { points: { [`${main}.build`]: 60 } } }
  const folder = folderWith({
    'course.yaml': JSON.stringify({ id: 'two', title: 'Two', languages: ['en'], labs: [main, side], grading })
  })
  for (const [index, id] of [main, side].entries()) {
    const lab = join(folder, `0${index + 1}-${id}`)
    mkdirSync(join(lab, 'solution'), { recursive: true })
    const tasks = [{ id: 'work', title: 'Work' }]
    const own = { id, title: id, summary: id, minutes: 5, points: 3, packages: ['memcached'], tasks, checks }
    writeFileSync(join(lab, 'lab.yaml'), JSON.stringify({ ...own, ...(id === side && { standalone: true }) }))
    writeFileSync(join(lab, 'solution', '01-work.sh'), 'true\n')
    for (const page of ['lesson', 'sheet'])
      writeFileSync(join(lab, `${page}.en.md`), '# Cache\n\n## Work {#work}\n\nDo it.\n')
  }
  return folder
}

const install = 'apt-get update -qq; DEBIAN_FRONTEND=noninteractive apt-get install -y -qq memcached'

const runIn = async (course: string, ...args: readonly string[]) => {
  const ran = await quorate(['--course', course, '--json', '--yes', ...args])
  expect(ran.code, `${args.join(' ')}: ${ran.stdout}${ran.stderr}`).toBeLessThan(2)
  return JSON.parse(ran.stdout)
}

const handIn = async (course: string, ...labs: readonly string[]) => {
  const file = join(folderWith({}), 'ada.quorate')
  const { credit } = await runIn(course, 'submit', ...labs, '--student', 'ada', '--out', file)
  const [row] = (await runIn(course, 'gradebook', file, ...(labs.length > 0 ? ['--lab', ...labs] : []))).students
  return { credit, row }
}

beforeAll(upUntouched)

// The other files share this lab.
afterAll(async () => {
  await quorate(['challenge', '--give-up', '--yes'])
  await quorate(['goto', 'concepts'])
  for (const name of [side, `${main}.build`]) await quorate(['snapshot', 'delete', name, '--workspace', '--yes'])
})

describe('workspaces on real controllers', () => {
  it('keep the points of a lab in a hand-in from a standalone lab, which ends where the learner was', async () => {
    const course = makeCourse(realChecks)
    await on('all', `${install}; touch /root/mark`)
    await runIn(course, 'check', main)
    await runIn(course, 'goto', side)
    await on('all', '! command -v memcached && touch /root/mark /root/side')

    const { credit, row } = await handIn(course)
    expect(credit).toBe(4)
    expect(row).toMatchObject({ standing: 'graded', possible: 66, labs: [{ credit: 3 }, { credit: 1 }, { credit: 0 }] })
    await on('all', 'test -e /root/side && ! command -v memcached')
    await runIn(course, 'goto', main)
    await on('all', 'test ! -e /root/side && systemctl is-active memcached')
  })

  it('give a build no points for a pass with the checks of an easier course', async () => {
    const easier = makeCourse([check('running', { 'file(/etc/passwd).exists': true }, 3)])
    await runIn(easier, 'challenge', main)
    expect((await runIn(easier, 'check')).challenge.passedAt).toBeDefined()
    expect(await handIn(makeCourse(realChecks), 'challenges')).toMatchObject({
      credit: 0,
      row: { standing: 'withheld' }
    })
  })

  it('give a paused build the points of work that no check has seen, and bring it back afterwards', async () => {
    const course = makeCourse(realChecks)
    await runIn(course, 'challenge', main)
    await on('all', install)
    await runIn(course, 'challenge', 'end')
    expect((await handIn(course, 'challenges')).credit).toBe(40)

    await runIn(course, 'challenge', main)
    await on('all', 'systemctl is-active memcached && touch /root/mark')
    await runIn(course, 'check')
    await runIn(course, 'challenge', 'end')
    expect(await handIn(course, 'challenges')).toMatchObject({ credit: 60, row: { standing: 'graded', credit: 60 } })
  })
})
