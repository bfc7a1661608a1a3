// Runs the real `submit` in a simulated world. The checks of facts always pass.

import { assert, expect, vi } from 'vitest'
import { Interrupted } from '../../../src/base/errors.ts'
import type { HostService } from '../../../src/base/topology.ts'
import { reportLabs, sumUp } from '../../../src/checks/judge/report.ts'
import { run as submit } from '../../../src/cli/commands/submit.ts'
import type { CliContext } from '../../../src/cli/context.ts'
import { type CourseLab, listFactChecks } from '../../../src/course/course.ts'
import { makeUnexamined } from '../../../src/grading/hand-in/examine.ts'
import type { SubmissionParts } from '../../../src/grading/hand-in/submit.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { appendJournal, type JournalEvent } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { type Disturbance, type Flaw, World } from './world.ts'

let world = new World()
let written: SubmissionParts | undefined
let lastPid = 1
let digest = 'digest'

vi.mock('../../../src/progress/store/files.ts', async (real) => ({
  ...(await real<object>()),
  readJson: async (path: string) => world.files.get(path),
  writeJson: async (path: string, value: unknown) => world.files.set(path, JSON.parse(JSON.stringify(value))),
  removeFile: async (path: string) => world.files.delete(path)
}))
vi.mock('../../../src/progress/journal/journal.ts', () => {
  const lines = () => (world.files.get('journal') ?? []) as object[]
  return {
    readAllLines: async () => lines(),
    readJournal: async () => lines(),
    readJournalText: async () => '',
    appendJournal: async (_home: unknown, ...events: object[]) =>
      world.files.set('journal', [...lines(), ...events.map((event) => ({ at: new Date().toISOString(), ...event }))])
  }
})
vi.mock('../../../src/progress/store/lock.ts', () => ({
  findHolder: async (path: string) =>
    path.endsWith('process.lock') || world.locks.has(path) ? { pid: world.helper } : undefined,
  acquireLock: async (path: string) => {
    world.locks.add(path)
    const release = async () => void world.locks.delete(path)
    return { release, [Symbol.asyncDispose]: release }
  }
}))
vi.mock('../../../src/testbed/host-services/host-services.ts', () => ({
  readHostServices: async () => {
    const state = world.helper ? 'running' : 'stopped'
    return { time: state, bmc: state, pager: state, store: state, ...(world.blocked && { [world.blocked]: 'blocked' }) }
  },
  ensureHostServices: async () => {
    world.helper ??= ++lastPid
  }
}))
vi.mock('../../../src/base/pause.ts', () => ({
  pause: async (milliseconds: number, signal: AbortSignal) => {
    await new Promise((resolve) => setTimeout(resolve, milliseconds))
    if (signal.aborted) throw new Interrupted()
  }
}))
// It only ends a script on a machine that hangs.
vi.mock('node:timers/promises', () => ({ setTimeout: () => new Promise(() => undefined) }))
vi.mock(import('../../../src/course/load/loader.ts'), async (real) => {
  const loader = await real()
  const course = await loader.loadCourse('labs')
  return { ...loader, loadCourse: async () => course, computeCourseDigest: async () => digest }
})
vi.mock('../../../src/testbed/checking/checker.ts', () => {
  const resultOf = (lab: CourseLab) => {
    const checks = listFactChecks(lab).map(({ id, task, points }) => {
      return {
        id: `${lab.id}.${id}`,
        task,
        title: id,
        outcome: 'pass' as const,
        points,
        possible: points,
        durationMs: 0
      }
    })
    return { id: lab.id, ...sumUp(checks), checks }
  }
  return {
    openChecker: () => ({
      check: async (labs: CourseLab[]) => reportLabs(labs.map(resultOf), 0),
      [Symbol.dispose]() {}
    })
  }
})
vi.mock('../../../src/grading/hand-in/submit.ts', () => ({
  collectSubmission: async (parts: SubmissionParts) => {
    written = parts
    return { journal: '' }
  }
}))
vi.mock('../../../src/engines/host-load.ts', () => ({
  createLoadGauge: () => () => world.slowness > 1,
  findBusyPrograms: async () => (world.slowness > 1 ? [{ name: 'ffmpeg', percent: 80, isContainer: false }] : undefined)
}))
vi.mock('../../../src/engines/host-slowness.ts', () => ({ getHostSlowness: () => 1, maxSlowness: 100 }))
vi.mock('../../../src/i18n/locale.ts', () => ({ loadMessages: async () => en }))
vi.mock('../../../src/testbed/host-services/fencing.ts', () => ({ readFencing: async () => [] }))
vi.mock('../../../src/testbed/checking/scan.ts', () => ({
  scanWork: async () => {
    const study = await openStudy(home, 'labs')
    for (const lab of study.course.labs.filter(({ id }) => study.workspace.labs.includes(id))) {
      const checks = Object.fromEntries(listFactChecks(lab).map(({ id }) => [id, 'pass' as const]))
      await appendJournal(home, { event: 'checked', lab: lab.id, outcome: 'pass', points: 0, possible: 0, checks })
    }
    return { study: await openStudy(home, 'labs') }
  }
}))
vi.mock('../../../src/testbed/explaining/differences.ts', () => ({
  askNode: async () => [],
  openDifferenceFinder: () => ({ explain: Object })
}))
vi.mock('../../../src/testbed/inspect/configuration.ts', () => ({ fetchConfiguration: async () => [] }))
vi.mock('../../../src/progress/store/backups.ts', () => ({ snapshotBackups() {} }))
vi.mock('../../../src/progress/store/activity.ts', () => ({ noteActivity() {} }))
vi.mock('../../../src/base/files/out-file.ts', () => ({ requireWritable() {} }))
vi.mock('../../../src/grading/hand-in/submission-file.ts', () => ({ writeSubmissionFile: async () => [] }))
vi.mock('../../../src/grading/submission/key.ts', () => ({ loadSigningKey() {} }))
vi.mock('../../../src/grading/submission/seal.ts', () => ({ packSubmission() {}, unpackSubmission: () => ({}) }))

