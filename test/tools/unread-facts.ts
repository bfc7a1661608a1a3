// This module finds the facts that nothing reads. Each fact costs a parser and two texts, so it needs a reader.

import type { AnyProbe } from '../../src/probes/any-probe.ts'

type Readers = Pick<AnyProbe, 'id' | 'facts' | 'health' | 'transitions' | 'errorOutput'>

/** While a check waits, `src/checks/judge` reads these facts of every probe that has them. */
const readWhileWaiting = ['activeState', 'enabled', 'restarts']

const readByProbe = ({ health, transitions = [], errorOutput = [] }: Readers): readonly string[] => [
  ...readWhileWaiting,
  ...(health ? [health.sign[0], ...(health.same ?? [])] : []),
  ...transitions.flatMap(({ when, unless }) => Object.keys({ ...when, ...unless })),
  ...errorOutput.map(({ fact }) => fact)
]

/** @param texts are the YAML files of the courses and the sources, which name a fact as `probe.fact` */
export const findUnreadFacts = (probes: readonly Readers[], texts: readonly string[]): string[] => {
  const named = new Set(texts.flatMap((text) => text.match(/(?<![\w./-])[a-z]\w*\.\w+/g) ?? []))
  return probes.flatMap((probe) =>
    Object.values(probe.facts)
      .flatMap((section) => Object.keys(section))
      .filter((name) => !readByProbe(probe).includes(name) && !named.has(`${probe.id}.${name}`))
      .map((name) => `${probe.id}.${name}: no check, drill, diagnosis or code reads this fact. Use it, or remove it.`)
  )
}
