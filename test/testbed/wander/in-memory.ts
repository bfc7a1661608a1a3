// Runs the real commands, with the modules that reach disk, clock and controllers replaced.

import { setImmediate } from 'node:timers/promises'
import { assert, vi } from 'vitest'
import { exitCodeOf, QuorateError } from '../../../src/base/errors.ts'
import { remember } from '../../../src/base/remember.ts'
import { forEachNode } from '../../../src/base/topology.ts'
import { run as challenge, runEnd as endChallenge } from '../../../src/cli/commands/challenge.ts'
import { run as check } from '../../../src/cli/commands/check.ts'
import { run as destroy } from '../../../src/cli/commands/destroy.ts'
import { run as exportProgress } from '../../../src/cli/commands/export.ts'
import { run as goTo } from '../../../src/cli/commands/goto.ts'
import { run as importProgress } from '../../../src/cli/commands/import.ts'
import { run as labs } from '../../../src/cli/commands/labs.ts'
import { run as reset } from '../../../src/cli/commands/reset.ts'
import { restore, save } from '../../../src/cli/commands/snapshot.ts'
import { run as solve } from '../../../src/cli/commands/solve.ts'
import { run as status } from '../../../src/cli/commands/status.ts'
import { run as submit } from '../../../src/cli/commands/submit.ts'
import { run as undo } from '../../../src/cli/commands/undo.ts'
import { run as up } from '../../../src/cli/commands/up.ts'
import type { CliContext } from '../../../src/cli/context.ts'
import { finishImport } from '../../../src/grading/backup/import.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { selectCurrentLines } from '../../../src/progress/journal/attempts.ts'
import { markImported } from '../../../src/progress/journal/imported.ts'
import type { JournalLine } from '../../../src/progress/journal/journal-line.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { readOpenWorkspace } from '../../../src/progress/store/manifest.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import type { TestbedContext } from '../../../src/testbed/machines/session.ts'
import { bringUpTestbed as createLab } from '../../../src/testbed/machines/up.ts'
import { beforeChange, memory, type newControllers, newEngine } from './memory.ts'
import { courseFolder, type Disturbance } from './system.ts'

const { write, once } = vi.hoisted(() => ({
  write: async (path: string, value?: unknown) => {
    await beforeChange()
    memory.files.set(path, value)
    return true
  },
  /** The course does not change, so each of its files is read once. */
  once: <A extends unknown[], R>(read: (...args: A) => R, keyOf = (args: A) => String(args[0])) => {
    let remembered: ((args: A) => R) | undefined
    return (...args: A) => {
      remembered ??= remember((given: A) => read(...given), keyOf)
      return remembered(args)
    }
  }
}))

