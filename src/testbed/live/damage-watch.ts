import { isDeepStrictEqual } from 'node:util'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Channel } from '../../engines/engine.ts'
import { basePackages } from '../../engines/image/recipe.ts'
import type { Damage } from '../../i18n/subjects/controllers.ts'
import type { ProbeContext } from '../../probes/context.ts'
import { buildDamageScript, parseDamage } from '../../probes/live/damage.ts'
import type { LiveEvent } from './change.ts'

/** The watch turns damage to the base systems into events. It looks only on request, because a look is costly. */
export class DamageWatch {
  readonly #due = new Set<NodeName>()
  readonly #known = new Map<NodeName, readonly Damage[]>()
  readonly #fresh: Damage[] = []

  request(): void {
    for (const node of nodeNames) this.#due.add(node)
  }

  lookIfDue(context: ProbeContext, channel: Channel): void {
    const { node } = context
    if (!this.#due.delete(node)) return
    void channel
      .ask(buildDamageScript(context, basePackages), { milliseconds: 10_000, bytes: 16_000 })
      .then((answer) => {
        if (answer.kind !== 'output') return
        // The addresses have a row and events of their own.
        const found = parseDamage(node, answer.text).filter(({ kind }) => kind !== 'address')
        this.#fresh.push(...found.filter((one) => !this.#known.get(node)?.some((old) => isDeepStrictEqual(old, one))))
        this.#known.set(node, found)
      })
  }

  /** Returns an event for each damage that is new since the last call. */
  takeEvents(at: number): readonly LiveEvent[] {
    return this.#fresh.splice(0).map((damage) => ({ at, nodes: [damage.node], change: { kind: 'damage', damage } }))
  }
}
