import * as z from 'zod'
import type { Locale } from '../i18n/locales.ts'
import { remember } from '../runtime/remember.ts'
import type { AnyProbe, KnownFacts } from './any-probe.ts'
import { abbreviate, type GeneralId, isGeneralId, makeGeneralProbe } from './general/general.ts'
import type { EvidenceSource, FactName, Facts, ProbeSection } from './probe.ts'
import * as systems from './systems/index.ts'

export type { KnownFacts }

type Systems = typeof systems
/** The id of a system that Quorate knows. */
export type BuiltInId = keyof Systems
export type ProbeId = BuiltInId | GeneralId

/** The probes of these systems, by their id. */
export const probes: { readonly [P in BuiltInId]: Systems[P] & { readonly id: P } } = { ...systems }

/** The ids, in the order in which probes run. */
export const probeIds = Object.keys(probes).filter((id): id is BuiltInId => Object.hasOwn(probes, id))

/** The name of a fact as checks write it, such as `galera.clusterSize`. */
export type FactKey = { [P in BuiltInId]: `${P}.${FactName<Systems[P]>}` }[BuiltInId]

/** The type of a fact's value. A `word` is one of a fixed set. */
export type FactType =
  | { readonly kind: 'text' | 'number' | 'boolean' }
  | { readonly kind: 'word'; readonly words: readonly string[] }
  | { readonly kind: 'list'; readonly of: FactType }

/** The definition of a fact. */
export interface FactDescription {
  readonly key: string
  readonly probe: ProbeId
  /** Its name in texts, by language. */
  readonly name: Readonly<Record<Locale, string>>
  /** The section whose output shows it. */
  readonly section: string
  readonly type: FactType
}

/** The facts that one probe found on one controller, and the output of each section as evidence. */
export interface Observation {
  readonly facts: Facts<KnownFacts>
  readonly evidence: Readonly<Record<string, EvidenceSource>>
  /** A section took too long. That is the reason for facts that are lost. */
  readonly isLate?: true
}

/** The observations of several probes on one controller. */
export type NodeFacts = Readonly<Partial<Record<BuiltInId, Observation>> & Record<GeneralId, Observation>>

/** Puts a learner's values into a text. */
export type FillIn = (text: string) => string

/** Each judgement of a check looks its probes up again. */
const generalProbeOf = remember((id: GeneralId) => makeGeneralProbe(id), String)

export const probeOf = (id: ProbeId, fillIn?: FillIn): AnyProbe => {
  if (!isGeneralId(id)) return probes[id]
  return fillIn === undefined ? generalProbeOf(id) : makeGeneralProbe(id, fillIn)
}

/** The part of a section's name that stands for its probe. */
export const prefixOfSections = (probe: string): string => `${isGeneralId(probe) ? abbreviate(probe) : probe}.`

/** A section with its name and its probe. */
export interface NamedSection {
  readonly probe: ProbeId
  readonly name: string
  readonly section: ProbeSection
}

/** The unique name of a section, such as `galera.status`. */
export const nameOfSection = ({ probe, name }: NamedSection): string => prefixOfSections(probe) + name

/** All sections of probes, in the order in which they are asked. */
export const listSections = (wanted: readonly ProbeId[], fillIn?: FillIn): readonly NamedSection[] =>
  wanted.flatMap((probe) =>
    Object.entries(probeOf(probe, fillIn).sections).map(([name, section]) => ({ probe, name, section }))
  )

export const describeProbe = (id: ProbeId): readonly FactDescription[] => {
  const { facts, words } = probeOf(id)
  return Object.entries(facts).flatMap(([section, schemas]) =>
    Object.entries(schemas).map(([name, schema]) => ({
      key: `${id}.${name}`,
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

/** The facts of the systems that Quorate knows. */
export const facts: ReadonlyMap<string, FactDescription> = new Map(
  probeIds.flatMap(describeProbe).map((description) => [description.key, description])
)

/** The id of the general probe that a name such as `port(80).listening` begins with. */
export const findGeneralProbe = (fact: string): GeneralId | undefined => {
  const id = fact.slice(0, fact.lastIndexOf('.'))
  return isGeneralId(id) ? id : undefined
}

/** Every diagnosis looks its facts up again for each failed check and controller. */
const describeGeneral = remember(describeProbe, String)

/** Any fact that a check may expect; undefined for an unknown name. */
export const describeFact = (fact: string): FactDescription | undefined => {
  const general = findGeneralProbe(fact)
  return general === undefined ? facts.get(fact) : describeGeneral(general).find(({ key }) => key === fact)
}

/** The probes that find these facts; names of unknown facts are ignored. */
export const probesOf = (wanted: readonly string[]): readonly ProbeId[] => [
  ...new Set(wanted.flatMap((fact) => describeFact(fact)?.probe ?? []))
]

/** The sections needed to judge by these facts: all of their probes, without those that only explain failures. */
export const sectionsToJudge = (wanted: readonly string[], fillIn?: FillIn): readonly NamedSection[] => {
  const expected = wanted.flatMap((fact) => describeFact(fact) ?? [])
  return listSections(probesOf(wanted), fillIn).filter(
    ({ probe, name, section }) =>
      !section.explains || expected.some((fact) => fact.probe === probe && fact.section === name)
  )
}
