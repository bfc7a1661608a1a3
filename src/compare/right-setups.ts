// Compares a learner's settings with those of the solution and of the other ways. That helps where all three controllers have the
// same mistake, and the check has never passed.

import type { Finding, FoundLine } from '../check/finding.ts'
import type { NodeName } from '../common/topology.ts'
import type { Values } from '../course/variables.ts'
import { isState } from '../probe/setup/state.ts'
import { lineText } from './lines.ts'
import type { Setting } from './settings.ts'
import { type Entry, entryOf, isHeading, isKnown, lessonHas, type RightSetup, Way } from './way.ts'
import { splitWords, type Words } from './words.ts'

export interface RightSetups {
  /** The solution comes first. */
  readonly setups: readonly RightSetup[]
  /** The solutions of other labs that the learner may have done. Their lines are allowed, but not required. */
  readonly others?: readonly RightSetup[]
  /** What the lesson tells the learner to write on a controller, with placeholders. These lines are allowed, too. */
  readonly lessonLines?: (node: NodeName) => readonly string[]
  /** Whether the lesson leaves it to the learner to find a word. */
  readonly isToFind: (word: string) => boolean
}

/** The learner's lines that no right setup has. A setting in which the right setups differ is left to the learner. */
const findUnknown = (own: readonly Entry[], ways: readonly Way[]): readonly Entry[] => {
  return own.filter((entry) => {
    // A system may not have answered when the right setups were recorded.
    if (isState(entry.setting.place) && ways.every((way) => way.in(entry.block).length === 0)) return false
    if (isKnown(entry, ways)) return false
    const [first, ...others] = ways.flatMap((way) => {
      const right = way.in(entry.block).find((one) => way.isNamedAlike(one, entry))
      return right === undefined ? [] : [{ way, right }]
    })
    const allAgree = others.every(({ way, right }) => first?.way.agreesWith(way, first.right, right))
    return allAgree && !isHeading(entry, own)
  })
}

/** A name never reaches into a value: it ends at `=` or `: `, and has at most one more plain word, as in `option httpchk`. */
const nameOf = ({ setting }: Entry, length: number): Words =>
  splitWords(setting.text.replace(/(?<=^\S+) \S+=.*|=.*|: .*/, '')).filter(
    (word, at) => at === 0 || (at === 1 && length > 1 && /^[a-z][\w-]*$/i.test(word))
  )

