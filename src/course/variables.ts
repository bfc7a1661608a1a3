import { createHmac, hash } from 'node:crypto'
import { callError, internalError } from '../base/errors.ts'
import { findNearest } from '../base/text/nearest.ts'
import { hostPorts, nodeNames, type Topology } from '../base/topology.ts'
import type { LocalizedText } from '../i18n/messages.ts'
import type { CourseFile, VariableDefinition } from './schema/course.ts'
import type { Expectation, Literal, Matcher, WrittenMatcher } from './schema/matcher.ts'

/** This object has a learner's value for the name of each variable. */
export type Values = Readonly<Record<string, string | number>>

/** Every course has the addresses and ports of the machines and of the lab host's services as variables. */
export const getTopologyVariables = (topology: Topology): Values => ({
  prefix: topology.prefix,
  vip: topology.vip,
  labHost: topology.labHost,
  timePort: hostPorts.time,
  bmcPort: hostPorts.bmc,
  pagerPort: hostPorts.pager,
  storePort: hostPorts.store,
  stripPort: hostPorts.strip,
  ...Object.fromEntries(
    nodeNames.flatMap((name) => [
      [name, topology.nodes[name].management],
      [`${name}Cluster`, topology.nodes[name].cluster]
    ])
  )
})

/** Every course has these variables for the lab host's services. */
const serviceVariables: CourseFile['variables'] = { bmcPassword: { kind: 'password', length: 16 } }

/** Lists the variables that every course has without defining them. */
export const listBuiltInVariables = (topology: Topology): readonly string[] => [
  ...Object.keys(getTopologyVariables(topology)),
  ...Object.keys(serviceVariables)
]

/**
 * Draws the values of one learner. The same seed gives the same values on every machine.
 * @param exam is the id of an exam, in which each variable of the course has another value than in the homework
 */
export const drawValues = (
  definitions: CourseFile['variables'],
  seed: string,
  topology: Topology,
  exam?: string
): Values => {
  const all = Object.entries({ ...definitions, ...serviceVariables })
  const drawFor = (name: string, definition: Drawn): string | number => {
    const usual = draw(definition, randomFrom(seed, name))
    // The services of the lab host keep running through an exam.
    if (exam === undefined || name in serviceVariables) return usual
    const random = randomFrom(seed, `${exam}:${name}`)
    // A variable may have only one possible value.
    for (let tries = 0; tries < 100; tries += 1) {
      const other = draw(definition, random)
      if (other !== usual) return other
    }
    return usual
  }
  const drawn = Object.fromEntries(
    all.flatMap(([name, one]) => (one.kind === 'mysql-hash' ? [] : [[name, drawFor(name, one)]]))
  )
  const derived = Object.fromEntries(
    all.flatMap(([name, one]) => (one.kind === 'mysql-hash' ? [[name, mysqlHash(String(drawn[one.of]))]] : []))
  )
  return { ...drawn, ...derived, ...getTopologyVariables(topology) }
}

/** Returns the start of `PASSWORD(password)`, which reveals a mistyped password but not the password itself. */
const mysqlHash = (password: string): string =>
  `*${hash('sha1', hash('sha1', password, 'buffer'))
    .slice(0, 6)
    .toUpperCase()}`

/** Returns a uniformly distributed whole number from 0 to below its argument. */
type Random = (below: number) => number

const wordBytes = 6
const wordRange = 2 ** (8 * wordBytes)

/** Creates random numbers from a seed and a name: HMAC-SHA256(seed, name), continued with a counter. */
const randomFrom = (seed: string, name: string): Random => {
  const words = function* (): Generator<number, never> {
    for (let block = 0; ; block += 1) {
      const message = block === 0 ? name : `${name}/${block}`
      const bytes = createHmac('sha256', seed).update(message).digest()
      for (let at = 0; at + wordBytes <= bytes.length; at += wordBytes) yield bytes.readUIntBE(at, wordBytes)
    }
  }
  const source = words()
  return (below) => {
    // Words above the last whole multiple would make small numbers more likely, so they are skipped.
    const limit = wordRange - (wordRange % below)
    for (;;) {
      const word = source.next().value
      if (word < limit) return word % below
    }
  }
}

/** Passwords have no letters and digits that look alike. */
const passwordLetters = [...'abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ']
const passwordCharacters = [...passwordLetters, ...'23456789']

type Drawn = Exclude<VariableDefinition, { kind: 'mysql-hash' }>

const draw = (definition: Drawn, random: Random): string | number => {
  switch (definition.kind) {
    case 'integer': {
      const steps = Math.floor((definition.max - definition.min) / definition.step) + 1
      return definition.min + random(steps) * definition.step
    }
    case 'choice':
      return pick<string | number>(definition.of, random)
    case 'password': {
      // The first character is a letter, so that no configuration file reads the password as a number.
      const rest = Array.from({ length: definition.length - 1 }, () => pick(passwordCharacters, random))
      return [pick(passwordLetters, random), ...rest].join('')
    }
  }
}

