import * as z from 'zod'
import type { Locale } from '../i18n/locales.ts'
import type { ProbeContext } from './context.ts'
import type { LiveSystem } from './live/live-system.ts'
import type {
  ErrorOutput,
  EvidenceSource,
  FactName,
  Facts,
  FactValue,
  HealthSign,
  ProbeSection,
  ProbeWords,
  SectionOutput
} from './probe.ts'
import * as systems from './systems/index.ts'

type Systems = typeof systems
export type ProbeId = keyof Systems

/** Every probe, by its id. */
export const probes: { readonly [P in ProbeId]: Systems[P] & { readonly id: P } } = { ...systems }

/** The ids, in the order in which probes run. */
export const probeIds = Object.keys(probes).filter((id): id is ProbeId => Object.hasOwn(probes, id))

/** The name of a fact as checks write it, such as `galera.clusterSize`. */
export type FactKey = { [P in ProbeId]: `${P}.${FactName<Systems[P]>}` }[ProbeId]

/** The type of a fact's value. A `word` is one of a fixed set. */
export type FactType =
  | { readonly kind: 'text' | 'number' | 'boolean' }
  | { readonly kind: 'word'; readonly words: readonly string[] }
  | { readonly kind: 'list'; readonly of: FactType }

/** The definition of a fact. */
export interface FactDescription {
  readonly key: FactKey
  readonly probe: ProbeId
  /** Its name in texts, by language. */
  readonly name: Readonly<Record<Locale, string>>
  /** The section whose output shows it. */
  readonly section: string
  readonly type: FactType
}

/** A probe without its own types, for code that treats all probes alike. */
export interface AnyProbe {
  readonly id: string
  readonly words: Readonly<Record<Locale, ProbeWords>>
  readonly files?: readonly string[]
  readonly health?: HealthSign
  readonly errorOutput?: readonly ErrorOutput[]
  readonly live?: LiveSystem
  readonly sections: Readonly<Record<string, ProbeSection>>
  readonly facts: Readonly<Record<string, z.ZodRawShape>>
  readonly absentWithout?: readonly string[]
  readonly absenceShownBy: string
  readonly parse: (sections: Readonly<Record<string, SectionOutput>>, context: ProbeContext) => Facts<KnownFacts>
}

/** The facts of one probe, by name without the probe's id. */
export type KnownFacts = Readonly<Record<string, FactValue>>

/** The facts that one probe found on one controller, and the output of each section as evidence. */
export interface Observation {
  readonly facts: Facts<KnownFacts>
  readonly evidence: Readonly<Record<string, EvidenceSource>>
}

/** The observations of several probes on one controller. */
export type NodeFacts = Readonly<Partial<Record<ProbeId, Observation>>>

export const probeOf = (id: ProbeId): AnyProbe => probes[id]

/** A section with its name and its probe. */
export interface NamedSection {
  readonly probe: ProbeId
  readonly name: string
  readonly section: ProbeSection
}

/** The unique name of a section, such as `galera.status`. */
export const nameOfSection = ({ probe, name }: NamedSection): string => `${probe}.${name}`

/** All sections of probes, in the order in which they are asked. */
export const listSections = (wanted: readonly ProbeId[]): readonly NamedSection[] =>
  wanted.flatMap((probe) =>
    Object.entries(probeOf(probe).sections).map(([name, section]) => ({ probe, name, section }))
  )

const describeProbe = (id: ProbeId): readonly FactDescription[] => {
  const { facts, words } = probeOf(id)
  return Object.entries(facts).flatMap(([section, schemas]) =>
    Object.entries(schemas).map(([name, schema]) => ({
      key: `${id}.${name}` as FactKey,
      probe: id,
      name: { en: words.en.names[name] ?? name, 'zh-CN': words['zh-CN'].names[name] ?? name },
      section,
      type: typeOf(schema)
    }))
  )
}

const typeOf = (schema: z.core.$ZodType): FactType => {
  if (schema instanceof z.ZodOptional) return typeOf(schema.unwrap())
  if (schema instanceof z.ZodArray) return { kind: 'list', of: typeOf(schema.element) }
  if (schema instanceof z.ZodEnum) return { kind: 'word', words: schema.options.map(String) }
  if (schema instanceof z.ZodNumber) return { kind: 'number' }
  return { kind: schema instanceof z.ZodBoolean ? 'boolean' : 'text' }
}

/** Every fact that a check may expect. */
export const facts: ReadonlyMap<string, FactDescription> = new Map(
  probeIds.flatMap(describeProbe).map((description) => [description.key, description])
)

/** The probes that find these facts; names of unknown facts are ignored. */
export const probesOf = (wanted: readonly string[]): readonly ProbeId[] => [
  ...new Set(wanted.flatMap((fact) => facts.get(fact)?.probe ?? []))
]

/** The sections needed to judge by these facts: all of their probes, without those that only explain failures. */
export const sectionsToJudge = (wanted: readonly string[]): readonly NamedSection[] => {
  const expected = wanted.flatMap((fact) => facts.get(fact) ?? [])
  return listSections(probesOf(wanted)).filter(
    ({ probe, name, section }) =>
      !section.explains || expected.some((fact) => fact.probe === probe && fact.section === name)
  )
}
