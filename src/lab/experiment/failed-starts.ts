// Notices services that cannot start. Waiting for their cluster would only use up the time limit.

import { performance } from 'node:perf_hooks'
import { type NodeName, nodeNames } from '../../topology.ts'
import { runUntilHeld, type ScriptContext } from './run-script.ts'

const script = `systemctl show --state=failed '*.service' -p Id,Type,Transient,Result,ActiveEnterTimestampMonotonic,InactiveExitTimestampMonotonic`

/** The daemons that did not start, or that have ended with an error. One that was killed while it ran is often the fault of the experiment itself. */
export const parseFailedStarts = (printed: string): readonly string[] =>
  printed.split('\n\n').flatMap((block) => {
    const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(block)?.[1] ?? ''
    const neverRan = Number(value('ActiveEnterTimestampMonotonic')) < Number(value('InactiveExitTimestampMonotonic'))
    const isDaemon = value('Type') !== 'oneshot' && value('Transient') !== 'yes'
    const hasFailed = neverRan || ['start-limit-hit', 'exit-code'].includes(value('Result'))
    return isDaemon && hasFailed ? (/^(\w[\w@.-]*)\.service$/.exec(value('Id'))?.[1] ?? []) : []
  })

/** Milliseconds that Pacemaker or a script gets to start such a service again, to be multiplied by the machine's slowness. */
const gracePeriod = 12_000

/** Milliseconds between two looks. A look takes processor time from a cluster whose outage may be measured. */
const lookInterval = 3000

interface FailedStart {
  readonly node: NodeName
  readonly unit: string
  readonly since: number
}

export class FailedStarts {
  readonly #context: ScriptContext
  #known: readonly FailedStart[] = []
  #ignored: readonly FailedStart[] = []
  #lookedAt = Number.NEGATIVE_INFINITY

  constructor(context: Omit<ScriptContext, 'signal'>) {
    // It also serves the undoing, which no interruption stops.
    this.#context = { ...context, signal: new AbortController().signal }
  }

  async #look(): Promise<void> {
    // The shortest time limit, for a controller that hangs.
    const results = await runUntilHeld(this.#context, nodeNames, script, {}, lookInterval, async () => true)
    const now = performance.now()
    this.#lookedAt = now
    this.#known = results.flatMap(({ node, stdout }) =>
      parseFailedStarts(stdout).flatMap((unit) => {
        const isSame = (other: FailedStart): boolean => other.node === node && other.unit === unit
        return this.#ignored.some(isSame) ? [] : (this.#known.find(isSame) ?? { node, unit, since: now })
      })
    )
  }

  /** Before an experiment: the cluster has passed its checks without these services. */
  async ignorePresent(): Promise<void> {
    await this.#look()
    this.#ignored = this.#known
    this.#known = []
  }

  /** Whether a service that these scripts name has failed for good on one of these controllers. Others belong to other labs. */
  async isAnyFinal(scripts: string, nodes: readonly NodeName[] = nodeNames): Promise<boolean> {
    const isFinal = ({ node, unit, since }: FailedStart): boolean =>
      nodes.includes(node) &&
      scripts.includes(unit.replace(/-server$/, '')) &&
      performance.now() - since >= gracePeriod * this.#context.slowness
    if (this.#known.some(isFinal) || performance.now() - this.#lookedAt >= lookInterval) await this.#look()
    return this.#known.some(isFinal)
  }
}
