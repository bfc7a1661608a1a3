import { isDeepStrictEqual } from 'node:util'
import { remember } from '../../base/remember.ts'
import { type ByNode, type NodeName, nodeNames, type Topology } from '../../base/topology.ts'
import { getProbe, probeIds } from '../../probes/registry.ts'
import { isState } from '../../probes/setup/state.ts'
import type { Finding, FoundLine } from '../judge/finding.ts'
import { type Description, isFileOf, isPlace } from './description.ts'
import { pairLines } from './pairs.ts'

/** One difference shows at most this many lines of each kind. */
const maxLines = 4

/** Only this controller has the lines `here`, and it lacks the lines `there`. */
interface Difference {
  readonly place: string
  readonly here: readonly string[]
  readonly there: readonly string[]
}

/** The name of a section needs no line of its own if the next setting begins with that name. */
const withoutHeadings = (lines: readonly string[]): readonly string[] =>
  lines.filter((line, at) => !(line.endsWith(']') && lines[at + 1]?.startsWith(`${line} `)))

/** Returns no finding if nothing differs. A changed line is paired with the old line, or it would look added. */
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

/** Tells whether a controller has described a place. A late controller does not lack what it has left out. */
const isDescribed = (description: Description, place: string): boolean =>
  place.startsWith('/') ? Object.keys(description).some((other) => !isState(other)) : description[place] !== undefined

const listPlaces = (descriptions: readonly Description[]): readonly string[] => [
  ...new Set(descriptions.flatMap(Object.keys))
]

/** Returns the beginning of a line, up to its value. Lines that begin alike set the same thing. */
const getSettingName = (line: string): string => /^(?:\[[^\]]*\] )?(?:.*: )?[^\s=:]+/.exec(line)?.[0] ?? line

/** Lists a controller's name and addresses, which have to differ, with their placeholders for comparisons. */
const listOwnNames = (node: NodeName, { nodes }: Topology): readonly (readonly [own: string, general: string])[] => [
  [nodes[node].management, '{management}'],
  [nodes[node].cluster, '{cluster}'],
  [node, '{name}']
]

/** The pattern matches a name or an address as a whole word, wherever it stands. */
const toWordPattern = remember(
  (word: string): RegExp => new RegExp(`\\b${word.replaceAll('.', '\\.')}\\b`, 'g'),
  String
)

/** Replaces a controller's own name and addresses in a line with placeholders. */
export const maskOwnNames = (line: string, node: NodeName, topology: Topology): string =>
  listOwnNames(node, topology).reduce((left, [own, general]) => left.replace(toWordPattern(own), general), line)

/** A place has these lines on one controller. */
interface Lines {
  readonly node: NodeName
  readonly lines: readonly string[]
  /** Tells whether this controller has a line of another controller, exactly or apart from names and addresses. */
  readonly has: (line: string, from: Lines) => boolean
}

const toLines = (lines: readonly string[], node: NodeName, topology: Topology): Lines => {
  const known = new Set([...lines, ...lines.map((line) => maskOwnNames(line, node, topology))])
  return { node, lines, has: (line, from) => known.has(line) || known.has(maskOwnNames(line, from.node, topology)) }
}

/** Lessons install some programs on two controllers only, such as Prometheus. */
const onSomeNodes = probeIds.filter((id) => getProbe(id).onSomeNodes)
const namesOnSomeNodes = onSomeNodes.flatMap((id) => [id, ...(getProbe(id).onSomeNodes?.dependencies ?? [])])

/** Lists the lines that all controllers should have, without the files, units and ports of those programs. */
const listShared = (description: Description, place: string): readonly string[] => {
  // Lessons ask for timers on one controller only.
  const lines = place === 'timers' || isFileOf(onSomeNodes, place) ? [] : (description[place] ?? [])
  return isPlace(place) ? lines.filter((line) => !namesOnSomeNodes.some((name) => line.includes(name))) : lines
}

/**
 * Finds where a controller differs from the two others, if those two agree. A line is the same on two controllers if it
 * is equal, apart from their own names and addresses. Settings that differ on all three are meant to differ.
 */
export const compareWithOthers = (
  node: NodeName,
  all: ByNode<Description>,
  isConcerned: (place: string) => boolean,
  topology: Topology
): readonly Difference[] => {
  const [first, second] = nodeNames.filter((name) => name !== node)
  if (first === undefined || second === undefined) return []
  const asOnThisNode = (line: string): string =>
    listOwnNames(node, topology).reduce(
      (text, [own, general]) => text.replaceAll(general, own),
      maskOwnNames(line, first, topology)
    )
  // A controller may lack a line that names only this controller, and that its peers have.
  const isAbout = (line: string, name: NodeName): boolean =>
    nodeNames.every((other) => (maskOwnNames(line, other, topology) !== line) === (other === name))
  return listPlaces(Object.values(all))
    .filter((place) => isConcerned(place) && nodeNames.every((name) => isDescribed(all[name], place)))
    .flatMap((place) => {
      if ([first, second].every((name) => isDeepStrictEqual(all[name][place], all[node][place])))
        return { place, here: [], there: [] }
      const linesOn = (name: NodeName): Lines => toLines(listShared(all[name], place), name, topology)
      const [own, left, right] = [linesOn(node), linesOn(first), linesOn(second)]
      const agreed = left.lines.filter((line) => right.has(line, left))
      const missing = agreed.filter((line) => !own.has(line, left) && !isAbout(line, node))
      const here = own.lines.filter((line) => {
        // Nearly all lines return here, before the slow comparison with every other line.
        if (left.has(line, own) && right.has(line, own)) return false
        // Lessons ask for units that are enabled on one controller only, such as the timer that rotates keys.
        if (place === 'units' && line.endsWith(' enabled')) return false
        const isSame = (another: string): boolean => getSettingName(another) === getSettingName(line)
        if (missing.some(isSame)) return ![left, right].every((peer) => peer.has(line, own) || isAbout(line, peer.node))
        const isPersonal = left.lines.some(isSame) && right.lines.some(isSame) && !agreed.some(isSame)
        return !left.has(line, own) && !right.has(line, own) && !isPersonal
      })
      return { place, here, there: missing.map((line) => (right.lines.includes(line) ? line : asOnThisNode(line))) }
    })
}

/** Works like `compareWithOthers`, but returns findings with only as many lines as a screen has room for. */
export const findOddLines = (...compared: Parameters<typeof compareWithOthers>): readonly Finding[] =>
  compareWithOthers(...compared).flatMap((difference) => toFinding({ source: 'others' }, compared[0], difference))

/** Finds the changes on a controller since its passed setup. */
export const compareWithPassedSetup = (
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
