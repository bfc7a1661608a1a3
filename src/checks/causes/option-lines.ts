// This module finds the configuration lines that decide a fact. That helps if all controllers have the same mistake.

import { distance } from 'fastest-levenshtein'
import type { NodeName } from '../../base/topology.ts'
import type { OptionGroup } from '../../probes/probe.ts'
import { getProbe, listProbes, type ProbeId } from '../../probes/registry.ts'
import type { ConfigurationFile } from '../../probes/setup/setup.ts'
import type { Finding } from '../judge/finding.ts'
import { isFileOf } from './description.ts'
import { readNumberedLines } from './lines.ts'

/** At most this many lines of one file are shown. */
const maxLines = 8

interface Line {
  readonly file: string
  readonly number: number
  readonly text: string
  /** The section is the last `[section]` above the line, or an empty text. */
  readonly section: string
  /** The block of the line is a heading with the indented lines below it. */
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

/** MariaDB treats `-` and `_` as the same character. */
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

/** Tells whether a line has nearly an option's name, or has it in another section. Short names are too alike. */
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
  (getProbe(id).options ?? []).filter(({ explains }) => explains.some((name) => facts.includes(`${id}.${name}`)))

const listDecidingKeys = (facts: readonly string[], inBlock?: readonly string[]): readonly string[] =>
  listProbes(facts)
    .flatMap((id) => groupsDeciding(id, facts))
    .filter(({ block }) => inBlock?.some((other) => block?.test(other) ?? true) ?? true)
    .flatMap(({ names }) => names.map((name) => splitName(name).key))

/** Tells whether a line, which begins with its headings, sets an option that decides a fact, or a longer form. */
export const decidesFact = (line: string, facts: readonly string[], inBlock?: readonly string[]): boolean =>
  listDecidingKeys(facts, inBlock).some((key) => ` ${normalize(line)}`.includes(` ${key}`))

/** Tells whether a line sets exactly such an option. A check of `backend` says nothing about `backend_argument`. */
export const isReadByCheck = (line: string, facts: readonly string[]): boolean =>
  listDecidingKeys(facts).some((key) =>
    ` ${normalize(line)}`
      .split(` ${key}`)
      .slice(1)
      .some((rest) => !/^[a-z_]/i.test(rest))
  )

/** Adds the facts of the same systems whose options a cause quotes, such as `-l`. */
export const addFactsOfQuotedOptions = (facts: readonly string[], cause: string): readonly string[] => [
  ...facts,
  ...listProbes(facts).flatMap((id) =>
    (getProbe(id).options ?? [])
      .filter(({ names }) => names.some((name) => cause.includes(`\`${name}\``)))
      .flatMap(({ explains }) => explains.map((name) => `${id}.${name}`))
  )
]

/**
 * Finds the lines on a controller that set the options behind some facts. For an option that no line sets, the lines
 * with a similar name come first. @param files without secrets
 */
export const findOptionLines = (
  node: NodeName,
  facts: readonly string[],
  files: readonly ConfigurationFile[]
): readonly Finding[] =>
  listProbes(facts).flatMap((id) => {
    const all: readonly OptionGroup[] = getProbe(id).options ?? []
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

/** Finds the lines that error messages point to, as in `FILE:12` or `line 12 in file FILE`. */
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
