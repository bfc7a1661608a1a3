import { spawn } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { environmentError, Interrupted } from '../../../src/base/errors.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { reportExperiment, reportLabs } from '../../../src/checks/judge/report.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import { Localization } from '../../../src/course/localization.ts'
import type { ExperimentCheck, ExperimentStep } from '../../../src/course/schema/check.ts'
import type { Controllers } from '../../../src/engines/engine.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { type Pending, readPending, writePending } from '../../../src/progress/store/pending.ts'
import { runExperiments } from '../../../src/testbed/experiment/runner.ts'
import { recoverTestbed } from '../../../src/testbed/snapshots/recover.ts'

/** Three folders of this machine stand for three controllers: scripts really run, and really end or hang. */
let home: Home
let gone: NodeName | undefined
const manifest = createManifest('lxd', '10.77')

beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-experiment-')) })
  gone = undefined
  for (const node of nodeNames) await mkdir(join(home.folder, node))
})
afterEach(() => rm(home.folder, { recursive: true }))

const exec: Controllers['exec'] = (node, [program = '', ...args], options = {}) =>
  new Promise((resolve, reject) => {
    if (node === gone) return reject(environmentError('engine-refused', { detail: 'not running' }))
    const child = spawn(program, args, {
      cwd: join(home.folder, node),
      env: { ...process.env, ...options.environment, NODE: node, PATH: `.:${process.env['PATH']}` }
    })
    child.stdout.on('data', (chunk: Buffer) => options.onOutput?.('stdout', chunk))
    child.stderr.on('data', (chunk: Buffer) => options.onOutput?.('stderr', chunk))
    options.signal?.addEventListener('abort', () => child.kill('SIGTERM'), { once: true })
    child.on('close', (code) => resolve({ exitCode: code ?? 143, stdout: '', stderr: '' }))
  })

const unused = (): never => {
  throw new Error('not a part of an experiment')
}
const controllers: Controllers = {
  identity: getTestbedIdentity(manifest),
  inspect: unused,
  stateOf: async (node) => (node === gone ? 'stopped' : 'running'),
  create: unused,
  start: async () => {
    gone = undefined
  },
  stop: unused,
  freeze: unused,
  thaw: unused,
  belongings: unused,
  remove: unused,
  exec,
  openChannel: unused,
  openShell: unused,
  snapshots: { keys: unused, save: unused, restore: unused, delete: unused },
  space: unused,
  withIdentity: unused,
  [Symbol.dispose]: unused
}

type Written = Partial<ExperimentStep> & { readonly run: string }

const checkOf = (steps: readonly Written[]): ExperimentCheck => ({
  id: 'drill',
  task: 'task',
  title: { en: 'Drill', 'zh-CN': '故障测试' },
  why: { en: 'Why', 'zh-CN': '意义' },
  needs: [],
  points: 1,
  tier: 'experiment',
  experiment: steps.map((step, index) => ({
    says: { en: `Step ${index + 1} on {{vip}}`, 'zh-CN': `第 ${index + 1} 步` },
    on: 'each' as const,
    ...step
  }))
})

const perform = (
  steps: readonly Written[],
  { signal = new AbortController().signal, slowness = 1, onStep = (_says: string): void => {}, keys = {} } = {}
) => {
  const labs = [{ id: 'lab', needs: [], checks: [{ ...checkOf(steps), ...keys }] } as unknown as CourseLab]
  const localization = new Localization({ messages: en, locale: 'en', values: { vip: '10.9.0.10' } })
  return runExperiments(
    { home, manifest, controllers, slowness },
    { course: { labs }, labs, report: reportLabs([], 0), localization },
    { job: { ...job, signal }, onEvent: (event) => event.kind === 'step' && onStep(event.says) }
  ).then(({ results }) => results[0]!.end)
}

const textOn = (node: NodeName, file: string): Promise<string> => readFile(join(home.folder, node, file), 'utf8')
const job = { report: () => undefined, signal: new AbortController().signal }
const pendingOf = async () => {
  const pending = await readPending(home)
  if (pending === undefined || pending.action === 'destroy') throw new Error('nothing is pending')
  return pending
}

