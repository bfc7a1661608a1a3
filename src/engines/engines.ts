import type { EngineDefinition } from './definition.ts'
import { incus, lxd } from './lxd/definition.ts'
import { vagrant } from './vagrant/definition.ts'

/** The keys are the names that `--engine`, manifests and `--json` use for the engines. */
export const engines = { lxd, incus, vagrant } as const satisfies Record<string, EngineDefinition>
export type EngineKind = keyof typeof engines

export const engineKinds = Object.keys(engines) as readonly EngineKind[]
