// This module makes a probe from its id, such as `port(80)`, which has a kind and the subject to ask about.

import { hash } from 'node:crypto'
import type { AnyProbe } from '../any-probe.ts'
import { notUnderstood, type ProbeWords } from '../probe.ts'
import { en } from './general.en.ts'
import { zhCN } from './general.zh-CN.ts'
import type { Kind } from './kind.ts'
import { type KindName, kinds } from './kinds.ts'

export type GeneralId = `${KindName}(${string})`

export const isGeneralId = (id: string): id is GeneralId => Object.hasOwn(kinds, /^(\w+)\(.+\)$/s.exec(id)?.[1] ?? '')

const split = (id: GeneralId): { readonly kind: KindName; readonly subject: string } => ({
  kind: id.slice(0, id.indexOf('(')) as KindName,
  subject: id.slice(id.indexOf('(') + 1, -1)
})

/** Returns the letters that stand for the id in the marks of a script, in submissions and in recordings. */
export const abbreviateId = (id: GeneralId): string =>
  split(id).kind +
  hash('sha256', id)
    .slice(0, 16)
    .replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)))

/** A subject has at most this many characters in the name of a fact. A longer script is in the evidence. */
const maxSubjectLength = 60

const wordsOf = (id: GeneralId, words: typeof en | typeof zhCN): ProbeWords => {
  const { kind, subject } = split(id)
  const isLong = kind === 'command' && (subject.trim().includes('\n') || subject.length > maxSubjectLength)
  const title = isLong ? words.script : words.kinds[kind](subject.trim())
  const names = Object.entries(words.names).map(([fact, name]) => [fact, words.join(title, name)])
  const negations = Object.entries(words.negations).map(([fact, write]) => [fact, write(title)])
  return { names: Object.fromEntries(names), negations: Object.fromEntries(negations), values: words.values }
}

/** @param fillIn puts the learner's values into the subject */
export const makeGeneralProbe = (id: GeneralId, fillIn: (text: string) => string = String): AnyProbe => {
  const { kind, subject } = split(id)
  const { section, facts, errorOutput = [], read }: Kind = kinds[kind]
  return {
    id,
    words: { en: wordsOf(id, en), 'zh-CN': wordsOf(id, zhCN) },
    sections: { main: section(fillIn(subject)) },
    facts: { main: facts },
    errorOutput,
    absenceShownBy: 'main',
    parse: ({ main }, context) => {
      const found = main && read(main, context)
      return found === undefined
        ? notUnderstood
        : { kind: 'known', facts: found, changedSecondsAgo: 0, isUndated: true }
    }
  }
}
