// The review of a challenge shows the lines that a mistake has changed, and the learner's settings beside the
// reference.

import { type ByNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Remark } from '../judge/outcome.ts'
import type { Description } from './description.ts'
import { formatConfigLine } from './lines.ts'
import { type Entry, isHeading, Reference, type RightSetup, toEntry } from './reference.ts'
import { isMode } from './remarks/reviewed.ts'
import type { Setting } from './settings.ts'
import { normalizeSetting } from './words.ts'

/** These lines of one place have changed in the same way on some controllers. */
export interface PlaceChange {
  readonly place: string
  readonly nodes: readonly NodeName[]
  readonly removed: readonly string[]
  readonly added: readonly string[]
}

/** The learner, the reference or both have this setting. Both texts are equal if the setting is the same. */
export interface SettingPair {
  readonly place: string
  readonly own?: string | undefined
  readonly reference?: string | undefined
}

export interface StoredReview {
  /** The mistakes of a repair have made these changes, which the commands show. */
  readonly changes?: readonly PlaceChange[] | undefined
  readonly commands?: readonly string[] | undefined
  /** The first controller had these settings when the run ended. */
  readonly settings?: readonly SettingPair[] | undefined
  readonly remarks?: readonly Remark[] | undefined
}

export const listChanges = (before: ByNode<Description>, after: ByNode<Description>): readonly PlaceChange[] => {
  const ofNodes = nodeNames.flatMap((node) =>
    Object.keys({ ...before[node], ...after[node] }).flatMap((place) => {
      const [old, present] = [before[node][place], after[node][place]]
      // Only a file can appear or vanish. A service that the mistake has stopped tells nothing of what it stores.
      if (!place.startsWith('/') && (old === undefined || present === undefined)) return []
      const removed = old?.filter((line) => !present?.includes(line)) ?? []
      const added = present?.filter((line) => !old?.includes(line)) ?? []
      return removed.length + added.length === 0 ? [] : { node, change: { place, removed, added } }
    })
  )
  return [...Map.groupBy(ofNodes, ({ change }) => JSON.stringify(change)).values()].flatMap((same) =>
    same[0] ? { ...same[0].change, nodes: same.map(({ node }) => node) } : []
  )
}

/** Puts the values that the learner has drawn into a line of the reference. */
const withOwnValues = (text: string, theirs: Values, own: Values): string => {
  const drawn = new Map(Object.entries(theirs).map(([name, value]) => [String(value), String(own[name] ?? value)]))
  return text.replace(/[\w.-]+/g, (word) => drawn.get(word) ?? word)
}

/**
 * Pairs the settings that a solution writes with the learner's settings, and adds those that only the learner has.
 * @param solution the text of the solution's scripts. A setting that they do not name is a default of a package
 */
export const pairSettings = (
  node: NodeName,
  own: { readonly settings: readonly Setting[]; readonly values: Values },
  right: RightSetup,
  solution: string
): readonly SettingPair[] => {
  const reference = new Reference(right, node, own.values)
  // A script may write a line break as \n, right before a name.
  const splitNames = (text: string): readonly string[] =>
    normalizeSetting(text.replaceAll('\\n', ' ')).match(/[\w.-]+/g) ?? []
  const named = new Set([solution, fillPlaceholders(solution, own.values)].flatMap(splitNames))
  const withoutHeadings = (all: readonly Entry[]): readonly Entry[] =>
    all.filter((entry) => !isMode(entry.setting) && !isHeading(entry, all))
  const entries = withoutHeadings(own.settings.map(toEntry))
  const unpaired = new Set(entries.filter((entry) => !reference.has(entry)))
  const pairs = withoutHeadings(reference.entries)
    .filter(({ words, setting }) => [words[0] ?? '', ...splitNames(setting.heading)].every((name) => named.has(name)))
    .flatMap((written): SettingPair | readonly SettingPair[] => {
      const candidates = entries.filter(({ block }) => block === written.block)
      const equal = candidates.find((entry) => reference.isEqual(written, entry))
      // A package may set the same option to a value of its own.
      if (equal && !named.has(splitNames(equal.setting.text).at(-1) ?? '')) return []
      if (equal)
        return {
          place: equal.setting.place,
          own: formatConfigLine(equal.setting),
          reference: formatConfigLine(equal.setting)
        }
      const other = candidates.find((entry) => unpaired.has(entry) && reference.isNamedAlike(written, entry))
      if (other) unpaired.delete(other)
      // Another task writes that file, and only shares a word with these scripts.
      const { place } = written.setting
      const isOfOtherTask = !solution.includes(place) && !entries.some(({ setting }) => setting.place === place)
      if (isOfOtherTask && other === undefined && place.startsWith('/')) return []
      return {
        place: (other ?? written).setting.place,
        own: other && formatConfigLine(other.setting),
        reference: withOwnValues(formatConfigLine(written.setting), right.values, own.values)
      }
    })
  const all = [
    ...pairs,
    ...[...unpaired].map(({ setting }) => ({ place: setting.place, own: formatConfigLine(setting) }))
  ]
  // A package and the solution may have the same line.
  return [...new Map(all.map((pair) => [JSON.stringify(pair), pair])).values()]
}
