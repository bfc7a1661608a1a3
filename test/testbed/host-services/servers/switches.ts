import { environmentError } from '../../../../src/base/errors.ts'
import { type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import type { MachineState } from '../../../../src/engines/engine.ts'
import type {
  PowerAction,
  PowerOptions,
  Switchable,
  TestbedOperation
} from '../../../../src/testbed/host-services/servers/power.ts'

/** Three machines with power switches that take as long as they are let, and an engine that may be away. */
export class Switches implements PowerOptions {
  readonly states = new Map<NodeName, MachineState>(nodeNames.map((node) => [node, 'running']))
  readonly calls: string[] = []
  readonly noted: PowerAction[] = []
  readonly failures: unknown[] = []
  engineLimit = 0
  operationLimit = 0
  /** Quorate's own operation, call by call; the last one stays. */
  work: TestbedOperation[] = ['none']
  /** The errors of connecting to the engine, call by call. */
  absences: ('engine-not-running' | 'engine-refused')[] = []
  /** Called before a change takes effect. */
  onChange: (call: string) => Promise<void> | void = () => undefined
  /** Called when a change has taken effect. */
  onChanged: (node: NodeName) => void = () => undefined
  /** Called when the machines have been looked at. */
  onQuery: () => void = () => undefined
  open = 0

  readonly reach = async (): Promise<Switchable> => {
    const absence = this.absences.shift()
    if (absence === 'engine-not-running') throw environmentError('engine-not-running', {})
    if (absence === 'engine-refused') throw environmentError('engine-refused', { detail: 'no' })
    this.open += 1
    const change = async (call: string, nodes: readonly NodeName[], state: MachineState): Promise<void> => {
      this.calls.push(`${call} ${nodes}`)
      await this.onChange(`${call} ${nodes}`)
      for (const node of nodes) {
        this.states.set(node, state)
        this.onChanged(node)
      }
    }
    return {
      stateOf: async (node): Promise<MachineState> => {
        const seen = this.states.get(node) ?? 'absent'
        this.onQuery()
        return seen
      },
      start: (nodes) => change('start', nodes, 'running'),
      stop: (nodes, how) => change(`stop ${how}`, nodes, 'stopped'),
      [Symbol.dispose]: () => {
        this.open -= 1
      }
    }
  }

  readonly operation = async (): Promise<TestbedOperation> =>
    (this.work.length > 1 ? this.work.shift() : this.work[0]) ?? 'none'

  readonly record = async (action: PowerAction): Promise<void> => {
    this.noted.push(action)
  }

  readonly onFailure = (error: unknown): void => {
    this.failures.push(error)
  }
}
