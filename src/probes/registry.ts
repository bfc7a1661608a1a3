import * as z from 'zod'
import { remember } from '../base/remember.ts'
import type { Locale } from '../i18n/locales.ts'
import type { AnyProbe, KnownFacts } from './any-probe.ts'
import { abbreviateId, type GeneralId, isGeneralId, makeGeneralProbe } from './general/general.ts'
import type { EvidenceSource, FactName, Facts, ProbeSection } from './probe.ts'
import * as systems from './systems/index.ts'

export type { KnownFacts }

type Systems = typeof systems
export type BuiltInId = keyof Systems
export type ProbeId = BuiltInId | GeneralId

export const probes: { readonly [P in BuiltInId]: Systems[P] & { readonly id: P } } = { ...systems }

/** The ids are in the order in which probes run. */
export const probeIds = Object.keys(probes).filter((id): id is BuiltInId => Object.hasOwn(probes, id))

/** Checks write the name of a fact in this form, such as `galera.clusterSize`. */
export type FactKey = { [P in BuiltInId]: `${P}.${FactName<Systems[P]>}` }[BuiltInId]

/** A value of the kind `word` comes from a fixed set. */
export type FactType =
  | { readonly kind: 'text' | 'number' | 'boolean' }
  | { readonly kind: 'word'; readonly words: readonly string[] }
  | { readonly kind: 'list'; readonly of: FactType }

export interface FactDescription {
  readonly key: string
  readonly probe: ProbeId
  /** Texts use this name of the fact, by language. */
  readonly name: Readonly<Record<Locale, string>>
  /** The output of this section shows the fact. */
  readonly section: string
  readonly type: FactType
}

/** An observation has the facts of one probe on one controller, and the output of each section as evidence. */
export interface Observation {
  readonly facts: Facts<KnownFacts>
  readonly evidence: Readonly<Record<string, EvidenceSource>>
  /** A section took too long, and that is the reason for the lost facts. */
  readonly isLate?: true
}

/** This type has the observations of several probes on one controller. */
export type NodeFacts = Readonly<Partial<Record<BuiltInId, Observation>> & Record<GeneralId, Observation>>

/** Puts a learner's values into a text. */
export type FillIn = (text: string) => string

/** Each judgement of a check looks its probes up again. */
const generalProbeOf = remember((id: GeneralId) => makeGeneralProbe(id), String)

export const getProbe = (id: ProbeId, fillIn?: FillIn): AnyProbe => {
  if (!isGeneralId(id)) return probes[id]
  return fillIn === undefined ? generalProbeOf(id) : makeGeneralProbe(id, fillIn)
}

/** Returns the part of a section's name that stands for its probe. */
export const getSectionPrefix = (probe: string): string => `${isGeneralId(probe) ? abbreviateId(probe) : probe}.`

export interface NamedSection {
  readonly probe: ProbeId
  readonly name: string
  readonly section: ProbeSection
}

/** Returns the unique name of a section, such as `galera.status`. */
export const nameSection = ({ probe, name }: NamedSection): string => getSectionPrefix(probe) + name

export const listSections = (wanted: readonly ProbeId[], fillIn?: FillIn): readonly NamedSection[] =>
  wanted.flatMap((probe) =>
    Object.entries(getProbe(probe, fillIn).sections).map(([name, section]) => ({ probe, name, section }))
  )

export const describeProbe = (id: ProbeId): readonly FactDescription[] => {
  const { facts, words } = getProbe(id)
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

/** This map has the facts of the built-in probes. */
export const facts: ReadonlyMap<string, FactDescription> = new Map(
  probeIds.flatMap(describeProbe).map((description) => [description.key, description])
)

/** Finds the id of the general probe that a name such as `port(80).listening` begins with. */
export const findGeneralProbe = (fact: string): GeneralId | undefined => {
  const id = fact.slice(0, fact.lastIndexOf('.'))
  return isGeneralId(id) ? id : undefined
}

/** Every diagnosis looks its facts up again for each failed check and controller. */
const describeGeneral = remember(describeProbe, String)

/** Describes any fact that a check may expect. The result is undefined for an unknown name. */
export const describeFact = (fact: string): FactDescription | undefined => {
  const general = findGeneralProbe(fact)
  return general === undefined ? facts.get(fact) : describeGeneral(general).find(({ key }) => key === fact)
}

/** Lists the probes that find these facts. Names of unknown facts are ignored. */
export const listProbes = (wanted: readonly string[]): readonly ProbeId[] => [
  ...new Set(wanted.flatMap((fact) => describeFact(fact)?.probe ?? []))
]

/** Lists the sections of these facts' probes, without the sections that only explain failures. */
export const listSectionsToJudge = (wanted: readonly string[], fillIn?: FillIn): readonly NamedSection[] => {
  const expected = wanted.flatMap((fact) => describeFact(fact) ?? [])
  return listSections(listProbes(wanted), fillIn).filter(
    ({ probe, name, section }) =>
      !section.explains || expected.some((fact) => fact.probe === probe && fact.section === name)
  )
}
