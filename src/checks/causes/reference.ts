// This module tells whether a right setup, or a lesson, has a setting of the learner's.

import { once } from '../../base/remember.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { fillPlaceholders, findPlaceholders, type Values } from '../../course/variables.ts'
import type { Setting } from './settings.ts'
import { createWordComparer, normalizeSetting, splitWords, type Words } from './words.ts'

/** All checks of a lab have passed on a right setup. The values are those of the testbed that it was made on. */
export interface RightSetup {
  readonly values: Values
  readonly nodes: Readonly<Record<NodeName, readonly Setting[]>>
  /** In these of the lab's `files`, one controller differs from the two others, such as a cluster's founder. */
  readonly unequal?: readonly string[]
}

export interface Entry {
  readonly setting: Setting
  /**
   * The block is the scope and the heading. Sections are left out, because MariaDB reads several, and the lines of an
   * option already show a wrong section.
   */
  readonly block: string
  readonly words: Words
}

/** Each failed check compares the same settings again. */
const entries = new WeakMap<Setting, Entry>()

export const toEntry = (setting: Setting): Entry =>
  entries.getOrInsertComputed(setting, () => ({
    setting,
    block: `${setting.scope} ${setting.heading}`,
    words: splitWords(normalizeSetting(setting.text))
  }))

/** A reference has the settings of one controller in one right setup, with the learner's addresses. */
export class Reference {
  readonly entries: readonly Entry[]
  readonly #blocks: ReadonlyMap<string, readonly Entry[]>
  readonly #isSame: (right: string, word: string) => boolean
  readonly #values: Values
  readonly #lengthsOfNames = new Map<Entry, number>()

  constructor({ values, nodes }: RightSetup, node: NodeName, own: Values) {
    const [from, to] = [`${values['prefix']}.`, `${own['prefix']}.`]
    this.entries = nodes[node].map((setting) =>
      toEntry(setting.text.includes(from) ? { ...setting, text: setting.text.replaceAll(from, to) } : setting)
    )
    this.#blocks = Map.groupBy(this.entries, ({ block }) => block)
    this.#isSame = createWordComparer(values, own)
    this.#values = values
  }

  in(block: string): readonly Entry[] {
    return this.#blocks.get(block) ?? []
  }

  /** Counts the words that name a setting: one for `bind-address`, two for `option httpchk` beside other options. */
  lengthOfName(entry: Entry): number {
    return this.#lengthsOfNames.getOrInsertComputed(entry, ({ block, words }) => {
      const others = this.in(block).filter(
        (other) => other.words[0] === words[0] && other.words.join() !== words.join()
      )
      const length = words.findIndex((_, at) =>
        others.every((other) => other.words.slice(0, at + 1).join() !== words.slice(0, at + 1).join())
      )
      return length < 0 ? words.length : length + 1
    })
  }

  #begins(right: Entry, { words }: Entry, length: number): boolean {
    return right.words.every((word, at) => at >= length || this.#isSame(word, words[at] ?? ''))
  }

  isEqual(right: Entry, own: Entry): boolean {
    return right.words.length === own.words.length && this.#begins(right, own, right.words.length)
  }

  /** Tells whether another right setup has the same setting, apart from the values that each setup has drawn. */
  agreesWith(other: Reference, right: Entry, theirs: Entry): boolean {
    const isSame = createWordComparer(this.#values, other.#values)
    return (
      right.words.length === theirs.words.length &&
      right.words.every((word, at) => isSame(word, theirs.words[at] ?? ''))
    )
  }

  /** Tells whether a word was drawn for this setup, such as a project's name. The learner has drawn another word. */
  isDrawn(word: string): boolean {
    return Object.values(this.#values).includes(word) && !nodeNames.some((node) => node === word)
  }

  has(own: Entry): boolean {
    return this.in(own.block).some((right) => this.isEqual(right, own))
  }

  isNamedAlike(right: Entry, own: Entry): boolean {
    // The first word decides most comparisons, and the length of a name takes long to find.
    return this.#begins(right, own, 1) && this.#begins(right, own, this.lengthOfName(right))
  }
}

/** Tells whether a right setup has a setting. The learner may have given the setting's block another name. */
export const isKnown = (own: Entry, references: readonly Reference[]): boolean =>
  references.some((reference) => reference.in(own.block).length > 0)
    ? references.some((reference) => reference.has(own))
    : references.some((reference) =>
        reference.entries.some((right) => right.setting.scope === own.setting.scope && reference.isEqual(right, own))
      )

export const isHeading = ({ setting: { scope, text } }: Entry, all: readonly Entry[]): boolean =>
  all.some(({ setting }) => setting.scope === scope && setting.heading.endsWith(`${text.replace(/ *\{$/, '')}:`))

/** @param lines the lines of a lesson, with placeholders */
export const createLessonMatcher = (lines: readonly string[], values: Values): ((entry: Entry) => boolean) => {
  const listKnown = once(() => {
    const fillable = lines.filter((line) => findPlaceholders(line).every((name) => name in values))
    return new Set(fillable.map((line) => splitWords(normalizeSetting(fillPlaceholders(line, values))).join()))
  })
  return ({ words }) => listKnown().has(words.join())
}
