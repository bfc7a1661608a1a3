import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { type Mistake, mistakeKinds, type Named } from './draw.ts'
import type { HarmlessEdit } from './harmless.ts'
import type { Change } from './inventory.ts'

export interface Touched {
  readonly nodes: readonly NodeName[]
  readonly files: readonly string[]
  readonly units: readonly string[]
  /** The blocks with mistakes name these units. A restart that was left out changes no file and no unit. */
  readonly namedUnits: readonly string[]
  /** The mistyped words and numbers appear as they were typed and as they were meant. */
  readonly words: readonly string[]
  /** These resources of Pacemaker have changed. An empty name stands for the rest of its configuration. */
  readonly resources: readonly string[]
  /** The rules of a packet filter have changed. */
  readonly hasFilter: boolean
  /** A network card is in another state. */
  readonly hasNetwork: boolean
}

export const listTouched = (mistakes: readonly Mistake[], named: Named, changes: readonly Change[]): Touched => {
  const ofFiles = changes.filter(({ place }) => place.startsWith('/'))
  return {
    // A unit may stop because of another controller, so only a changed file shows that a block has reached this one.
    nodes: [...new Set([...mistakes.flatMap(({ nodes }) => nodes), ...ofFiles.map(({ node }) => node)])],
    files: [...new Set([...named.files, ...ofFiles.map(({ place }) => place)])],
    units: [...new Set(changes.flatMap(({ place }) => /^([\w@.-]+)\.service$/.exec(place)?.[1] ?? []))],
    namedUnits: named.units,
    resources: [...new Set(changes.flatMap(({ place }) => /^resource (.*)/.exec(place)?.[1] ?? []))],
    hasFilter: changes.some(({ place }) => place === 'firewall'),
    hasNetwork: changes.some(({ place }) => place === 'network'),
    // Any screen has short numbers, and the names of controllers.
    words: mistakes.flatMap(({ typo = [] }) => typo).filter((word) => word.length > 3 && word !== 'controller')
  }
}

const filesIn = (text: string): readonly string[] => text.match(/\/(?:etc|usr\/local|var\/lib)\/[\w./-]*\w/g) ?? []

const nodesIn = (text: string): readonly NodeName[] =>
  /all three|each controller/.test(text) ? nodeNames : nodeNames.filter((node) => text.includes(node))

const namesFile = (text: string, { files }: Touched): boolean =>
  files.some((file) => text.includes(file) || (/\.\w+$/.test(file) && text.includes(file.replace(/.*\//, ''))))

const namesWord = (text: string, { words }: Touched): boolean =>
  words.some((word) => new RegExp(`\\b${word}\\b`).test(text))

const namesResource = (text: string, { resources }: Touched): boolean =>
  (resources.length > 0 && /Pacemaker's\s+configuration/.test(text)) ||
  resources.some((name) => name !== '' && new RegExp(`(?<![\\w/-])${name}\\b`).test(text))

/** A unit is a place only together with a controller. `rabbitmq-server` is also named by "RabbitMQ" and "broker". */
const namesUnit = (text: string, { units, namedUnits, nodes }: Touched): boolean =>
  [...units, ...namedUnits].some((unit) =>
    text
      .toLowerCase()
      .replaceAll('broker', 'rabbitmq')
      .includes(unit.replace(/-server$/, ''))
  ) && nodesIn(text).some((node) => nodes.includes(node))

const namesNetwork = (text: string, { hasFilter, hasNetwork }: Touched): boolean =>
  (hasFilter && /packet\s+filter|firewall/.test(text)) || (hasNetwork && /network\s+(?:card|interface)/.test(text))

const isInnocent = (first: string, touched: Touched, harmless: readonly HarmlessEdit[]): boolean => {
  if (harmless.some(({ line }) => first.includes(line))) return true
  if ([namesFile, namesWord, namesResource, namesNetwork].some((names) => names(first, touched))) return false
  // Other units may have stopped only as a consequence.
  if (namesUnit(first, { ...touched, units: [] })) return false
  const nodes = nodesIn(first)
  return filesIn(first).length > 0 || (nodes.length > 0 && !nodes.some((node) => touched.nodes.includes(node)))
}

/**
 * - `unchanged`: The mistakes have left no trace, so the run does not count.
 * - `green`: The mistakes have left a trace, but the checks pass.
 * - `points`: The screen names a file, word, unit, resource, packet filter or card that the mistakes have touched.
 * - `vague`: The screen names no such place, or says itself that it has found no cause.
 * - `innocent`: The first evidence names a harmless edit, or only untouched files or controllers.
 */
export type Verdict = 'unchanged' | 'green' | 'points' | 'vague' | 'innocent'

/** The command after `look` names the check's service, whatever is wrong. A long command has its own row. */
const withoutCommands = (screen: string): string => screen.replace(/^ *look(?:\n| {2}).*/gm, '')

/** @param screen lacks the titles of the lab and of its checks, which name the services in any case */
export const judgeScreen = (
  { first, screen }: { readonly first: string; readonly screen: string },
  touched: Touched,
  harmless: readonly HarmlessEdit[]
): Verdict => {
  if (isInnocent(first, touched, harmless)) return 'innocent'
  if (screen.includes(en.check.report.noCause)) return 'vague'
  const evidence = withoutCommands(screen)
  const kinds = [namesFile, namesWord, namesUnit, namesResource, namesNetwork]
  return kinds.some((names) => names(evidence, touched)) ? 'points' : 'vague'
}

/** Makes a table in Markdown. A run counts in the row of each of its mistakes. */
export const summarizeRuns = (
  runs: readonly { readonly mistakes: readonly Mistake[]; readonly verdict: Verdict }[]
): string => {
  const row = (name: string, own: typeof runs): string => {
    const count = (...verdicts: readonly Verdict[]): number =>
      own.filter(({ verdict }) => verdicts.includes(verdict)).length
    return `| ${[name, count('points', 'vague', 'innocent'), count('points'), count('innocent'), count('green')].join(' | ')} |`
  }
  return [
    '| mistake | failed labs | points to a touched place | begins with an innocent place | green |',
    '| --- | --- | --- | --- | --- |',
    ...mistakeKinds.map((kind) =>
      row(
        kind,
        runs.filter(({ mistakes }) => mistakes.some((mistake) => mistake.kind === kind))
      )
    ),
    row('all runs', runs)
  ].join('\n')
}
