import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../src/base/topology.ts'
import { drawExamRepairs } from '../../src/course/challenge/draw.ts'
import { listExams, listStartingLabs } from '../../src/course/grading/exam.ts'
import { listGradedLabs, listGradedParts } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { parseCourse } from '../../src/course/load/parse.ts'
import { readSources } from '../../src/course/load/sources.ts'
import { drawValues } from '../../src/course/variables.ts'
import { en } from '../../src/i18n/en/index.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { courseWith, linkLabs, openExam } from './with-grading.ts'

const linkedWith = (grading: string) => courseWith(grading, linkLabs)

const problemsIn = async (folder: string) => parseCourse(await readSources(folder)).problems.map(en.course.problem)

describe('an exam', () => {
  it('is graded beside the labs, with the points of its own labs', async () => {
    const course = await loadCourse(linkedWith(openExam('ntp, memcached')))
    const graded = listGradedParts(course)
    const pointsOf = (id: string) => graded.find((lab) => lab.id === id)?.points ?? 0
    expect(graded.map(({ id }) => id)).toEqual([
      ...course.file.labs.filter((id) => !course.file.ungraded?.includes(id)),
      ...(course.file.drills ?? []),
      'midterm'
    ])
    expect(pointsOf('midterm')).toBe(pointsOf('ntp') + pointsOf('memcached'))
  })

  it('on labs that are not taught leaves them out of the homework', async () => {
    const course = await loadCourse(linkedWith(openExam('monitoring', 'taught: false')))
    expect(listGradedLabs(course).map(({ id }) => id)).not.toContain('monitoring')
  })

  it('counts a lab that does not count as homework', async () => {
    const course = await loadCourse(linkedWith(openExam('recovery')))
    expect(listGradedLabs(course).map(({ id }) => id)).not.toContain('recovery')
    expect(listGradedParts(course).at(-1)?.points).toBe(course.labs.find(({ id }) => id === 'recovery')?.points)
  })

  it('starts with the labs solved that its own need', async () => {
    const course = await loadCourse(linkedWith(openExam('haproxy, pacemaker')))
    const [exam] = listExams(course)
    const solved = exam && listStartingLabs(course, exam).map(({ id }) => id)
    expect(solved).toContain('galera')
    expect(solved).not.toContain('pacemaker')
  })

  it('starts with the lab of a repair solved, and has the points of its checks, times its own weight', async () => {
    const course = await loadCourse(
      linkedWith(openExam('', 'challenges: [memcached.repair]').replace('{', '{ weights: { midterm: 5 },'))
    )
    expect(listStartingLabs(course, listExams(course)[0]!).map(({ id }) => id)).toEqual(['memcached'])
    expect(course.parts.filter(({ id }) => ['memcached', 'midterm'].includes(id)).map(({ points }) => points)).toEqual([
      32, 120
    ])
  })

  it('draws one mistake of like difficulty for each learner, and not the same for all', async () => {
    for (const lab of (await loadSharedCourse('labs')).labs.filter(({ repairs }) => repairs?.length)) {
      const drawn = Array.from({ length: 60 }, (_, seed) =>
        drawExamRepairs([lab], { seed: `${seed}`, release: 13 }).flat()
      ).flat()
      expect(
        new Set(drawn.map(({ repair: { on, fails, complaint } }) => [on.length, fails.length, !complaint].join())).size
      ).toBe(1)
      expect(new Set(drawn.map(({ repair }) => repair.name)).size).toBeGreaterThanOrEqual(4)
    }
  })

  it('has another value for each variable of the course, and the same password of the BMC', async () => {
    const { variables } = (await loadSharedCourse('labs')).file
    const topology = buildTopology('10.77')
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), (seed) => {
        const [homework, exam] = [undefined, 'midterm'].map((id) => drawValues(variables, seed, topology, id))
        expect(Object.keys(variables).filter((name) => homework?.[name] === exam?.[name])).toEqual([])
        expect(exam?.['bmcPassword']).toBe(homework?.['bmcPassword'])
      })
    )
  })
})

describe('a mistake in the dates of a course', () => {
  it.each([
    [openExam('memcahced'), 'Did you mean «memcached»'],
    [openExam('galera, keystone'), 'has to include «haproxy»'],
    [openExam('ntp').replace('midterm', 'ntp'), 'more than one lab, challenge, drill or exam «ntp»'],
    ['{ exams: [{ id: a, labs: [ntp], opens: 2027-03-02, closes: 2027-03-01, minutes: 5 }] }', 'close after it opens'],
    [openExam('', 'challenges: [galera.repiar]'), 'Did you mean «galera.repair»'],
    [openExam('', 'challenges: [galera, galera.repair]'), 'more than one lab «galera»'],
    [openExam('', 'challenges: [galera, haproxy.repair]'), 'The repair of «haproxy» begins with that lab solved'],
    ['{ weights: { stuck-mesages: 2 } }', 'Did you mean «stuck-messages»'],
    ['{ opens: { galra: 2027-03-01 } }', 'Did you mean «galera»'],
    ['{ opens: { galera: 01.03.2027 } }', 'a date with the year first'],
    ['{ timeZone: Berlin }', 'such as Europe/Berlin'],
    ['{ exams: [{ id: exam, openBook: true, labs: [ntp], minutes: "20" }] }', 'found «"20"», expected a number']
  ])('%s gives one problem', async (grading, text) => {
    expect(await problemsIn(linkedWith(grading))).toEqual([expect.stringContaining(text)])
  })
})

it('a course names the time zone that it assumes, unless it has one or needs none', async () => {
  const zoneOf = async (grading: string) => (await loadCourse(linkedWith(grading))).assumedZone
  expect(await zoneOf('{ late: { due: 2027-03-01 23:59, perDay: 1 } }')).toEqual(expect.any(String))
  expect(await zoneOf('{ late: { due: 2027-03-01T23:59+01:00, perDay: 1 } }')).toBeUndefined()
  expect(await zoneOf('{ timeZone: Asia/Tokyo, late: { due: 2027-03-01, perDay: 1 } }')).toBeUndefined()
})

it('course.yaml is read with lines that end in CR, and with a no-break space after a key', async () => {
  const file = join(linkedWith('{}'), 'course.yaml')
  writeFileSync(file, readFileSync(file, 'utf8').replace('id: ', 'id:\u00a0').replaceAll('\n', '\r'))
  expect(await problemsIn(join(file, '..'))).toEqual([])
})
