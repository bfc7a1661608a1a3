// Files, time and controllers in memory, for thousands of sequences. `test/e2e/wander.test.ts` asks the same of real ones.

import { assert } from 'vitest'
import { environmentError } from '../../../src/base/errors.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { Controllers, Engine, TestbedIdentity } from '../../../src/engines/engine.ts'
import { Machines } from '../refusing.ts'

export const memory = {
  files: new Map<string, unknown>(),
  locks: new Set<string>(),
  now: 0,
  saysNo: false,
  /** In how many more probe runs the probe of the store's unit times out. */
  timeOuts: 0,
  /** How many more changes the running command makes before it is killed. */
  changesLeft: Number.POSITIVE_INFINITY,
  onKilled: (): void => undefined
}

/** Stands before each change of a file or a controller. For a killed command it never returns. */
export const beforeChange = async (): Promise<void> => {
  memory.now += 1
  memory.changesLeft -= 1
  if (memory.changesLeft >= 0) return
  memory.onKilled()
  await new Promise(() => undefined)
}

type Files = Record<string, string>

/** Understands the commands in the scripts of the course `wander`. */
class Machine {
  files: Files = {}
  store: 'inactive' | 'active' | 'failed' = 'inactive'
  startedAt = 0
  readonly snapshots = new Map<string, Files>()

  run(script: string) {
    const changes = script.matchAll(/^(?:echo (\S+) >|(touch)|rm -f) \/srv\/wander\/(\S+)$/gm)
    for (const [, text, touch, name = ''] of changes) {
      if (text ?? touch) this.files[name] = text ?? ''
      else delete this.files[name]
    }
    if (script.includes('systemctl stop store')) this.store = 'inactive'
    const starts = script.includes('systemctl start store')
    if (starts && this.store !== 'active') this.boot()
    const hasFailed = this.store === 'failed'
    const stdout = hasFailed && script.includes('--state=failed') ? 'Id=store.service\nResult=exit-code\n' : ''
    return { exitCode: starts && hasFailed ? 1 : 0, stdout, stderr: '' }
  }

  boot() {
    this.startedAt = memory.now
    this.store =
      'mistake' in this.files || 'stops-start' in this.files
        ? 'failed'
        : 'store.start' in this.files
          ? 'active'
          : 'inactive'
  }

  observe(probe: string) {
    // The file `delay` has the milliseconds until a started store works. No solution removes it, nor `stops-start`.
    const active = this.store === 'active' && memory.now - this.startedAt >= Number(this.files['delay'] ?? 0)
    const facts = { exists: probe.slice('file(/srv/wander/'.length, -1) in this.files, active }
    return { facts: { kind: 'known', facts }, evidence: {} }
  }
}

export const newControllers = (identity: TestbedIdentity) => {
  const power = new Machines()
  const plain = power.bound(identity)
  const machines = { controller1: new Machine(), controller2: new Machine(), controller3: new Machine() }
  const savedAt = new Map<string, string>()
  const running = (node: NodeName) => {
    if (power.states.get(node) !== 'running') throw environmentError('engine-refused', { detail: 'not running' })
    return machines[node]
  }
  const changing =
    <A extends unknown[], R>(change: (...args: A) => R) =>
    async (...args: A): Promise<Awaited<R>> => {
      await beforeChange()
      return await change(...args)
    }
  const controllers: Controllers & { running: typeof running } = {
    ...plain,
    running,
    withIdentity: () => controllers,
    freeze: changing(plain.freeze),
    thaw: changing(plain.thaw),
    start: changing((nodes) => {
      for (const node of nodes) if (power.states.get(node) === 'stopped') machines[node].boot()
      return plain.start(nodes)
    }),
    // Not a moment for a kill: the three scripts of a task are sent together, and outlive the command.
    exec: async (node, command, options) => {
      const result = running(node).run(command.join('\n'))
      options?.onOutput?.('stdout', Buffer.from(result.stdout))
      return result
    },
    snapshots: {
      restoresFrozen: true,
      keys: async (node) => [...machines[node].snapshots.keys()],
      save: changing((node, key) => {
        machines[node].snapshots.set(key, { ...machines[node].files })
        savedAt.set(key, new Date().toISOString())
      }),
      restore: changing((node, key) => {
        const saved = machines[node].snapshots.get(key)
        if (saved === undefined) throw new Error('no such snapshot')
        machines[node].files = { ...saved }
        return plain.snapshots.restore(node, key)
      }),
      delete: changing((node, key) => void machines[node].snapshots.delete(key))
    }
  }
  return { controllers, power, savedAt, all: () => nodeNames.map(running) }
}

/** An engine that makes the controllers of a lab when it is first asked for them. */
export const newEngine = () => {
  const labs = new Map<string, ReturnType<typeof newControllers>>()
  const notes = new Map<string, string>()
  const onlyLab = () => {
    const [lab, other] = labs.values()
    assert(lab && !other, 'the learner does not have exactly three controllers')
    return lab
  }
  const engine: Pick<Engine, 'controllers' | 'notes'> = {
    controllers: async (identity) => {
      const lab = labs.get(identity.id) ?? newControllers(identity)
      labs.set(identity.id, lab)
      const remove = async () => {
        labs.delete(identity.id)
        notes.delete(identity.id)
      }
      return Object.assign(lab.controllers, { remove })
    },
    notes: {
      write: async (id, note) => void notes.set(id, note),
      list: async () => notes,
      findRemains: async () => {
        const { identity, snapshots } = onlyLab().controllers
        const keys = await snapshots.keys('controller1')
        return { ...identity, snapshots: keys.map((key) => ({ key, createdAt: onlyLab().savedAt.get(key) ?? '' })) }
      }
    }
  }
  return { engine, onlyLab }
}