vi.mock('node:fs', async (real) => {
  const fs = await real<typeof import('node:fs')>()
  return {
    ...fs,
    existsSync: (path: string) => (path.startsWith('/out/') ? memory.files.has(path) : fs.existsSync(path))
  }
})
vi.mock('node:fs/promises', async (real) => {
  const fs = await real<typeof import('node:fs/promises')>()
  const readFile = once(fs.readFile, String)
  return {
    ...fs,
    readdir: once(fs.readdir),
    readFile: async (path: string, encoding: 'utf8') => memory.files.get(path) ?? readFile(path, encoding),
    stat: async (path: string) =>
      path.startsWith('/out/') ? { isFile: () => memory.files.has(path), size: 1 } : fs.stat(path)
  }
})
vi.mock(import('../../../src/course/load/loader.ts'), async (real) => {
  const loader = await real()
  return {
    ...loader,
    computeCourseDigest: async () => 'digest',
    loadCourse: once((folder) => loader.loadCourse(folder))
  }
})
vi.mock(import('../../../src/course/variables.ts'), async (real) => {
  const variables = await real()
  return { ...variables, drawValues: once(variables.drawValues, ([, seed, , exam]) => `${seed} ${exam}`) }
})
vi.mock('../../../src/cli/output/confirm.ts', () => ({ confirm: async () => !memory.saysNo }))
vi.mock('../../../src/base/files/out-file.ts', () => ({
  writeOut: write,
  keepEarlierFile: async (path: string) => {
    if (!memory.files.has(path)) return undefined
    const copy = `${path}.earlier-${[...memory.files.keys()].filter((other) => other.startsWith(path)).length}`
    await write(copy, memory.files.get(path))
    return copy
  },
  requireWritable: async () => undefined
}))
vi.mock('../../../src/progress/store/files.ts', async (real) => ({
  ...(await real<object>()),
  readJson: async (path: string) => memory.files.get(path),
  writeJson: write,
  createJson: write,
  removeFile: write
}))
vi.mock(import('../../../src/progress/journal/journal.ts'), async (real) => ({
  ...(await real()),
  readAllLines: () => markImported(home, storedLines()),
  readJournal: async () => selectCurrentLines(await markImported(home, storedLines())),
  readJournalText: async () => journalText(),
  appendJournal: async (_home, ...events) => {
    await beforeChange()
    const open = await readOpenWorkspace(home)
    const added = events.map((event) => ({
      at: new Date().toISOString(),
      previous: '',
      ...event,
      workspace: event.workspace ?? open
    }))
    memory.files.set(home.journal, [...storedLines(), ...added])
  }
}))
vi.mock(import('../../../src/progress/store/progress-files.ts'), async (real) => {
  const module = await real()
  const parse = (name: string, text: string) =>
    name.includes('.jsonl') ? text.match(/.+/g)?.map((line) => JSON.parse(line)) : JSON.parse(text)
  return {
    ...module,
    readProgressFiles: async () =>
      Object.fromEntries(
        [...memory.files].flatMap(([path, value]) => {
          const name = path.slice(home.folder.length + 1)
          if (value === undefined || !module.isProgressName(name)) return []
          return [[name, path === home.journal ? journalText() : JSON.stringify(value)]]
        })
      ),
    writeProgressFiles: async (_home, files) => {
      for (const [name, content] of Object.entries(files))
        await write(`${home.folder}/${name}`, typeof content === 'string' ? parse(name, content) : content)
    }
  }
})
vi.mock('../../../src/testbed/machines/addresses.ts', () => ({ claimPrefix: async () => ({ [Symbol.dispose]() {} }) }))
vi.mock('../../../src/testbed/machines/notices.ts', () => ({
  listFirewallNotices: async () => [],
  listPortNotices: async () => [],
  waitAfterDown: async () => []
}))
vi.mock('../../../src/progress/store/lock.ts', () => {
  const acquire = async (path: string) => {
    assert(!memory.locks.has(path), 'a command takes a lock twice')
    memory.locks.add(path)
    const release = async () => void memory.locks.delete(path)
    return { release, [Symbol.asyncDispose]: release }
  }
  return {
    findHolder: async (path: string) =>
      memory.locks.has(path) ? { pid: 1, since: new Date(0).toISOString() } : undefined,
    acquireLock: acquire,
    acquireAutomaticLock: acquire,
    acquireUiLock: acquire,
    waitForLock: acquire
  }
})
vi.mock('write-file-atomic', () => ({
  default: { sync: (path: string, text: string) => memory.files.set(path, JSON.parse(text)) }
}))
vi.mock('../../../src/testbed/inspect/facts-reader.ts', () => ({
  FactsReader: class {
    slowness = 1
    readonly #controllers
    constructor(controllers: ReturnType<typeof newControllers>['controllers']) {
      this.#controllers = controllers
    }
    async probe(wanted: { facts: string[] }) {
      const states = await forEachNode((node) => this.#controllers.stateOf(node))
      if (Object.values(states).some((state) => state !== 'running'))
        return { recorded: { nodes: [{ reason: 'no-answer' }] } }
      const probes = wanted.facts.map((fact) => fact.slice(0, fact.lastIndexOf('.')))
      const facts = await forEachNode(async (node) =>
        Object.fromEntries(probes.map((probe) => [probe, this.#controllers.running(node).observe(probe)]))
      )
      if (memory.timeOuts > 0 && probes.includes('unit(store)')) {
        memory.timeOuts -= 1
        Object.assign(facts.controller2, {
          'unit(store)': { facts: { kind: 'unknown', reason: 'time-out' }, evidence: {} }
        })
      }
      return { facts, explained: async () => facts, recorded: { sections: [], nodes: {} } }
    }
    async askOpen() {
      return { kind: 'output', text: '' }
    }
    [Symbol.dispose]() {}
  }
}))
vi.mock('../../../src/base/pause.ts', () => ({
  pause: async (milliseconds: number) => {
    memory.now += milliseconds
  }
}))
vi.mock('../../../src/progress/store/backups.ts', () => ({ snapshotBackups: async () => undefined }))
vi.mock('../../../src/progress/store/activity.ts', () => ({ noteActivity: async () => undefined }))
vi.mock('../../../src/testbed/host-services/host-services.ts', () => ({
  ensureHostServices() {},
  requestHostServices() {},
  endServiceProcess() {},
  readHostServices: () => ({})
}))
vi.mock('../../../src/testbed/host-services/own-host.ts', () => ({ openOwnHost() {} }))
vi.mock('../../../src/testbed/inspect/speed.ts', () => ({
  guessSlowness: () => 1,
  readSlowness: async () => 1,
  guessFirstSlowness: (lab: unknown) => lab,
  measureSpeed() {}
}))
vi.mock('../../../src/engines/host-slowness.ts', () => ({ getHostSlowness: () => 1, isHostOverloaded: () => false }))
vi.mock('../../../src/cli/machines/interruptions.ts', () => ({ remarkOnInterruption() {}, remarkOnHandIn() {} }))
vi.mock('../../../src/testbed/live/live.ts', () => ({
  LiveCluster: class {
    damage = { request() {} }
    run() {}
  }
}))
vi.mock('../../../src/testbed/explaining/differences.ts', () => ({
  askNode: async () => [],
  openDifferenceFinder: () => ({ explain: async (report: unknown) => report })
}))
vi.mock('../../../src/testbed/explaining/review.ts', () => ({ keepWorkForReview: async () => undefined }))
vi.mock('../../../src/grading/hand-in/submit.ts', () => ({ collectSubmission: async () => ({ journal: '' }) }))
vi.mock('../../../src/grading/submission/seal.ts', async (original) => ({
  ...(await original<object>()),
  packSubmission: () => Buffer.from('sealed'),
  unpackSubmission: (file: Buffer) =>
    String(file) === 'sealed' ? { submission: { labs: [], claimed: {} } } : 'not-a-submission'
}))

vi.stubGlobal(
  'Date',
  class extends Date {
    constructor(at = memory.now) {
      super(at)
    }
    static override now = () => memory.now
  }
)
performance.now = () => memory.now

const call = async (context: CliContext, [command, first = '', ...rest]: readonly string[]) => {
  const [second = ''] = rest
  if (memory.files.get(home.importing)) await finishImport(home)
  if (command === 'export') return exportProgress(context, first)
  if (command === 'import') return importProgress(context, first)
  if (command === 'challenge')
    return first === 'end'
      ? endChallenge(context)
      : challenge(context, first, undefined, { giveUp: second === '--give-up', again: second === '--again' })
  if (command === 'status') return status(context)
  if (command === 'up') return up(context, { [first.slice(2)]: second })
  if (command === 'destroy') return destroy(context, { lost: second })
  if (command === 'check')
    return check(context, first === '--all' ? [] : [first], { all: first === '--all', experiments: second !== '' })
  if (command === 'goto') return goTo(context, first, { needed: second !== '' })
  if (command === 'snapshot') return (first === 'save' ? save : restore)(context, second)
  if (command === 'submit')
    return submit(context, first === '' ? [] : [first], { student: 's1', out: '/out/work.quorate' })
  if (command === 'solve')
    return solve(context, first, second.match(/^\w+/)?.[0], { fromStart: rest.includes('--from-start') })
  return command === 'reset' ? reset(context, first) : (command === 'undo' ? undo : labs)(context)
}

/** About as many changes as the longest command makes. */
const mostChanges = 60

const home = locateHome({ QUORATE_HOME: '/dev/null/home' })
const storedLines = () => (memory.files.get(home.journal) ?? []) as JournalLine[]
const journalText = () =>
  storedLines()
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('')
const paint = createPaint(false, true)

const disturb = ({ saysNo = false, timeOuts = 0 }: Disturbance) => void Object.assign(memory, { saysNo, timeOuts })

export const newSystemInMemory = async () => {
  disturb({})
  memory.files.clear()
  memory.locks.clear()
  const { engine, onlyLab } = newEngine()
  const job = { report: () => undefined, signal: new AbortController().signal }
  const lab = { home, courseFolder, engine: 'lxd', connect: async () => engine } as unknown as TestbedContext
  await createLab(lab, async () => 'lxd', { prefix: '10.77', release: 13 }, job)
  return {
    context: lab,
    power: onlyLab().power,
    disturb,
    quorate: async (args: readonly string[], killAt = Number.POSITIVE_INFINITY) => {
      const [stdout, stderr] = [[] as string[], [] as string[]]
      const output = { print: (text: string) => stdout.push(text), remark: (text: string) => stderr.push(text) }
      const context = {
        ...output,
        messages: en,
        locale: 'en',
        engine: 'lxd',
        home,
        courseFolder,
        yes: !memory.saysNo,
        interactive: memory.saysNo,
        paint,
        columns: 200,
        job,
        lab
      }
      const killed = Promise.withResolvers<number>()
      Object.assign(memory, { changesLeft: killAt ** 2 * mostChanges, onKilled: () => killed.resolve(137) })
      // A learner takes a minute between two commands.
      memory.now += 60_000
      const code = await Promise.race([call(context as unknown as CliContext, args), killed.promise]).catch((error) => {
        if (!(error instanceof QuorateError)) throw error
        stderr.push(error.render(en).message)
        return exitCodeOf[error.kind]
      })
      if (code === 137) {
        // Its parallel calls have to reach their next change, where they hang, too.
        await setImmediate()
        memory.locks.clear()
      }
      memory.changesLeft = Number.POSITIVE_INFINITY
      return { code, stdout: stdout.join('\n'), stderr: stderr.join('\n') }
    },
    shell: async (script: string) => {
      for (const machine of onlyLab().all()) machine.run(script)
    },
    readDisk: async () => {
      const disks = onlyLab()
        .all()
        .map(({ files }) => JSON.stringify(files, Object.keys(files).sort()))
      assert(new Set(disks).size === 1, 'the controllers are not at one point in time')
      return JSON.parse(disks[0] ?? '')
    },
    countSubmissions: async () => [...memory.files.keys()].filter((path) => path.startsWith('/out/work')).length,
    pathOf: (name: string) => `/out/${name}`,
    loseHome: async () => {
      for (const path of memory.files.keys()) if (path.startsWith(home.folder)) memory.files.delete(path)
    }
  }
}
