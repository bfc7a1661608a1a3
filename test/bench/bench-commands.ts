// Measurements of the commands, and of the UI's work on the controllers.

import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { rootFolder } from '../../src/common/root.ts'
import { type NodeName, nodeNames } from '../../src/common/topology.ts'
import { makeToolEnvironment, programFile, runProgram } from '../../src/dev/program.ts'
import { openTerminal } from '../../src/dev/terminal.ts'
import type { EngineKind } from '../../src/engine/engines.ts'
import { openEngine } from '../../src/engine/open.ts'
import { type Checker, openChecker } from '../../src/lab/checking/checker.ts'
import { openTestbed, type TestbedContext } from '../../src/lab/machines/session.ts'
import { performChange, previewChange } from '../../src/lab/rollback/change.ts'
import { locateHome } from '../../src/lab/store/home.ts'
import { openStudy, type Study } from '../../src/lab/study/study.ts'
import { gradebookRow } from './bench-gradebook.ts'
import { handIn } from './class.ts'
import { type BenchRow, timed } from './measure.ts'

/** Of the lab that is measured. */
export const labEnvironment = makeToolEnvironment('bench-home')

const quorate = (...argv: readonly string[]): Promise<void> => runProgram(labEnvironment, ...argv)

export const makeLab = (): Promise<void> => quorate('up')
/** After a restart of a machine without an init system, the engine does not run. */
export const startEngine = (): Promise<void> => quorate('doctor', '--fix')
export const endLab = (): Promise<void> => quorate('destroy')

let atKeystone: Promise<void> | undefined
let solved: Promise<void> | undefined

export const goToKeystone = (): Promise<void> => {
  atKeystone ??= quorate('goto', 'keystone')
  return atKeystone
}

/** Solves the whole course, once. */
export const solveAll = (): Promise<void> => {
  solved ??= goToKeystone()
    .then(() => quorate('solve', 'keystone'))
    .then(() => quorate('solve', 'monitoring'))
  return solved
}

const home = locateHome(labEnvironment)
const courseFolder = join(rootFolder, 'labs')
const signal = new AbortController().signal
const context: TestbedContext = {
  home,
  courseFolder,
  program: programFile,
  connect: (kind: EngineKind) => openEngine(kind, home),
  command: 'bench',
  engine: undefined
}

let study: Study | undefined
let checker: Checker | undefined

/** The lab, with the reference solution of the whole course. */
export const openSolved = async () => {
  await solveAll()
  const testbed = await openTestbed(context, 'to-read', { report: () => undefined, signal })
  return { testbed, study: await openStudy(home, courseFolder) }
}

/** Opens the channels that the UI keeps open. */
const openChannels = async (): Promise<void> => {
  if (checker !== undefined) return
  const opened = await openSolved()
  study = opened.study
  checker = openChecker(opened.testbed, study, 'en')
}

const checkOpenLab = (id: string) => async (): Promise<unknown> =>
  checker?.check(study?.course.labs.filter((lab) => lab.id === id) ?? [], { settle: false, signal })

const solveMemcached = (): Promise<void> => quorate('solve', 'memcached')

const snapshot = 'bench'
const deleteSnapshot = (): Promise<void> => quorate('snapshot', 'delete', snapshot).catch(() => undefined)
const saveSnapshot = (): Promise<void> => quorate('snapshot', 'save', snapshot)

/** Saves the snapshot for the rollbacks, if it is not there yet. */
const makeSnapshot = (): Promise<void> => saveSnapshot().catch(() => undefined)

const endChallenge = (): Promise<void> => quorate('challenge', '--give-up', '--yes').catch(() => undefined)

interface RollBack {
  /** Until a login on each controller works. */
  readonly shells: number
  /** Until every service is healthy again. */
  readonly services: number
}

/** Rolls the controllers back, and times both from the beginning; in milliseconds. */
const rollBack = async (): Promise<RollBack> => {
  const { controllers, close } = await openTestbed(context, 'to-read', { report: () => undefined, signal })
  const start = performance.now()
  const loginWorks = async (node: NodeName): Promise<void> => {
    const login = await controllers.exec(node, ['su', '-l', 'root', '-c', 'true']).catch(() => undefined)
    if (login?.exitCode === 0) return
    await setTimeout(50)
    return loginWorks(node)
  }
  let taken: Promise<number> | undefined
  const report = ({ step }: { readonly step: string }): void => {
    if (step !== 'wait-for-controllers') return
    taken ??= Promise.all(nodeNames.map(loginWorks)).then(() => performance.now() - start)
  }
  const plan = await previewChange(context, { kind: 'restore', name: snapshot }, { report, signal })
  await performChange(
    context,
    plan,
    { report, signal },
    { onSolve: () => undefined, onUnsaved: (reason) => Promise.reject(reason) }
  )
  const services = performance.now() - start
  const shells = (await taken) ?? Number.NaN
  await close()
  return { shells, services }
}

/** Rollbacks of which only one of the two times has been told yet. */
const rolledBack: RollBack[] = []

