// The contract of `Hypervisor`, on running machines of the real providers.

import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import type { NodeName } from '../../../src/base/topology.ts'
import type { MachineState } from '../../../src/engines/engine.ts'
import type { Hypervisor } from '../../../src/engines/vagrant/hypervisor.ts'
import { startLibvirt, startVirtualBox, type TinyLab, tinyNodes } from './providers/tiny-labs.ts'

const actions = ['start', 'pause', 'power off', 'save', 'restore', 'delete', 'drop memory', 'restart service'] as const

interface Step {
  readonly action: (typeof actions)[number]
  readonly node: NodeName
  /** Chooses among the snapshots. */
  readonly index: number
}

/** Most steps are about the snapshots of one machine, so that the snapshots branch. */
const anyStep: fc.Arbitrary<Step> = fc.record({
  action: fc.constantFrom(...actions, 'start', 'save', 'save', 'save', 'delete'),
  node: fc.constantFrom(...tinyNodes, 'controller1', 'controller1'),
  index: fc.nat(11)
})

const mebibyte = 1024 ** 2

/** The guest's 8 MiB, and the state of the devices. */
const memoryBytes = 9.5 * mebibyte

/** What Quorate expects of one machine. */
interface Expected {
  state: MachineState
  /** For each key, whether the snapshot holds the memory. */
  readonly snapshots: Map<string, boolean>
}

/** Does steps on a lab, and compares the lab with what each step should leave. */
class Walk {
  readonly #lab: TinyLab
  readonly #machines: Hypervisor
  readonly #expected = new Map<NodeName, Expected>(
    tinyNodes.map((node) => [node, { state: 'stopped', snapshots: new Map() }])
  )
  #saves = 0
  /** The state of a machine cannot be asked while libvirt's service is down. */
  #restart: Promise<void> | undefined

  constructor(lab: TinyLab) {
    this.#lab = lab
    this.#machines = lab.connect()
  }

  /** Asks for the states until the signal aborts, without the pauses of the UI. @returns the questions that failed */
  async poll(signal: AbortSignal): Promise<readonly unknown[]> {
    const failures: unknown[] = []
    while (!signal.aborted)
      for (const node of tinyNodes) {
        const restart = this.#restart
        await restart
        const state = await this.#machines.state(node).catch((error: unknown) => error)
        if (restart === this.#restart && (typeof state !== 'string' || state === 'absent')) failures.push(state)
      }
    return failures
  }

  async #start(node: NodeName): Promise<void> {
    const state = await this.#machines.state(node)
    if (state !== 'running') await (state === 'stopped' ? this.#machines.start(node) : this.#machines.resume(node))
    expect(await this.#machines.state(node)).toBe('running')
  }

  async #restore(node: NodeName, key: string, hasMemory: boolean): Promise<MachineState> {
    await this.#machines.snapshots.restore(node, key)
    const state = await this.#machines.state(node)
    expect(state, `${node} after restoring ${key}`).toBe(hasMemory ? 'frozen' : 'stopped')
    return state
  }

  async #change({ action, node, index }: Step, expected: Expected): Promise<MachineState> {
    const machines = this.#machines
    const { state, snapshots } = expected
    const [key, hasMemory = false] = [...snapshots][index % snapshots.size] ?? []
    if (action === 'start') return this.#start(node).then(() => 'running')
    if (action === 'power off') return machines.powerOff(node).then(() => 'stopped')
    if (action === 'pause' && state === 'running') return machines.pause(node).then(() => 'frozen')
    if (action === 'restart service') {
      this.#restart = this.#lab.restartService()
      await this.#restart
      for (const [name, other] of this.#expected) other.state = await machines.state(name)
      return expected.state
    }
    if (action === 'save' && snapshots.size < 3) {
      this.#saves += 1
      await machines.snapshots.save(node, `s-${this.#saves}`)
      snapshots.set(`s-${this.#saves}`, state !== 'stopped')
    } else if (key !== undefined && action === 'restore') return this.#restore(node, key, hasMemory)
    else if (key !== undefined && action === 'drop memory') {
      await machines.snapshots.dropMemory?.(node, key)
      snapshots.set(key, false)
      return machines.state(node)
    } else if (key !== undefined) {
      await machines.snapshots.delete(node, key)
      snapshots.delete(key)
    }
    return state
  }

  async take(step: Step): Promise<void> {
    const expected = this.#expected.get(step.node) as Expected
    expected.state = await this.#change(step, expected)
    for (const [node, { state, snapshots }] of this.#expected) {
      expect(await this.#machines.state(node)).toBe(state)
      expect((await this.#machines.snapshots.keys(node)).toSorted()).toEqual([...snapshots.keys()].toSorted())
      const memories = [...snapshots.values()].filter(Boolean).length
      expect(await this.#lab.measure(node)).toBeLessThan(memories * memoryBytes + this.#lab.spareBytes)
    }
  }

  /** Restores each snapshot, and starts each machine. */
  async tryEverything(): Promise<void> {
    for (const [node, expected] of this.#expected) {
      await this.#start(node)
      for (const [key, hasMemory] of expected.snapshots) await this.#restore(node, key, hasMemory)
      await this.#start(node)
      expected.state = 'running'
    }
  }
}

let lab: TinyLab | undefined
afterEach(() => lab?.sandbox.stop())

describe.each([
  ['VirtualBox', () => startVirtualBox('own')],
  ['libvirt', startLibvirt]
])('%s', (_name, startLab) => {
  // A restore makes VirtualBox write its lists, which hides a fault of the step before. So one sequence tries less often.
  it.each([
    { seed: 1, steps: 16, period: 1 },
    { seed: 2, steps: 48, period: 8 }
  ])(
    'keeps every machine and snapshot usable, and wastes no space (seed $seed, tried after each $period of $steps steps)',
    async ({ seed, steps, period }) => {
      lab = await startLab()
      const walk = new Walk(lab)
      const polling = new AbortController()
      const failures = walk.poll(polling.signal)
      try {
        for (const [index, step] of (await fc.sample(anyStep, { seed, numRuns: steps })).entries()) {
          process.stdout.write(`${step.node}: ${step.action}\n`)
          await walk.take(step)
          if ((index + 1) % period === 0) await walk.tryEverything()
        }
        await walk.take({ action: 'restart service', node: 'controller1', index: 0 })
        await walk.tryEverything()
      } finally {
        polling.abort()
      }
      expect(await failures).toEqual([])
    }
  )

  it('frees the memory of a snapshot, and can still restore its disk', async () => {
    lab = await startLab()
    const { connect, measure, spareBytes } = lab
    const { start, snapshots, state } = connect()
    await start('controller1')
    // The guest needs some seconds to fill its memory.
    const saveFullMemory = async (): Promise<number> => {
      await snapshots.delete('controller1', 's-0')
      await snapshots.save('controller1', 's-0')
      return measure('controller1')
    }
    await expect.poll(saveFullMemory, { timeout: 300_000 }).toBeGreaterThan(8 * mebibyte)
    const keys = ['s-0', 's-1', 's-2']
    for (const key of keys.slice(1)) await snapshots.save('controller1', key)
    expect(await measure('controller1')).toBeGreaterThan(24 * mebibyte)
    for (const key of keys) await snapshots.dropMemory?.('controller1', key)
    expect(await measure('controller1')).toBeLessThan(Math.min(spareBytes, 4 * mebibyte))
    await snapshots.restore('controller1', 's-1')
    await start('controller1')
    expect([await state('controller1'), (await snapshots.keys('controller1')).toSorted()]).toEqual(['running', keys])
  })
})