/** Tells whether every value that a variable may have is a number. */
export const isNumeric = (definition: VariableDefinition | undefined): boolean =>
  definition?.kind === 'integer' ||
  (definition?.kind === 'choice' && definition.of.every((value) => typeof value === 'number'))

const pick = <T>(from: readonly T[], random: Random): T => {
  const picked = from[random(from.length)]
  if (picked === undefined) throw internalError('a choice among nothing')
  return picked
}

/** The pattern skips `{{ $labels.node }}` and `{{ .Value }}`, which are Go templates in the rules of Prometheus. */
const placeholder = /\{\{(?!\s*[$.])\s*(?<name>[^{}]*?)\s*\}\}/g

/** Lists the distinct names between `{{` and `}}` in a text. */
export const findPlaceholders = (text: string): readonly string[] => [
  ...new Set([...text.matchAll(placeholder)].map((match) => match.groups?.['name'] ?? ''))
]

/**
 * Replaces `{{name}}` with values.
 * @throws call error `variable-unknown`: the text names a variable that the course does not have
 */
export const fillPlaceholders = (text: string, values: Values): string => fillWith(text, values, String)

const fillWith = (text: string, values: Values, write: (value: string | number) => string): string =>
  text.replace(placeholder, (_, name: string) => write(lookUp(name, values)))

/** Fills a text in all languages. */
export const fillText = (text: LocalizedText, values: Values): LocalizedText => ({
  en: fillPlaceholders(text.en, values),
  'zh-CN': fillPlaceholders(text['zh-CN'], values)
})

const lookUp = (name: string, values: Values): string | number => {
  const value = Object.hasOwn(values, name) ? values[name] : undefined
  if (value === undefined) {
    throw callError('variable-unknown', { name: name.slice(0, 60), nearest: findNearest(name, Object.keys(values)) })
  }
  return value
}

const wholePlaceholder = /^\{\{\s*(?<name>[^{}]*?)\s*\}\}$/

/** Returns the name of the variable if the text consists of one placeholder and nothing else. */
export const parseWholePlaceholder = (text: string): string | undefined => wholePlaceholder.exec(text)?.groups?.['name']

/** A text that consists of one variable becomes its value, which may be a number. Other texts are filled. */
const fillLiteral = (literal: Literal, values: Values): Literal => {
  if (typeof literal !== 'string') return literal
  const name = parseWholePlaceholder(literal)
  return name === undefined ? fillPlaceholders(literal, values) : lookUp(name, values)
}

const fillBound = (bound: number | string, values: Values): number => {
  const filled = typeof bound === 'string' ? fillLiteral(bound, values) : bound
  if (typeof filled !== 'number') throw callError('variable-not-a-number', { text: String(bound).slice(0, 60) })
  return filled
}

export const fillMatcher = (matcher: WrittenMatcher, values: Values): Matcher => {
  if (typeof matcher !== 'object') return fillLiteral(matcher, values)
  if (isList(matcher)) return matcher.map((literal) => fillLiteral(literal, values))
  if ('gte' in matcher) return { gte: fillBound(matcher.gte, values) }
  if ('lte' in matcher) return { lte: fillBound(matcher.lte, values) }
  if ('oneOf' in matcher) return { oneOf: matcher.oneOf.map((literal) => fillLiteral(literal, values)) }
  if ('matches' in matcher) return { matches: fillWith(matcher.matches, values, asPattern) }
  if ('includes' in matcher) return { includes: fillLiteral(matcher.includes, values) }
  if ('not' in matcher) return { not: fillMatcher(matcher.not, values) }
  return matcher
}

/** Escapes a value for a regular expression. */
const asPattern = (value: string | number): string => String(value).replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&')

const isList = (matcher: WrittenMatcher): matcher is readonly Literal[] => Array.isArray(matcher)

export const fillExpectation = (expectation: Expectation, values: Values): Readonly<Record<string, Matcher>> =>
  Object.fromEntries(Object.entries(expectation).map(([fact, matcher]) => [fact, fillMatcher(matcher, values)]))

/** Replaces each password, or each value, by its name, for a text that others will read. Fixed ports stay. */
export const maskValues = (values: Values, definitions: CourseFile['variables'], which: 'secrets' | 'all'): Values => {
  const drawn = { ...definitions, ...serviceVariables }
  const isHidden = (name: string): boolean =>
    which === 'all'
      ? name in drawn || typeof values[name] === 'string'
      : ['password', 'mysql-hash'].includes(drawn[name]?.kind ?? '')
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, isHidden(name) ? `‹${name}›` : value]))
}
