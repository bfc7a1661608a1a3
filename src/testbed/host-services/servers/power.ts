import { environmentError, QuorateError } from '../../../base/errors.ts'
import { isNodeName, type NodeName } from '../../../base/topology.ts'
import type { Controllers, MachineState } from '../../../engines/engine.ts'

/** This BMC supports these values of Redfish's `ResetType`. */
export const resetTypes = [
  'On',
  'ForceOff',
  'GracefulShutdown',
  'GracefulRestart',
  'ForceRestart',
  'PowerCycle'
] as const
export type ResetType = (typeof resetTypes)[number]

export type PowerState = 'On' | 'Off'

/**
 * A power action has one of these outcomes:
 * - `done`: the machine is in the requested state
 * - `refused`: Quorate itself was working on the machines, for longer than an action waits or for ever
 * - `busy`: too many actions waited for the same machine
 * - `failed`: the engine failed
 */
export const powerOutcomes = ['done', 'refused', 'busy', 'failed'] as const
export type PowerOutcome = (typeof powerOutcomes)[number]

/** The fencing history consists of power actions. */
export interface PowerAction {
  readonly at: string
  readonly controller: NodeName
  readonly action: ResetType
  /** The client is named by its address, or by the controller that has the address. */
  readonly by: string
  readonly outcome: PowerOutcome
  readonly durationMs: number
}

/** This interface has the power switches of the controllers. */
export interface Power {
  /** `Off` means that the machine certainly has no power. The call rejects if the engine cannot tell. */
  stateOf(node: NodeName): Promise<PowerState>
  reset(node: NodeName, type: ResetType, by: string): Promise<PowerOutcome>
  /** Resolves when no action is running. */
  idle(): Promise<void>
}

export type Switchable = Pick<Controllers, 'stateOf' | 'start' | 'stop'> & Disposable

/**
 * Quorate itself may be doing one of these operations on the machines:
 * - `saving`: saving a snapshot, which takes seconds
 * - `restoring`: rolling the machines back to a snapshot, after which their earlier requests no longer count
 * - `ending`: switching the testbed off or removing it
 */
export type TestbedOperation = 'none' | 'saving' | 'restoring' | 'ending'

export interface PowerOptions {
  /** Connects to the controllers. Each use connects again, because the engine may have been restarted. */
  readonly reach: () => Promise<Switchable>
  readonly operation: () => Promise<TestbedOperation>
  readonly record: (action: PowerAction) => Promise<void>
  /** Gets the reason of each failed action. */
  readonly onFailure: (error: unknown) => void
  /** Calls are retried for this time, in ms, while the engine does not answer or cannot tell a machine's state. */
  readonly engineLimit: number
  /** An action waits this time for Quorate's own operation, in milliseconds. */
  readonly operationLimit: number
}

/** At most this number of actions may wait for one machine. */
const maxQueueLength = 8

/** The interval is in milliseconds. */
const retryInterval = 500

const temporaryErrors: readonly QuorateError['code'][] = [
  'engine-not-running',
  'engine-lost',
  'engine-busy',
  'controller-state-unknown'
]

const isTemporary = (error: unknown): boolean => error instanceof QuorateError && temporaryErrors.includes(error.code)

const use = async <T>(options: PowerOptions, call: (controllers: Switchable) => Promise<T>): Promise<T> => {
  using controllers = await options.reach()
  return await call(controllers)
}

/** Retries while the engine is being restarted, because a real BMC does not depend on the engine. */
const withRetry = async <T>(options: PowerOptions, call: (controllers: Switchable) => Promise<T>): Promise<T> => {
  const until = Date.now() + options.engineLimit
  for (;;) {
    try {
      return await use(options, call)
    } catch (error) {
      if (!isTemporary(error) || Date.now() >= until) throw error
      await new Promise((resolve) => setTimeout(resolve, retryInterval))
    }
  }
}

type PowerStep = 'off' | 'shut-down' | 'on'

