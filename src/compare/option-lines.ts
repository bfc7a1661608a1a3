// Finds the lines of configuration files that decide a fact. That helps where all three controllers have the same mistake.

import { distance } from 'fastest-levenshtein'
import type { Finding } from '../check/finding.ts'
import type { NodeName } from '../common/topology.ts'
import type { OptionGroup } from '../probe/probe.ts'
import { type ProbeId, probeOf, probesOf } from '../probe/registry.ts'
import type { ConfigurationFile } from '../probe/setup/setup.ts'
import { isFileOf } from './description.ts'
import { readNumberedLines } from './lines.ts'

/** Most lines that are shown of one file. */
const maxLines = 8

interface Line {
  readonly file: string
  readonly number: number
  readonly text: string
  /** The last `[section]` above it, or an empty text. */
  readonly section: string
  /** The lines of its block: its heading, and the indented ones below it. */
  readonly block: readonly string[]
}

const readLines = ({ path: file, text: content }: ConfigurationFile): readonly Line[] => {
  const lines = readNumberedLines(content).filter(({ text }) => !text.startsWith('['))
  let block: string[] = []
  return lines.map(({ heading, ...line }) => {
    if (heading === '') block = []
    block.push(line.text)
    return { ...line, file, block }
  })
}

/** MariaDB takes `-` and `_` for the same. */
const normalize = (text: string): string => text.replace(/(?<=\w)-/g, '_').replace(/\s+/g, ' ')

const splitName = (name: string) => {
  const [, section, key = ''] = /^(?:(\[.*\]) )?(.*)$/.exec(name) ?? []
  return { section, key: normalize(key) }
}

const isSetBy = (name: string, line: Line): boolean => {
  const { section, key } = splitName(name)
  const text = normalize(line.text)
  const isInSection = section === undefined || section.toLowerCase() === line.section.toLowerCase()
  // A short option such as `-m64` needs no space before its value.
  return isInSection && text.startsWith(key) && (/^-\w$/.test(key) || !/^\w/.test(text.slice(key.length)))
}

/** Whether a line has nearly the name of an option, or has it in another section. Short names are too much alike for that. */
const isSimilar = (name: string, line: Line): boolean => {
  const { section, key } = splitName(name)
  const written = /^[^\s=:]*/.exec(normalize(line.text))?.[0] ?? ''
  const typos = distance(written.toLowerCase().slice(0, 80), key.toLowerCase())
  if (section !== undefined && section.toLowerCase() !== line.section.toLowerCase()) {
    return typos === 0 && (key.length >= 8 || distance(section, line.section.toLowerCase().slice(0, 80)) <= 2)
  }
  return typos <= Math.min(5, Math.floor(key.length / 5))
}

const groupByFile = (node: NodeName, lines: readonly Line[], absent?: string): readonly Finding[] =>
  [...Map.groupBy(lines, ({ file }) => file)].map(([place, own]) => ({
    source: 'options',
    nodes: [node],
    place,
    lines: own
      .slice(-maxLines)
      .map(({ number, section, text }) => ({ number, context: section || undefined, text: text.slice(0, 200) })),
    facts: [],
    ...(absent === undefined ? {} : { absent })
  }))

const groupsDeciding = (id: ProbeId, facts: readonly string[]): readonly OptionGroup[] =>
  (probeOf(id).options ?? []).filter(({ explains }) => explains.some((name) => facts.includes(`${id}.${name}`)))

const listDecidingKeys = (facts: readonly string[], inBlock?: readonly string[]): readonly string[] =>
  probesOf(facts)
    .flatMap((id) => groupsDeciding(id, facts))
    .filter(({ block }) => inBlock?.some((other) => block?.test(other) ?? true) ?? true)
    .flatMap(({ names }) => names.map((name) => splitName(name).key))

/** Whether a line of a difference, which begins with its headings, sets an option that decides one of some facts, or a longer form of it. */
export const decidesFact = (line: string, facts: readonly string[], inBlock?: readonly string[]): boolean =>
  listDecidingKeys(facts, inBlock).some((key) => ` ${normalize(line)}`.includes(` ${key}`))

/** Whether a line sets exactly such an option. A check that reads `backend` says nothing about `backend_argument`. */
export const isReadByCheck = (line: string, facts: readonly string[]): boolean =>
  listDecidingKeys(facts).some((key) =>
    ` ${normalize(line)}`
      .split(` ${key}`)
      .slice(1)
      .some((rest) => !/^[a-z_]/i.test(rest))
  )

/** These facts, and those of their systems whose options a cause quotes, such as `-l`. */
export const addFactsOfQuotedOptions = (facts: readonly string[], cause: string): readonly string[] => [
  ...facts,
  ...probesOf(facts).flatMap((id) =>
    (probeOf(id).options ?? [])
      .filter(({ names }) => names.some((name) => cause.includes(`\`${name}\``)))
      .flatMap(({ explains }) => explains.map((name) => `${id}.${name}`))
  )
]

/**
 * The lines on a controller that set the options behind some facts. For an option that no line sets, the lines with a similar
 * name come first.
 * @param files without secrets
 */
export const findOptionLines = (
  node: NodeName,
  facts: readonly string[],
  files: readonly ConfigurationFile[]
): readonly Finding[] =>
  probesOf(facts).flatMap((id) => {
    const all: readonly OptionGroup[] = probeOf(id).options ?? []
    const groups = groupsDeciding(id, facts)
    const lines = groups.length === 0 ? [] : files.filter(({ path }) => isFileOf([id], path)).flatMap(readLines)
    const belongsTo = (line: Line, { names, block }: OptionGroup): boolean =>
      names.some((name) => isSetBy(name, line)) && (block === undefined || line.block.some((text) => block.test(text)))
    const unknown = lines.filter((line) => !all.some(({ names }) => names.some((name) => isSetBy(name, line))))
    const absent = groups.flatMap(({ names }) => names).filter((name) => !lines.some((line) => isSetBy(name, line)))
    return [
      ...absent.flatMap((name) =>
        groupByFile(
          node,
          unknown.filter((line) => isSimilar(name, line)),
          name
        )
      ),
      ...groupByFile(
        node,
        lines.filter((line) => groups.some((group) => belongsTo(line, group)))
      )
    ]
  })

/** The lines that error messages point to, as in `FILE:12` or `line 12 in file FILE`. */
export const findNamedLines = (
  node: NodeName,
  errors: string,
  files: readonly ConfigurationFile[]
): readonly Finding[] => {
  const named = [
    ...errors.matchAll(/(?<file>\/[\w./-]{1,200})(?::|,? (?:at )?line:? )(?<number>\d+)/g),
    ...errors.matchAll(/line (?<number>\d+) (?:in|of) (?:file )?(?<file>\/[\w./-]*\w)/g)
  ].map(({ groups = {} }) => `${groups['file']}:${groups['number']}`)
  const lines = files.filter(({ path }) => errors.includes(path)).flatMap(readLines)
  return groupByFile(
    node,
    lines.filter(({ file, number }) => named.includes(`${file}:${number}`))
  )
}
