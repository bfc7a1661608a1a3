import type { Finding, FoundLine } from '../check/finding.ts'
import { type NodeName, nodeNames, type Topology } from '../common/topology.ts'
import { probeIds, probeOf } from '../probe/registry.ts'
import { isState } from '../probe/setup/state.ts'
import { remember } from '../runtime/remember.ts'
import { type Description, isFileOf, isPlace } from './description.ts'
import { pairLines } from './pairs.ts'

/** Most lines of a kind that one difference shows. */
const maxLines = 4

/** The lines that only this controller has (`here`), and those that it lacks (`there`). */
interface Difference {
  readonly place: string
  readonly here: readonly string[]
  readonly there: readonly string[]
}

/** The name of a section needs no line of its own where it stands before a setting. */
const withoutHeadings = (lines: readonly string[]): readonly string[] =>
  lines.filter((line, at) => !(line.endsWith(']') && lines[at + 1]?.startsWith(`${line} `)))

/** Nothing where nothing differs. A line without the one that it has replaced would look as if it had been added. */
export const toFinding = (
  origin: { readonly source: 'others' } | { readonly source: 'earlier' | 'start'; readonly since: string },
  node: NodeName,
  { place, here, there }: Difference
): readonly Finding[] => {
  // A port that nobody uses is a consequence, and no cause.
  const [own, others] = [withoutHeadings(here), place === 'sockets' ? [] : withoutHeadings(there)]
  const pairs = pairLines(own, others)
  const present = own.slice(0, maxLines).map((text): FoundLine => ({ text, replaces: pairs.get(text) }))
  const replaced = present.filter(({ replaces }) => replaces !== undefined).length
  const removed = others.filter((line) => ![...pairs.values()].includes(line)).slice(0, maxLines - replaced)
  const lines = [...present, ...removed.map((text): FoundLine => ({ text, isMissing: true }))]
  const omitted = own.length + others.length - lines.length - replaced
  return lines.length === 0
    ? []
    : [{ ...origin, nodes: [node], place, lines, facts: [], ...(omitted > 0 && { omitted }) }]
}

/** Whether a controller has said what it has at a place. One that answered too late does not lack what it left out. */
const isDescribed = (description: Description, place: string): boolean =>
  place.startsWith('/') ? Object.keys(description).some((one) => !isState(one)) : description[place] !== undefined

/** The places of some descriptions: first those that are causes more often than effects. */
const listPlaces = (descriptions: readonly Description[]): readonly string[] =>
  [...new Set(descriptions.flatMap(Object.keys))].toSorted(
    (one, other) => Number(isPlace(one)) - Number(isPlace(other))
  )

/** The beginning of a line, up to its value: lines that begin alike set the same thing. */
const settingOf = (line: string): string => /^(?:\[[^\]]*\] )?(?:.*: )?[^\s=:]+/.exec(line)?.[0] ?? line

/** A controller's name and addresses, which have to differ, with what stands for them in lines that are compared. */
const selfOf = (node: NodeName, { nodes }: Topology): readonly (readonly [own: string, general: string])[] => [
  [nodes[node].management, '{management}'],
  [nodes[node].cluster, '{cluster}'],
  [node, '{name}']
]

/** A name or an address as a whole word, wherever it stands. */
const wordOf = remember((word: string): RegExp => new RegExp(`\\b${word.replaceAll('.', '\\.')}\\b`, 'g'), String)

/** A line of a controller without its own name and addresses. */
export const withoutSelf = (line: string, node: NodeName, topology: Topology): string =>
  selfOf(node, topology).reduce((left, [own, general]) => left.replace(wordOf(own), general), line)

/** Lines of a file on one controller, as they stand there and without its own name and addresses. */
class Lines {
  readonly lines: readonly string[]
  readonly #node: NodeName
  readonly #topology: Topology
  readonly #self: ReturnType<typeof selfOf>
  readonly #has: ReadonlySet<string>

  constructor(lines: readonly string[], node: NodeName, topology: Topology) {
    this.lines = lines
    this.#node = node
    this.#topology = topology
    this.#self = selfOf(node, topology)
    this.#has = new Set([...lines, ...lines.map((line) => this.generalOf(line))])
  }