const stepsOf = {
  On: ['on'],
  ForceOff: ['off'],
  GracefulShutdown: ['shut-down'],
  GracefulRestart: ['shut-down', 'on'],
  ForceRestart: ['off', 'on'],
  PowerCycle: ['off', 'on']
} as const satisfies Record<ResetType, readonly PowerStep[]>

/** A frozen machine has power, although its processor does nothing. */
const powerIn = {
  running: 'On',
  frozen: 'On',
  stopped: 'Off',
  absent: 'Off',
  unknown: 'unknown'
} as const satisfies Record<MachineState, PowerState | 'unknown'>

const stateIn = async (controllers: Switchable, node: NodeName): Promise<PowerState> => {
  const state = powerIn[await controllers.stateOf(node)]
  if (state === 'unknown') throw environmentError('controller-state-unknown', { node })
  return state
}

/** @returns false for a start of a machine that is on */
const performStep = async (controllers: Switchable, node: NodeName, step: PowerStep): Promise<boolean> => {
  switch (step) {
    case 'on':
      // `On` does nothing to a machine that is on, and does not thaw a frozen machine.
      if ((await stateIn(controllers, node)) === 'On') return false
      await controllers.start([node])
      return true
    case 'off':
      // If the engine cannot tell the state, the machine may be running and has to be stopped.
      if (powerIn[await controllers.stateOf(node)] !== 'Off') await controllers.stop([node], 'at-once')
      break
    case 'shut-down':
      if ((await stateIn(controllers, node)) === 'On') await controllers.stop([node], 'gracefully')
  }
  // The cluster then starts the services on another machine, so this machine must certainly be off.
  if ((await stateIn(controllers, node)) !== 'Off') throw environmentError('controller-state-unknown', { node })
  return true
}

/** Creates the power switches of the controllers. Actions on one machine are performed one after another. */
export const createPower = (options: PowerOptions): Power => {
  const queues = new Map<NodeName, { last: Promise<unknown>; length: number }>()

  /** Waits for Quorate's own operation. @returns whether the action is still to be performed */
  const isWanted = async (by: string): Promise<boolean> => {
    const until = Date.now() + options.operationLimit
    for (;;) {
      const work = await options.operation()
      if (work === 'none') return true
      // A request from a controller does not count after that controller was rolled back.
      if (work === 'ending' || (work === 'restoring' && isNodeName(by)) || Date.now() >= until) return false
      await new Promise((resolve) => setTimeout(resolve, retryInterval))
    }
  }

  const perform = async (node: NodeName, type: ResetType, by: string): Promise<PowerOutcome | 'needless'> => {
    try {
      let hasActed = false
      for (const step of stepsOf[type]) {
        if (!(await isWanted(by))) return 'refused'
        if (await withRetry(options, (controllers) => performStep(controllers, node, step))) hasActed = true
      }
      return hasActed ? 'done' : 'needless'
    } catch (error) {
      options.onFailure(error)
      return 'failed'
    }
  }

  const enqueue = async (node: NodeName, type: ResetType, by: string): Promise<PowerOutcome | 'needless'> => {
    const queue = queues.getOrInsertComputed(node, () => ({ last: Promise.resolve(), length: 0 }))
    if (queue.length >= maxQueueLength) return 'busy'
    queue.length += 1
    const mine = queue.last.then(() => perform(node, type, by))
    queue.last = mine
    try {
      return await mine
    } finally {
      queue.length -= 1
    }
  }

  return {
    stateOf: (node) => withRetry(options, (controllers) => stateIn(controllers, node)),
    reset: async (node, type, by) => {
      const at = new Date()
      const outcome = await enqueue(node, type, by)
      // Each experiment ends with a start of its controllers, to be sure. The history shows only what has happened.
      if (outcome === 'needless') return 'done'
      const durationMs = Date.now() - at.getTime()
      await options
        .record({ at: at.toISOString(), controller: node, action: type, by, outcome, durationMs })
        .catch(options.onFailure)
      return outcome
    },
    idle: async () => {
      await Promise.all([...queues.values()].map(({ last }) => last))
    }
  }
}
