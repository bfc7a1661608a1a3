// The cost of a class for its server: one learner with a lab, and 30 desks without controllers that hold a recorded journal.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { rootFolder } from '../../../src/base/root.ts'
import { deskHome, nameClassProject } from '../../../src/class/names.ts'
import { Room } from '../../../src/class/room/room.ts'
import { putFiles } from '../../../src/class/seats/home-copy.ts'
import { ServerPool } from '../../../src/class/servers/server-pool.ts'
import { OpenClass, requireClass } from '../../../src/class/store.ts'
import { type ClassWork, forLearners } from '../../../src/class/work.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { allowSeats, listenOnLoopback, lxc, newInstructor, newToken } from '../../class/instructor.ts'
import { type BenchRow, timed, type Unit } from './measure.ts'

const desks = 30
const measuredTime = 30_000
const job = { report: () => undefined, signal: new AbortController().signal }

const openServer = async () => {
  await allowSeats(desks + 1)
  const stopListening = await listenOnLoopback()
  const instructor = await newInstructor('bench-class')
  const small = ['--memory', '0.2', '--disk', '0.2', '--first-port', '22301']
  // The first learner also pays for what the server needs once.
  await instructor.succeed('class', 'create', 'first', '--desks-only', ...small, '--server', await newToken())
  const withWork = async <T>(use: (work: ClassWork) => Promise<T>): Promise<T> => {
    const home = locateHome(instructor.environment)
    const open = new OpenClass(home, await requireClass(home))
    using serverPool = new ServerPool(open.register)
    return await use({ open, serverPool, job })
  }
  return { ...instructor, withWork, end: () => instructor.remove().then(stopListening) }
}

let opened: ReturnType<typeof openServer> | undefined
const server = () => {
  opened ??= openServer()
  return opened
}

export const endClass = async (): Promise<unknown> => (await opened)?.end()

/** Processor time in milliseconds, and memory in MB, of the running containers of the class, as the engine counts them. */
const usage = async ({ open: { register } }: ClassWork) => {
  const projects = [
    nameClassProject(register.id),
    ...register.learners.slice(-1).map(({ seat }) => `quorate-seat-${seat.id}`)
  ]
  const lists = await Promise.all(projects.map((name) => lxc(['query', `/1.0/instances?recursion=2&project=${name}`])))
  const states: { cpu: { usage: number }; memory: { usage: number } }[] = lists
    .flatMap((list) => JSON.parse(list))
    .flatMap(({ status, state }) => (status === 'Running' ? state : []))
  const sum = (of: (state: (typeof states)[number]) => number): number =>
    states.reduce((all, one) => all + of(one), 0) / 1e6
  return { time: sum(({ cpu }) => cpu.usage), memory: sum(({ memory }) => memory.usage), at: performance.now() }
}

/** Milliseconds of processor time in each second. */
const load = async (work: ClassWork): Promise<number> => {
  const before = await usage(work)
  await setTimeout(measuredTime)
  const after = await usage(work)
  return ((after.time - before.time) / (after.at - before.at)) * 1000
}

/** Opens the terminal UI in the desk of the last learner, and measures after it has come to rest, or while keys are pressed. */
const withUi = (isAtWork: boolean) => async (): Promise<number> =>
  (await server()).withWork(async (work) => {
    const { register } = work.open
    const { seat } = register.learners.at(-1) ?? {}
    if (seat === undefined) throw new Error('no learner')
    const client = work.serverPool.client(await work.serverPool.machineOf(seat), nameClassProject(register.id))
    const ui = await client.startSession(`desk-${seat.id}`, ['quorate', 'learn', 'first'], {
      terminal: { columns: 120, rows: 36 },
      environment: { HOME: '/root', LANG: 'C.UTF-8', TERM: 'xterm-256color' }
    })
    ui.onData(() => undefined)
    const typing = setInterval(() => isAtWork && ui.write('j'), 5000)
    try {
      await setTimeout(60_000)
      return await load(work)
    } finally {
      clearInterval(typing)
      ui.write('\u0003')
      await ui.ended
    }
  })

const withWork = (use: (work: ClassWork) => Promise<number>) => async () => (await server()).withWork(use)
const command = (...args: readonly string[]) => timed(async () => (await server()).succeed('class', ...args))

const others = Array.from({ length: desks - 1 }, (_, index) => `s${index + 2}`)

const startDesks = withWork(async (work) => {
  const journal = readFileSync(join(rootFolder, 'test/fixtures/released/state-1/journal.jsonl'))
  const began = performance.now()
  const done = await forLearners(work, work.open.register.learners, (seat) =>
    seat.start().then(() => putFiles(seat, [[deskHome.journal, journal]]))
  )
  for (const one of done) if ('error' in one) throw one.error
  return performance.now() - began
})

/** Asks the room as its screen does, while `measure` runs. */
const inRoom = (measure: (work: ClassWork, look: () => Promise<unknown>) => Promise<number>) =>
  withWork(async (work) => {
    using room = new Room(work)
    const course = await loadCourse(join(rootFolder, 'labs'))
    const look = () => room.look({ course, adjustmentsOf: () => [] })
    const running = (await look()).learners.filter(({ desk, lab }) => desk === 'running' && lab !== undefined)
    if (running.length !== desks) throw new Error(`${running.length} desks answer`)
    using _timer = setInterval(look, 5000)
    return await measure(work, look)
  })

const row = (what: string, unit: Unit, run: () => Promise<number>, budget?: number): BenchRow => ({
  what: `class of ${what}`,
  unit,
  budget,
  runs: 1,
  isLong: true,
  isOnlyByName: true,
  needsLab: false,
  before: server,
  run
})

/** The rows of one learner depend on each other in this order, and so do those of the desks. */
export const classRows: readonly BenchRow[] = [
  row('one: building a seat with its lab', 'ms', command('add', 'learner')),
  row('one: opening it', 'ms', command('open', 'learner')),
  row('one: processor use each second, nobody logged in', 'ms', withWork(load)),
  row('one: processor use each second, terminal UI open', 'ms', withUi(false), 85),
  row('one: processor use each second, a key every 5 s', 'ms', withUi(true), 85),
  row(
    'one: memory',
    'MB',
    withWork(async (work) => (await usage(work)).memory)
  ),
  row('one: removing it', 'ms', command('remove', 'learner', '--yes')),
  row(`${desks}: building ${others.length} desks`, 'ms', command('add', '--desks-only', ...others)),
  row(`${desks}: starting all desks`, 'ms', startDesks),
  row(
    `${desks}: memory of all desks and gates`,
    'MB',
    withWork(async (work) => (await usage(work)).memory)
  ),
  row(
    `${desks}: one update of the room`,
    'ms',
    inRoom((_work, look) => timed(look)())
  ),
  row(`${desks}: processor use each second, room open`, 'ms', inRoom(load))
]
