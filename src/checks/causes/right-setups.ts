// This module compares a learner's settings with the settings of the solution and of the routes. That helps if all
// three controllers have the same mistake, and the check has never passed.

import { once } from '../../base/remember.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Values } from '../../course/variables.ts'
import { isState } from '../../probes/setup/state.ts'
import type { Finding, FoundLine } from '../judge/finding.ts'
import { formatConfigLine } from './lines.ts'
import {
  createLessonMatcher,
  type Entry,
  isHeading,
  isKnown,
  Reference,
  type RightSetup,
  toEntry
} from './reference.ts'
import type { Setting } from './settings.ts'
import { splitWords, type Words } from './words.ts'

export interface RightSetups {
  /** The solution comes first. */
  readonly setups: readonly RightSetup[]
  /** The learner may have done these solutions of other labs. Their lines are allowed, but not required. */
  readonly others?: readonly RightSetup[]
  /** Returns the lines that the lesson asks for on a controller, with placeholders. These lines are allowed, too. */
  readonly lessonLines?: (node: NodeName) => readonly string[]
  /** Tells whether the lesson leaves a word for the learner to find. */
  readonly isToFind: (word: string) => boolean
}

/** Finds the learner's lines that no right setup has. A setting in which the right setups differ is left free. */
const findUnknown = (own: readonly Entry[], references: readonly Reference[]): readonly Entry[] => {
  return own.filter((entry) => {
    // A system may not have answered when the right setups were recorded.
    if (isState(entry.setting.place) && references.every((reference) => reference.in(entry.block).length === 0))
      return false
    if (isKnown(entry, references)) return false
    const [first, ...others] = references.flatMap((reference) => {
      const right = reference.in(entry.block).find((other) => reference.isNamedAlike(other, entry))
      return right === undefined ? [] : [{ reference, right }]
    })
    const allAgree = others.every(({ reference, right }) => first?.reference.agreesWith(reference, first.right, right))
    return allAgree && !isHeading(entry, own)
  })
}

/** A name never reaches into a value. It ends at `=` or `: `, and has at most two words, as in `option httpchk`. */
const nameOf = ({ setting }: Entry, length: number): Words =>
  splitWords(setting.text.replace(/(?<=^\S+) \S+=.*|=.*|: .*/, '')).filter(
    (word, at) => at === 0 || (at === 1 && length > 1 && /^[a-z][\w-]*$/i.test(word))
  )

/** Finds the settings of one right setup that the learner's setup lacks, each with its name. */
const findLacking = (
  own: readonly Entry[],
  reference: Reference,
  references: readonly Reference[]
): readonly (Entry & { readonly name: Words })[] => {
  const blocks = Map.groupBy(own, ({ block }) => block)
  /** Tells whether the learner may have this block under another name. */
  const mayBeRenamed = ({ setting: { scope }, block, words }: Entry): boolean => {
    const hasIt = (other: Reference): boolean => other.in(block).some((entry) => entry.words.join() === words.join())
    const naming = references.every(hasIt) ? references : [reference]
    return own.some(
      (entry) =>
        entry.setting.scope === scope &&
        entry.setting.heading !== '' &&
        naming.every((other) => other.in(entry.block).length === 0)
    )
  }
  return reference.entries.flatMap((right) => {
    const near = blocks.get(right.block)
    // A missing block is named by its heading only. A system that is absent or has not answered gets no finding.
    if (near === undefined || near.some((entry) => reference.isNamedAlike(right, entry))) return []
    const length = reference.isDrawn(right.words[1] ?? '') ? 1 : reference.lengthOfName(right)
    if (!isHeading(right, reference.entries)) return [{ ...right, name: nameOf(right, length) }]
    return mayBeRenamed(right) ? [] : [{ ...right, name: splitWords(right.setting.text.replace(/\{$/, '')) }]
  })
}

/** Finds the settings that every right setup has and the learner's setup lacks, without their values. */
const findMissing = (
  own: readonly Entry[],
  references: readonly Reference[],
  unknown: readonly Entry[]
): readonly Setting[] => {
  const isAlike = (entry: Entry) => (other: Entry) => entry.block === other.block && entry.words[0] === other.words[0]
  const ownBlocks = new Set(own.map(({ block }) => block))
  /** A right setup may have the setting in a block with another name, such as a fence device. */
  const hasElsewhere = (reference: Reference, { block, setting, words }: Entry): boolean =>
    reference.in(block).length === 0 &&
    reference.entries.some(
      (other) => other.setting.scope === setting.scope && other.words[0] === words[0] && !ownBlocks.has(other.block)
    )
  /** A right setup that uses another program says nothing about a file that the learner has. */
  const usesOther = (reference: Reference, { setting: { scope, place } }: Entry): boolean =>
    reference.entries.every((other) => other.setting.scope !== scope) &&
    own.some((other) => other.setting.place === place)
  const lacking = references.map((reference) => findLacking(own, reference, references))
  return (lacking[0] ?? [])
    .filter((entry) =>
      references.every(
        (reference, at) =>
          lacking[at]?.some(isAlike(entry)) || hasElsewhere(reference, entry) || usesOther(reference, entry)
      )
    )
    .filter((entry) => entry.name.length > 1 || !unknown.some(isAlike(entry)))
    .map(({ setting, name }) => ({
      ...setting,
      text: name.join(' '),
      place: own.some((other) => other.setting.place === setting.place) ? setting.place : setting.scope
    }))
}

/** Tells whether a right setup has configured a program that neither the solution nor the learner uses. */
const isOtherDesign = (other: readonly Setting[], used: readonly Setting[]): boolean => {
  const scopes = new Set(used.map(({ scope }) => scope))
  return other.some(({ scope, place }) => /^\/etc\/[\w-]+$/.test(scope) && scope !== place && !scopes.has(scope))
}

/**
 * Finds the settings of a controller that differ from all right setups. The result has no value of a right setup.
 * @param isConcerned tells whether a place may explain the failure
 */
export const compareWithRightSetups = (
  node: NodeName,
  { settings, values }: { readonly settings: readonly Setting[]; readonly values: Values },
  { setups, others = [], lessonLines, isToFind }: RightSetups,
  isConcerned: (place: string) => boolean
): readonly Finding[] => {
  const concerning = (all: readonly Setting[]): readonly Setting[] => all.filter(({ place }) => isConcerned(place))
  const toReference = (setup: RightSetup): Reference =>
    new Reference({ ...setup, nodes: { ...setup.nodes, [node]: concerning(setup.nodes[node]) } }, node, values)
  const [references, listOfOtherLabs] = [setups.map(toReference), once(() => others.map(toReference))]
  if (references.length === 0) return []
  const own = concerning(settings).map(toEntry)
  const isOfLesson = createLessonMatcher(lessonLines?.(node) ?? [], values)
  const entries = findUnknown(own, references).filter(
    (entry) => !isOfLesson(entry) && !listOfOtherLabs().some((reference) => reference.has(entry))
  )
  const unknown = entries.map(({ setting }) => setting)
  const used = [...settings, ...(setups[0]?.nodes[node] ?? [])]
  const followed = references.filter((_, at) => !isOtherDesign(setups[at]?.nodes[node] ?? [], used))
  const missing = findMissing(own, followed, entries).filter(({ text }) => !text.split(' ').some(isToFind))
  const linesAt = (place: string, all: readonly Setting[]): readonly string[] => [
    ...new Set(
      all
        .filter((setting) => setting.place === place)
        .map((setting) => formatConfigLine({ ...setting, heading: setting.heading.replace(/::$/, ':') }).slice(0, 200))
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
