// A lab host with controllers on a simulated clock. The scripts of the built-in experiments do not run: each takes some time, and
// ends as the setup and the state of the lab host demand.

import { environmentError } from '../../../src/base/errors.ts'
import type { HostService, NodeName } from '../../../src/base/topology.ts'
import { isExperiment } from '../../../src/course/course.ts'
import type { ExperimentStep } from '../../../src/course/schema/check.ts'
import { fillPlaceholders } from '../../../src/course/variables.ts'
import type { Controllers, TestbedIdentity } from '../../../src/engines/engine.ts'
import type { Study } from '../../../src/progress/study/study.ts'
import { Machines } from '../../testbed/refusing.ts'

export const disturbances = ['dead helper', 'lost engine', 'slow minute', 'sleep', 'kill'] as const
export type Disturbance = (typeof disturbances)[number]

/** Something that is wrong in the learner's setup. */
export interface Flaw {
  /** Words of the step that shows it. */
  readonly at: string
  readonly victim?: NodeName
  readonly exitCode?: number
  readonly prints?: string
  /** The step passes, but only after twice its time limit. */
  readonly isSlow?: boolean
  /** A rollback ends it. */
  readonly isOnce?: boolean
  /** It shows only after a rollback, which boots all three containers. */
  readonly isLatent?: boolean
  /** An undo script that contains this text fails, too. */
  readonly undoOf?: string
  /** From then on, no script succeeds until a rollback. */
  readonly breaksCluster?: boolean
}

const elapse = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds))

export class World {
  readonly files = new Map<string, unknown>()
  readonly locks = new Set<string>()
  readonly machines = new Machines()
  /** The sentences of the steps that have begun. */
  readonly steps: string[] = []
  readonly shutdowns: string[] = []
  flaws: readonly Flaw[] = []
  onStep = (_says: string): void => undefined
  /** The process of the lab host's services, while it runs. */
  helper: number | undefined = 1
  /** The service whose port another program has. */
  blocked: HostService | undefined
  isBroken = false
  engineBackAt = 0
  slowUntil = 0
  rollbacks = 0
  /** For how long the cluster has worked on each step that waits. */
  readonly #waits = new Map<string, { began: number; askedAt: number; work: number }>()

  get slowness() {
    return performance.now() < this.slowUntil ? 8 : 1
  }

  #requireEngine() {
    if (performance.now() < this.engineBackAt) throw environmentError('engine-lost', { detail: 'ECONNRESET' })
  }

  /** A right cluster needs two fifths of a short limit, and more on a slow machine. */
  #judge(node: NodeName, step: ExperimentStep, kept: Readonly<Record<string, string>>): readonly [number, string] {
    const now = performance.now()
    const key = node + step.run
    const wait = this.#waits.get(key) ?? { began: now, askedAt: now, work: 0 }
    if (!this.#waits.has(key) && this.steps.at(-1) !== step.says.en) {
      this.steps.push(step.says.en)
      this.onStep(step.says.en)
    }
    const work = wait.work + (now - wait.askedAt) / this.slowness
    this.#waits.set(key, { ...wait, askedAt: now, work })
    const flaw = this.flaws.find(
      ({ at, victim, isOnce, isLatent }) =>
        step.says.en.includes(at) && (!victim || victim === kept['victim']) && !(this.rollbacks > 0 ? isOnce : isLatent)
    )
    const { within = 0 } = step
    if (flaw?.breaksCluster) this.isBroken = true
    if (flaw && !(flaw.isSlow && now - wait.began > 2 * within)) return [flaw.exitCode ?? 1, flaw.prints ?? 'wrong']
    if (within <= 15_000 && work < within * 0.4) return [1, 'not yet']
    this.#waits.delete(key)
    if (step.keep === 'victim') return [0, kept[/\$(\w+)/.exec(step.run)![1]!]!]
    if (step.keep === 'other') return [0, kept[kept['victim'] === kept['second'] ? 'third' : 'second']!]
    return [0, node]
  }

  #run(node: NodeName, script: string, step: ExperimentStep | undefined, kept: Readonly<Record<string, string>>) {
    if (script.includes('NRestarts')) return [0, ''] as const
    const result = step ? this.#judge(node, step, kept) : ([0, ''] as const)
    if (!step && this.flaws.some(({ undoOf }) => undoOf && script.includes(undoOf))) return [1, 'still down'] as const
    if (this.isBroken) return [1, 'the cluster is split'] as const
    if (!script.includes('/redfish/') || result[0] !== 0) return result
    if (this.helper === undefined || this.blocked === 'bmc')
      return [script.includes('exit 3') ? 3 : 7, 'Connection refused'] as const
    const victim = kept['victim'] as NodeName
    if (script.includes('"On"')) this.machines.states.set(victim, 'running')
    if (script.includes('GracefulShutdown')) {
      this.machines.states.set(victim, 'stopped')
      this.shutdowns.push(victim)
    }
    return result
  }

  controllers(identity: TestbedIdentity, { course, values }: Study): Controllers {
    const all = course.labs.slice(0, 8).flatMap(({ checks }) => checks.filter(isExperiment))
    const steps = new Map(
      all.flatMap(({ experiment }) => experiment.map((step) => [fillPlaceholders(step.run, values), step]))
    )
    const bound = this.machines.bound(identity)
    const controllers: Controllers = {
      ...bound,
      withIdentity: () => controllers,
      stateOf: async (node) => {
        this.#requireEngine()
        return bound.stateOf(node)
      },
      openChannel: async (node) => {
        this.#requireEngine()
        const channel = await bound.openChannel(node)
        const speed = { kind: 'output', text: `${(0.06 * this.slowness).toFixed(3)} 0.030 0.030` } as const
        return {
          ...channel,
          ask: async (script, limits) => (script.includes('TIMEFORMAT') ? speed : channel.ask(script, limits))
        }
      },
      exec: async (node, command, options) => {
        await elapse(100 * this.slowness)
        this.#requireEngine()
        if (options?.signal?.aborted || this.machines.states.get(node) !== 'running')
          throw environmentError('engine-refused', { detail: 'not running' })
        const script = command[6]?.split("' DEBUG\n").at(-1) ?? ''
        const [exitCode, printed] = this.#run(node, script, steps.get(script), options?.environment ?? {})
        options?.onOutput?.('stdout', Buffer.from(printed))
        return { exitCode, stdout: '', stderr: '' }
      },
      snapshots: {
        ...bound.snapshots,
        restore: async (node, key) => {
          this.#requireEngine()
          if (!this.machines.saved.get(node)?.has(key)) throw new Error('the snapshot is gone')
          await elapse(5000)
          await bound.snapshots.restore(node, key)
          this.isBroken = false
          this.#waits.clear()
          if (node === 'controller1') this.rollbacks += 1
        }
      }
    }
    return controllers
  }
}
