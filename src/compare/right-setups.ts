// Compares a learner's settings with those of the solution and of the other ways. That helps where all three controllers have the
// same mistake, and the check has never passed.

import type { OtherSettings } from '../check/outcome.ts'
import { fill, findPlaceholders, type Values } from '../course/variables.ts'
import { isState } from '../probe/setup/state.ts'
import { type NodeName, nodeNames } from '../topology.ts'
import type { UnloadedFile } from './lesson-lines.ts'
import { lineText } from './lines.ts'
import type { Setting } from './settings.ts'
import { comparerFor, normalize, splitWords, type Words } from './words.ts'

/** A setup on which all checks of a lab have passed, with the values of the lab that it was made on. */
export interface RightSetup {
  readonly values: Values
  readonly nodes: Readonly<Record<NodeName, readonly Setting[]>>
  /** Those of the lab's own `files` in which one controller differs from the two others, such as the founder of a cluster. */
  readonly unequal?: readonly string[]
}

export interface RightSetups {
  /** The solution comes first. */
  readonly setups: readonly RightSetup[]
  /** The solutions of other labs that the learner may have done. Their lines are allowed, but not required. */
  readonly others?: readonly RightSetup[]
  /** What the lesson tells the learner to write on a controller, with placeholders. These lines are allowed, too. */
  readonly lessonLines?: (node: NodeName) => readonly string[]
  /** Whether the lesson asks for a change of a file without a restart. */
  readonly staysUnloaded?: (file: UnloadedFile) => boolean
  /** Whether the lesson leaves it to the learner to find a word. */
  readonly isToFind: (word: string) => boolean
}

interface Entry {
  readonly setting: Setting
  /** The scope and the heading. Sections are left out: MariaDB reads several, and the lines of an option show a wrong one. */
  readonly block: string
  readonly words: Words
}

const entryOf = (setting: Setting): Entry => ({
  setting,
  block: `${setting.scope} ${setting.heading}`,
  words: splitWords(normalize(setting.text))
})

/** The settings of one controller in one right setup, as they would be at the learner's addresses. */
class Way {
  readonly entries: readonly Entry[]
  readonly #blocks: ReadonlyMap<string, readonly Entry[]>
  readonly #nameLengths = new Map<Entry, number>()
  readonly #isSame: (right: string, word: string) => boolean
  readonly #values: Values

  constructor({ values, nodes }: RightSetup, node: NodeName, own: Values) {
    const [from, to] = [`${values['prefix']}.`, `${own['prefix']}.`]
    this.entries = nodes[node].map((one) => entryOf({ ...one, text: one.text.replaceAll(from, to) }))
    this.#blocks = Map.groupBy(this.entries, ({ block }) => block)
    this.#isSame = comparerFor(values, own)
    this.#values = values
  }

  in(block: string): readonly Entry[] {
    return this.#blocks.get(block) ?? []
  }

  /** The number of words that name a setting: one for `bind-address`, two for `option httpchk` beside other options. */
  lengthOfName(entry: Entry): number {
    const length = this.#nameLengths.get(entry) ?? this.#measureName(entry)
    this.#nameLengths.set(entry, length)
    return length
  }

  #measureName(entry: Entry): number {
    const others = this.in(entry.block).filter(({ words }) => words.join() !== entry.words.join())
    const length = entry.words.findIndex((_, at) =>
      others.every(({ words }) => words.slice(0, at + 1).join() !== entry.words.slice(0, at + 1).join())
    )
    return length < 0 ? entry.words.length : length + 1
  }

  #begins(right: Entry, { words }: Entry, length: number): boolean {
    return right.words.slice(0, length).every((word, at) => this.#isSame(word, words[at] ?? ''))
  }

  isEqual(right: Entry, own: Entry): boolean {
    return right.words.length === own.words.length && this.#begins(right, own, right.words.length)
  }

  /** Whether another right setup has the same setting, but for the values that each has drawn. */
  agreesWith(other: Way, right: Entry, theirs: Entry): boolean {
    const isSame = comparerFor(this.#values, other.#values)
    return (
      right.words.length === theirs.words.length &&
      right.words.every((word, at) => isSame(word, theirs.words[at] ?? ''))
    )
  }

  /** Whether a word is a value that was drawn for this setup, such as the name of a project. The learner has drawn another. */
  isDrawn(word: string): boolean {
    return Object.values(this.#values).includes(word) && !nodeNames.some((node) => node === word)
  }

  has(own: Entry): boolean {
    return this.in(own.block).some((right) => this.isEqual(right, own))
  }

  isNamedAlike(right: Entry, own: Entry): boolean {
    return this.#begins(right, own, this.lengthOfName(right))
  }
}

const isHeading = ({ setting: { scope, text } }: Entry, all: readonly Entry[]): boolean =>
  all.some(({ setting }) => setting.scope === scope && setting.heading.endsWith(`${text.replace(/ *\{$/, '')}:`))

/** The learner's lines that no right setup has. A setting in which the right setups differ is left to the learner. */
const findUnknown = (own: readonly Entry[], ways: readonly Way[]): readonly Entry[] => {
  const isKnownBlock = (block: string): boolean => ways.some((way) => way.in(block).length > 0)
  return own.filter((entry) => {
    // A system may not have answered when the right setups were recorded.
    if (isState(entry.setting.place) && !isKnownBlock(entry.block)) return false
    const inScope = (way: Way): readonly Entry[] =>
      way.entries.filter((one) => one.setting.scope === entry.setting.scope)
    // The learner may have given the block another name.
    const near = (way: Way): readonly Entry[] => (isKnownBlock(entry.block) ? way.in(entry.block) : inScope(way))
    if (ways.some((way) => near(way).some((right) => way.isEqual(right, entry)))) return false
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
): readonly OtherSettings[] => {
  const concerning = (all: readonly Setting[]): readonly Setting[] => all.filter(({ place }) => isConcerned(place))
  const wayOf = (setup: RightSetup): Way =>
    new Way({ ...setup, nodes: { ...setup.nodes, [node]: concerning(setup.nodes[node]) } }, node, values)
  const [ways, otherWays] = [setups.map(wayOf), others.map(wayOf)]
  if (ways.length === 0) return []
  const own = concerning(settings).map(entryOf)
  const fillable = lessonLines?.(node).filter((line) => findPlaceholders(line).every((name) => name in values))
  const ofLesson = new Set(fillable?.map((line) => splitWords(normalize(fill(line, values))).join()))
  const entries = findUnknown(own, ways).filter(
    (entry) => !ofLesson.has(entry.words.join()) && !otherWays.some((way) => way.has(entry))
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
    node,
    place,
    lines: linesAt(place, unknown),
    missing: linesAt(place, missing)
  }))
}
