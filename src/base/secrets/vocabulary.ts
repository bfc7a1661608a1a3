// The vocabulary has the words that a course prints for every learner. Such a word is no secret.

import { distance } from 'fastest-levenshtein'
import { once, remember } from '../remember.ts'

export interface Vocabulary {
  /** Tests whether the course has this word, or for lower-case letters a longer word that begins with them. */
  readonly has: (word: string) => boolean
  /** Tests whether the course has this whole word, in any case. */
  readonly isWritten: (word: string) => boolean
  /** Tests whether the course has the second word directly after the first word, in one line. */
  readonly hasPair: (first: string, second: string) => boolean
  /** Tests whether one typing mistake turns a word of the course into this word. */
  readonly isTypo: (word: string) => boolean
}

export const wordPattern = /[\p{L}\p{N}]+/gu

/** Shorter words are near to too many other words. */
const shortestTypo = 5

const sortLetters = (word: string): string => [...word].sort().join('')

/** People make passwords from known words by adding a digit or a capital, so these changes are no slips. */
const isSlipOf = (word: string, known: string): boolean =>
  Math.abs(word.length - known.length) <= 1 &&
  /\d/.test(word) === /\d/.test(known) &&
  /[A-Z]/.test(word) === /[A-Z]/.test(known) &&
  distance(word, known) <= (word[0] === known[0] && sortLetters(word) === sortLetters(known) ? 2 : 1)

export const buildVocabulary = (text: string): Vocabulary => {
  const written = new Set(text.match(wordPattern))
  const words = new Set([...written, ...[...written].map((word) => word.toLowerCase())])
  // The last word of a line and the first word of the next line are no pair.
  const sequence = once(
    () => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, (gap) => (gap.includes('\n') ? ' \n ' : ' '))} `
  )
  const all = [...words]
  return {
    has: (word) => words.has(word) || (/^[A-Z]?[a-z]+$/.test(word) && sequence().includes(` ${word.toLowerCase()}`)),
    isWritten: (word) => words.has(word.toLowerCase()),
    hasPair: (first, second) => sequence().includes(` ${first} ${second} `.toLowerCase()),
    isTypo: remember(
      (word: string) => word.length >= shortestTypo && all.some((known) => isSlipOf(word, known)),
      String
    )
  }
}
