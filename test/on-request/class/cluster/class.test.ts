import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import {
  allowSeats,
  type Instructor,
  installMemcached,
  lxc,
  newInstructor,
  newToken
} from '../../../class/instructor.ts'
import { memberNames, startDaemons } from './members.ts'

let cluster: Awaited<ReturnType<typeof startDaemons>>
let instructor: Instructor

beforeAll(async () => {
  await allowSeats(memberNames.length)
  instructor = await newInstructor('cluster-class')
  cluster = await startDaemons(memberNames, 'cluster')
})

afterAll(async () => {
  await cluster?.stop()
  await instructor?.remove()
})

const students = ['s1', 's2', 's3']
const seats = async (): Promise<{ student: string; member: string; isReady: boolean }[]> =>
  (await instructor.json('class', 'list')).learners

describe('a class of three on a cluster of three', () => {
  it('is completed by repeating a command that was killed halfway', async () => {
    const roster = join(instructor.folder, 'roster.csv')
    writeFileSync(roster, 'Student ID,Name\ns1,Li Wei\ns2,Li Wei\ns3,Ada King\n')
    const create = ['class', 'create', '--roster', roster, '--server', await newToken(cluster.environmentOf('m1'))]
    const first = instructor.start(...create)
    await first.saw('1/3')
    first.child.kill('SIGKILL')
    await first.done
    expect((await seats()).filter(({ isReady }) => isReady).length).toBeLessThan(3)
    await instructor.succeed(...create)
    expect(await seats()).toMatchObject(students.map((student) => ({ student, isReady: true })))
  })

  it('has each learner on another member, with all machines there, stopped', async () => {
    expect((await seats()).map(({ member }) => member).sort()).toEqual(memberNames)
    const all: { project: string; location: string; status: string }[] = JSON.parse(
      await lxc(['query', '/1.0/instances?recursion=1&all-projects=true'], cluster.environmentOf('m1'))
    )
    const projects = Map.groupBy(
      all.filter(({ project }) => project.startsWith('quorate-seat-')),
      ({ project }) => project
    )
    expect(
      [...projects.values()].map((own) => [own.length, new Set(own.map(({ location }) => location)).size])
    ).toEqual(students.map(() => [4, 1]))
    expect(new Set(all.map(({ status }) => status))).toEqual(new Set(['Stopped']))
  })

  it('does one lab each', async () => {
    await instructor.succeed('class', 'open')
    for (const student of students) {
      const desk = await instructor.deskOf(student)
      expect(await desk(`${installMemcached}; quorate check first`)).toMatchObject({ code: 0 })
    }
    await instructor.succeed('class', 'fetch')
    expect((await instructor.json('class')).learners).toMatchObject(
      students.map(() => ({ lab: 'first', isPassed: true }))
    )
  })

  it('loses a member: its learner goes on after the last passed lab, and the others notice nothing', async () => {
    const before = await seats()
    // The first member is the one that the token led to.
    const [[lost], others] = [
      before.filter(({ member }) => member === 'm1'),
      before.filter(({ member }) => member !== 'm1')
    ]
    await cluster.kill('m1')
    const states = async () =>
      (await instructor.json('class')).learners.map(({ desk }: { desk: string }) => desk).sort()
    await vi.waitFor(async () => expect(await states()).toEqual(['running', 'running', 'unreachable']), {
      timeout: 180_000,
      interval: 2000
    })
    const members = async () => lxc(['cluster', 'list', '--format=csv'], cluster.environmentOf('m2'))
    await vi.waitFor(async () => expect(await members()).toContain('OFFLINE'), { timeout: 180_000, interval: 2000 })
    await instructor.succeed('class', 'recover', '--yes')
    expect(await states()).toEqual(['running', 'running', 'running'])
    const moved = await instructor.deskOf(lost?.student ?? '')
    expect((await moved('quorate labs')).stdout).toMatch(/first .* passed.*second/s)
    for (const { student } of others)
      expect(await (await instructor.deskOf(student))('quorate check first')).toMatchObject({ code: 0 })
  })

  it('keeps learners apart who now share a member and all their addresses', async () => {
    const [one, other] =
      [...Map.groupBy(await seats(), ({ member }) => member).values()].find(({ length }) => length === 2) ?? []
    const [desk, neighbour] = [
      await instructor.deskOf(one?.student ?? ''),
      await instructor.deskOf(other?.student ?? '')
    ]
    await neighbour('ip address add 10.76.0.200/24 dev eth0')
    expect((await desk('ping -c 2 -W 1 10.76.0.200')).stdout).toContain(' 0 received')
    const { id } = JSON.parse((await neighbour('cat .local/share/quorate/lab.json')).stdout)
    const ask = `curl -s --unix-socket /srv/gate/socket http://engine/1.0/instances/q-${id}-g1-controller1`
    expect(JSON.parse((await neighbour(ask)).stdout)).toMatchObject({ type: 'sync' })
    expect(JSON.parse((await desk(ask)).stdout)).toMatchObject({ error_code: 404 })
  })

  it('gives the learner who was moved the same credit as the others', async () => {
    const graded = await instructor.succeed(
      'class',
      'grade',
      '--lab',
      'first',
      '--out',
      join(instructor.folder, 'submissions')
    )
    for (const student of students) expect(graded.stderr).toContain(`${student}: 2 of 3`)
  })

  it('is removed only on request while a member is away', async () => {
    expect((await instructor.run('class', 'remove', '--yes')).stderr).toContain('--forget')
    await instructor.succeed('class', 'remove', '--yes', '--forget')
    expect(await instructor.json('class', 'list')).toMatchObject({ error: { code: 'class-absent' } })
  })
})
