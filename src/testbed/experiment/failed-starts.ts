// This module notices services that cannot start. Waiting for their cluster would only use up the time limit.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import { runUntilPassed, type ScriptContext } from './run-script.ts'

const script = `systemctl show --state=failed,activating,deactivating '*.service' -p Id,Type,Transient,Result,ActiveState,NRestarts,ActiveEnterTimestampMonotonic,InactiveExitTimestampMonotonic`

interface NotRunning {
  readonly unit: string
  /** systemd has restarted the unit this often. The value is undefined if systemd has given up. */
  readonly restarts: number | undefined
}

/** Lists the daemons that did not start, or ended with an error. A killed daemon is often the experiment's fault. */
export const parseFailedStarts = (printed: string): readonly NotRunning[] =>
  printed.split('\n\n').flatMap((block) => {
    const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(block)?.[1] ?? ''
    const neverRan = Number(value('ActiveEnterTimestampMonotonic')) < Number(value('InactiveExitTimestampMonotonic'))
    const isDaemon = value('Type') !== 'oneshot' && value('Transient') !== 'yes'
    const hasFailed = neverRan || ['start-limit-hit', 'exit-code'].includes(value('Result'))
    const unit = /^(\w[\w@.-]*)\.service$/.exec(value('Id'))?.[1]
    const restarts = value('ActiveState').endsWith('activating') ? Number(value('NRestarts')) : undefined
    return isDaemon && hasFailed && unit !== undefined ? [{ unit, restarts }] : []
  })

/** Pacemaker or a script gets this many milliseconds, times the slowness, to start such a service again. */
const gracePeriod = 12_000

/** Looks are this many ms apart. A look takes processor time from a cluster whose outage may be measured. */
const lookInterval = 3000

/** A daemon that systemd has restarted this often without success will not come up by another try. */
const maxRestarts = 3

interface FailedStart {
  readonly node: NodeName
  readonly unit: string
  /** The unit counts as failed since this time. The time is undefined while systemd may still succeed. */
  readonly since: number | undefined
  /** The unit had this many restarts when it was seen first. */
  readonly restartsBefore: number
}

export const updateFailedStart = (
  before: Pick<FailedStart, 'since' | 'restartsBefore'> | undefined,
  { restarts }: Pick<NotRunning, 'restarts'>,
  now: number
): Pick<FailedStart, 'since' | 'restartsBefore'> => {
  const restartsBefore = before?.restartsBefore ?? restarts ?? 0
  const hasFailed = restarts === undefined || restarts - restartsBefore >= maxRestarts
  return { restartsBefore, since: hasFailed ? (before?.since ?? now) : undefined }
}

export class FailedStarts {
  readonly #context: () => ScriptContext
  #known: readonly FailedStart[] = []
  #ignored: readonly FailedStart[] = []
  #lookedAt = Number.NEGATIVE_INFINITY

  constructor(context: () => ScriptContext) {
    this.#context = context
  }

  /** Call this before the first experiment: the cluster has passed its checks without the services failed by then. */
  static async ignoringPresent(context: () => ScriptContext): Promise<FailedStarts> {
    const failedStarts = new FailedStarts(context)
    await failedStarts.#look()
    failedStarts.#ignored = failedStarts.#known
    failedStarts.#known = []
    return failedStarts
  }

  async #look(): Promise<void> {
    // Steps that run side by side share one look.
    this.#lookedAt = performance.now()
    // The look also serves the undoing, which no interruption stops.
    const context = { ...this.#context(), signal: new AbortController().signal }
    // The time limit is the shortest possible, because a controller may hang.
    const results = await runUntilPassed(context, nodeNames, script, {}, lookInterval, async () => true)
    const now = performance.now()
    this.#lookedAt = now
    this.#known = results.flatMap(({ node, stdout }) =>
      parseFailedStarts(stdout).flatMap(({ unit, restarts }) => {
        const isSame = (other: FailedStart): boolean => other.node === node && other.unit === unit
        if (this.#ignored.some(isSame)) return []
        return [{ node, unit, ...updateFailedStart(this.#known.find(isSame), { restarts }, now) }]
      })
    )
  }

  /**
   * Tells whether a service that these scripts name has failed for good on one of these controllers. Other services
   * belong to other labs. @param began the start of the wait, from `performance.now()`
   */
  async isAnyFinal(scripts: string, began: number, nodes: readonly NodeName[] = nodeNames): Promise<boolean> {
    // Most waits are over before the first look is due.
    if (performance.now() - began < lookInterval) return false
    const isFinal = ({ node, unit, since }: FailedStart): boolean =>
      since !== undefined &&
      nodes.includes(node) &&
      scripts.includes(unit.replace(/-server$/, '')) &&
      performance.now() - Math.max(since, began) >= gracePeriod * this.#context().slowness
    if (this.#known.some(isFinal) || performance.now() - this.#lookedAt >= lookInterval) await this.#look()
    return this.#known.some(isFinal)
  }
}