const rollBackToShells = async (): Promise<number> => {
  const one = await rollBack()
  rolledBack.push(one)
  return one.shells
}

const rollBackToServices = async (): Promise<number> => (rolledBack.shift() ?? (await rollBack())).services

/** The mistake is new in each run, so the check cannot know yet that nothing more will change. */
const listenOnLoopback = (): Promise<void> =>
  quorate(
    'exec',
    'all',
    '--',
    'sh',
    '-c',
    "sed -i 's/^-l .*/-l 127.0.0.1/' /etc/memcached.conf; systemctl restart memcached"
  )

const timeFirstCause = async (): Promise<number> => {
  const start = performance.now()
  const terminal = openTerminal([programFile, 'check', 'memcached'], { columns: 100, rows: 40 }, labEnvironment)
  await terminal.until((text) => /FAILED.*\n {4}\S/.test(text), 60_000)
  const took = performance.now() - start
  await terminal.ended
  return took
}

const classFolder = join(rootFolder, '.cache', 'bench-class')

const onLab = { unit: 'ms', needsLab: true } as const

export const commandRows: readonly BenchRow[] = [
  {
    what: '200 submissions, whole process',
    unit: 'ms',
    budget: 10_000,
    runs: 2,
    isLong: true,
    before: () => handIn(classFolder, 200),
    run: timed(() => quorate('gradebook', classFolder)),
    needsLab: false
  },
  gradebookRow,
  ...[
    { labs: 'memcached', what: 'one lab', budget: 700 },
    { labs: 'haproxy', what: 'the lab haproxy', budget: 1000 },
    { labs: '--all', what: 'the course', budget: 3000 }
  ].map(
    ({ labs, what, budget }): BenchRow => ({
      ...onLab,
      what: `checks of ${what}, nothing done, whole process`,
      budget,
      runs: 10,
      run: timed(() => quorate('check', labs))
    })
  ),
  {
    ...onLab,
    what: 'checks of one lab, solved, whole process',
    budget: 900,
    runs: 10,
    before: solveMemcached,
    run: timed(() => quorate('check', 'memcached'))
  },
  ...[
    { what: 'checks of one lab with a wrong file, until the first cause', budget: 2000, run: timeFirstCause },
    {
      what: 'checks of one lab with a wrong file, whole process',
      budget: 5000,
      run: timed(() => quorate('check', 'memcached'))
    }
  ].map(
    (row): BenchRow => ({
      ...onLab,
      ...row,
      runs: 5,
      before: solveMemcached,
      prepare: listenOnLoopback,
      after: solveMemcached
    })
  ),
  {
    ...onLab,
    what: 'snapshot of the running lab, whole process',
    budget: 3000,
    runs: 2,
    isLong: true,
    prepare: deleteSnapshot,
    run: timed(saveSnapshot)
  },
  {
    ...onLab,
    what: 'rollback until the shells work',
    budget: 6000,
    runs: 2,
    isLong: true,
    before: makeSnapshot,
    run: rollBackToShells
  },
  {
    ...onLab,
    what: 'rollback until every service is healthy',
    budget: 45_000,
    runs: 2,
    isLong: true,
    before: makeSnapshot,
    run: rollBackToServices
  },
  {
    ...onLab,
    what: 'start of the challenge galera, whole process',
    budget: 10_000,
    runs: 2,
    isLong: true,
    prepare: endChallenge,
    run: timed(() => quorate('challenge', 'galera')),
    after: endChallenge
  },
  {
    ...onLab,
    what: 'three controllers, reachable and with a first snapshot, from the template',
    budget: 6000,
    runs: 2,
    isLong: true,
    prepare: () => endLab().catch(() => undefined),
    run: timed(makeLab)
  },
  {
    ...onLab,
    what: 'whole course: goto keystone, from untouched controllers',
    budget: 180_000,
    runs: 1,
    isLong: true,
    isOnlyByName: true,
    run: timed(goToKeystone)
  }
]

/** These solve the rest of the course. */
export const solvedCourseRows: readonly BenchRow[] = [
  ...['galera', 'pacemaker', 'haproxy'].map(
    (id): BenchRow => ({
      ...onLab,
      what: `whole course: checks of the open lab ${id}, over open channels`,
      budget: id === 'pacemaker' ? 1000 : 700,
      runs: 5,
      isOnlyByName: true,
      before: openChannels,
      run: timed(checkOpenLab(id))
    })
  ),
  {
    ...onLab,
    what: 'whole course: snapshot, whole process',
    budget: 12_000,
    runs: 2,
    isLong: true,
    isOnlyByName: true,
    before: solveAll,
    prepare: deleteSnapshot,
    run: timed(saveSnapshot)
  },
  {
    ...onLab,
    what: 'whole course: rollback until every service is healthy',
    budget: 100_000,
    runs: 1,
    isLong: true,
    isOnlyByName: true,
    before: () => solveAll().then(makeSnapshot),
    run: async () => (await rollBack()).services
  }
]
