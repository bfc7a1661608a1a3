import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { prepareCourseForDesks } from '../../src/class/exam/withheld.ts'
import { computeSeatDisk, computeSeatMemory } from '../../src/class/seats/size.ts'
import { findFittingMemory } from '../../src/class/servers/placement.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { en } from '../../src/i18n/en/index.ts'
import { findDoneTasks } from '../../src/progress/score/earned.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const courseWith = (grading: string, files = {}, title = 'HA'): string =>
  folderWith({
    'course.yaml': `extends: built-in\nid: own\ntitle: ${title}\nlabs: [ntp]\ngrading: { ${grading} }`,
    ...files
  })

const labWith = async (grading: string) => (await loadCourse(courseWith(grading))).labs[0] ?? expect.unreachable()

describe('a course with its own points', () => {
  it('multiplies the points that it sets, and all others, by the weight of the lab', async () => {
    const [plain, lab] = [await labWith(''), await labWith('points: { ntp.question.orphan: 9 }, weights: { ntp: 0.5 }')]
    const before = plain.quiz.find(({ id }) => id === 'orphan')?.points ?? 0
    expect(lab.points).toBe((38 - before + 9) / 2)
    expect(lab.checks.map(({ points }) => points * 2)).toEqual(plain.checks.map(({ points }) => points))
  })

  it('gives the desks of an exam the same points', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({}) })
    const exam = 'exams: [{ id: exam, labs: [ntp], minutes: 9, taught: false, opens: 2027-01-01, closes: 2027-01-02 }]'
    const course = await loadCourse(courseWith(`weights: { ntp: 0.5 }, ${exam}`))
    expect((await loadCourse(await prepareCourseForDesks(home, course))).parts.at(-1)).toMatchObject({
      id: 'exam',
      points: 19
    })
  })

  it('still knows which tasks are done when their checks are dropped', async () => {
    const [plain, dropped] = [await labWith(''), await labWith('weights: { ntp: 0 }')]
    const passing = plain.checks.flatMap(({ id, tier }) => (tier === 'experiment' ? [] : id))
    expect(findDoneTasks(dropped, passing)).toEqual(findDoneTasks(plain, passing))
  })
})

it.each([
  ['ntp.check.orphan or ntp.question.orphan', () => courseWith('points: { ntp.orphan: 0 }')],
  ['«ntp.synchronised»', () => courseWith('points: { ntp.synchronized: 0 }')],
  ['«galera»', () => courseWith('weights: { galera: 2 }')],
  ['steps of 0.25', () => courseWith('weights: { ntp: 30% }')],
  ['such as 01-ntp', () => courseWith('', { 'ntp/lab.yaml': 'id: ntp' })],
  ['in quotes', () => courseWith('', {}, 'Cloud Ops: High availability')]
])('lint explains a mistake in a course with the words %s', async (words, make) => {
  expect((await lintCourse(make())).map(en.course.problem)).toEqual([expect.stringContaining(words)])
})

it('the disk of a seat follows the course, and holds the 13.8 GiB that the sample term has needed', async () => {
  const term = await loadCourse('docs/samples/term')
  const firstWeeks = { ...term, file: { ...term.file, grading: undefined }, labs: term.labs.slice(0, 4), parts: [] }
  expect([term, firstWeeks].map(computeSeatDisk)).toEqual([15, 2])
})

describe('the memory of a seat', () => {
  it('follows from the labs, and is cautious about an unknown one', async () => {
    const { labs } = await loadSharedCourse('labs')
    const own = labs.slice(0, 2).map((lab) => ({ ...lab, folder: '/own/01-lab' }))
    expect([labs.slice(0, 8), labs.slice(0, 12), labs, own].map((some) => computeSeatMemory({ labs: some }))).toEqual([
      2.5, 4.5, 5, 5
    ])
  })

  it('is named if less would fit, but not if the disk is full', () => {
    const server = { memory: 23.5, available: 23, disk: 100, reserved: { memory: 0, disk: 0 } }
    expect(findFittingMemory([server], 5, { memory: 5, disk: 7 })).toBe(4.3)
    expect(findFittingMemory([{ ...server, disk: 20 }], 5, { memory: 5, disk: 7 })).toBeUndefined()
  })
})
