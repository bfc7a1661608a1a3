// No list knows every form of a password. So a line that leaves the learner's machine ends where it stops being known.

import { remember } from '../remember.ts'
import { redacted } from './redact.ts'
import { buildVocabulary, type Vocabulary, wordPattern } from './vocabulary.ts'

/** Returns the index from which a line may hold a secret, or undefined if the whole line is harmless. */
export type FindDoubt = (line: string) => number | undefined

/** A token is the text between the symbols that give a line its structure. */
export const tokenPattern = /[^\s"'`=:＝：,;/@<>(){}[\]|\\]+/g

/** A probe's output has the control character "group separator" between the output of its steps. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: The character has to survive the masking.
export const linePattern = /[^\n\r\u001d]+/g

const number = /^\d+(?:[mun]?s|min|[hdw]|[kKmMG]i?[bB]?|T\d\d|Z)?$/

/** A recording has only the names of the day on which it was made. */
const dateName = /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)$/

/** These values are harmless in any setting: a switch, a small number, and an IPv4 address. */
const harmlessValue = /^(?:true|false|yes|no|on|off|-?\d{1,3}(?:\.\d)?(?:ms|[smhKMG])?|\d{1,3}(?:\.\d{1,3}){3})$/i

/** A number of this length may be a password wherever it stands, unless it is a time in seconds since 1970. */
const longNumber = /^(?!(?:1[7-9]|2[01])\d{8}$)\d{6,}$/

/** Neither the arrow `==>`, which `head` prints before the name of a file, nor a system's path is a doubtful value. */
const assignment = /[=＝：](?![=>]|\s*\/(?:etc|var|usr|run|srv|opt)$)/

const namePair = (first: string, second: string): string =>
  `${first} ${dateName.test(second) ? 0 : second}`.replace(/\d+/g, '0').toLowerCase()

/** This index has the words of a text that holds no secret, and each pair of tokens that follow each other there. */
export interface KnownText extends Pick<Vocabulary, 'isWritten' | 'isTypo'> {
  readonly pairs: ReadonlySet<string>
}

export const indexKnownText = (text: string): KnownText => {
  const lines = [...new Set(text.match(linePattern))]
  const pairs = lines.flatMap((line) => {
    const tokens = line.match(tokenPattern) ?? []
    return tokens.slice(1).map((token, index) => namePair(tokens[index] ?? '', token))
  })
  return { ...buildVocabulary(lines.join('\n')), pairs: new Set(pairs) }
}

/**
 * A line is harmless as long as it has only known words. The value behind `=` also has to be known for that name,
 * because a password may be a known word, such as `nova`. A name may have one typing mistake, which a reader has to see.
 * @param ownValues are the learner's values that are no passwords, and the names of all variables
 */
export const buildDoubtFinder = (texts: readonly KnownText[], ownValues: readonly string[]): FindDoubt => {
  const own = new Set(ownValues.join(' ').match(tokenPattern))
  const known = [...texts, indexKnownText(ownValues.join('\n'))]
  const isKnown = (word: string): boolean =>
    number.test(word) || dateName.test(word) || known.some(({ isWritten }) => isWritten(word))
  const isTypo = (word: string): boolean => known.some((text) => text.isTypo(word))
  const hasPair = (pair: string): boolean => known.some(({ pairs }) => pairs.has(pair))
  return remember((line: string) => {
    let [previous, end] = ['', 0]
    for (const { 0: token, index } of line.matchAll(tokenPattern)) {
      const gap = line.slice(end, index)
      // An earlier mask may have caught only the first word of a password.
      if (previous.endsWith(redacted) && gap.trim() === '') return end - redacted.length
      const isName = previous === '' && /^\s*[=\s]\s*\S/.test(line.slice(index + token.length))
      const isValue = assignment.test(gap + token) || longNumber.test(token)
      const fits = !isValue || token === redacted || harmlessValue.test(token) || hasPair(namePair(previous, token))
      const hasKnownWords = (token.match(wordPattern) ?? []).every((word) => isKnown(word) || (isName && isTypo(word)))
      if (!own.has(token) && !(fits && hasKnownWords)) return index
      previous = token
      end = index + token.length
    }
    return undefined
  }, String)
}

export const cutLine = (line: string, at: number | undefined): string =>
  at === undefined ? line : line.slice(0, at) + redacted

/** Masks each line of a text from the place on where the line may hold a secret. */
export const keepHarmless = (text: string, findDoubt: FindDoubt): string =>
  text.replace(linePattern, (line) => cutLine(line, findDoubt(line)))
