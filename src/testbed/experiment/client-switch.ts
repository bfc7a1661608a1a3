import type { NodeName } from '../../base/topology.ts'
import type { Kept, Measured, StepResult } from '../../checks/judge/experiment.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'
import type { Values } from '../../course/variables.ts'
import { measureProcessor } from '../inspect/speed.ts'
import { judgeOutage, scaleOutage } from './budget.ts'
import type { NotServed, RunningClient } from './client.ts'
import type { ScriptContext } from './run-script.ts'

type Context = ScriptContext & { readonly values: Values }

/** The switch starts and stops the client as the steps of an experiment say, and keeps the measurements. */
export class ClientSwitch {
  /** If there are several faults, the report names the longest outage. */
  longest: Measured | undefined
  readonly #context: Context
  #client: RunningClient | undefined
  #stop = new AbortController()
  #last: Measured | undefined
  #ofProcessor = 1

  constructor(context: Context) {
    this.#context = context
  }

  get hasLostData(): boolean {
    return (this.#last?.lost ?? 0) > 0
  }

  /** Returns the last measurement as variables for scripts. */
  get variables(): Kept {
    if (this.#last === undefined) return {}
    const { outageMs, lost, errors } = this.#last
    return { outage: scaleOutage(outageMs, this.#ofProcessor), lost: String(lost), errors }
  }

  async beforeStep({ client }: ExperimentStep, [node]: readonly NodeName[]): Promise<NotServed | undefined> {
    if (client === undefined || node === undefined) return undefined
    if (client !== 'stop') {
      this.close()
      this.#stop = new AbortController()
      // The client is imported lazily, because its drivers take long to load.
      const started = await (await import('./client.ts')).startClient(this.#context, node, client, this.#stop.signal)
      if ('exitCode' in started) return started
      this.#client = started
      return undefined
    }
    const result = (await this.#client?.measure()) ?? { exitCode: 3, printed: '' }
    this.close()
    if ('exitCode' in result) return result
    this.#last = result
    if (result.outageMs > (this.longest?.outageMs ?? -1)) this.longest = result
    this.#ofProcessor = await measureProcessor(this.#context.controllers, node, this.#context.slowness)
    return undefined
  }

  /** Runs the script of a step. The step that stops the client judges the outage. */
  judge(
    step: ExperimentStep,
    run: (variables: Kept) => Promise<readonly StepResult[]>
  ): Promise<readonly StepResult[]> {
    if (step.client !== 'stop' || this.#last === undefined) return run({})
    const speed = { slowness: this.#context.slowness, ofProcessor: this.#ofProcessor }
    return judgeOutage(this.#last.outageMs, speed, (outage) => run({ outage }))
  }

  close(): void {
    this.#stop.abort()
  }
}