describe('an experiment', () => {
  it('passes when every step does; what was found is known to later steps', async () => {
    const said: string[] = []
    const end = await perform(
      [
        { run: '[ $NODE != controller2 ] || echo $NODE', keep: 'holder' },
        { on: { kept: 'holder' }, run: 'echo "{{vip}} $holder" >seen' },
        { on: { others: 'holder' }, run: '[ ! -e seen ]' }
      ],
      { onStep: (says) => said.push(says) }
    )
    expect(end).toEqual({ kind: 'passed' })
    expect(await textOn('controller2', 'seen')).toBe('10.9.0.10 controller2\n')
    expect(said).toEqual(['Step 1 on 10.9.0.10', 'Step 2 on 10.9.0.10', 'Step 3 on 10.9.0.10'])
  })

  it('says after a failure who has asked for a fencing meanwhile, and why', async () => {
    for (const node of ['controller1', 'controller2']) {
      const log = join(process.cwd(), `test/fixtures/pacemaker/failed-stop.${node}.fencing.txt`)
      await writeFile(join(home.folder, node, 'journalctl'), `#!/bin/sh\ncat '${log}'\n`, { mode: 0o755 })
    }
    const steps = [{ run: 'echo "vip: stopped"; false' }]
    const judgement = { check: checkOf(steps), outcome: 'fail', end: await perform(steps) } as const
    const localization = new Localization({ messages: en, locale: 'en', values: { vip: '10.9.0.10' } })
    const { mismatches } = reportExperiment({ id: 'lab' } as CourseLab, { judgement, durationMs: 0 }, localization)
    expect(mismatches?.[1]?.found).toEqual([
      {
        value: 'controller3 was fenced at 10:34:23 because «vip failed there», at the request of pacemaker-controld',
        nodes: ['controller1']
      }
    ])
  })

  it('gets drawn controllers if its check uses a shared sequence, also without a fault', async () => {
    await perform([{ run: 'echo $first $second $third >drawn' }], { keys: { use: ['restore'] } })
    expect((await textOn('controller1', 'drawn')).trim().split(' ').sort()).toEqual(nodeNames)
  })

  it('fails at the first step that is not so, and tells where and what was printed', async () => {
    const end = await perform([
      { run: 'true' },
      { run: '[ $NODE = controller1 ] || { echo out; echo "no row here" >&2; exit 1; }' },
      { run: 'touch never' }
    ])
    expect(end).toMatchObject({
      kind: 'failed',
      says: { en: 'Step 2 on 10.9.0.10' },
      results: [{ node: 'controller2' }, { node: 'controller3' }]
    })
    expect(end.kind === 'failed' && end.results[0]?.printed).toContain('no row here')
    await expect(textOn('controller1', 'never')).rejects.toThrow()
  })

  it('could not look where a program is missing or a controller is gone', async () => {
    expect(await perform([{ run: 'no-such-program-here' }])).toMatchObject({ kind: 'no-verdict' })
    gone = 'controller3'
    expect(await perform([{ run: 'true' }])).toMatchObject({
      kind: 'no-verdict',
      results: [{ node: 'controller3', exitCode: undefined }]
    })
  })

  it('tries a step again until it is so, or its time is over', async () => {
    expect(
      await perform([{ on: ['controller1'], run: 'echo x >>tries; [ $(wc -l <tries) -ge 3 ]', within: 20_000 }])
    ).toEqual({ kind: 'passed' })
    expect(await textOn('controller1', 'tries')).toBe('x\nx\nx\n')
    expect(await perform([{ on: ['controller1'], run: 'echo x >>late; exit 1', within: 5000 }])).toMatchObject({
      kind: 'failed'
    })
    expect((await textOn('controller1', 'late')).length).toBeGreaterThan(2)
  })

  it('has failed where an attempt was surely not so, though the last one was cut off', async () => {
    const run = 'if [ -e tried ]; then sleep 1000; fi; touch tried; echo "not yet"; exit 1'
    expect(await perform([{ on: ['controller1'], run, within: 2000 }])).toMatchObject({
      kind: 'failed',
      results: [{ stdout: 'not yet\n' }]
    })
  })

  it('ends a script that hangs, and says that it could not look', async () => {
    expect(await perform([{ on: ['controller1'], run: 'sleep 1000' }], { slowness: 0.01 })).toMatchObject({
      kind: 'no-verdict'
    })
  })
})

