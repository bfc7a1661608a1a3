import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { allowSeats, type Instructor, installMemcached, newInstructor, newToken } from '../../../class/instructor.ts'
import { startDaemons } from './members.ts'

const names = ['m1', 'm2']
const students = ['s1', 's2']

let servers: Awaited<ReturnType<typeof startDaemons>>
let instructor: Instructor

beforeAll(async () => {
  await allowSeats(students.length)
  instructor = await newInstructor('servers-class')
  servers = await startDaemons(names, 'single')
})

afterAll(async () => {
  await servers?.stop()
  await instructor?.remove()
})

const machines = async (): Promise<string[]> =>
  (await instructor.json('class', 'list')).learners.map(({ ssh }: { ssh: string }) => /@(\S+)/.exec(ssh)?.[1])

describe('a class of two on two servers that know nothing of each other', () => {
  it('has a learner on each, who does a lab', async () => {
    const tokens = await Promise.all(names.map((name) => newToken(servers.environmentOf(name))))
    await instructor.succeed('class', 'create', ...students, '--server', ...tokens)
    expect((await machines()).sort()).toEqual(['10.75.0.11', '10.75.0.12'])
    await instructor.succeed('class', 'open')
    for (const student of students) {
      const desk = await instructor.deskOf(student)
      expect(await desk(`${installMemcached}; quorate check first`)).toMatchObject({ code: 0 })
    }
    await instructor.succeed('class', 'fetch')
  })

  it('loses a server: its learner goes on after the last passed lab on the other', async () => {
    await servers.kill('m1')
    await instructor.succeed('class', 'recover', '--yes')
    expect(await machines()).toEqual(['10.75.0.12', '10.75.0.12'])
    for (const student of students)
      expect((await (await instructor.deskOf(student))('quorate labs')).stdout).toMatch(/first .* passed/)
  })
})
