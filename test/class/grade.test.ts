// The real commands and locks, with stand-ins for the server. Each grade stops while it copies a lab, until the test ends it.

import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { GradingPlace } from '../../src/class/copies/place.ts'
import { moveLearners } from '../../src/class/exam/moves.ts'
import { Notices } from '../../src/class/exam/notices.ts'
import { withClass } from '../../src/class/open.ts'
import { SeatOnMachine } from '../../src/class/seats/seat.ts'
import { ServerPool } from '../../src/class/servers/server-pool.ts'
import { OpenClass, requireClass } from '../../src/class/store.ts'
import { shellTurn } from '../../src/class/work.ts'
import { toClassCall } from '../../src/cli/commands/class/common.ts'
import { password } from '../../src/cli/commands/class/day.ts'
import { run as grade } from '../../src/cli/commands/class/grade.ts'
import { run as link } from '../../src/cli/commands/class/link.ts'
import { run as recover } from '../../src/cli/commands/class/recover.ts'
import { run as remove } from '../../src/cli/commands/class/remove.ts'
import type { CliContext } from '../../src/cli/context.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { folderWith } from '../support/folder.ts'

vi.mock('../../src/class/servers/disk.ts', () => ({ fetchDisk: async () => ({}) }))
vi.mock('../../src/class/exam/save.ts')

const until = (condition: () => unknown) => vi.waitFor(condition, { timeout: 20_000 })

/** Begins to grade some of the learners s1 to s9, on a server with 12 cores. */
const beginGrade = async (names: string[], doneAtOnce = 0) => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  cpSync('test/fixtures/released/class-1', join(home.folder, 'class'), { recursive: true })
  cpSync('test/fixtures/courses/wander', join(home.folder, 'class', 'course'), { recursive: true })
  const register = await requireClass(home)
  const first = register.learners[0] ?? expect.unreachable()
  const learners = [...'123456789'].map((digit) => {
    const id = digit.repeat(8)
    return { ...first, id, student: `s${digit}`, fetchedAt: undefined, seat: { ...first.seat, id } }
  })
  await new OpenClass(home, register).change({ learners, exam: undefined })
  const resources = { cpu: { total: 12 }, memory: { total: 2 ** 37, used: 0 } }
  const client = { get: async (path: string) => (path === '/1.0/resources' ? resources : []) }
  const machine = { name: 'server', server: register.servers[0], member: first.seat.member, isOnline: true }
  const copied = Promise.withResolvers<[]>()
  vi.restoreAllMocks()
  vi.spyOn(ServerPool.prototype, 'machinesOf').mockResolvedValue([machine] as never)
  vi.spyOn(ServerPool.prototype, 'client').mockReturnValue(client as never)
  vi.spyOn(SeatOnMachine.prototype, 'deskState').mockResolvedValue('running')
  vi.spyOn(SeatOnMachine.prototype, 'run').mockResolvedValue('')
  vi.spyOn(SeatOnMachine.prototype, 'remove').mockResolvedValue()
  const copying = vi.spyOn(SeatOnMachine.prototype, 'controllers').mockReturnValue(copied.promise)
  for (let count = 0; count < doneAtOnce; count += 1) copying.mockResolvedValueOnce([])
  const removePlace = vi.spyOn(GradingPlace.prototype, 'remove').mockResolvedValue()
  const context = {
    home,
    messages: en,
    locale: 'en',
    yes: true,
    paint: createPaint(false, true),
    print: vi.fn(),
    remark: vi.fn(),
    lab: { command: 'class grade' },
    job: { signal: new AbortController().signal, report: () => undefined }
  } as unknown as CliContext
  const options = { out: join(home.folder, 'grades'), lab: ['clock'] }
  const grading = grade(context, names, options)
  const finish = async () => {
    copied.resolve([])
    await grading
  }
  onTestFinished(finish)
  await Promise.race([grading, until(() => expect(copying).toHaveBeenCalled())])
  const untilWaiting = (textOf = en.class.exam.waitingFor) =>
    until(() => expect(context.remark).toHaveBeenCalledWith(textOf('class grade')))
  return { context, options, copying, removePlace, finish, untilWaiting }
}