export const home = locateHome({ QUORATE_HOME: '/dev/null/home' })

interface Scenario {
  readonly flaws?: readonly Flaw[]
  /** Called at each step, with its number from 1. */
  readonly disturb?: (step: number, says: string) => Disturbance | undefined
  /** The learner's command after a kill. By default, it is the same with `--resume`. */
  readonly afterKill?: {
    readonly labs?: readonly string[]
    readonly yes?: boolean
    readonly discard?: boolean
    readonly isCourseEdited?: boolean
  }
  /** The first call ends while it saves the controllers. An hour later, these events happen, and the learner resumes. */
  readonly afterFailedSave?: readonly JournalEvent[]
  readonly blocked?: HostService
  readonly isBusy?: boolean
}

/** Hands labs in, and goes on after each kill. */
export const handIn = async (labs: readonly string[], scenario: Scenario = {}) => {
  const { flaws = [], disturb, afterKill = {} } = scenario
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] })
  world = new World()
  written = undefined
  world.flaws = flaws
  world.blocked = scenario.blocked
  if (scenario.isBusy) world.slowUntil = Number.POSITIVE_INFINITY
  const manifest = createManifest('lxd', '10.77')
  world.files.set(home.manifest, manifest).set(home.learner, { version: 1, seed: 'seed' })
  const controllers = world.controllers(getTestbedIdentity(manifest), await openStudy(home, 'labs'))
  let isKilled = false
  world.onStep = (says) => {
    const disturbance = disturb?.(world.steps.length, says)
    if (disturbance === 'dead helper') world.helper = undefined
    if (disturbance === 'lost engine') world.engineBackAt = performance.now() + 30_000
    if (disturbance === 'slow minute' && world.slowness === 1) world.slowUntil = performance.now() + 60_000
    if (disturbance === 'kill') isKilled = true
    if (disturbance !== 'sleep') return
    vi.setSystemTime(Date.now() + 600_000)
    world.isBroken = true
  }
  const lines: string[] = []
  const print = (line: string) => lines.push(line)
  const context = {
    messages: en,
    locale: 'en',
    home,
    courseFolder: 'labs',
    paint: createPaint(false, true),
    print,
    remark: print,
    job: { report() {}, signal: new AbortController().signal },
    lab: { home, connect: async () => ({ controllers: async () => controllers, fix: async () => undefined }) }
  } as unknown as CliContext
  const startedAt = new Date().toISOString()
  try {
    for (let isFirst = true; written === undefined; isFirst = false) {
      const { labs: named = labs, yes = false, discard = false, isCourseEdited } = isFirst ? {} : afterKill
      const resume = !isFirst && scenario.afterKill === undefined
      if (isCourseEdited) digest += ', edited'
      const failsToSave = isFirst && scenario.afterFailedSave !== undefined
      world.machines.refuse = (call) => failsToSave && call === 'save controller2'
      let hasEnded = false
      const running = submit({ ...context, yes }, [...named], { student: 's1', out: 'file', resume, discard }).finally(
        () => {
          hasEnded = true
        }
      )
      running.catch(() => undefined)
      while (!hasEnded && !isKilled) await vi.advanceTimersToNextTimerAsync()
      if (failsToSave) {
        await expect(running).rejects.toMatchObject({ code: 'engine-refused' })
        vi.advanceTimersByTime(3_600_000)
        await appendJournal(home, ...(scenario.afterFailedSave ?? []))
      } else if (!isKilled) await running
      // A killed process never wakes from its waits.
      await new Promise(setImmediate)
      const killedAt = Date.now()
      // This also sets the clock back.
      vi.clearAllTimers()
      vi.advanceTimersByTime(killedAt - Date.now())
      world.locks.clear()
      world.engineBackAt = 0
      isKilled = false
    }
  } finally {
    vi.useRealTimers()
  }
  const { results, ...submission } = written as SubmissionParts
  assert.isAtMost(results.length, 1, 'the labs are not graded in one workspace')
  const [examined = { study: submission.plan.study, labs: [], ...makeUnexamined() }] = results
  const checks = examined.report.labs.flatMap((lab) => lab.checks)
  const notPassed = checks.flatMap(({ id, outcome }) => (outcome === 'pass' ? [] : `${id} ${outcome}`))
  return { ...submission, examined, notPassed, world, startedAt, output: lines.join('\n') }
}