/** The settings of one right setup that the learner's lacks, each with its name. */
const findLacking = (
  own: readonly Entry[],
  way: Way,
  ways: readonly Way[]
): readonly (Entry & { readonly name: Words })[] => {
  const blocks = Map.groupBy(own, ({ block }) => block)
  /** Whether the learner has a block that may be this one under another name. */
  const mayBeRenamed = ({ setting: { scope }, block, words }: Entry): boolean => {
    const hasIt = (one: Way): boolean => one.in(block).some((entry) => entry.words.join() === words.join())
    const naming = ways.every(hasIt) ? ways : [way]
    return own.some(
      (entry) =>
        entry.setting.scope === scope &&
        entry.setting.heading !== '' &&
        naming.every((one) => one.in(entry.block).length === 0)
    )
  }
  return way.entries.flatMap((right) => {
    const near = blocks.get(right.block)
    // Of a missing block only the heading is named, and nothing where the system is not installed or has not answered.
    if (near === undefined || near.some((entry) => way.isNamedAlike(right, entry))) return []
    const length = way.isDrawn(right.words[1] ?? '') ? 1 : way.lengthOfName(right)
    if (!isHeading(right, way.entries)) return [{ ...right, name: nameOf(right, length) }]
    return mayBeRenamed(right) ? [] : [{ ...right, name: splitWords(right.setting.text.replace(/\{$/, '')) }]
  })
}

/** The settings that every right setup has and the learner's lacks, without their values. */
const findMissing = (own: readonly Entry[], ways: readonly Way[], unknown: readonly Entry[]): readonly Setting[] => {
  const isAlike = (one: Entry) => (other: Entry) => one.block === other.block && one.words[0] === other.words[0]
  const ownBlocks = new Set(own.map(({ block }) => block))
  /** A right setup may have the setting in a block with another name, such as a fence device. */
  const hasElsewhere = (way: Way, { block, setting, words }: Entry): boolean =>
    way.in(block).length === 0 &&
    way.entries.some(
      (one) => one.setting.scope === setting.scope && one.words[0] === words[0] && !ownBlocks.has(one.block)
    )
  /** A right setup that uses another program says nothing about a file that the learner has. */
  const usesOther = (way: Way, { setting: { scope, place } }: Entry): boolean =>
    way.entries.every((one) => one.setting.scope !== scope) && own.some((one) => one.setting.place === place)
  const lacking = ways.map((way) => findLacking(own, way, ways))
  return (lacking[0] ?? [])
    .filter((entry) =>
      ways.every((way, at) => lacking[at]?.some(isAlike(entry)) || hasElsewhere(way, entry) || usesOther(way, entry))
    )
    .filter((entry) => entry.name.length > 1 || !unknown.some(isAlike(entry)))
    .map(({ setting, name }) => ({
      ...setting,
      text: name.join(' '),
      place: own.some((one) => one.setting.place === setting.place) ? setting.place : setting.scope
    }))
}

/** Whether a right setup has configured a program that neither the solution nor the learner uses. */
const isOtherDesign = (other: readonly Setting[], used: readonly Setting[]): boolean => {
  const scopes = new Set(used.map(({ scope }) => scope))
  return other.some(({ scope, place }) => /^\/etc\/[\w-]+$/.test(scope) && scope !== place && !scopes.has(scope))
}

/**
 * The settings of a controller that differ from all right setups, by place. No value of a right setup is in the result.
 * @param isConcerned whether a place may explain the failure
 */
export const fromRightSetups = (
  node: NodeName,
  { settings, values }: { readonly settings: readonly Setting[]; readonly values: Values },
  { setups, others = [], lessonLines, isToFind }: RightSetups,
  isConcerned: (place: string) => boolean
): readonly Finding[] => {
  const concerning = (all: readonly Setting[]): readonly Setting[] => all.filter(({ place }) => isConcerned(place))
  const wayOf = (setup: RightSetup): Way =>
    new Way({ ...setup, nodes: { ...setup.nodes, [node]: concerning(setup.nodes[node]) } }, node, values)
  const [ways, otherWays] = [setups.map(wayOf), others.map(wayOf)]
  if (ways.length === 0) return []
  const own = concerning(settings).map(entryOf)
  const isOfLesson = lessonHas(lessonLines?.(node) ?? [], values)
  const entries = findUnknown(own, ways).filter(
    (entry) => !isOfLesson(entry) && !otherWays.some((way) => way.has(entry))
  )
  const unknown = entries.map(({ setting }) => setting)
  const used = [...settings, ...(setups[0]?.nodes[node] ?? [])]
  const followed = ways.filter((_, at) => !isOtherDesign(setups[at]?.nodes[node] ?? [], used))
  const missing = findMissing(own, followed, entries).filter(({ text }) => !text.split(' ').some(isToFind))
  const linesAt = (place: string, all: readonly Setting[]): readonly string[] => [
    ...new Set(
      all
        .filter((one) => one.place === place)
        .map((one) => lineText({ ...one, heading: one.heading.replace(/::$/, ':') }).slice(0, 200))
    )
  ]
  return [...new Set([...unknown, ...missing].map(({ place }) => place))].map((place) => ({
    source: 'right-setups',
    nodes: [node],
    place,
    lines: [
      ...linesAt(place, unknown).map((text) => ({ text })),
      ...linesAt(place, missing).map((text): FoundLine => ({ text, isMissing: true }))
    ],
    facts: []
  }))
}