it('twelve cores grade six copies at once, and leave the place of the shell free', async () => {
  const { copying, removePlace, finish } = await beginGrade([])
  await until(() => expect(copying).toHaveBeenCalledTimes(6))
  await finish()
  const notes = (removePlace.mock.contexts as GradingPlace[]).map(({ home }) => join(home.folder, 'place.json'))
  const turns = new Set(notes.map((file) => JSON.parse(readFileSync(file, 'utf8')).turn))
  expect(turns.size).toBe(6)
  expect(turns).not.toContain(shellTurn)
})

it('other commands work during a grade, leave its copy alone, and keep their changes', async () => {
  const { context, removePlace, finish } = await beginGrade(['s1'])
  removePlace.mockClear()
  expect(await link(context, ['s1'], { revoke: true })).toBe(0)
  expect(await password(context, ['s2'])).toBe(0)
  expect(await remove(context, ['s3'], {})).toBe(0)
  expect(removePlace).not.toHaveBeenCalled()
  await finish()
  const { learners } = await requireClass(context.home)
  expect(learners).toHaveLength(8)
  expect(learners[0]).toMatchObject({ link: { isRevoked: true }, ungraded: { clock: expect.any(String) } })
  removePlace.mockClear()
  expect(await remove(context, ['s1'], {})).toBe(0)
  expect(removePlace).toHaveBeenCalledOnce()
})

it('a command that began before a grade ended keeps what the grade has noted', async () => {
  const { context, finish } = await beginGrade(['s1'])
  await withClass(toClassCall(context), async ({ open }) => {
    await finish()
    await open.changeLearner({ id: '22222222' }, () => ({ password: 'new' }))
  })
  expect((await requireClass(context.home)).learners[0]?.ungraded).toHaveProperty('clock')
})

it('a command that would collide with a grade is refused', async () => {
  const { context, options } = await beginGrade(['s1'])
  const refusal = { code: 'class-grading' }
  await expect(remove(context, ['s1'], {})).rejects.toMatchObject(refusal)
  await expect(remove(context, [], {})).rejects.toMatchObject(refusal)
  await expect(recover(context, ['s1'])).rejects.toMatchObject(refusal)
  await expect(grade(context, ['s2'], options)).rejects.toMatchObject(refusal)
})

it('a learner whose grade has ended is free, while the others are still graded', async () => {
  const { context } = await beginGrade(['s1', 's2'], 1)
  await until(() => expect(context.remark).toHaveBeenCalledWith(expect.stringMatching(/^1\/2/)))
  const tries = [await remove(context, ['s1'], {}).catch(String), await remove(context, ['s2'], {}).catch(String)]
  expect(tries).toEqual(expect.arrayContaining([0, expect.stringContaining('class-grading')]))
})

it('a command waits for a seat that is being copied', async () => {
  const { context, finish, untilWaiting } = await beginGrade(['s1'])
  const changing = password(context, ['s1'])
  await Promise.race([changing, untilWaiting(en.class.waitingForSeat)])
  expect(SeatOnMachine.prototype.run).not.toHaveBeenCalled()
  await finish()
  expect(await changing).toBe(0)
})

it('an exam waits for a grade, and blocks no command meanwhile', async () => {
  const { context, finish, untilWaiting } = await beginGrade(['s1'])
  const switching = withClass(toClassCall(context), (work) => {
    const examWork = { ...work, notices: new Notices(work, String), closingText: '', onMoved: vi.fn() }
    return moveLearners(examWork, 'midterm', async () => new Map())
  })
  await untilWaiting()
  expect(await link(context, [], { room: true, revoke: true })).toBe(0)
  await finish()
  await switching
})
