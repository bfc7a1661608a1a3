// `.ci/run` runs this file: a cluster refuses calls that a single server accepts.

import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { allowSeats, type Instructor, installMemcached, newInstructor, newToken } from '../../../class/instructor.ts'
import { startDaemons } from './members.ts'

const members = ['m1', 'm2']
const students = ['s1', 's2']

let cluster: Awaited<ReturnType<typeof startDaemons>>
let instructor: Instructor

beforeAll(async () => {
  await allowSeats(students.length)
  instructor = await newInstructor('seats-class')
  cluster = await startDaemons(members, 'cluster')
})

afterAll(async () => {
  await cluster?.stop()
  await instructor?.remove()
})

describe('a class on a cluster of two', () => {
  it('gets a seat on each member', async () => {
    await instructor.succeed('class', 'create', ...students, '--server', await newToken(cluster.environmentOf('m1')))
    const { learners } = await instructor.json('class', 'list')
    expect(learners.map(({ member }: { member: string }) => member).sort()).toEqual(members)
  })

  it('lets each learner pass a lab', async () => {
    await instructor.succeed('class', 'open')
    for (const student of students) {
      const desk = await instructor.deskOf(student)
      expect(await desk(`${installMemcached}; quorate check first`)).toMatchObject({ code: 0 })
    }
  })

  it('grades the seats of both members', async () => {
    const out = join(instructor.folder, 'submissions')
    const graded = await instructor.succeed('class', 'grade', '--lab', 'first', '--out', out)
    for (const student of students) expect(graded.stderr).toContain(`${student}: 2 of 3`)
  })
})