describe('what an experiment disturbs', () => {
  const steps: readonly Written[] = [
    { on: ['controller1'], run: 'echo one >>log', undo: 'echo undo one >>log' },
    { on: ['controller1'], run: 'echo two >>log; exit 1', undo: 'echo undo two >>log' },
    { on: ['controller1'], run: 'echo three >>log', undo: 'echo undo three >>log' }
  ]

  it('is put back, the last step first, when it fails', async () => {
    expect(await perform(steps)).toMatchObject({ kind: 'failed' })
    expect(await textOn('controller1', 'log')).toBe('one\ntwo\nundo two\nundo one\n')
    expect(await readPending(home)).toBeUndefined()
  })

  it('is put back before a last step that only waits', async () => {
    const end = await perform([steps[0]!, { on: ['controller1'], run: 'grep undo log', onlyWaits: true }])
    expect([end, await textOn('controller1', 'log')]).toEqual([{ kind: 'passed' }, 'one\nundo one\n'])
  })

  it('is put back when somebody interrupts', async () => {
    const stop = new AbortController()
    const performed = perform(
      [
        { on: ['controller1'], run: 'echo one >>log', undo: 'echo undo one >>log' },
        { on: ['controller1'], run: 'sleep 1000' }
      ],
      { signal: stop.signal, onStep: (says) => void (says.startsWith('Step 2') && stop.abort()) }
    )
    await expect(performed).rejects.toBeInstanceOf(Interrupted)
    expect(await textOn('controller1', 'log')).toBe('one\nundo one\n')
    expect(await readPending(home)).toBeUndefined()
  })

  it('is written down before it happens, and put back by the next command after a kill', async () => {
    const seen: unknown[] = []
    await perform(
      [
        { on: ['controller1'], run: 'holder=1; echo controller1', keep: 'holder' },
        {
          on: { kept: 'holder' },
          run: `cp ${join(home.folder, 'pending.json')} pending`,
          undo: 'echo "undone on $holder" >>log'
        }
      ],
      { onStep: (says) => seen.push(says) }
    )
    await writeFile(home.pending, await textOn('controller1', 'pending'))
    await recoverTestbed({ home, manifest, controllers }, await pendingOf(), 'keep', job)
    expect(await textOn('controller1', 'log')).toBe('undone on controller1\nundone on controller1\n')
    expect(await readPending(home)).toBeUndefined()
  })

  it('is all taken away even if the cluster does not come back, and nothing is left for the next command', async () => {
    const end = await perform(
      [...steps.slice(0, 1), { on: ['controller1'], run: 'true', undo: 'echo stuck; exit 1' }],
      { slowness: 0.02 }
    )
    expect(end).toMatchObject({ kind: 'not-undone', results: [{ node: 'controller1', stdout: 'stuck\n' }] })
    expect(await textOn('controller1', 'log')).toBe('one\nundo one\n')
    expect(await readPending(home)).toBeUndefined()
  })

  it('includes the power of a controller that stays off', async () => {
    const onStep = (says: string) => {
      if (says.startsWith('Step 2')) gone = 'controller1'
    }
    const end = await perform([...steps.slice(0, 1), { on: ['controller2'], run: 'true' }], { slowness: 0.1, onStep })
    expect([end, gone]).toEqual([{ kind: 'passed' }, undefined])
  })

  it('is tried only once before a shell or a rollback after a kill, and stops no command', async () => {
    const pending: Pending = {
      action: 'experiment',
      check: 'drill',
      undoing: [{ nodes: ['controller1'], script: 'echo x >>tries; exit 1', kept: {} }]
    }
    await writePending(home, pending)
    await recoverTestbed({ home, manifest, controllers }, await pendingOf(), 'repair', job)
    await recoverTestbed({ home, manifest, controllers }, await pendingOf(), 'replace', job)
    expect(await textOn('controller1', 'tries')).toBe('x\nx\n')
    await writePending(home, pending)
    await recoverTestbed({ home, manifest, controllers, slowness: 0.02 }, await pendingOf(), 'keep', job)
    expect(await readPending(home)).toBeUndefined()
  })

  it('is tried again until it succeeds: a controller may be booting', async () => {
    const end = await perform([{ on: ['controller1'], run: 'true', undo: 'echo x >>tries; [ $(wc -l <tries) -ge 2 ]' }])
    expect(end).toEqual({ kind: 'passed' })
    expect(await textOn('controller1', 'tries')).toBe('x\nx\n')
  })
})