  generalOf(line: string): string {
    return withoutSelf(line, this.#node, this.#topology)
  }

  /** A line of another controller, as it would stand on this one. */
  translate(line: string, from: Lines): string {
    return this.#self.reduce((left, [own, general]) => left.replaceAll(general, own), from.generalOf(line))
  }

  /** Whether a line speaks of this controller and of one other at most: its peers have it, and it has not. */
  isAboutSelf(line: string): boolean {
    const named = nodeNames.filter((name) => {
      const { management, cluster } = this.#topology.nodes[name]
      return [name, management, cluster].some((word) => line.search(wordOf(word)) >= 0)
    })
    return named.length === 1 && named[0] === this.#node
  }

  /** Whether this controller has a line of another one, as it stands there or but for names and addresses. */
  has(line: string, from: Lines): boolean {
    return this.#has.has(line) || this.#has.has(from.generalOf(line))
  }
}

/** Lessons install some programs on two controllers only, such as Prometheus. */
const onSomeNodes = probeIds.filter((id) => probeOf(id).onSomeNodes)
const namesOnSomeNodes = onSomeNodes.flatMap((id) => [id, ...(probeOf(id).onSomeNodes?.dependencies ?? [])])

/** The lines that all controllers should have, without the files, packages, units and ports of those programs. */
const listShared = (description: Description, place: string): readonly string[] => {
  // Lessons ask for timers on one controller only.
  const lines = place === 'timers' || isFileOf(onSomeNodes, place) ? [] : (description[place] ?? [])
  return isPlace(place) ? lines.filter((line) => !namesOnSomeNodes.some((name) => line.includes(name))) : lines
}

/**
 * Differences of a controller from the two others, where these agree with each other. A line is the same on two controllers if
 * it is equal, or equal but for their own names and addresses. Settings that differ on all three are meant to differ.
 */
export const compareWithOthers = (
  node: NodeName,
  all: Readonly<Record<NodeName, Description>>,
  isConcerned: (place: string) => boolean,
  topology: Topology
): readonly Difference[] => {
  const [first, second] = nodeNames.filter((name) => name !== node)
  if (first === undefined || second === undefined) return []
  const places = listPlaces([all[node], all[first], all[second]]).filter(isConcerned)
  return places
    .filter((place) => nodeNames.every((name) => isDescribed(all[name], place)))
    .flatMap((place) => {
      const linesOn = (name: NodeName): Lines => new Lines(listShared(all[name], place), name, topology)
      const [own, one, other] = [linesOn(node), linesOn(first), linesOn(second)]
      const agreed = one.lines.filter((line) => other.has(line, one))
      const missing = agreed.filter((line) => !own.has(line, one) && !own.isAboutSelf(line))
      let here = own.lines.filter((line) => {
        // Nearly all lines end here, before each is compared with every other line.
        if (one.has(line, own) && other.has(line, own)) return false
        const isSame = (another: string): boolean => settingOf(another) === settingOf(line)
        if (missing.some(isSame)) return ![one, other].every((peer) => peer.has(line, own) || peer.isAboutSelf(line))
        const isPersonal = one.lines.some(isSame) && other.lines.some(isSame) && !agreed.some(isSame)
        return !one.has(line, own) && !other.has(line, own) && !isPersonal
      })
      // Lessons ask for units that are enabled on one controller only, such as the timer that rotates keys.
      if (place === 'units') here = here.filter((line) => !line.endsWith(' enabled'))
      const there = missing.map((line) => (other.lines.includes(line) ? line : own.translate(line, one)))
      return { place, here, there }
    })
}

/** The same with only as many lines as a screen has room for. */
export const fromOthers = (...compared: Parameters<typeof compareWithOthers>): readonly Finding[] =>
  compareWithOthers(...compared).flatMap((difference) => toFinding({ source: 'others' }, compared[0], difference))

/** Changes on a controller since an earlier time. */
export const fromEarlier = (
  node: NodeName,
  now: Description,
  before: { readonly at: string; readonly description: Description },
  isConcerned: (place: string) => boolean
): readonly Finding[] => {
  const places = listPlaces([now, before.description]).filter(isConcerned)
  return places
    .filter((place) => isDescribed(now, place) && isDescribed(before.description, place))
    .flatMap((place) => {
      const [here, there] = [now[place] ?? [], before.description[place] ?? []]
      // Earlier versions of Quorate have stored Pacemaker's configuration as XML, in which every line would differ.
      if (place.endsWith('.xml') && there.some((line) => line.startsWith('<'))) return []
      return toFinding({ source: 'earlier', since: before.at }, node, {
        place,
        here: here.filter((line) => !there.includes(line)),
        there: there.filter((line) => !here.includes(line))
      })
    })
}
